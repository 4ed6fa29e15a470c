// Decides from the records of an exam or a test which tasks the user has attempted.

import type { ProgramRun } from '#lib/effects.ts';
import type { Lab } from '../../labs/index.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import { findTaskOfHost } from './hosts.ts';
import { namesFile } from './wrongHost.ts';

/** These only move the user between hosts and tasks. */
const navigationPrograms = ['ssh', 'clear', 'cka-lab'];

/** The user's own shell runs these kubectl commands for its prompt and its completion. */
const incidentalVerbs = ['config view', 'config current-context', 'completion', '__complete'];

const textFilters = ['cat', 'grep', 'head', 'less', 'more', 'tail'];

/** Leaves out the programs that page or filter the output of cka-lab, such as a task. */
const omitTaskReaders = (programs: readonly ProgramRun[]): readonly ProgramRun[] =>
  programs.some(({ argv }) => argv[0] === 'cka-lab')
    ? programs.filter(({ argv: [name = ''] }) => !textFilters.includes(name))
    : programs;

const isWork = ({ argv: [name = ''], host, verb = '' }: ProgramRun): boolean =>
  !navigationPrograms.includes(name) && (host !== undefined || !incidentalVerbs.includes(verb));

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

  // The effects of a command are unknown while it is running.
  const isOtherWork = kind === 'client' || kind === 'files' || (!effects && change !== undefined);

  return [
    ...omitTaskReaders(programs)
      .filter(isWork)
      .map((program) => findTask(program.host)),
    ...filesWritten.map((file) => findTask(file.host) ?? (namesFile(lab, file.path) ? own.n : undefined)),
    isOtherWork ? findTask(host) : undefined,
  ].filter((n) => n !== undefined);
}

/** Like `listTasksOfStep`, for a test, whose cluster has all hosts. */
export const isWorkStep = ({ kind, effects, change }: TimelineStep): boolean =>
  change !== undefined ||
  kind !== 'command' ||
  !effects ||
  effects.filesWritten.length > 0 ||
  omitTaskReaders(effects.programs).some(isWork);
