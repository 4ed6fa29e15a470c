// Job control builtins: jobs, wait, kill, fg, bg and disown.

import { ShellExit } from '../flow.ts';
import type { CommandCall, ShellCommand } from '../machine.ts';
import type { StreamWait } from '../program.ts';
import { describeSignalExit, formatSignalList, signalName, signalNumber } from '../signals.ts';
import { type ShellTask, sigint, sigtstp } from '../tasks.ts';
import { readProcessTable, signalProcess } from '../tools/processes/table.ts';
import type { Shell, ShellIo, ShellJob } from '../types.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

function jobOf({ shell }: CommandCall, text: string): ShellJob | undefined {
  if (text === '%%' || text === '%+' || text === '%') return shell.jobs.at(-1);
  if (text.startsWith('%'))
    return shell.jobs.find(
      ({ number, text: line }) => String(number) === text.slice(1) || line.startsWith(text.slice(1)),
    );
  return shell.jobs.find(({ pid }) => String(pid) === text);
}

const state = ({ task }: ShellJob): string => {
  if (task.isStopped && !task.done) return 'Stopped';
  if (!task.done) return 'Running';
  return task.status === 0 ? 'Done' : (describeSignalExit(task.status as number) ?? `Exit ${task.status}`);
};

/** `[1]+  Done                    sleep 5` */
function formatJobLine(shell: Shell, job: ShellJob, pid = ''): string {
  const fromEnd = shell.jobs.length - shell.jobs.indexOf(job);
  return `[${job.number}]${fromEnd === 1 ? '+' : fromEnd === 2 ? '-' : ' '} ${pid} ${state(job).padEnd(24)}${job.text}${job.task.done || job.task.isStopped ? '' : ' &'}\n`;
}

/** Handles Ctrl-Z: turns the command line into a stopped job, or stops the job that it brought to the foreground. */
export function suspend(shell: Shell, main: ShellTask, text: string, io: ShellIo): number {
  const group = shell.tasks.stop(main);
  const called = shell.jobs.find(({ task }) => task !== main && group.includes(task));
  const job = called ?? {
    number: (shell.jobs.at(-1)?.number ?? 0) + 1,
    task: main,
    text: text.slice(shell.reached),
    pid: shell.pids.next++,
  };
  if (called) main.kill(sigtstp);
  else shell.jobs.push(job);
  job.group = group.filter((task) => !called || task !== main);
  io.out.push(formatJobLine(shell, job));
  shell.status = sigtstp;
  return shell.status;
}

/** A non-interactive shell reports a job that was killed by a signal, except for SIGINT, SIGTERM and SIGPIPE. */
function reportKilledJob(shell: Shell, job: ShellJob): void {
  const description = describeSignalExit(job.task.status ?? 0);
  if (description && !shell.options.has('monitor') && !['Interrupt', 'Terminated', 'Broken pipe'].includes(description))
    shell.standard.err.push(shell.formatError(`${String(job.pid).padStart(5)} ${description.padEnd(24)}${job.text}`));
}

/**
 * The notices printed at the prompt for jobs that have ended since the last one. A job that was just killed is reported
 * one prompt later.
 */
export function takeJobNotices(shell: Shell): string {
  const ended = shell.jobs.filter(({ task, isKilled }) => task.done && !isKilled);
  // Jobs interrupted with Ctrl-C are not reported.
  const text = ended.map((job) => (job.task.status === sigint ? '' : formatJobLine(shell, job))).join('');
  shell.jobs = shell.jobs.filter((job) => !ended.includes(job));
  for (const job of shell.jobs) job.isKilled = false;
  return text;
}

export const jobs = syncCommand(({ shell, out, args }) => {
  const { flags } = parseShortOptions(args, 'lprs');
  for (const job of shell.jobs)
    out.push(flags.has('p') ? `${job.pid}\n` : formatJobLine(shell, job, flags.has('l') ? String(job.pid) : ''));
  shell.jobs = shell.jobs.filter(({ task }) => !task.done);
  return 0;
});

