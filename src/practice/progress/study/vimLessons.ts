// The lessons that teach vim's keys. On a computer without vim, nothing offers them and nothing waits for them.
import type { Drill, Tutorial } from '../../labs/index.ts';
import type { StudySources } from './sources.ts';

type LessonSources = Pick<StudySources, 'drills' | 'tutorials' | 'findMissingVim'>;

/** Other drills may open an editor, but any editor will do. */
export const listBlockedDrills = (sources: LessonSources): Drill[] =>
  sources.findMissingVim?.() ? sources.drills().filter(({ group }) => group === 'vim') : [];

/** A tutorial teaches what its drills practice. */
export function listBlockedTutorials(sources: LessonSources): Tutorial[] {
  const blocked = listBlockedDrills(sources);
  return sources.tutorials().filter(({ drills }) => blocked.some(({ id }) => drills.includes(id)));
}

export function listAvailableDrills(sources: LessonSources): Drill[] {
  const blocked = listBlockedDrills(sources);
  return sources.drills().filter((drill) => !blocked.includes(drill));
}

export function listAvailableTutorials(sources: LessonSources): Tutorial[] {
  const blocked = listBlockedTutorials(sources);
  return sources.tutorials().filter((tutorial) => !blocked.includes(tutorial));
}

export const explainMissingVim = (sources: LessonSources): string =>
  `This lesson needs vim. To install it, run: ${sources.findMissingVim?.()?.installCommand}`;
