// Runs the scripts of a lab command by command, on copies of the cluster.

import { copyClusterState } from '#cluster/copy.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { EffectLog } from '#lib/effects.ts';
import { spendWork, WorkBudget } from '#lib/sim/index.ts';
import { isIncompleteCommand, type SavedShell } from '../terminal/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '../terminal/scripts/userScript.ts';
import { startingTerminalOf } from '../walkthrough/typing.ts';
import { addUserFiles } from './files.ts';
import { countLinesBeforeLastWaits, selectEffectiveLines } from './lines.ts';
import type { DiagnosedTask, Work, WorkStep } from './types.ts';

/** A command of a script and the state after it. */
export interface ScriptStep extends WorkStep {
  after: ClusterState;
  /** The shell in which it has run. */
  shell?: SavedShell | undefined;
}

export interface ScriptRun extends Work {
  steps: readonly ScriptStep[];
}

/** The limits of one command. A lab of the user's own can have any script. */
const maxCommandTime = 600_000;
const maxCommandWork = 5_000_000;

/** Copying and grading a cluster count as this much work, because the simulator does not report them. */
const workOfCopy = 2_000;

export function forkCluster(state: ClusterState): Cluster {
  spendWork(workOfCopy);
  return openClusterCopy(state);
}

/** Splits a script into complete commands, without its comments. */
export function splitScript(script: string): string[] {
  const commands: string[] = [];
  let isOpen = false;
  for (const line of script.split('\n')) {
    if (isOpen) commands.push(`${commands.pop()}\n${line}`);
    else if (/^\s*(#|$)/.test(line)) continue;
    else commands.push(line);
    isOpen = isIncompleteCommand(commands.at(-1) ?? '');
  }
  return commands;
}

type LineResult = Pick<ScriptStep, 'hasFailed' | 'effects' | 'shell'>;

/** Returns a function that runs a command in the user's shell. */
export function openShell(cluster: Cluster, maxTime = maxCommandTime): (line: string) => LineResult {
  const terminal = createTerminal(cluster, startingTerminalOf(cluster.state));
  return (line) => {
    const shell = terminal.state.shells.at(-1);
    const log = new EffectLog();
    const program = terminal.observer.log(log, terminal.script(line, { out: () => {}, err: () => {} }));
    try {
      const status = runInSimulatedTime(program, cluster, {}, { total: maxTime, work: new WorkBudget(maxCommandWork) });
      return { hasFailed: status !== 0, effects: log.summarize(status), shell };
    } catch (error) {
      if (error instanceof EndlessWait) return { hasFailed: true, effects: log.summarize(), shell };
      throw error;
    }
  };
}

/** A script has no clock of its own, so its commands are this many milliseconds apart. */
export const scriptInterval = 10_000;

/** Runs lines from the start of the task, and keeps the state after each one. */
export function recordLines(
  { lab, start }: DiagnosedTask,
  lines: readonly string[],
  runs = (_line: string, _index: number): boolean => true,
): ScriptRun {
  const cluster = forkCluster(start);
  const run = openShell(cluster);
  let state = start;
  const steps = lines.map((line, i): ScriptStep => {
    const step = { kind: 'command', line, at: (i + 1) * scriptInterval } as const;
    if (!runs(line, i)) return { ...step, hasFailed: false, loadBefore: () => undefined, after: state };
    const before = state;
    const result = run(line);
    state = addUserFiles(lab, copyClusterState(cluster.state));
    return { ...step, ...result, loadBefore: () => before, after: state };
  });
  return { steps, state };
}

/** Lines that only inspect do not run. */
export function recordScript(task: DiagnosedTask, script: string, skipsLastWaits = false): ScriptRun {
  const lines = splitScript(script);
  const effective = selectEffectiveLines(lines);
  const end = skipsLastWaits ? countLinesBeforeLastWaits(lines, effective) : lines.length;
  return recordLines(task, lines, (line, i) => i < end && effective.has(line));
}

/** Records a script only for what it writes, so its Pods may still be starting at the end. */
export const recordReference = (task: DiagnosedTask, script: string): ScriptRun => recordScript(task, script, true);
