// Runs shell scripts unattended on a cluster's hosts, in simulated time.

import type { Cluster } from '#cluster/index.ts';
import { describeCrash } from '#lib/crash.ts';
import type { EffectLog } from '#lib/effects.ts';
import { toPlainOutput } from '#lib/formats/terminalOutput.ts';
import { maxScriptWork, scriptWorkLimit } from '#lib/limits.ts';
import { CanceledError, type Wait, WorkBudget } from '#lib/sim/index.ts';
import { type DriverProgram, ShellInterpreter } from '#linux/shell/index.ts';
import {
  buildLoginEnvironment,
  createHostCommands,
  getUserAccount,
  SimulatedHostMachine,
} from '#node/commands/index.ts';
import { getInputLog, ShellInputLog } from '../../labs/checks/inputs.ts';
import type { LabCluster, LabCommandResult, LabScript } from '../../labs/index.ts';
import { createCommandEnvironment } from '../../terminal/commandEnvironment.ts';
import { runWithFileWatch } from '../../terminal/hostFileWatcher.ts';
import { loginOf } from '../../terminal/login.ts';
import { EndlessWait, generousLimits, runScripts, runToCompletion } from '../../terminal/scripts/driver.ts';
import { ScriptProcess } from '../../terminal/scripts/process.ts';
import { createScriptIo } from '../../terminal/scripts/unattended.ts';
import { ScriptTrace } from './trace.ts';

/** Opens a shell in the user's home directory. It has no terminal, so ssh, su and sudo run only commands. */
export function openScriptShell(
  cluster: Cluster,
  { name, host = loginOf(cluster.state).host }: Partial<Pick<LabScript, 'name' | 'host'>>,
  user = 'root',
  effects: EffectLog | undefined = getInputLog() && new ShellInputLog(),
): ShellInterpreter {
  const environment = { ...createCommandEnvironment(() => cluster), effects: () => effects };
  const found = cluster.state.hosts.find((candidate) => candidate.name === host) ?? cluster.state.base;
  const commands = createHostCommands({ enter: () => {} });
  const machine = new SimulatedHostMachine(environment, found, user, commands, () => ({ columns: 80, rows: 24 }));
  const cwd = getUserAccount(user).home;
  return new ShellInterpreter({
    machine,
    environment: buildLoginEnvironment(machine),
    cwd,
    ...(name && { name, file: name }),
  });
}

/** Returns control to the driver before the next command, because a loop can run many commands between two yields. */
const pauseIfSpent = (work: WorkBudget, { now }: Cluster): Wait | undefined =>
  work.isSpent ? { for: 'instant', at: now + 1 } : undefined;

/** A lab's script file, whose commands are traced and charged for. Its process ends with its last background job. */
export class TracedScript {
  readonly trace: ScriptTrace;
  readonly execution: ScriptProcess;
  /** The script's exit status. Its background jobs may still be running. */
  status: number | undefined;

  constructor(
    cluster: Cluster,
    readonly shell: ShellInterpreter,
    readonly script: LabScript,
    work: WorkBudget,
  ) {
    this.trace = new ScriptTrace(script);
    this.execution = new ScriptProcess(cluster, this.run(cluster));
    shell.tasks.observer = {
      onCommand: (position, [name]) => {
        if (this.status === undefined) this.trace.recordCommand(position);
        return this.execution.chargeCommand(position, name) ?? pauseIfSpent(work, cluster);
      },
      onFailure: (position, place, status) => {
        if (this.status === undefined) this.trace.recordFailure(position, place, status);
      },
    };
  }

  private *run(cluster: Cluster): DriverProgram<void> {
    try {
      yield* runWithFileWatch(() => cluster, this.runWithJobs());
    } catch (error) {
      if (error instanceof CanceledError) throw error;
      const { message, status } = describeCrash('bash', error);
      this.trace.write('stderr', `${message}\n`);
      this.status ??= status;
    }
  }

  private *runWithJobs(): DriverProgram<void> {
    const io = createScriptIo((stream, text) => this.trace.write(stream, text));
    this.status = yield* this.shell.runToExit(this.script.text, io);
    yield* this.shell.rest();
  }
}

export function runCheckScript(cluster: Cluster, script: LabScript, timeout: number): ReturnType<LabCluster['script']> {
  const work = new WorkBudget(maxScriptWork);
  const running = new TracedScript(cluster, openScriptShell(cluster, script), script, work);
  const isOver = (): boolean => running.status !== undefined;
  const limit = runScripts(cluster, [running.execution], { total: timeout, work, isOver });
  return {
    status: running.status,
    output: toPlainOutput(running.trace.output).trimEnd(),
    ...(limit === 'work' && { givenUp: `exceeded ${scriptWorkLimit}` }),
  };
}

/** Runs a command line as root. It is stopped as soon as it waits without a deadline, or at the limit on work. */
export function runScriptOnHost(cluster: Cluster, host: string, text: string, total?: number): LabCommandResult {
  const result = runCommandLine(cluster, host, text, total);
  if (hasHost(cluster, host)) cluster.touch(host);
  return result;
}

/**
 * Returns `runScriptOnHost` for a cluster that nothing else reads. The host reacts to a command only if another one
 * follows.
 */
export function createDisposableShell(cluster: Cluster, host: string): (text: string) => LabCommandResult {
  let hasRun = false;
  return (text) => {
    if (hasRun) cluster.touch(host);
    hasRun = hasHost(cluster, host);
    return runCommandLine(cluster, host, text);
  };
}

const hasHost = ({ state: { base, hosts } }: Cluster, host: string): boolean =>
  host === 'base' || [base, ...hosts].some(({ name }) => name === host);

function runCommandLine(cluster: Cluster, host: string, text: string, total = generousLimits.total): LabCommandResult {
  const result: LabCommandResult = { status: 255, stdout: '', stderr: '' };
  if (!hasHost(cluster, host)) return { ...result, stderr: `host ${host} not found` };

  const io = createScriptIo((stream, more) => {
    result[stream] += more;
  });
  const work = new WorkBudget(maxScriptWork);
  const shell = openScriptShell(cluster, { host });
  shell.tasks.observer = { onCommand: () => pauseIfSpent(work, cluster), onFailure: () => {} };

  const program = runWithFileWatch(() => cluster, shell.run(text, io));
  try {
    result.status = runToCompletion(
      program,
      cluster,
      {},
      { total, work, isOver: ({ wakesAt }) => !Number.isFinite(wakesAt) },
    );
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
    result.givenUp = work.isSpent ? `the command exceeded ${scriptWorkLimit}` : 'the command never exits';
    result.stderr += `${result.givenUp}\n`;
  }

  return result;
}
