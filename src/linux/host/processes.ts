// A host's process table, combining the processes started by systemd, the container runtime and the user.

import type { Instant } from '#lib/sim/index.ts';
import { textAfterLast } from '#lib/strings.ts';
import { fallbackPidOf, fallbackRuntimePidOf } from './pids.ts';
import type { ContainerRun, HostPod } from './podState.ts';
import { findRunOfProgram } from './runIndex.ts';
import { type ListeningSocket, socketsOf } from './sockets.ts';
import type { HostState } from './state.ts';
import { unitKeyOf } from './unitFiles.ts';
import { userNameOfUid } from './users.ts';

export interface HostProcess {
  pid: number;
  ppid: number;
  /** The user name, or the numeric UID if the host has no name for it. */
  user: string;
  argv: readonly string[];
  /** The command name, truncated to the length that the kernel keeps. */
  comm: string;
  since: Instant;
  /** The listening sockets in the host's network namespace. */
  sockets: readonly ListeningSocket[];
  /** The systemd unit, or the process's key in the host state if it has no unit. */
  unit?: string;
  /** The UID of the Pod that the process belongs to, and the container's name. */
  pod?: string;
  container?: string;
  /** Set if this is the main process of a container run. */
  run?: ContainerRun;
}

/** A program as it was launched: by systemd, manually, or as a container's main process. */
export interface LaunchedProgram {
  argv: readonly string[];
  /** The systemd unit, or the program's key in the host state. */
  name?: string;
  run?: ContainerRun;
  pod?: HostPod;
  container?: string;
}

/** Yields the host's programs without init, shims and pause processes. Includes container runs that have exited. */
export function* listHostPrograms({ awayUntil, processes, pods }: HostState): Generator<LaunchedProgram> {
  if (awayUntil !== undefined) return;
  for (const name in processes) yield { name, argv: processes[name] as string[] };
  for (const pod of Object.values(pods)) {
    for (const container in pod.containers) {
      const run = pod.containers[container]?.run;
      if (run) yield { argv: run.argv, run, pod, container };
    }
  }
}

/** Matches the bare program name or any path that ends with it. */
const isNamed = (path = '', program: string): boolean =>
  (path.length === program.length ||
    (path.length > program.length && path[path.length - program.length - 1] === '/')) &&
  path.endsWith(program);

/**
 * The command line of a running program, or undefined. A container run with a recorded exit, such as one that failed to
 * start, does not count. Avoids allocations because every API request calls it for kube-apiserver.
 */
export function findCommandLine(host: HostState, program: string): readonly string[] | undefined {
  const { awayUntil, processes } = host;
  if (awayUntil !== undefined) return undefined;
  for (const name in processes) if (name === program || isNamed(processes[name]?.[0], program)) return processes[name];
  return findRunOfProgram(host, program)?.argv;
}

/** Finds a program by the identity of its argv array, which is unique to each start. */
export function findProgramByArgv(host: HostState, argv: readonly string[]): LaunchedProgram | undefined {
  for (const program of listHostPrograms(host)) if (program.argv === argv) return program;
  return undefined;
}

export const isAlive = (run: ContainerRun | undefined, now: Instant): run is ContainerRun =>
  run !== undefined && run.startedAt !== 0 && !(run.exit && run.exit.at <= now);

/** The kernel truncates command names to this length. */
const maxCommLength = 15;

/** The command name: `kubelet` for `/usr/bin/kubelet`, `nginx` for `nginx: worker process`, `bash` for `-bash`. */
export function commOf([path = '']: readonly string[]): string {
  if (path === '/sbin/init') return 'systemd';
  const [first = ''] = path.split(/[: ]/);
  return textAfterLast(first, '/').replace(/^-/, '').slice(0, maxCommLength);
}

/** Programs that start as root and then switch to another user. */
const unprivilegedUsers: Readonly<Record<string, string>> = { 'dbus-daemon': 'messagebus' };

/** Programs that rewrite their process title. */
const titles: Readonly<Record<string, (line: string) => string>> = {
  sshd: (line) => `sshd: ${line} [listener] 0 of 10-100 startups`,
};

function applyProcessTitle(argv: readonly string[]): readonly string[] {
  const title = titles[commOf(argv)];
  return title ? [title(argv.join(' '))] : argv;
}

