// Runs a lab's setup steps (kubectl commands, commands on hosts, and waits) on a new cluster, then lets the cluster
// settle.
import { printable } from '#lib/formats/printable.ts';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import type { Lab } from './lab.ts';
import { type LabCluster, resolveLabHostname } from './labCluster.ts';

/** The maximum time for a cluster to settle, in milliseconds. */
export const maxSettleMs = 5 * 60_000;

/** The commands that a setup step may start with. */
const setupCommands = ['kubectl', 'ssh', 'sleep', 'settle'];
export const invalidSetupStepMessage = `a setup step must start with one of: ${setupCommands.join(', ')}`;

/** Splits a setup step into words. `rest` is the deprecated name of `settle`. */
function splitSetupStep(line: string): [command: string, ...argv: string[]] {
  const [command = '', ...argv] = splitCommandLine(line);
  return [command === 'rest' ? 'settle' : command, ...argv];
}

/** Whether the line starts with a known command. Throws a QuoteError if it cannot be parsed. */
export const isSetupStep = (line: string): boolean => setupCommands.includes(splitSetupStep(line)[0]);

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

/**
 * Runs one step: `sleep 30`, `settle`, `kubectl ...`, or `ssh node01 ...`, which runs as root on that host. Checks also
 * use it, on copies of the cluster.
 */
export function runSetupStep(line: string, world: LabCluster, files: Readonly<Record<string, string>>): void {
  const [command, ...argv] = splitSetupStep(line);
  if (command === 'sleep') {
    world.advance(world.now + Number(argv[0]) * 1000);
    return;
  }
  if (command === 'settle') {
    world.settle(world.now + maxSettleMs);
    return;
  }
  if (command !== 'kubectl' && command !== 'ssh') throw new PreparationError(line, invalidSetupStepMessage);
  const { status, stderr } =
    command === 'kubectl'
      ? world.kubectl(argv, files)
      : world.shell(resolveLabHostname(world, argv[0] ?? ''), argv.slice(1).join(' '));
  if (status !== 0) throw new PreparationError(line, printable(trimErrorOutput(stderr)));
}
