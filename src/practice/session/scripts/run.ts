// Runs a lab's scripts concurrently on a cluster, in simulated time and within time limits.
import type { Cluster } from '#cluster/index.ts';
import { toPlainOutput } from '#lib/formats/terminalOutput.ts';
import { ShellInterpreter } from '#linux/shell/index.ts';
import {
  buildLoginEnvironment,
  createHostCommands,
  getUserAccount,
  SimulatedHostMachine,
} from '#node/commands/index.ts';
import type { LabCluster, LabScript } from '../../labs/index.ts';
import { createCommandEnvironment } from '../terminal/commandEnvironment.ts';
import { loginOf } from '../terminal/login.ts';
import { ScriptProcess } from './process.ts';

/** Opens a shell in the user's home directory. It has no terminal, so ssh, su and sudo run only commands. */
export function openScriptShell(
  cluster: Cluster,
  { name, host = loginOf(cluster.state).host }: Pick<LabScript, 'name' | 'host'>,
  user = 'root',
): ShellInterpreter {
  const environment = createCommandEnvironment(() => cluster);
  const found = cluster.state.hosts.find((candidate) => candidate.name === host) ?? cluster.state.base;
  const commands = createHostCommands({ enter: () => {} });
  const machine = new SimulatedHostMachine(environment, found, user, commands, () => ({ columns: 80, rows: 24 }));
  const cwd = getUserAccount(user).home;
  return new ShellInterpreter({ machine, environment: buildLoginEnvironment(machine), cwd, name, file: name });
}

/** In milliseconds of simulated time. */
interface ScriptLimits {
  total: number;
  /** How long the scripts may all wait or repeat themselves. */
  withoutProgress: number;
}

/**
 * Returns when `isFinished` is true for every script, or at a limit. A script cannot be saved with the cluster, so one
 * that is still running then never continues.
 */
export function runScripts(
  cluster: Cluster,
  scripts: readonly ScriptProcess[],
  { total, withoutProgress }: ScriptLimits,
  isFinished = (script: ScriptProcess): boolean => script.isDone,
): void {
  const end = cluster.now + total;
  for (let running = scripts; ; ) {
    for (const script of running) if (script.wakesOnChange || script.wakesAt <= cluster.now) script.resume(end);
    running = running.filter((script) => !isFinished(script));
    if (running.length === 0) return;
    const deadline = Math.min(end, Math.max(...scripts.map(({ progressedAt }) => progressedAt)) + withoutProgress);
    const next = Math.min(...running.map(({ wakesAt }) => wakesAt));
    const isWatching = running.some(({ wakesOnChange }) => wakesOnChange);
    if (cluster.now >= deadline || (next > deadline && !isWatching)) return;
    if (isWatching) cluster.step(Math.min(next, deadline));
    else cluster.advance(next);
  }
}

export function runCheckScript(cluster: Cluster, script: LabScript, timeout: number): ReturnType<LabCluster['script']> {
  const running = new ScriptProcess(cluster, openScriptShell(cluster, script), script);
  runScripts(cluster, [running], { total: timeout, withoutProgress: timeout }, ({ status }) => status !== undefined);
  return { status: running.status, output: toPlainOutput(running.trace.output).trimEnd() };
}
