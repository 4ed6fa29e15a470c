// Shows the hints and the solution of the open lab, and records them as help.

import type { Translations } from '../../i18n/index.ts';
import { explainLab, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { listWrittenHints } from '../hints/order.ts';
import { formatHint, type Hint, type HintSeries } from '../hints/text.ts';
import type { AttemptReviews } from '../review/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { chooseHints } from './hintSeries.ts';
import { recordHint, recordSolution } from './results.ts';
import type { WorkedSolution } from './solution.ts';
import { isStillAt } from './steps.ts';

export interface RevealedHint extends Hint {
  number: number;
  of: number;
}

export interface HintOptions {
  /** The lowest number to reveal. */
  atLeast?: number;
}

export interface RevealedSolution extends WorkedSolution {
  /** The number of steps that the user has seen. */
  shown: number;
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

function revealFromSeries(
  store: SessionStore,
  lab: Lab,
  { key, hints, isOwn }: HintSeries,
  words: Translations | undefined,
  { atLeast = 1 }: HintOptions,
): RevealedHint {
  const opened = store.readProgress().opened as Opened;
  // An earlier release saved one count, which continues.
  const shown = opened.hintCounts || lab.steps ? (opened.hintCounts?.[key] ?? 0) : opened.hints;
  const number = Math.min(Math.max(shown + 1, atLeast), hints.length);
  const hint = hints[number - 1];
  if (!hint) throw new SessionError(`The lab ${lab.id} has no hints.`);

  const texts = hints.slice(0, number).map((each) => (words ? formatHint(each, words) : each.text));
  const isNew = number > shown;
  store.changeProgress(({ opened: draft }) => {
    if (!draft) return;
    draft.hintCounts = { ...draft.hintCounts, [key]: number };
    if (number === hints.length && !isOwn) draft.isFaultShown = true;
    // In a lab with steps, `hints` is the position in the step's own hints.
    if (draft.position)
      draft.position = { ...draft.position, earlierHints: draft.position.earlierHints + Number(isNew) };
    else Object.assign(draft, { incidentHints: texts, hintTotal: hints.length, hints: draft.hints + Number(isNew) });
  });

  if (isNew) {
    recordHint(store, lab);
    recordForReview(store, 'hint', texts.at(-1));
  }

  return { ...hint, number, of: hints.length };
}

/** Reveals the next hint for the present state, or repeats the last one. */
export function revealHint(
  store: SessionStore,
  reviews: AttemptReviews,
  readOpenLab: () => Lab,
  words: Translations | undefined,
  options: HintOptions = {},
): RevealedHint {
  // This is read first, so that the hint is discarded if another window opens another lab or step during the search.
  const opened = store.readProgress().opened as Opened;
  const lab = readOpenLab();
  const series = chooseHints(store, reviews, lab, opened, words);
  return store.transact(() => {
    if (!isStillAt(store, opened))
      throw new SessionError('Another window has changed the task. Run `cka-lab hint` again.');
    return series
      ? revealFromSeries(store, lab, series, words, options)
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

/** Records one more step: as a hint while it only investigates, and otherwise as the solution. */
export function revealSolutionStep(store: SessionStore, solution: RevealedSolution): RevealedSolution {
  const { lab, steps, shown, investigationSteps } = solution;
  const step = steps[shown];
  if (!step) return solution;
  const isHint = shown < investigationSteps;
  store.changeProgress(({ opened }) => {
    if (opened) Object.assign(opened, { solutionSteps: shown + 1 }, isHint && { stepHints: shown + 1 });
  });
  if (isHint) {
    recordHint(store, lab);
    recordForReview(store, 'hint', step.title);
  } else if (shown === investigationSteps) revealSolution(store, { lab, hintsShown: [] });
  return { ...solution, shown: shown + 1 };
}
