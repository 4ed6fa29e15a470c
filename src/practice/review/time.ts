// Works out where the time of an attempt went.
import type { Instant } from '#lib/sim/index.ts';
import { listAbsences } from './absences.ts';
import type { Timeline } from './timeline.ts';
import type { TimeBreakdown } from './types.ts';

type Interval = readonly [from: Instant, to: Instant];

/** Returns the union of the intervals, in order. */
function mergeIntervals(intervals: readonly Interval[]): Interval[] {
  const merged: [Instant, Instant][] = [];
  for (const [from, to] of intervals.toSorted((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else merged.push([from, to]);
  }
  return merged;
}

const lengthUntil = (intervals: readonly Interval[], at: Instant): number =>
  intervals.reduce((sum, [from, to]) => sum + Math.max(0, Math.min(at, to) - from), 0);

/** Converts a wall-clock time to the time spent in the attempt, without other exam tasks or, in a lab, absences. */
export type AttemptClock = (at: Instant) => number;

export function createAttemptClock({ events, close }: Timeline, isExamTask: boolean): AttemptClock {
  // An exam's report counts the time for which a task was displayed, and not that on its host.
  const { displayed } = close ?? {};
  if (displayed) return (at) => Math.round(lengthUntil(displayed, at));
  const visits: [Instant, Instant][] = [];
  for (const { type, at } of events) {
    const last = visits.at(-1);
    const isOpen = last?.[1] === Number.POSITIVE_INFINITY;
    if (type === 'enter' && !isOpen) visits.push([at, Number.POSITIVE_INFINITY]);
    else if (type === 'leave' && isOpen) last[1] = at;
  }
  const start = visits[0]?.[0] ?? 0;
  const absences = isExamTask ? [] : listAbsences(events, start, start).map(({ from, to }): Interval => [from, to]);
  return (at) => Math.round(Math.max(0, lengthUntil(visits, at) - lengthUntil(absences, at)));
}

/** A lab can stay open for days, so it ends with the user's last action. An exam task ends with the exam. */
function findEnd({ events, steps, close }: Timeline, isExamTask: boolean): Instant {
  if (isExamTask && close) return close.at;
  const actions = events.filter(
    (event) => 'step' in event || ['check', 'hint', 'solution', 'docs'].includes(event.type),
  );
  return [...actions, ...steps].reduce((end, { at }) => Math.max(end, at), 0);
}

function findLongestPause({ steps }: Timeline, busy: readonly Interval[], clock: AttemptClock) {
  let longest: TimeBreakdown['longestPause'] = null;
  for (const [i, [to]] of busy.entries()) {
    const duration = to - (busy[i - 1]?.[1] ?? 0);
    const next = steps.findIndex(({ startedAt }) => clock(startedAt) >= to);
    if (next >= 0 && duration > (longest?.duration ?? 0)) longest = { duration, before: next + 1 };
  }
  return longest;
}

export function computeTimeBreakdown(
  timeline: Timeline,
  clock: AttemptClock,
  isExamTask: boolean,
): Omit<TimeBreakdown, 'target'> {
  const intervalsOf = (type: 'editor' | 'docs'): Interval[] =>
    timeline.events.flatMap((event) => (event.type === type ? [[clock(event.from), clock(event.at)] as const] : []));
  const running = timeline.steps.map(({ startedAt, end }): Interval => [clock(startedAt), clock(end?.at ?? startedAt)]);
  const lengthOf = (intervals: readonly Interval[]): number =>
    mergeIntervals(intervals).reduce((sum, [from, to]) => sum + to - from, 0);

  // The documentation can be open on top of an editor, and an editor runs inside a command.
  const docs = intervalsOf('docs');
  const open = [...docs, ...intervalsOf('editor')];
  const busy = mergeIntervals([...open, ...running]);
  const total = clock(findEnd(timeline, isExamTask));
  return {
    total,
    editor: lengthOf(open) - lengthOf(docs),
    docs: lengthOf(docs),
    commands: lengthOf(busy) - lengthOf(open),
    other: total - lengthOf(busy),
    longestPause: findLongestPause(timeline, busy, clock),
  };
}
