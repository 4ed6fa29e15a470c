// Records the score and the help of the open lab in the user's progress.

import type { Instant } from '#lib/sim/index.ts';
import {
  isSolvingScore,
  type Lab,
  type LabScore,
  maxPointsOf,
  playedLabPrefix,
  selectRealClusterChecks,
} from '../../labs/index.ts';
import { describeLostSkills } from '../../labs/items/links.ts';
import { listFailedChecks } from '../../labs/score.ts';
import {
  classifyMistakes,
  createEmptyProgress,
  ensureLabRecord,
  findSolutionExpiry,
  isPlausibleTime,
  type LabAttempt,
  type Opened,
  recordAttempt,
  type UserProgress,
} from '../../progress/index.ts';
import { describeSavedTask } from '../generatedLabs.ts';
import type { SessionStore } from '../sessionStore.ts';
import { classifyAttempt, rulesOf } from './attemptKinds.ts';
import { readTimer, stopTimer, type TimerReading } from './timer.ts';

/** Whether the user must be warned that a solve will count as one with the solution, which they have not opened here. */
export function isSolutionKnown(progress: UserProgress, opened: Opened): boolean {
  const { lab, helped, solutionSteps, solvedAt, startedAt = 0 } = opened;
  const isSaved = ['all', 'solve'].includes(rulesOf(classifyAttempt(opened)).saves);
  // An exam's report can show the solution while its lab is open.
  const isKnown = helped ? !solutionSteps : findSolutionExpiry(progress, lab) > startedAt;
  return isSaved && isKnown && solvedAt === undefined;
}

/** When a test or an exam last lost points on the lab. Its repair must be saved as later, even if the clock has been set back. */
function findLastLoss({ attempts, exams }: UserProgress, lab: string, ownStart: Instant): Instant {
  const isLoss = (result: { lab: string; points: number }): boolean => result.lab === lab && result.points < 100;
  const tests = attempts.filter((one) => one.mode === 'test' && one.startedAt !== ownStart && isLoss(one));
  return Math.max(0, ...[...tests, ...exams.filter(({ tasks }) => tasks.some(isLoss))].map(({ at }) => at));
}

type AttemptUpdate = (attempt: LabAttempt, opened: Opened, draft: UserProgress, timer: TimerReading) => void;

/** Calls `update` with the open attempt as it is now, without points. If its results are discarded, so is `draft`. */
function updateOpenAttempt(
  store: SessionStore,
  template: Lab,
  update: AttemptUpdate,
  { until, isSolve }: { until?: Instant | undefined; isSolve?: boolean } = {},
): void {
  const timer = readTimer(store, store.readProgress().opened, until);
  const task = describeSavedTask(store, template, store.readProgress().labs[template.id]?.outline);
  store.changeProgress((progress) => {
    const { opened } = progress;
    if (opened?.lab !== template.id) return;
    const { saves } = rulesOf(classifyAttempt(opened));
    const draft = saves === 'all' || (saves === 'solve' && isSolve) ? progress : createEmptyProgress();
    const { lab, mode, values, real, testTime = 0 } = opened;
    const startedAt = opened.startedAt ?? opened.shownAt ?? timer.clock.now;
    ensureLabRecord(draft, lab);
    const isHelped = opened.helped || findSolutionExpiry(draft, lab) > startedAt;
    const attempt: LabAttempt = {
      lab,
      ...task,
      startedAt,
      at: Math.max(until === undefined ? timer.clock.now : store.now(), findLastLoss(progress, lab, startedAt) + 1),
      points: 0,
      time: Math.max(0, timer.used - testTime),
      hints: opened.hints + (opened.stepHints ?? 0) + (opened.position?.earlierHints ?? 0),
      ...(isHelped && { helped: true }),
      ...(mode && { mode }),
      ...(opened.ticked && { ticked: true }),
      ...(mode && timer.isResumed && { untimed: true }),
      ...(values && { values }),
      ...(real && { real: true, maxPoints: maxPointsOf(selectRealClusterChecks(template)) }),
    };
    // Work that began in the middle, and after the report's findings, is neither timed nor unaided. The exam has its slips.
    if (saves === 'solve') Object.assign(attempt, { untimed: true, hints: Math.max(1, attempt.hints) });
    else if (opened.slips) attempt.slips = opened.slips;

    update(attempt, opened, draft, timer);
    if (saves === 'submission') progress.finalChecks = [...(progress.finalChecks ?? []), ...draft.attempts];
  });
}

/**
 * Once the lab is solved, later checks no longer change the attempt. A test continues as a new attempt of practice. The
 * time is measured until `earnedAt`, or else until now.
 */
export function recordScore(store: SessionStore, lab: Lab, score: LabScore, earnedAt?: Instant): void {
  const { points, passed } = score;
  const update: AttemptUpdate = (attempt, opened, draft, timer) => {
    const record = ensureLabRecord(draft, lab.id);
    record.checks += 1;
    record.best = Math.max(record.best, points);
    if (opened.solvedAt !== undefined) return;

    const faults = classifyMistakes(score.results);
    recordAttempt(draft, {
      ...attempt,
      points,
      ...(faults.length > 0 && { faults }),
      ...(opened.mode && describeLostSkills(lab, score)),
      ...(opened.mode && !passed && { lostChecks: listFailedChecks(score.results) }),
    });

    if (passed) stopTimer(opened, timer);
    const isTimed = !attempt.untimed && isPlausibleTime(timer.used, lab.minutes);
    if (isSolvingScore(score) && isTimed && attempt.hints === 0 && !attempt.helped)
      record.fastest = Math.min(record.fastest ?? timer.used, timer.used);
    if (!opened.mode) return;

    delete opened.mode;
    Object.assign(opened, { startedAt: Math.max(attempt.at, attempt.startedAt + 1), testTime: timer.used });
  };
  updateOpenAttempt(store, lab, update, { until: earnedAt, isSolve: passed });
}

/** Saves help with the attempt at once, because the user may never check it. */
function recordHelp(store: SessionStore, lab: Lab, hints: number): void {
  updateOpenAttempt(store, lab, (attempt, opened, draft) => {
    ensureLabRecord(draft, lab.id).hints += hints;
    if (opened.solvedAt === undefined) recordAttempt(draft, { ...attempt, unchecked: true });
  });
}

/** Call after `hints` or `stepHints` of the open lab has increased. */
export const recordHint = (store: SessionStore, lab: Lab): void => recordHelp(store, lab, 1);

/** Call when a repair or a solution is shown outside an attempt. Like a hint, it is help for the rest of the day. */
export function recordShownAnswer(store: SessionStore, lab: string): void {
  const at = store.now();
  const { shownAnswers = [] } = store.readProgress();
  if (lab.startsWith(playedLabPrefix)) return;
  if (shownAnswers.some((one) => one.lab === lab && one.at <= at && store.day(one.at) === store.day(at))) return;

  store.changeProgress((draft) => {
    draft.shownAnswers = [...(draft.shownAnswers ?? []), { lab, at }];
  });
}

/** Call when a lab's solution is shown, whether or not the lab is open. */
export function recordSolution(store: SessionStore, lab: Lab): void {
  store.changeProgress((draft) => {
    if (draft.opened?.lab === lab.id) draft.opened.helped = true;
    if (!lab.id.startsWith(playedLabPrefix))
      Object.assign(ensureLabRecord(draft, lab.id), { solutionSeen: true, solutionAt: store.now() });
  });
  recordHelp(store, lab, 0);
  if (store.readProgress().opened?.lab !== lab.id) recordShownAnswer(store, lab.id);
}
