// Finds the slips that recur in the user's latest answers. README.md explains the rules.
import type { Instant } from '#lib/sim/index.ts';
import { listSlipKinds, mergeSlips, type SavedSlip, type SlipKind, slipDescriptions } from '../../labs/slips.ts';
import type { UserProgress } from '../index.ts';
import { listAttemptSlips, listExamTaskSlips } from '../mistakes.ts';
import { sumOf } from './practiceLevel.ts';
import type { StudySources } from './sources.ts';

/** The user's work on one lab, test, exam task or drill. */
export interface Answer {
  kind: 'task' | 'exam' | 'drill';
  /** The ID of the task or the drill. */
  lab: string;
  /** As it was saved, because the ID of a generated task can draw another one in a later release. */
  title?: string | undefined;
  /** The name and the start of a drill's round. */
  round?: { name: string; at: Instant } | undefined;
  at: Instant;
  slips: readonly SavedSlip[];
  /** Ticks let the user correct a slip before a check proves it, and the continued repair of an exam task saves none. */
  mayHideSlips?: boolean;
}

interface SlipExample extends Omit<SavedSlip, 'kind'> {
  answer: Answer;
}

export interface RecurringSlip {
  kind: SlipKind;
  /** It occurred in `count` of the latest `answers`, and cost these points in total. */
  count: number;
  answers: number;
  points: number;
  /** Newest first. */
  examples: readonly SlipExample[];
}

/** Work is measured in drills. A kind leaves after `clean` work without it, and only `recent` work is counted. */
const work = { task: 3, clean: 30, recent: 90 };

const minCount = 2;
const maxShown = 3;

/** Enough for the recent work, so that a long history costs no time. */
const maxRecords = { attempts: 150, exams: 15, drills: 300 };

/** All attempts at one task on one day are one answer, such as a test and the practice that continues it. */
function listTaskAnswers({ attempts }: UserProgress, day: StudySources['day']): Answer[] {
  const answers = new Map<string, Answer>();
  for (const attempt of attempts.slice(-maxRecords.attempts)) {
    const { lab, at, outline, withdrawn, points } = attempt;
    const slips = listAttemptSlips(attempt);
    if (withdrawn || (points === 0 && slips.length === 0)) continue;
    const mayHideSlips = !attempt.mode && (attempt.ticked ?? attempt.untimed);
    const key = `${lab} ${day(attempt.startedAt)}`;
    answers.set(key, {
      kind: 'task',
      lab,
      title: outline?.title,
      at,
      slips: mergeSlips(answers.get(key)?.slips, slips),
      ...(mayHideSlips && (answers.get(key)?.mayHideSlips || !answers.has(key)) && { mayHideSlips }),
    });
  }
  return [...answers.values()];
}

/** Oldest first. Work without points and without a slip shows no care, so it is left out. */
export function listAnswers(progress: UserProgress, day: StudySources['day']): Answer[] {
  const exams = progress.exams.slice(-maxRecords.exams).flatMap(({ at, tasks }) =>
    tasks.flatMap((task): Answer[] => {
      const { lab, title, withdrawn, points } = task;
      const slips = listExamTaskSlips(task);
      return withdrawn || (points === 0 && slips.length === 0) ? [] : [{ kind: 'exam', lab, title, at, slips }];
    }),
  );
  const drills = progress.drills
    .slice(-maxRecords.drills)
    .filter(({ done, slips, repeat }) => (done || slips) && !repeat)
    .map(({ drill, round, at, slips = [] }): Answer => ({ kind: 'drill', lab: drill, round, at, slips }));
  return [...listTaskAnswers(progress, day), ...exams, ...drills].sort((a, b) => a.at - b.at);
}

/** Goes back to the last time at which the user had done enough work without the kind. */
function traceKind(answers: readonly Answer[], kind: SlipKind): RecurringSlip {
  const examples: SlipExample[] = [];
  let total = 0;
  let clean = 0;
  let seen = 0;
  let span = 0;
  for (const answer of answers.toReversed()) {
    if (clean >= work.clean || total >= work.recent) break;
    // Drills say nothing about a kind that they cannot show.
    if (answer.kind === 'drill' && !slipDescriptions[kind].isInDrills) continue;
    const amount = answer.kind === 'drill' ? 1 : work.task;
    const slip = answer.slips.find((one) => one.kind === kind);
    if (answer.mayHideSlips && !slip) continue;
    total += amount;
    seen += 1;
    clean = slip ? 0 : clean + amount;
    if (!slip) continue;
    examples.push({ ...slip, answer });
    span = seen;
  }
  return { kind, count: examples.length, answers: span, points: sumOf(examples, ({ points }) => points), examples };
}

export const listAllRecurring = (answers: readonly Answer[]): RecurringSlip[] =>
  listSlipKinds()
    .map((kind) => traceKind(answers, kind))
    .filter(({ count }) => count >= minCount);

/** What Home shows: the costliest first, and then the most frequent. */
export const listRecurringSlips = (progress: UserProgress, day: StudySources['day']): RecurringSlip[] =>
  listAllRecurring(listAnswers(progress, day))
    .sort((a, b) => b.points - a.points || b.count - a.count)
    .slice(0, maxShown);

/** A slip, and how often its kind has occurred recently, including this time. */
export interface CountedSlip extends SavedSlip {
  count: number;
}

export interface SlipChanges {
  /** One for each kind. */
  made: readonly CountedSlip[];
  /** The kinds that recurred before these answers, and no longer do. */
  cleared: readonly SlipKind[];
}

/** What the answers of one result have changed. Later answers are ignored. */
export function findSlipChanges(answers: readonly Answer[], isOwn: (answer: Answer) => boolean): SlipChanges {
  const after = answers.slice(0, answers.findLastIndex(isOwn) + 1);
  const slips = mergeSlips(...after.filter(isOwn).map((answer) => answer.slips));
  const isCleared = ({ kind }: RecurringSlip): boolean =>
    traceKind(after, kind).count === 0 && !slips.some((slip) => slip.kind === kind);
  return {
    made: slips.map((slip) => ({ ...slip, count: Math.max(1, traceKind(after, slip.kind).count) })),
    cleared: listAllRecurring(after.filter((answer) => !isOwn(answer)))
      .filter(isCleared)
      .map(({ kind }) => kind),
  };
}
