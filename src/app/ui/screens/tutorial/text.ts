// Renders the text of a tutorial step in the user's language, with English as the fallback.
import type { Translations } from '#practice/i18n/index.ts';
import type { OpenTutorial, Tutorial } from '#practice/session/labs/index.ts';
import { commandsOf, type StepView } from '#practice/session/labs/steps.ts';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth } from '../../text/width.ts';

/** A step, its status, and what the user has done since entering it. */
export interface ShownStep extends Pick<OpenTutorial, 'unmet'> {
  tutorial: Tutorial;
  step: Tutorial['steps'][number];
  done?: StepView['done'] | undefined;
  /** The number of command lines that have run. Unmet conditions are normally shown only after the first. */
  commands: number;
  /** The help that the user requested for a step whose commands are hidden. */
  help?: 'hint' | 'answer';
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
  { tutorial, step }: ShownStep,
  field: 'title' | 'text' | 'explanation' | 'hints',
): string => translateOr(translations, tutorial, `steps.${step.id}.${field}`, [step[field] ?? []].flat().join(' '));

const isOnWrongHost = ({ step, unmet, remoteHost }: ShownStep): boolean =>
  step.host !== 'any' && step.host !== remoteHost && !unmet?.isPending;

/** Returns the reason why the step is incomplete, or an empty string if it is not known. */
function describeProblem(translations: Translations, shown: ShownStep): string {
  const { tutorial, step, done, unmet, commands, remoteHost } = shown;
  if (done || !step.solution) return '';
  if (isOnWrongHost(shown))
    return translations.format(remoteHost ? 'tutorial.away' : 'tutorial.connect', {
      host: remoteHost ?? step.host ?? '',
    });
  if (!unmet)
    return commands >= commandsOf(step.solution).length ? translations.format('tutorial.unexpectedOutput') : '';
  if ((commands === 0 && !unmet.isPending) || (unmet.remove && !step.hints && !step.challenge)) return '';
  const name = unmet.expectation;
  const what = translateOr(translations, tutorial, `expectations.${name}`, tutorial.expectations?.[name] ?? name);
  return translations.format('tutorial.missing', { what });
}

/** Returns what the user should do next: a sentence and the commands that follow it. */
function describeNextAction(translations: Translations, shown: ShownStep): [string, ...string[]] {
  const { step, done, unmet, help } = shown;
  const solution = commandsOf(step.solution);
  if (done) return [translations.format('tutorial.already')];
  if (solution.length === 0) return [translations.format('tutorial.wait')];
  if (unmet?.isPending && !step.output) return [''];
  if (step.hints || step.challenge) {
    if (help === 'answer') return [translations.format('tutorial.answer'), ...commandsOf(unmet?.remove), ...solution];
    if (help === 'hint')
      return [translations.format('tutorial.hint', { hint: stepText(translations, shown, 'hints') })];
    return [translations.format(step.challenge ? 'tutorial.task' : 'tutorial.challenge')];
  }
  if (unmet?.instead) return [translations.format('tutorial.type'), unmet.instead];
  if (unmet?.remove) return [translations.format('tutorial.differs'), unmet.remove, ...solution];
  return [translations.format(solution.length > 1 ? 'tutorial.typeEach' : 'tutorial.type'), ...solution];
}

export function renderStep(translations: Translations, shown: ShownStep, width: number, theme: Theme): string[] {
  const render = (markdown: string): readonly string[] => renderMarkdown(markdown, width, theme);
  const title = stepText(translations, shown, 'title');
  if (shown.done === 'here' || (shown.done && !shown.step.solution))
    return [
      theme.title(`✓ ${title}`),
      '',
      ...render(stepText(translations, shown, 'explanation')),
      ...commandsOf(shown.step.diagram).map((line) => theme.accent(fitToWidth(`  ${line}`, width).trimEnd())),
    ];
  const [sentence, ...commands] = describeNextAction(translations, shown);
  return [
    theme.title(title),
    '',
    ...render(stepText(translations, shown, 'text')),
    '',
    ...render(describeProblem(translations, shown)),
    ...render(sentence),
    ...renderCodeLines(commands, width, theme),
  ];
}
