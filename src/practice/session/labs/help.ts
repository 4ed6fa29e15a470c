// Shows the hints and the solution of the open lab, and records them as help.

import type { Translations } from '../../i18n/index.ts';
import { explainLab, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { chooseHints, type KnownHelp } from '../hints/choose.ts';
import { findNextHint } from '../hints/order.ts';
import { listWrittenHints } from '../hints/sources/task.ts';
import { formatHint } from '../hints/text.ts';
import type { Hint, HintSeries } from '../hints/types.ts';
import type { AttemptReviews } from '../review/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { recordHint, recordSolution } from './results.ts';
import type { WorkedSolution } from './solution.ts';
import { isStillAt } from './steps.ts';

export interface RevealedHint extends Hint {
  number: number;
  of: number;
  nextTopic?: Hint['topic'];
}

/** Returns undefined if the series has no hint with this number. */
export function hintAt(hints: readonly Hint[], number: number): RevealedHint | undefined {
  const hint = hints[number - 1];
  const nextTopic = hints[number]?.topic;
  return hint && { ...hint, number, of: hints.length, ...(nextTopic && { nextTopic }) };
}

export interface RevealedSolution extends WorkedSolution {
  /** The number of steps that the user has seen. */
  shown: number;
  /** The index of the step to show next. */
  next: number;
}

/** Adds help to the attempt's record, for its review. */
export function recordForReview(store: SessionStore, type: 'hint' | 'why' | 'solution', text?: string): void {
  const attempt = store.readProgress().opened?.attempt;
  if (attempt !== undefined) store.attempts?.append(attempt, { type, ...(text !== undefined && { text }) });
}

/** The count of a step's own hints restarts with the next step. */
function revealStepHint(store: SessionStore, lab: Lab, { hints: shown }: Opened): RevealedHint {
  const number = Math.min(shown + 1, lab.hints.length);
  const hint = listWrittenHints(lab)[number - 1];
  if (!hint) throw new SessionError('This step has no hints.');
  if (number > shown) {
    store.changeProgress(({ opened }) => opened && Object.assign(opened, { hints: number }));
    recordHint(store, lab);
    recordForReview(store, 'hint', hint.text);
  }
  return { ...hint, number, of: lab.hints.length };
}

/** An earlier release saved only how many hints of a series, or of the whole attempt, it had shown. */
function listReadHints(opened: Opened, { key, hints }: HintSeries): readonly string[] {
  const { hintsRead, hintCounts, position } = opened;
  const count = hintCounts || position ? (hintCounts?.[key] ?? 0) : opened.hints;
  return hintsRead ?? hints.slice(0, count).flatMap(({ ids = [] }) => ids);
}

function revealFromSeries(
  store: SessionStore,
  lab: Lab,
  series: HintSeries,
  words: Translations | undefined,
): RevealedHint {
  const { hints } = series;
  const read = listReadHints(store.readProgress().opened as Opened, series);
  const number = findNextHint(series, read) + 1;
  const hint = hintAt(hints, number);
  if (!hint) throw new SessionError(`The lab ${lab.id} has no hints.`);

  const shown = hints.slice(0, number);
  const texts = shown.map((each) => (words ? formatHint(each, words) : each.text));
  const unread = (hint.ids ?? []).filter((id) => !read.includes(id));
  const isNew = unread.length > 0;
  store.changeProgress(({ opened: draft }) => {
    if (!draft) return;
    draft.hintsRead = [...read, ...unread];
    if (shown.some(({ revealsFault }) => revealsFault)) draft.isFaultShown = true;
    if (hint.solution?.step) draft.offeredStep = hint.solution.step;
    else delete draft.offeredStep;
    // In a lab with steps, `hints` is the position in the step's own hints.
    if (draft.position)
      draft.position = { ...draft.position, earlierHints: draft.position.earlierHints + Number(isNew) };
    else Object.assign(draft, { incidentHints: texts, hintTotal: hints.length, hints: draft.hints + Number(isNew) });
  });

  if (isNew) {
    recordHint(store, lab);
    recordForReview(store, 'hint', texts.at(-1));
  }

  return hint;
}

/** Reveals the next hint for the present state, or repeats the last one. */
export function revealHint(
  store: SessionStore,
  reviews: AttemptReviews,
  readOpenLab: () => Lab,
  words: Translations | undefined,
  known?: KnownHelp,
): RevealedHint {
  // This is read first, so that the hint is discarded if another window opens another lab or step during the search.
  const opened = store.readProgress().opened as Opened;
  const lab = readOpenLab();
  const series = chooseHints(store, reviews.openWork(), lab, opened, words, known);
  return store.transact(() => {
    if (!isStillAt(store, opened))
      throw new SessionError('Another window has changed the task. Run `cka-lab hint` again.');
    return series
      ? revealFromSeries(store, lab, series, words)
      : revealStepHint(store, lab, store.readProgress().opened as Opened);
  });
}

export function revealSolution(
  store: SessionStore,
  { lab, hintsShown }: { lab: Lab; hintsShown: readonly string[] },
): { script: string; explanation: string } {
  if (lab.solution === '')
    throw new SessionError('This step has no separate solution. Run `cka-lab hint` to see its hints.');
  recordSolution(store, lab);
  recordForReview(store, 'solution');
  return { script: lab.solution, explanation: explainLab(lab, hintsShown) };
}

/** After a hint that names a step, the solution continues there. */
export function resumeSolution(solution: WorkedSolution, opened: Opened | undefined): RevealedSolution {
  const { steps } = solution;
  const { solutionSteps = 0, offeredStep } = opened ?? {};
  const shown = Math.min(solutionSteps, steps.length);
  const offered = steps.filter(({ title }) => title === offeredStep?.title)[offeredStep?.skipped ?? 0];

  return { ...solution, shown, next: Math.max(shown, offered ? steps.indexOf(offered) : 0) };
}

/** Whether the next step is the first one that changes something, and so counts as the solution. */
export const reachesAnswer = ({ shown, next, investigationSteps }: RevealedSolution): boolean =>
  shown <= investigationSteps && next >= investigationSteps;

/** Records one more step: as a hint while it only investigates, and otherwise as the solution. */
export function revealSolutionStep(store: SessionStore, solution: RevealedSolution): RevealedSolution {
  const { lab, steps, next, investigationSteps } = solution;
  const step = steps[next];
  if (!step) return solution;
  const isHint = next < investigationSteps;
  store.changeProgress(({ opened }) => {
    if (opened) Object.assign(opened, { solutionSteps: next + 1 }, isHint && { stepHints: next + 1 });
  });
  if (isHint) {
    recordHint(store, lab);
    recordForReview(store, 'hint', step.title);
  } else if (reachesAnswer(solution)) revealSolution(store, { lab, hintsShown: [] });
  return { ...solution, shown: next + 1, next: next + 1 };
}
