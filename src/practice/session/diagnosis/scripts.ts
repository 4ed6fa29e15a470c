// Runs the scripts of a lab command by command, on copies of the cluster.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { spendWork, WorkBudget } from '#lib/sim/index.ts';
import { EndlessWait } from '../scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '../scripts/userScript.ts';
import { isIncompleteCommand } from '../terminal/index.ts';
import { candidateHome } from '../userFiles.ts';
import { copyClusterState } from '../world.ts';
import { addUserFiles } from './files.ts';
import { countLinesBeforeLastWaits, selectEffectiveLines } from './lines.ts';
import type { DiagnosedTask, Work, WorkStep } from './types.ts';

/** A command of a script and the state after it. */
export interface ScriptStep extends WorkStep {
  after: ClusterState;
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
  return new Cluster(copyClusterState(state), false);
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

/** Returns a function that runs a command in the user's shell, and returns whether it succeeded. */
export function openShell(
  cluster: Cluster,
  maxTime = maxCommandTime,
  out = (_text: string): void => {},
): (line: string) => boolean {
  const { state } = cluster;
  const shells = [{ host: workHostOf(state).name, user: 'candidate', cwd: candidateHome }];
  const terminal = createTerminal(cluster, state.login ? undefined : { shells });
  return (line) => {
    const program = terminal.script(line, { out, err: () => {} });
    try {
      return runInSimulatedTime(program, cluster, {}, { total: maxTime, work: new WorkBudget(maxCommandWork) }) === 0;
    } catch (error) {
      if (error instanceof EndlessWait) return false;
      throw error;
    }
  };
}

/** Runs a script from the start of the task, and keeps the state after each command. Lines that only inspect do not run. */
export function recordScript({ lab, start }: DiagnosedTask, script: string, skipsLastWaits = false): ScriptRun {
  const cluster = forkCluster(start);
  const run = openShell(cluster);
  let state = start;
  const lines = splitScript(script);
  const effective = selectEffectiveLines(lines);
  const end = skipsLastWaits ? countLinesBeforeLastWaits(lines, effective) : lines.length;
  const steps = lines.map((line, i): ScriptStep => {
    if (!effective.has(line))
      return { kind: 'command', line, hasFailed: false, loadBefore: () => undefined, after: state };
    const [before, hasFailed] = [state, i < end && !run(line)];
    if (i < end) state = addUserFiles(lab, copyClusterState(cluster.state));
    return { kind: 'command', line, hasFailed, loadBefore: () => before, after: state };
  });
  return { steps, state };
}

/** Records a script only for what it writes, so its Pods may still be starting at the end. */
export const recordReference = (task: DiagnosedTask, script: string): ScriptRun => recordScript(task, script, true);

/** Runs every line, as a user who types them from the start of the task. */
export function recordLines({ lab, start }: DiagnosedTask, lines: readonly string[]): ScriptRun {
  const cluster = forkCluster(start);
  const run = openShell(cluster, 130_000);
  let state = start;
  const steps = lines.map((line): ScriptStep => {
    const [before, hasFailed] = [state, !run(line)];
    state = addUserFiles(lab, copyClusterState(cluster.state));
    return { kind: 'command', line, hasFailed, loadBefore: () => before, after: state };
  });
  return { steps, state };
}