/** Removes a finished job from the job table, and keeps its exit status for a later `wait`. */
function reapJob({ shell, name }: CommandCall, job: ShellJob): number {
  const status = job.task.status ?? 0;
  if (name === 'wait') reportKilledJob(shell, job);
  shell.jobs = shell.jobs.filter((other) => other !== job);
  shell.statuses.set(String(job.pid), status);
  return status;
}

/** Resolves an argument of `wait` to a job, or to an exit status if there is no such job. */
function resolveWaitTarget(call: CommandCall, text: string, isFirst: boolean): ShellJob | number {
  const job = jobOf(call, text);
  if (job) return job;
  const known = call.shell.statuses.get(text);
  if (known !== undefined && !isFirst) return known;
  if (!/^%|^\d+$/.test(text)) return reportBuiltinError(call, `\`${text}': not a pid or valid job spec`);
  return reportBuiltinError(
    call,
    text.startsWith('%') || isFirst ? `${text}: no such job` : `pid ${text} is not a child of this shell`,
    127,
  );
}

export const wait: ShellCommand = function* (call) {
  const { shell } = call;
  const { flags, rest, unknown } = parseShortOptions(call.args, 'fn', 'p');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);

  const name = flags.get('p');
  if (name === '') return reportBuiltinUsageError(call, '-p: option requires an argument');
  if (name !== undefined && !/^[A-Za-z_]\w*$/.test(name))
    return reportBuiltinError(call, `\`${name}': not a valid identifier`);

  // A trapped signal interrupts the wait.
  const until = (isOver: () => boolean): StreamWait => ({
    for: 'stream',
    ready: () => shell.signals.length > 0 || isOver(),
  });
  const interrupted = (): number | undefined =>
    shell.signals[0] === undefined ? undefined : 128 + signalNumber(shell.signals[0]);
  const isDone = ({ task }: ShellJob): boolean => task.done;
  const isFirst = flags.has('n');
  const jobs: ShellJob[] = rest.length === 0 ? [...shell.jobs] : [];
  let status = isFirst ? 127 : 0;
  for (const text of rest) {
    const found = resolveWaitTarget(call, text, isFirst);
    if (typeof found === 'number') status = found;
    else if (isFirst) jobs.push(found);
    else {
      yield until(() => isDone(found));
      const signalStatus = interrupted();
      if (signalStatus) return signalStatus;
      status = reapJob(call, found);
      if (name !== undefined) shell.variables.set(name, String(found.pid));
    }
  }

  if (jobs.length === 0) return status;
  yield until(() => (isFirst ? jobs.some(isDone) : jobs.every(isDone)));

  const signalStatus = interrupted();
  if (signalStatus) return signalStatus;

  const done = isFirst ? jobs.filter(isDone).slice(0, 1) : jobs;
  const [firstStatus = 0] = done.map((job) => reapJob(call, job));
  if (isFirst && name !== undefined) shell.variables.set(name, String(done[0]?.pid));
  return isFirst ? firstStatus : 0;
};

/** Parses kill's signal (a name or number) and its targets. Returns an exit status on error. */
function parseKillArgs(call: CommandCall): { signal: string; targets: string[] } | number {
  const { args } = call;
  let signal: string | undefined = 'TERM';
  const targets: string[] = [];
  for (let i = 0; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    const given =
      arg === '-s' || arg === '-n'
        ? args[++i]
        : /^-./.test(arg) && arg !== '--' && targets.length === 0
          ? arg.slice(1)
          : undefined;
    if (given === undefined) targets.push(...(arg === '--' ? [] : [arg]));
    else {
      signal = given === '0' ? '0' : signalName(given);
      if (signal === undefined) return reportBuiltinError(call, `${given}: invalid signal specification`);
    }
  }
  if (targets.length === 0) {
    call.err.push('kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n');
    return 2;
  }
  return { signal, targets };
}

/** `kill -l 9`, `kill -l TERM`, `kill -l` */
function listSignals(call: CommandCall): number {
  const { args, out } = call;
  let status = 0;
  for (const text of args.slice(1)) {
    const signal = signalName(/^\d+$/.test(text) ? Number(text) & 127 : text);
    if (signal === undefined) status = reportBuiltinError(call, `${text}: invalid signal specification`);
    else out.push(`${/^\d+$/.test(text) ? signal : signalNumber(signal)}\n`);
  }
  if (args.length === 1) out.push(formatSignalList());
  return status;
}

