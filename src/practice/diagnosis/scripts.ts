// Runs the scripts of a lab command by command, on copies of the cluster.

import { copyClusterState } from '#cluster/copy.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { EffectLog } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { spendWork, WorkBudget } from '#lib/sim/index.ts';
import { isIncompleteCommand, type SavedShell, type UserTerminal } from '../terminal/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '../terminal/scripts/userScript.ts';
import type { ShellStateDiff } from '../terminal/shellState.ts';
import { startingTerminalOf } from '../walkthrough/typing.ts';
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

function runLine(cluster: Cluster, terminal: UserTerminal, line: string, maxTime: number): LineResult {
  const shell = terminal.state.shells.at(-1);
  const log = new EffectLog();
  const program = terminal.observer.log(log, terminal.script(line, { out: () => {}, err: () => {} }));
  try {
    const status = runInSimulatedTime(program, cluster, {}, { total: maxTime, work: new WorkBudget(maxCommandWork) });
    return { hasFailed: status !== 0, effects: log.summarize(status), shell };
  } catch (error) {
    if (error instanceof EndlessWait) return { hasFailed: true, effects: log.summarize(), shell };
    throw error;
  } finally {
    terminal.saveState();
  }
}

/** Returns a function that runs a command in a new shell of the user. */
export function openShell(cluster: Cluster, maxTime = maxCommandTime): (line: string) => LineResult {
  const terminal = createTerminal(cluster, startingTerminalOf(cluster.state));
  return (line) => runLine(cluster, terminal, line, maxTime);
}

/** A line to run again. One without a `shell` runs in a new one. */
export interface RepeatedLine extends Pick<WorkStep, 'line' | 'shell'> {
  /** The namespace of the current context while it runs, which also reaches kubectl behind an alias or a function. */
  namespace?: string | undefined;
}

const setContextNamespace = (word: string): string => `kubectl config set-context --current --namespace=${word}`;

function runInNamespace(
  cluster: Cluster,
  open: () => UserTerminal,
  namespace: string,
  run: () => LineResult,
): LineResult {
  const terminal = open();
  const read = "previous=$(kubectl config view --minify -o 'jsonpath={..namespace}')";
  runLine(cluster, terminal, `${read}; ${setContextNamespace(quoteWord(namespace))}`, maxCommandTime);
  const result = run();
  runLine(cluster, terminal, setContextNamespace('"$previous"'), maxCommandTime);
  return result;
}

/** Runs each line in its recorded shell. What a repeated line assigns replaces the recorded value for the later ones. */
export function repeatLines(cluster: Cluster, maxTime = maxCommandTime): (repeated: RepeatedLine) => LineResult {
  const runInNewShell = openShell(cluster, maxTime);
  const assignedOnHosts = new Map<string, ShellStateDiff>();

  const runInShell = (shell: SavedShell, line: string): LineResult => {
    const assigned = assignedOnHosts.get(shell.host);
    const memory = { ...shell.memory, ...assigned };
    const terminal = createTerminal(cluster, { shells: [{ ...shell, memory }] });
    const result = runLine(cluster, terminal, line, maxTime);
    const after = Object.entries(terminal.state.shells[0]?.memory ?? {});
    const changed = after.filter(([key, value]) => !deepEqual(memory[key], value));
    assignedOnHosts.set(shell.host, { ...assigned, ...Object.fromEntries(changed) });
    return result;
  };

  return ({ line, shell, namespace }) => {
    const run = (): LineResult => (shell ? runInShell(shell, line) : runInNewShell(line));
    const open = (): UserTerminal =>
      createTerminal(cluster, shell ? { shells: [shell] } : startingTerminalOf(cluster.state));
    return namespace ? runInNamespace(cluster, open, namespace, run) : run();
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
