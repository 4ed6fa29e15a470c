// A host's process table as seen from a shell on it, including the commands that are currently running there.
import { parse } from 'unbash';
import type { Instant } from '#lib/sim/index.ts';
import { commOf, getProcessUsage } from '../../../host/index.ts';
import type { CommandCall, ShellMachine } from '../../machine.ts';
import { signalNumber } from '../../signals.ts';
import { systemOf } from '../../system.ts';
import type { VisibleProcess } from '../../systemTypes.ts';
import type { ShellProgram, ShellTask } from '../../tasks.ts';
import type { SystemView } from '../../types.ts';

export interface ProcessTable {
  machine: ShellMachine;
  system: SystemView;
  now: Instant;
  rows: readonly VisibleProcess[];
  /** The process that is reading the table. */
  self: VisibleProcess;
}

/**
 * Whether the shell execs the current command instead of forking: `sh -c` does so for its last command, and bash only
 * for a sole command.
 */
function execsCommand({ argv: [name = '', flag, text] }: VisibleProcess, { shell }: CommandCall): boolean {
  if (flag !== '-c' || text === undefined || shell.source !== text) return false;
  const { commands } = parse(text);
  return (
    commands.at(-1)?.command.type === 'Command' &&
    commands.at(-1)?.command.pos === shell.place &&
    (commands.length === 1 || !name.endsWith('bash'))
  );
}

export function readProcessTable(call: CommandCall): ProcessTable {
  const { shell, name, args } = call;
  const { machine } = shell;
  const system = systemOf(call);
  const now = machine.now();
  const running = system.processes(shell);
  const own = running.find(({ pid }) => pid === shell.pid) as VisibleProcess;
  const createRow = (pid: number, argv: readonly string[], user = own.user, task?: ShellTask): VisibleProcess => {
    const comm = commOf(argv);
    return {
      ...own,
      pid,
      ppid: own.pid,
      user,
      argv,
      comm,
      since: now,
      usage: () => getProcessUsage(machine.hostname, { comm, pid }),
      ...(task ? { end: (status) => task.kill(status) } : {}),
    };
  };
  const jobs = shell.jobs
    .filter(({ task }) => !task.done)
    .map(({ pid, text, task }) => createRow(pid, text.split(/\s+/), own.user, task));
  const isJob = (one: CommandCall): boolean =>
    jobs.some(({ argv }) => argv.join(' ') === [one.name, ...one.args].join(' '));
  const programs = [...shell.tasks.programs.keys()].filter(
    (one) => one.shell.machine.hostname === machine.hostname && !isJob(one),
  );

  // With no parent shell, the command replaces the original process and keeps its PID.
  const become = (row: VisibleProcess): ProcessTable => {
    const self = { ...row, pid: own.pid, ppid: own.ppid, since: own.since };
    return { machine, system, now, rows: [...running.map((each) => (each === own ? self : each)), ...jobs], self };
  };
  if (programs.length === 0) return become(createRow(own.pid, [name, ...args]));

  const first = Math.max(own.pid, ...jobs.map(({ pid }) => pid)) + 1;
  const rows = programs.map((one, i) =>
    createRow(first + i, [one.name, ...one.args], one.shell.machine.user, shell.tasks.programs.get(one)),
  );

  // A command started by another program is not in `programs`, so it is added here.
  const at = programs.findLastIndex((one) => one.shell === shell && one.name === name);
  if (at < 0) rows.push(createRow(first + rows.length, [name, ...args]));

  const self = rows.at(at) as VisibleProcess;
  if (rows.length === 1 && execsCommand(own, call)) return become(self);

  return { machine, system, now, rows: [...running, ...jobs, ...rows].sort((a, b) => a.pid - b.pid), self };
}

/**
 * Sends a signal. A command run from this shell ends by killing its task; other processes are handled by the host.
 * Returns false if there is no such process.
 */
export function signalProcess(
  { shell: { machine } }: CommandCall,
  { pid, user, end }: VisibleProcess,
  signal: string,
): boolean | 'refused' {
  if (!end) return machine.signal?.(pid, signal) ?? false;
  if (machine.user !== 'root' && machine.user !== user) return 'refused';
  if (signal !== '0' && signal !== 'CONT') end(128 + signalNumber(signal));
  return true;
}

/** Yields so that the other commands of a pipeline start before the process table is read. */
export function* waitForPipelineStart(): ShellProgram<void> {
  yield { for: 'tasks', tasks: [] };
}

/** Returns the CPU time used since the process started, in milliseconds. */
export const cpuTimeOf = ({ now }: ProcessTable, { since, usage }: VisibleProcess): number =>
  Math.round((now - since) * usage().share);

/** Returns the CPU utilization across all cores, in percent. */
export const cpuUtilizationPercent = ({ system: { kernel } }: ProcessTable): number =>
  Math.min(100, (100 * kernel.busy()) / kernel.cores);