/** The PID of an active unit's main process. */
export function mainPid(host: HostState, unit: string): number | undefined {
  const key = unitKeyOf(unit);
  const known = host.units[key];
  return known?.active === 'active' ? (known.pid ?? fallbackPidOf(host, key, known.since)) : undefined;
}

function unitProcesses(host: HostState): HostProcess[] {
  return Object.entries(host.processes).map(([name, argv]) => {
    const unit = host.units[name];
    const since = unit?.since ?? host.bootedAt;
    const comm = commOf(argv);
    return {
      pid: mainPid(host, name) ?? fallbackPidOf(host, name, since),
      ppid: 1,
      user: unit?.definition?.user ?? unprivilegedUsers[comm] ?? 'root',
      argv: applyProcessTitle(argv),
      comm,
      since,
      sockets: socketsOf(host, comm, argv),
      unit: name,
    };
  });
}

/** The command line of the shim that manages a sandbox. The pause process below holds the sandbox's namespaces. */
const shim = (id: string): string[] => [
  '/usr/bin/containerd-shim-runc-v2',
  '-namespace',
  'k8s.io',
  '-id',
  id,
  '-address',
  '/run/containerd/containerd.sock',
];
const pause = { argv: ['/pause'], user: '65535' };
/** The offset from the shim's PID to the pause PID; the shim spawns other processes in between. */
const pausePidOffset = 23;
/** The number of PIDs reserved for a sandbox and for a container. */
export const reservedPids = { sandbox: pausePidOffset, container: 40 } as const;
function containerProcesses(
  host: HostState,
  pod: HostPod,
  container: string,
  run: ContainerRun,
  shimPid: number,
): HostProcess[] {
  const pid = run.pid ?? fallbackRuntimePidOf(host, run.id);
  const argv = run.title === undefined ? run.argv : [run.title];
  const comm = commOf(argv);
  const common = { since: run.startedAt, pod: pod.uid, container };
  const isOnHost = pod.sandbox?.ip === host.facts.address && !run.exit;
  const children = (run.children ?? []).map(({ title, user, pid: own }) => ({
    ...common,
    pid: own,
    ppid: pid,
    user: userNameOfUid(host, user ?? run.user),
    argv: [title],
    comm: commOf([title]),
    sockets: [],
  }));
  return [
    {
      ...common,
      pid,
      ppid: shimPid,
      user: userNameOfUid(host, run.user),
      argv,
      comm,
      sockets: isOnHost ? socketsOf(host, comm, run.argv, run.ports) : [],
      run,
    },
    ...children,
  ];
}

function podProcesses(host: HostState, pod: HostPod, now: Instant): HostProcess[] {
  const { sandbox } = pod;
  if (!sandbox) return [];
  const pid = sandbox.pid ?? fallbackRuntimePidOf(host, sandbox.id);
  const common = { since: Math.min(sandbox.readyAt, now), sockets: [], pod: pod.uid };
  const argv = shim(sandbox.id);
  return [
    { ...common, pid, ppid: 1, user: 'root', argv, comm: commOf(argv) },
    { ...common, ...pause, pid: pid + pausePidOffset, ppid: pid, comm: commOf(pause.argv) },
    ...Object.entries(pod.containers).flatMap(([name, { run }]) =>
      isAlive(run, now) ? containerProcesses(host, pod, name, run, pid) : [],
    ),
  ];
}

const detachedProcesses = ({ detachedProcesses: left = [] }: HostState): HostProcess[] =>
  left.map(({ port, ...program }) => ({
    ...program,
    ppid: 1,
    comm: commOf(program.argv),
    sockets: port === undefined ? [] : [{ protocol: 'tcp', address: '0.0.0.0', port, fd: 3, backlog: 1 }],
  }));

/** The host's processes, sorted by PID. Hollow nodes have no container processes. */
export function processesOf(host: HostState, now: Instant): HostProcess[] {
  if (host.awayUntil !== undefined) return [];
  const argv = ['/sbin/init'];
  const first: HostProcess = {
    pid: 1,
    ppid: 0,
    user: 'root',
    argv,
    comm: commOf(argv),
    since: host.bootedAt,
    sockets: [],
  };
  const contained =
    host.runtime === 'hollow' ? [] : Object.values(host.pods).flatMap((pod) => podProcesses(host, pod, now));
  return [first, ...unitProcesses(host), ...detachedProcesses(host), ...contained].sort((a, b) => a.pid - b.pid);
}
