// Runs a lab's setup steps (kubectl commands, commands on hosts, and waits) on a new cluster, then lets the cluster
// settle.

import { printable } from '#lib/formats/printable.ts';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import type { Lab } from './lab.ts';
import { type LabCluster, resolveLabHostname } from './labCluster.ts';

/** The maximum time for a cluster to settle, in milliseconds. */
export const maxSettleMs = 5 * 60_000;

const maxSleepDays = 400;
/** More than a minute of processor time. */
const maxSleepWork = 8_000_000;
/** The work of a `sleep` step after which its total is estimated. */
const sleepSampleWork = 200_000;
const sleepStepMs = 3600_000;

/** The commands that a setup step may start with. */
const setupCommands = ['kubectl', 'ssh', 'sleep', 'settle'];
const invalidSetupStepMessage = `a setup step must start with one of: ${setupCommands.join(', ')}`;

/** Throws a QuoteError if the line cannot be parsed. */
export function findSetupStepError(line: string): string | undefined {
  const [command = '', argument] = splitCommandLine(line);
  if (!setupCommands.includes(command)) return invalidSetupStepMessage;
  if (command !== 'sleep') return undefined;

  const maxSeconds = maxSleepDays * 24 * 3600;
  const seconds = Number(argument);
  return seconds >= 0 && seconds <= maxSeconds
    ? undefined
    : `sleep takes a number of seconds from 0 to ${maxSeconds} (${maxSleepDays} days)`;
}

/** A setup step failed. */
export class PreparationError extends Error {
  /** The zero-based index of the step. */
  index?: number;
  /** The path in lab.yaml of the page whose `prepare` failed. Undefined for the lab's own. */
  owner?: readonly (string | number)[];

  constructor(
    readonly line: string,
    readonly reason: string,
  ) {
    super(`"${line}" failed: ${reason}`);
    this.name = 'PreparationError';
  }
}

export function prepareLab(lab: Pick<Lab, 'prepare' | 'files'>, world: LabCluster): void {
  world.settle(world.now + maxSettleMs);
  runSetupSteps(lab.prepare, world, lab.files);
  world.settle(world.now + maxSettleMs);
}

/** Does not let the cluster settle. */
export function runSetupSteps(lines: readonly string[], world: LabCluster, files: Lab['files']): void {
  // Only a setup gets these names. In a check, `~/NAME` would seem to read the user's copy.
  const inHome = Object.fromEntries(Object.entries(files).map(([name, text]) => [`~/${name}`, text]));
  for (const [index, line] of lines.entries()) {
    try {
      runSetupStep(line, world, { ...inHome, ...files });
    } catch (error) {
      throw error instanceof PreparationError ? Object.assign(error, { index }) : error;
    }
  }
}

/** Drops kubectl's exit code line if the command printed an error message itself. */
const trimErrorOutput = (stderr: string): string =>
  stderr.trim().replace(/(?<=.)\ncommand terminated with exit code \d+$/s, '');

/** An idle cluster costs nothing to simulate, but one with a CronJob does. */
function sleep(line: string, world: LabCluster, duration: number): void {
  const end = world.now + duration;
  const sample = new WorkBudget(sleepSampleWork);
  let busyTime = 0;

  // A real cluster stops waiting early, so the steps do not depend on its clock.
  let until = world.now;
  do {
    if (sample.isSpent) {
      if (world.skipOutage?.(end)) return;
      const estimate = sample.used * (1 + (end - until) / busyTime);
      if (estimate > maxSleepWork)
        throw new PreparationError(line, 'the cluster is too busy to be simulated for that long');
    }

    until = Math.min(end, until + sleepStepMs);
    world.advance(until);
    if (sample.used > 0) busyTime += sleepStepMs;
  } while (until < end);
}

/**
 * Runs one step: `sleep 30`, `settle`, `kubectl ...`, or `ssh node01 ...`, which runs as root on that host. Checks also
 * use it, on copies of the cluster.
 */
export function runSetupStep(line: string, world: LabCluster, files: Readonly<Record<string, string>>): void {
  const error = findSetupStepError(line);
  if (error) throw new PreparationError(line, error);

  const [command, ...argv] = splitCommandLine(line);
  if (command === 'sleep') {
    sleep(line, world, Number(argv[0]) * 1000);
    return;
  }
  if (command === 'settle') {
    world.settle(world.now + maxSettleMs);
    return;
  }
  const { status, stderr } =
    command === 'kubectl'
      ? world.kubectl(argv, files)
      : world.shell(resolveLabHostname(world, argv[0] ?? ''), argv.slice(1).join(' '));
  if (status !== 0) throw new PreparationError(line, printable(trimErrorOutput(stderr)));
}
