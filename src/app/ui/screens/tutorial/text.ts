// Renders the text of a tutorial step in the user's language, with English as the fallback.

import type { Translations } from '#practice/i18n/index.ts';
import type { Tutorial } from '#practice/labs/index.ts';
import { escapeText } from '#practice/session/hints/text.ts';
import type { OpenTutorial } from '#practice/session/index.ts';
import { commandsOf, formatStepHint, type StepView } from '#practice/session/labs/steps.ts';
import type { App } from '../../context.ts';
import { renderDiffLine } from '../../text/drillCommands.ts';
import { renderMark } from '../../text/glyphs.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { translateContent } from '../../text/titles.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { joinParts, type TaskLines, type TaskText } from '../work/fit.ts';
import { renderProse, renderScript } from '../work/help.ts';
import type { HelpContent } from '../work/panes.ts';

/** A step and its status. */
export interface ShownStep extends Pick<OpenTutorial, 'unmet' | 'status'> {
  tutorial: Tutorial;
  step: Tutorial['steps'][number];
  done?: StepView['done'] | undefined;
  /** The current host, if it is not the base host. */
  remoteHost?: string | undefined;
  /** The index of the choice with which the user has answered the prediction, or `skipped` after a command. */
  answer?: number | 'skipped' | undefined;
  /** Set if the last command failed or has left a manifest invalid, until the next one starts. */
  failure?: { cause: string | undefined } | undefined;
  /** The user has chosen "I know this", so the step has no hint. */
  isTestingOut?: boolean;
}

const translateOr = (translations: Translations, { id }: Tutorial, path: string, english: string): string =>
  translateContent(translations, `tutorialText.${id}.${path}`, english);

export const tutorialText = (translations: Translations, tutorial: Tutorial, field: 'title' | 'summary'): string =>
  translateOr(translations, tutorial, field, tutorial[field]);

export const stepText = (
  translations: Translations,
  { tutorial, step }: Pick<ShownStep, 'tutorial' | 'step'>,
  field: 'title' | 'text' | 'explanation',
): string => translateOr(translations, tutorial, `steps.${step.id}.${field}`, step[field] ?? '');

const isOnWrongHost = ({ step, unmet, remoteHost }: ShownStep): boolean =>
  step.host !== 'any' && step.host !== remoteHost && !unmet?.isPending;

/** Returns why the step is incomplete. It is empty as long as nothing is wrong, as between two correct commands. */
function describeProblem(translations: Translations, shown: ShownStep): string {
  const { tutorial, step, done, unmet, status, remoteHost } = shown;
  const advice = shown.isTestingOut ? 'tutorial.testingOut' : 'tutorial';
  if (done) return '';
  if (status.kind === 'stalled' && !(step.solution && isOnWrongHost(shown)))
    return translations.format(`${advice}.stalled`);
  if (!step.solution) return '';
  if (isOnWrongHost(shown) && status.kind !== 'partial')
    return translations.format(remoteHost ? 'tutorial.away' : 'tutorial.connect', {
      host: remoteHost ?? step.host ?? '',
    });

  if (status.kind !== 'waiting' && shown.failure?.cause) return escapeText(shown.failure.cause);
  if (status.kind === 'broken' && status.subject)
    return translations.format(`${advice}.broken`, { name: status.subject.name });
  if (status.kind === 'broken') return shown.failure ? translations.format(`${advice}.failed`) : '';
  if (status.kind !== 'incomplete' && status.kind !== 'waiting') return '';
  if (status.kind === 'incomplete' && status.hasFailed) return translations.format(`${advice}.failed`);
  if (status.kind === 'incomplete' && status.namespace)
    return translations.format('tutorial.wrongNamespace', { ...status.namespace });
  if (!unmet) return translations.format(`${advice}.unexpectedOutput`);

  const name = unmet.expectation;
  const what = translateOr(translations, tutorial, `expectations.${name}`, tutorial.expectations?.[name] ?? name);
  return translations.format(status.kind === 'waiting' ? 'tutorial.waiting' : 'tutorial.missing', { what });
}

/** A misspelled word comes first, unless `why` has explained the failure. */
function describeMistake(translations: Translations, shown: ShownStep): string {
  const { status } = shown;
  const problem = describeProblem(translations, shown);
  const typo = problem !== '' && !shown.failure?.cause && 'typo' in status && status.typo;
  return typo ? `${translations.format('tutorial.typo', { ...typo })} ${problem}` : problem;
}

/** Returns what the user should do next: a sentence, if the commands need one, and the commands. */
function describeNextAction(
  translations: Translations,
  { tutorial, step, done, unmet, isTestingOut }: ShownStep,
): [string, ...string[]] {
  const solution = commandsOf(step.solution);
  if (done) return [translations.format('tutorial.already')];
  if (solution.length === 0) return [translations.format('tutorial.wait')];
  if (isTestingOut) return [translations.format('tutorial.testingOut.task')];
  if (step.hints || step.challenge)
    return [translations.format(step.challenge ? 'tutorial.task' : 'tutorial.challenge')];
  if (unmet?.instead) return ['', unmet.instead];
  if (unmet?.remove) return [translations.format('tutorial.differs'), unmet.remove, ...solution];
  return [step.id === tutorial.steps[0]?.id ? translations.format('tutorial.type') : '', ...solution];
}

export const isAsking = ({ step, done, answer }: Pick<ShownStep, 'step' | 'done' | 'answer'>): boolean =>
  step.prediction !== undefined && !done && answer === undefined;

