// Delivers signals to a host's processes and records the resulting exits for systemd and the kubelet.
import type { Instant } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { recordNotices } from './notices.ts';
import { nextPid } from './pids.ts';
import type { ContainerRun, HostPod } from './podState.ts';
import type { HostProcess } from './processes.ts';
import { stopSandbox } from './sandbox.ts';
import type { HostState } from './state.ts';
import { recordUnitExit, type UnitExit } from './units.ts';

/** Programs that reload their configuration on SIGHUP instead of exiting. */
const reloadsOnHangup = new Set(['cron', 'dbus-daemon', 'nginx', 'sshd', 'systemd-journal', 'systemd-resolve']);
/** Signals that programs handle by shutting down gracefully. */
const gracefulSignals = new Set(['TERM', 'INT', 'QUIT']);
/** Signals that make a Go program exit with a goroutine dump. */
const stackDumpSignals = new Set(['QUIT', 'ABRT', 'ILL', 'TRAP', 'SYS']);
const ignoredSignals = new Set([
  '0',
  'EXIT',
  'CHLD',
  'CONT',
  'STOP',
  'TSTP',
  'TTIN',
  'TTOU',
  'URG',
  'WINCH',
  'USR1',
  'USR2',
  'PIPE',
  'IO',
  'PWR',
  'ALRM',
  'VTALRM',
  'PROF',
  'XCPU',
  'XFSZ',
]);

/** How a systemd service exits on a signal; undefined if it keeps running. */
function exitForSignal({ comm }: HostProcess, signal: string): UnitExit | undefined {
  if (signal === 'KILL') return { signal };
  if (ignoredSignals.has(signal) || (signal === 'HUP' && reloadsOnHangup.has(comm))) return undefined;
  if (stackDumpSignals.has(signal)) return { code: 2 };
  return gracefulSignals.has(signal) ? { code: 0 } : { signal };
}

const sigkillExitCode = 137;

/** Makes a container run exit at the given time, unless it exits earlier. */
export function exitContainerRun(run: ContainerRun, at: Instant, code: number): void {
  // A program that is being stopped must not outlive its exit, so even an earlier one is now final.
  delete run.exit?.isPredicted;
  if (run.exit && run.exit.at <= at) return;
  run.exit = { at, code, reason: code === 0 ? 'Completed' : 'Error' };
  delete run.knownUntil;
}

/** As PID 1 of its namespace, a container's main process receives only the signals that it handles, plus SIGKILL. */
function signalRun(run: ContainerRun, signal: string, now: Instant): void {
  const { stops = { after: 0, code: 143 } } = run;
  if (signal === 'KILL') exitContainerRun(run, now, sigkillExitCode);
  else if (gracefulSignals.has(signal) && stops !== 'never') exitContainerRun(run, now + stops.after, stops.code);
}

/** Killing the shim or pause process kills all the Pod's containers. The kubelet then creates a new sandbox. */
function killSandbox(pod: HostPod, now: Instant): void {
  for (const { run } of Object.values(pod.containers)) if (run) exitContainerRun(run, now, sigkillExitCode);
  stopSandbox(pod);
}

/** A container's main process respawns a killed child with a new PID, unless it is exiting itself. */
function replaceChild(host: HostState, pod: HostPod, { container = '', pid }: HostProcess): void {
  const run = pod.containers[container]?.run;
  const child = run?.exit ? undefined : run?.children?.find((each) => each.pid === pid);
  if (child) child.pid = nextPid(host);
}

/** Signals to systemd and to kernel threads have no effect. */
export function sendSignal(host: HostState, process: HostProcess, signal: string, now: Instant): void {
  const { unit, pod: uid, run, pid } = process;
  const pod = host.pods[uid ?? ''];
  const end = exitForSignal(process, signal);
  if (signal === 'STOP' && (pod || unit !== undefined))
    recordNotices(host, [formatLimitNotice('pausing a service or a container with SIGSTOP').trimEnd()]);
  if (run) signalRun(run, signal, now);
  else if (pod && end) {
    if (process.container === undefined) killSandbox(pod, now);
    else replaceChild(host, pod, process);
  } else if (unit !== undefined && end) {
    if (host.units[unit]) recordUnitExit(host, unit, now, end);
    // On a control plane without systemd units, a killed program is not restarted.
    else delete host.processes[unit];
  } else if (end) host.detachedProcesses = host.detachedProcesses?.filter((program) => program.pid !== pid);
}