/** Returns a falsy value if no process has this PID. */
function signalPid(call: CommandCall, pid: number, signal: string): boolean | 'refused' | undefined {
  const { machine } = call.shell;
  const row = machine.system && readProcessTable(call).rows.find((each) => each.end && each.pid === pid);
  return row ? signalProcess(call, row, signal) : machine.signal?.(pid, signal);
}

function signalJob(shell: Shell, job: ShellJob, signal: string): void {
  if (signal === '0' || signal === 'CONT' || job.shell?.deliverSignal(signal)) return;
  for (const task of new Set([job.task, ...(job.group ?? [])])) shell.tasks.signal(task, signal);
  job.isKilled = true;
}

/** Signals a job, the shell itself or another process. Returns the error message if that fails. */
function signalTarget(call: CommandCall, target: string, signal: string): string | undefined {
  const { shell } = call;
  const job = jobOf(call, target);
  if (job) return void signalJob(shell, job, signal);
  if (target === String(shell.pid) && shell.machine.pid === undefined) {
    if (signal !== '0') shell.main.signals.push(signal);
    return undefined;
  }

  const answer = /^\d+$/.test(target) && signalPid(call, Number(target), signal);
  if (answer) return answer === 'refused' ? `(${target}) - Operation not permitted` : undefined;
  // PID 0 means the sender's process group.
  if (target === '0') throw new ShellExit(128 + signalNumber(signal));
  if (target.startsWith('%')) return `${target}: no such job`;
  return /^-?\d+$/.test(target) ? `(${target}) - No such process` : `${target}: arguments must be process or job IDs`;
}

export const kill = syncCommand((call) => {
  const { args } = call;
  if (args[0] === '-l' || args[0] === '-L') return listSignals(call);

  const request = parseKillArgs(call);
  if (typeof request === 'number') return request;

  const { signal, targets } = request;
  let status = 0;
  for (const target of targets) {
    const problem = signalTarget(call, target, signal);
    if (problem) status = reportBuiltinError(call, problem);
  }

  return status;
});

/** The job that fg or bg operates on, or an exit status on error. Scripts have no job control. */
function resolveControlledJob(call: CommandCall): ShellJob | number {
  const { args, shell } = call;
  if (!shell.options.has('monitor')) return reportBuiltinError(call, 'no job control');
  return jobOf(call, args[0] ?? '%%') ?? reportBuiltinError(call, `${args[0] ?? 'current'}: no such job`);
}

export const fg: ShellCommand = function* (call) {
  const { shell, out } = call;
  const job = resolveControlledJob(call);
  if (typeof job === 'number') return job;

  out.push(`${job.text}\n`);
  for (const task of [job.task, ...(job.group ?? [])]) Object.assign(task, { isStopped: false, background: false });
  yield { for: 'tasks', tasks: [job.task] };
  shell.jobs = shell.jobs.filter((other) => other !== job);
  return job.task.status ?? 0;
};

export const bg = syncCommand((call) => {
  const { shell, out } = call;
  const job = resolveControlledJob(call);
  if (typeof job === 'number') return job;
  for (const task of [job.task, ...(job.group ?? [])]) task.isStopped = false;
  out.push(`[${job.number}]${job === shell.jobs.at(-1) ? '+' : '-'} ${job.text} &\n`);
  return 0;
});

export const disown = syncCommand((call) => {
  const { args, shell } = call;
  const words = args.filter((arg) => !arg.startsWith('-'));
  if (args.includes('-a') || args.includes('-r')) shell.jobs = [];
  let status = 0;
  for (const word of words.length > 0 || args.includes('-a') || args.includes('-r') ? words : ['current']) {
    const job = jobOf(call, word === 'current' ? '%%' : word);
    if (!job) status = reportBuiltinError(call, `${word}: no such job`);
    // With `-h`, the job stays in the job table and is only exempt from SIGHUP.
    else if (!args.includes('-h')) shell.jobs = shell.jobs.filter((other) => other !== job);
  }
  return status;
});
