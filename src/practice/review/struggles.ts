// Finds the signs that the user did not know how to do something, so that unfinished work is not called careless.
import type { ProgramRun } from '#lib/effects.ts';
import { type SlipKind, slipDescriptions } from '../labs/slips.ts';
import type { Timeline, TimelineStep } from './timeline.ts';

const isLookup = ({ argv, verb }: ProgramRun): boolean =>
  verb === 'explain' || argv[0] === 'man' || argv[1] === 'help' || argv.includes('--help') || argv.at(-1) === '-h';

const listPrograms = ({ effects }: TimelineStep): readonly ProgramRun[] => effects?.programs ?? [];

/** The help of a kubectl command does not count if the user has then written an object with that command. */
function hasLookup({ steps, events }: Timeline, first = 0): boolean {
  const since = first === 0 ? 0 : (steps[first - 1]?.at ?? 0);
  const programs = steps.slice(first).flatMap(listPrograms);
  const wasUsed = ({ verb }: ProgramRun, index: number): boolean =>
    verb !== undefined && programs.slice(index).some((later) => later.verb === verb && later.objectsWritten);

  return (
    events.some(({ type, at }) => type === 'docs' && at >= since) ||
    programs.some((program, index) => isLookup(program) && !wasUsed(program, index))
  );
}

/** An editor can be closed after the server has refused its text, without an error. */
const hasFailed = ({ effects }: TimelineStep): boolean =>
  effects !== undefined && (effects.error !== undefined || effects.writes.some(({ outcome }) => outcome === 'refused'));

const hasWritten = ({ kind, effects }: TimelineStep): boolean =>
  kind === 'files' ||
  Boolean(
    effects?.endsWithChange ||
      effects?.filesWritten.length ||
      effects?.writes.some(({ outcome }) => outcome === 'accepted'),
  );

/** Whether something that was left undone can be a gap in knowledge instead of a slip. `command` is numbered from 1. */
export function mayBeGap(timeline: Timeline, { kind, command }: { kind: SlipKind; command: number }): boolean {
  const { steps } = timeline;
  const later = steps.slice(command);
  // A user who stops after an error has probably read it.
  const hasMovedOn = later.some(hasWritten);
  if (kind === 'error') return !hasMovedOn || steps.filter(hasFailed).length > 1 || hasLookup(timeline);

  return slipDescriptions[kind].isOmission === true && hasLookup(timeline, command);
}
