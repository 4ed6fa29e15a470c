// Finds the user's changes in the record of an attempt. Every window writes to that record.
import type { CommandEffects } from '#lib/effects.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatObjectId } from '../../diagnosis/compare/objects.ts';
import type { AttemptEvent, FileVersions } from '../../review/record.ts';

export interface WorkChanges {
  /** Differs after each finished change. A command that only reads, or that is still running, leaves it alone. */
  version: string;
  /** A command or a background job that has changed something is still running, so `version` does not identify the state. */
  isChanging: boolean;
  /** The time of the last change. Undefined if the task is untouched. */
  changedAt: Instant | undefined;
  /** The number of commands that have ended, including those that only read. */
  commandCount: number;
  /** For each change, oldest first: the IDs of the objects and the paths that its step wrote, once that has ended. */
  subjects: readonly (readonly string[])[];
}

const listSubjects = ({ writes, filesWritten }: CommandEffects): string[] => [
  ...writes.flatMap(({ kind, namespace, name = '', outcome }) =>
    outcome === 'accepted' ? formatObjectId({ kind, namespace, name }) : [],
  ),
  ...filesWritten.map(({ path }) => path),
];

/** `files` are those of the working directory, which the user edits with programs that are not recorded. */
export function summarizeChanges(events: readonly AttemptEvent[], files: FileVersions): WorkChanges {
  const changes = events.flatMap((event) => (event.type === 'change' ? event : []));
  const ends = new Map(events.flatMap((event) => (event.type === 'effects' ? [[event.step, event] as const] : [])));
  // The step of a background job may never end.
  const jobs = new Set(events.flatMap((one) => (one.type === 'start' && one.kind === 'background' ? one.step : [])));
  const finished = changes.filter(({ step }) => ends.has(step)).length;
  const ofJobs = changes.filter(({ step }) => jobs.has(step)).length;

  const given = events.find((event) => event.type === 'files')?.files ?? {};
  const edited = Object.entries(files).filter(([name, { modifiedAt }]) => given[name]?.modifiedAt !== modifiedAt);
  const times = [
    ...changes.map(({ step, at }) => ends.get(step)?.at ?? at),
    ...edited.map(([, { modifiedAt }]) => Math.floor(modifiedAt)),
  ];

  return {
    version: JSON.stringify([finished, ofJobs, files]),
    isChanging: finished < changes.length,
    changedAt: times.length > 0 ? Math.max(...times) : undefined,
    commandCount: ends.size,
    subjects: changes.map(({ step }) => ends.get(step)).map((end) => (end ? listSubjects(end.effects) : [])),
  };
}
