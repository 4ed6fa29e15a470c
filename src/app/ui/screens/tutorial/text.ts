// Renders the text of a tutorial step in the user's language, with English as the fallback.
import type { Tutorial, TutorialView } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';

type Translations = App['deps']['translations'];

/** What the user has done since entering a step. */
export interface StepActivity {
  /** The number of command lines that have run. Unmet conditions are normally shown only after the first. */
  commands: number;
  /** The help that the user requested for a step whose commands are hidden. */
  help?: 'hint' | 'answer';
  /** The current host, if it is not the base host. */
  remoteHost?: string | undefined;
}

function translateOr(words: Translations, { id }: Tutorial, path: string, english: string): string {
  const key = `tutorialText.${id}.${path}`;
  return words.has(key) ? words.format(key) : english;
}

export const tutorialText = (words: Translations, tutorial: Tutorial, field: 'title' | 'summary'): string =>
  translateOr(words, tutorial, field, tutorial[field]);

export const stepText = (
  words: Translations,
  { tutorial, step }: TutorialView,
  field: 'title' | 'instructions' | 'explanation' | 'hint',
): string => translateOr(words, tutorial, `steps.${step.id}.${field}`, step[field] ?? '');

export const isOnWrongHost = ({ step, waits }: TutorialView, remoteHost: string | undefined): boolean =>
  step.host !== 'any' && step.host !== remoteHost && !waits;

/** Returns the reason why the step is incomplete, or an empty string if it is not known. */
function describeProblem(words: Translations, view: TutorialView, { commands, remoteHost }: StepActivity): string {
  const { tutorial, step, done, lacks, remove, waits } = view;
  if (done || step.type.length === 0) return '';
  if (isOnWrongHost(view, remoteHost))
    return words.format(remoteHost ? 'tutorial.away' : 'tutorial.connect', { host: remoteHost ?? step.host ?? '' });
  if (lacks === undefined) return commands >= step.type.length ? words.format('tutorial.unexpectedOutput') : '';
  if ((commands === 0 && !waits) || (remove && !step.hint)) return '';
  const what = translateOr(words, tutorial, `expectations.${lacks}`, tutorial.expectations[lacks] ?? lacks);
  return words.format('tutorial.missing', { what });
}

/** Returns what the user should do next: a sentence and the commands that follow it. */
function describeNextAction(words: Translations, view: TutorialView, { help }: StepActivity): [string, ...string[]] {
  const { step, done, remove, instead, waits } = view;
  if (done) return [words.format('tutorial.already')];
  if (step.type.length === 0) return [words.format('tutorial.wait')];
  if (step.hint) {
    if (help === 'answer') return [words.format('tutorial.answer'), ...(remove ? [remove] : []), ...step.type];
    if (help === 'hint') return [words.format('tutorial.hint', { hint: stepText(words, view, 'hint') })];
    return [words.format('tutorial.challenge')];
  }
  if (waits && !step.output) return [''];
  if (instead) return [words.format('tutorial.type'), instead];
  if (remove) return [words.format('tutorial.differs'), remove, ...step.type];
  return [words.format(step.type.length > 1 ? 'tutorial.typeEach' : 'tutorial.type'), ...step.type];
}

export function renderStep(
  words: Translations,
  view: TutorialView,
  activity: StepActivity,
  width: number,
  theme: Theme,
): string[] {
  const render = (markdown: string): readonly string[] => renderMarkdown(markdown, width, theme);
  const title = stepText(words, view, 'title');
  if (view.done === 'here' || (view.done && view.step.type.length === 0))
    return [theme.title(`✓ ${title}`), '', ...render(stepText(words, view, 'explanation'))];
  const [sentence, ...commands] = describeNextAction(words, view, activity);
  return [
    theme.title(title),
    '',
    ...render(stepText(words, view, 'instructions')),
    '',
    ...render(describeProblem(words, view, activity)),
    ...render(sentence),
    ...renderCodeLines(commands, width, theme),
  ];
}