function translatePrediction({ tutorial, step }: Pick<ShownStep, 'tutorial' | 'step'>, translations: Translations) {
  const translate = (path: string, english = ''): string =>
    translateOr(translations, tutorial, `steps.${step.id}.prediction.${path}`, english);
  const choices = (step.prediction?.choices ?? []).map(({ text, feedback }, i) => ({
    text: translate(`choices.${i}.text`, text),
    feedback: translate(`choices.${i}.feedback`, feedback),
  }));
  const correct = translations.format('live.answer', { answer: choices.find(({ feedback }) => !feedback)?.text ?? '' });
  return { question: translate('question', step.prediction?.question), choices, correct };
}

/** The user's answers to the predictions of a tutorial, by the ID of the step. */
export type PredictionAnswers = Readonly<Record<string, ShownStep['answer']>>;

/** Repeats each question that the user has answered wrongly, with the right answer. */
export function renderMissedPredictions(tutorial: Tutorial, answers: PredictionAnswers, style: TextStyle): string[] {
  const { translations, theme, width } = style;
  return tutorial.steps.flatMap((step) => {
    const answer = answers[step.id];
    const { question, choices, correct } = translatePrediction({ tutorial, step }, translations);
    if (typeof answer !== 'number' || !choices[answer]?.feedback) return [];
    const text = `${stepText(translations, { tutorial, step }, 'title')}: ${question} ${correct}`;
    return hangIndent(`${renderMark('partial', theme)} `, wrapText(text, width - 2));
  });
}

/** Renders the question with its choices, then the user's choice, and its verdict once the step is complete. */
function renderPrediction(shown: ShownStep, style: TextStyle): readonly string[] {
  const { step, answer, done } = shown;
  const { theme, width, translations } = style;
  if (!step.prediction) return [];

  const { choices, correct, ...prediction } = translatePrediction(shown, translations);
  const question = wrapText(prediction.question, width).map(theme.strong);
  if (isAsking(shown)) {
    const items = choices.map(({ text }, i) => `  ${theme.selected(String(i + 1))} ${text}`);
    const row = ['    ', ' '].map((gap) => items.join(gap)).find((line) => widthOf(line) <= width);
    return [...question, ...(row ? [row] : items)];
  }

  const choice = typeof answer === 'number' ? choices[answer] : undefined;
  if (!choice) return [];

  const chosen = translations.format('live.chosen', { choice: choice.text });
  // The feedback can refer to the user's choice, so it follows that directly.
  const verdict = done && choice.feedback ? `${chosen} ${choice.feedback} ${correct}` : chosen;
  const mark = renderMark(!done ? 'current' : choice.feedback ? 'partial' : 'passed', theme);
  return [...(done ? [] : question), ...hangIndent(`${mark} `, renderProse(verdict, { ...style, width: width - 2 }))];
}

export function renderStep(shown: ShownStep, style: TextStyle): TaskLines {
  const { theme, width, translations } = style;
  const title = stepText(translations, shown, 'title');
  if (shown.done === 'here' || (shown.done && !shown.step.solution)) {
    const diagram = commandsOf(shown.step.diagram).map((line) =>
      theme.accent(fitToWidth(`  ${line}`, width).trimEnd()),
    );
    const advice = shown.step.scrollUp ? ` ${translations.format('tutorial.scrollUp')}` : '';
    const body = [...renderProse(stepText(translations, shown, 'explanation') + advice, style), ...diagram];
    const heading = `${renderMark('passed', theme)} ${theme.strong(theme.success(title))}`;
    return { lead: [heading, ...renderPrediction(shown, style)], context: [], body };
  }
  const [sentence, ...commands] = describeNextAction(translations, shown);
  const problem = renderProse(describeMistake(translations, shown), { ...style, width: width - 2 });
  const mark = renderMark(shown.status.kind === 'broken' ? 'failed' : 'partial', theme);
  return {
    lead: [theme.title(title)],
    context: renderProse(stepText(translations, shown, 'text'), style),
    body: [
      ...renderPrediction(shown, style),
      ...(isAsking(shown) ? [] : renderProse(sentence, style)),
      ...joinParts(renderScript(commands, { ...style, width: width - 2 })).map((line) => `  ${line}`),
      ...problem.map((line, index) => `${index === 0 ? mark : ' '} ${line}`),
    ],
  };
}

/** Where the user chooses the commands, the text is the task, so it is not shortened like a context. */
export const describeStep = (app: App, shown: ShownStep): TaskText => ({
  markdown: stepText(app.deps.translations, shown, 'text'),
  render(style) {
    const { lead, context, body } = renderStep(shown, style);
    const isTask = context.length > 0 && (shown.step.hints || shown.step.challenge || shown.step.edit);
    return isTask ? { lead, context: [], body: [...context, '', ...body] } : { lead, context, body };
  },
});

const renderEdit = ({ edit = '' }: ShownStep['step'], { theme }: TextStyle): string[] =>
  commandsOf(edit).map((line) => renderDiffLine(line, theme));

/** A demonstration already shows its commands, so its hint adds the change to make in the editor. */
export const hintHelp = (app: App, { tutorial, step }: ShownStep): HelpContent => ({
  title: app.translate('actions.lab.hint.label'),
  render: (style) => [
    { lines: renderProse(formatStepHint(style.translations, tutorial, step), style) },
    { lines: step.hints || step.challenge ? [] : renderEdit(step, style) },
  ],
});

export const answerHelp = (app: App, { step, unmet }: ShownStep): HelpContent => ({
  title: app.translate('actions.lab.solution.label'),
  render: (style) => [
    ...renderScript([...commandsOf(unmet?.remove), ...commandsOf(step.solution)], style),
    { lines: step.solution ? [] : renderProse(app.translate('tutorial.wait'), style) },
    { lines: renderEdit(step, style) },
  ],
});
