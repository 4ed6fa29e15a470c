// Decides from the records of an exam which tasks the user has attempted.
import type { Lab } from '../../labs/index.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import { findTaskOfHost } from './hosts.ts';
import { namesFile } from './wrongHost.ts';

/** These only move the user between hosts and tasks. */
const navigationPrograms = ['ssh', 'clear', 'cka-lab'];

/**
 * Returns the numbers of the tasks on which a step has worked. The step is in the record of `own`, which was connected when
 * it started, but `ssh HOST COMMAND` can continue on the host of another task. Notes on the base host are no work.
 */
export function listTasksOfStep(exam: RunningExam, own: RunningTask, lab: Lab, step: TimelineStep): number[] {
  const { kind, host, effects, change } = step;
  const { programs = [], filesWritten = [] } = effects ?? {};
  // The user's computer reaches the connected cluster, and so did the base host in early releases.
  const findTask = (name: string | undefined): number | undefined =>
    name === undefined || own.host === undefined ? own.n : findTaskOfHost(exam, name);

  const work = programs.filter(({ argv: [name = ''] }) => !navigationPrograms.includes(name));
  const hasUnknownChange = kind === 'client' || kind === 'files' || (change !== undefined && !effects);

  return [
    ...work.map((program) => findTask(program.host)),
    ...filesWritten.map((file) => findTask(file.host) ?? (namesFile(lab, file.path) ? own.n : undefined)),
    hasUnknownChange ? findTask(host) : undefined,
  ].filter((n) => n !== undefined);
}
