// Finds the periods of an attempt in which the user was away. Outside exams, they do not count as work.
import type { Instant } from '#lib/sim/index.ts';
import { maxEditorTime, maxIdleTime } from '../progress/index.ts';
import type { AttemptEvent } from './record.ts';

interface Absence {
  from: Instant;
  to: Instant;
  /** False if the user has not returned yet. */
  isOver: boolean;
}

/** An absence lasts from quitting the app, or from the start of a long idle period, until the user's next action. */
export function listAbsences(events: readonly AttemptEvent[], start: Instant, end: Instant): Absence[] {
  const jobs = new Set(events.flatMap((one) => (one.type === 'start' && one.kind === 'background' ? one.step : [])));
  const edits = events.filter((one) => one.type === 'editor');
  const absences: Absence[] = [];
  let last = start;
  let hasQuit = false;
  const advance = (at: Instant, isOver: boolean): void => {
    const isEditing = (): boolean => edits.some((edit) => edit.from < at && at <= edit.at);
    const gap = at - last;
    if (hasQuit ? gap > 0 : gap > maxEditorTime || (gap > maxIdleTime && !isEditing()))
      absences.push({ from: last, to: at, isOver });
    last = at;
  };
  for (const event of events) {
    const isAction =
      'step' in event ? !jobs.has(event.step) : !['enter', 'leave', 'files', 'close'].includes(event.type);
    if (!isAction || event.at < start || (hasQuit && ['pause', 'key'].includes(event.type))) continue;
    if (event.type === 'docs' && event.from > last) advance(event.from, true);
    advance(event.at, true);
    hasQuit = event.type === 'pause';
  }

  advance(end, false);
  return absences;
}
