// Runs the Verify step of a solution on any answer, and finds the commands whose output differs from a right answer's.

import { openClusterCopy } from '#cluster/fork.ts';
import type { ClusterState } from '#cluster/index.ts';
import type { Lab } from '../labs/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import { convertCommand } from './derive.ts';
import { normalizeOutputs } from './normalize.ts';
import { type OutlinedCommand, outlineScript } from './outline.ts';
import { ScriptShell } from './shell.ts';
import { sourceOf } from './syntax.ts';
import { Transcript } from './transcript.ts';
import { listTypedLines, type TypedLine } from './types.ts';
import { startingTerminalOf } from './typing.ts';

/** One command of the Verify step, as it ran on one answer. */
export interface VerifyingCommand {
  /** What the user types, including a login. Empty for a wait or an assignment. */
  lines: TypedLine[];
  /** False if the command does not end, or if one of its patterns matches nothing. */
  isAsExpected: boolean;
}

/** Without this wait, an answer would differ from the solution only because its Pods are still starting or stopping. */
const settleMs = 60_000;

/** The earlier commands that the verification depends on: `cd`, `export`, and the assignments of its variables. */
function selectPrerequisites(
  earlier: readonly OutlinedCommand[],
  commands: readonly OutlinedCommand[],
): OutlinedCommand[] {
  const selected: OutlinedCommand[] = [];
  const isUsed = (name: string): boolean =>
    [...selected, ...commands]
      .flatMap((part) => [sourceOf(part), ...part.patterns])
      .some((text) => new RegExp(`\\$\\{?${name}\\b`).test(text));
  for (const part of earlier.toReversed()) {
    const source = sourceOf(part);
    const name = /^(\w+)=/.exec(source)?.[1];
    if (name ? isUsed(name) : /^(cd|export|unset)( [^&;]*)?$/.test(source)) selected.unshift(part);
  }
  return selected;
}

function runCommand(part: OutlinedCommand, shell: ScriptShell): VerifyingCommand {
  const transcript = new Transcript(shell.cluster);
  transcript.steps.push({ title: '', note: '', docs: [], actions: [] });
  let isAsExpected = false;
  try {
    isAsExpected = convertCommand(part, shell, transcript);
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
  }
  return { lines: listTypedLines(transcript.steps), isAsExpected };
}

/** Runs on a copy of `answer`. The result has one entry for each command of the script's final Verify steps. */
export function runVerification({ solution }: Lab, answer: ClusterState): VerifyingCommand[] {
  const steps = outlineScript(solution) ?? [];
  const first = steps.findLastIndex(({ title }) => !title.startsWith('Verify')) + 1;
  const earlier = steps.slice(0, first).flatMap((step) => step.commands);
  const commands = steps.slice(first).flatMap((step) => step.commands);
  if (commands.length === 0) return [];

  const cluster = openClusterCopy(answer);
  cluster.advance(cluster.now + settleMs);

  const shell = new ScriptShell(cluster, startingTerminalOf(cluster.state));
  for (const part of selectPrerequisites(earlier, commands)) runCommand(part, shell);
  return commands.map((part) => runCommand(part, shell));
}

/** Returns the positions of the commands whose displayed output differs between two runs of one verification. */
export function findRevealingCommands(
  { task }: Pick<Lab, 'task'>,
  right: readonly VerifyingCommand[],
  wrong: readonly VerifyingCommand[],
): number[] {
  const normalize = (commands: readonly VerifyingCommand[]): string[] =>
    normalizeOutputs(
      commands.map(({ lines }) => lines.flatMap(({ output }) => output)),
      task,
    );
  const actual = normalize(wrong);
  return normalize(right).flatMap((output, i) => (output === actual[i] ? [] : [i]));
}
