// Renders the text of a tutorial step in the user's language, with English as the fallback.
import type { Translations } from '#practice/i18n/index.ts';
import type { OpenTutorial, Tutorial } from '#practice/session/index.ts';
import { commandsOf, formatStepHint, type StepView } from '#practice/session/labs/steps.ts';
import type { App } from '../../context.ts';
import { renderDiffLine } from '../../text/drillFeedback.ts';
import { renderMark } from '../../text/glyphs.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { fitToWidth } from '../../text/width.ts';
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
}

function translateOr(translations: Translations, { id }: Tutorial, path: string, english: string): string {
  const key = `tutorialText.${id}.${path}`;
  return translations.has(key) ? translations.format(key) : english;
}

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
  if (done) return '';
  if (status.kind === 'stalled' && !(step.solution && isOnWrongHost(shown)))
    return translations.format('tutorial.stalled');
  if (!step.solution) return '';
  if (isOnWrongHost(shown) && status.kind !== 'partial')
    return translations.format(remoteHost ? 'tutorial.away' : 'tutorial.connect', {
      host: remoteHost ?? step.host ?? '',
    });
  if (status.kind === 'broken') return translations.format('tutorial.broken');
  if (status.kind !== 'incomplete' && status.kind !== 'waiting') return '';
  if (!unmet) return translations.format('tutorial.unexpectedOutput');
  const name = unmet.expectation;
  const what = translateOr(translations, tutorial, `expectations.${name}`, tutorial.expectations?.[name] ?? name);
  return translations.format(status.kind === 'waiting' ? 'tutorial.waiting' : 'tutorial.missing', { what });
}

/** Returns what the user should do next: a sentence, if the commands need one, and the commands. */
function describeNextAction(
  translations: Translations,
  { tutorial, step, done, unmet }: ShownStep,
): [string, ...string[]] {
  const solution = commandsOf(step.solution);
  if (done) return [translations.format('tutorial.already')];
  if (solution.length === 0) return [translations.format('tutorial.wait')];
  if (step.hints || step.challenge)
    return [translations.format(step.challenge ? 'tutorial.task' : 'tutorial.challenge')];
  if (unmet?.instead) return ['', unmet.instead];
  if (unmet?.remove) return [translations.format('tutorial.differs'), unmet.remove, ...solution];
  return [step.id === tutorial.steps[0]?.id ? translations.format('tutorial.type') : '', ...solution];
}

export function renderStep(shown: ShownStep, style: TextStyle): TaskLines {
  const { theme, width, translations } = style;
  const title = stepText(translations, shown, 'title');
  if (shown.done === 'here' || (shown.done && !shown.step.solution)) {
    const diagram = commandsOf(shown.step.diagram).map((line) =>
      theme.accent(fitToWidth(`  ${line}`, width).trimEnd()),
    );
    const body = [...renderProse(stepText(translations, shown, 'explanation'), style), ...diagram];
    return { lead: [`${renderMark('passed', theme)} ${theme.strong(theme.success(title))}`], context: [], body };
  }
  const [sentence, ...commands] = describeNextAction(translations, shown);
  const problem = renderProse(describeProblem(translations, shown), { ...style, width: width - 2 });
  const mark = renderMark(shown.status.kind === 'broken' ? 'failed' : 'partial', theme);
  return {
    lead: [theme.title(title)],
    context: renderProse(stepText(translations, shown, 'text'), style),
    body: [
      ...renderProse(sentence, style),
      ...joinParts(renderScript(commands, { ...style, width: width - 2 })).map((line) => `  ${line}`),
      ...problem.map((line, index) => `${index === 0 ? mark : ' '} ${line}`),
    ],
  };
}

/** Where the user chooses the commands, the text is the task, so it is not shortened like a context. */
export const describeStep = (app: App, shown: ShownStep): TaskText => ({
  markdown: stepText(app.deps.translations, shown, 'text'),
  title: app.translate('work.notes.step'),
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
  title: app.translate('actions.tutorial.hint.label'),
  render: (style) => [
    { lines: renderProse(formatStepHint(style.translations, tutorial, step), style) },
    { lines: step.hints || step.challenge ? [] : renderEdit(step, style) },
  ],
});

export const answerHelp = (app: App, { step, unmet }: ShownStep): HelpContent => ({
  title: app.translate('actions.tutorial.answer.label'),
  render: (style) => [
    ...renderScript([...commandsOf(unmet?.remove), ...commandsOf(step.solution)], style),
    { lines: step.solution ? [] : renderProse(app.translate('tutorial.wait'), style) },
    { lines: renderEdit(step, style) },
  ],
});
