// The commonly inspected files in the /proc/<pid> directories, for hosts and for containers.

import { type Instant, seededBytes } from '#lib/sim/index.ts';
import { getKernelInfo, type KernelInfo } from './kernelInfo.ts';
import { type MountEntry, mountsOf } from './mounts.ts';
import { commOf, type HostProcess, processesOf } from './processes.ts';
import type { ContainerUsageLookup } from './processUsage.ts';
import { defaultProcessUsage, type ProcessUsage } from './processUsage.ts';
import type { HostFile, HostState } from './state.ts';
import { uidOf } from './users.ts';

/** The capabilities and security restrictions of a process. */
export interface ProcessPrivileges {
  /**
   * The bounding set. It is also the effective set for root; other users have no effective capabilities but can still
   * gain these.
   */
  capabilities: bigint;
  noNewPrivileges: boolean;
  /** Whether a seccomp filter is active. */
  isFiltered: boolean;
}

/** A process, with the additional details that only /proc exposes. */
export interface ProcessDetails extends Pick<HostProcess, 'pid' | 'ppid' | 'user' | 'argv' | 'comm' | 'since'> {
  uid: number;
  gid: number;
  /** `NAME=value` strings. */
  environment: readonly string[];
  cgroup: string;
  /** The file descriptors of the process's sockets. */
  sockets: readonly { fd: number }[];
  /** The kind of file that stdout and stderr are connected to. */
  says: 'pipe' | 'socket';
  /** The oom_score_adj value. */
  oomScore: number;
  privileges: ProcessPrivileges;
  /** The PID inside the process's PID namespace, if it has a separate one. */
  inside?: number;
  usage: ProcessUsage;
}

/** The data behind /proc on a host or in a container. */
export interface ProcFilesystem {
  now: Instant;
  kernel: KernelInfo;
  /** The PID of the reading process, which /proc/self links to. */
  self: number;
  pids(): readonly number[];
  process(pid: number): ProcessDetails | undefined;
  mounts(): readonly MountEntry[];
}

const root = '/proc/';

/** Clock ticks per second (USER_HZ). */
const ticks = 100;

const executablePaths: Readonly<Record<string, string>> = {
  systemd: '/usr/lib/systemd/systemd',
  sshd: '/usr/sbin/sshd',
  bash: '/usr/bin/bash',
  nginx: '/usr/sbin/nginx',
};

/** The path of the process's executable. For a container process, it is the path inside the container. */
export function exeOf({ argv: [path = ''], comm }: Pick<HostProcess, 'argv' | 'comm'>): string {
  const [program = ''] = path.split(' ');
  return executablePaths[comm] ?? (program.startsWith('/') ? program : `/usr/local/bin/${program}`);
}

/** The cgroup path of a process. A container shim stays in containerd's cgroup. */
export function cgroupOf(
  host: HostState,
  { unit, pod, run, pid, comm }: Pick<HostProcess, 'unit' | 'pod' | 'run' | 'pid' | 'comm'>,
): string {
  if (comm.startsWith('containerd-shim')) return '/system.slice/containerd.service';
  if (pod === undefined)
    return pid === 1
      ? '/init.scope'
      : unit === undefined
        ? '/user.slice/user-0.slice/session-1.scope'
        : `/system.slice/${unit}.service`;
  const record = host.pods[pod];
  const parent =
    record?.sandbox?.config?.cgroupParent ?? `/kubepods.slice/kubepods-pod${pod.replaceAll('-', '_')}.slice`;
  return `${parent}/cri-containerd-${run?.id ?? record?.sandbox?.id ?? ''}.scope`;
}

const mask = (bits: bigint): string => bits.toString(16).padStart(16, '0');

function status({ comm, pid, ppid, uid, gid, usage, privileges, inside }: ProcessDetails, cores: number): string {
  const { threads, resident, virtual } = usage;
  const spaces = inside === undefined ? String(pid) : `${pid}\t${inside}`;
  const kib = (count: number): string => `${String(count).padStart(8)} kB`;
  const used = mask(uid === 0 ? privileges.capabilities : 0n);
  const rows: [string, string | number][] = [
    ['Name', comm],
    ['Umask', '0022'],
    ['State', 'S (sleeping)'],
    ['Tgid', pid],
    ['Ngid', 0],
    ['Pid', pid],
    ['PPid', ppid],
    ['TracerPid', 0],
    ['Uid', Array(4).fill(uid).join('\t')],
    ['Gid', Array(4).fill(gid).join('\t')],
    ['FDSize', 64],
    ['Groups', `${gid} `],
    ['NStgid', spaces],
    ['NSpid', spaces],
    ['VmPeak', kib(virtual)],
    ['VmSize', kib(virtual)],
    ['VmHWM', kib(resident)],
    ['VmRSS', kib(resident)],
    ['VmSwap', kib(0)],
    ['Threads', threads],
    ['SigQ', '0/15589'],
    ['CapInh', mask(0n)],
    ['CapPrm', used],
    ['CapEff', used],
    ['CapBnd', mask(privileges.capabilities)],
    ['CapAmb', mask(0n)],
    ['NoNewPrivs', Number(privileges.noNewPrivileges)],
    ['Seccomp', privileges.isFiltered ? 2 : 0],
    ['Seccomp_filters', Number(privileges.isFiltered)],
    ['Cpus_allowed_list', cores > 1 ? `0-${cores - 1}` : '0'],
  ];
  return rows.map(([name, value]) => `${name}:\t${value}\n`).join('');
}

/** Formats /proc/<pid>/stat. */
function stat(
  { comm, pid, ppid, since, usage }: ProcessDetails,
  { kernel: { bootedAt }, now }: ProcFilesystem,
): string {
  const { threads, resident, virtual, share } = usage;
  const busy = Math.round(((now - since) / 1000) * ticks * share);
  const began = Math.round(((since - bootedAt) / 1000) * ticks);
  return `${[pid, `(${comm})`, 'S', ppid, pid, pid, 0, -1, 4194560, 0, 0, 0, 0, Math.round(busy * 0.66), Math.round(busy * 0.34), 0, 0, 20, 0, threads, 0, began, virtual * 1024, Math.round(resident / 4)].join(' ')}\n`;
}

const limits: readonly (readonly [name: string, soft: string, hard: string, unit: string])[] = [
  ['Max cpu time', 'unlimited', 'unlimited', 'seconds'],
  ['Max file size', 'unlimited', 'unlimited', 'bytes'],
  ['Max data size', 'unlimited', 'unlimited', 'bytes'],
  ['Max stack size', '8388608', 'unlimited', 'bytes'],
  ['Max core file size', '0', 'unlimited', 'bytes'],
  ['Max resident set', 'unlimited', 'unlimited', 'bytes'],
  ['Max processes', 'unlimited', 'unlimited', 'processes'],
  ['Max open files', '1048576', '1048576', 'files'],
  ['Max locked memory', '8388608', '8388608', 'bytes'],
  ['Max address space', 'unlimited', 'unlimited', 'bytes'],
  ['Max file locks', 'unlimited', 'unlimited', 'locks'],
  ['Max pending signals', '15589', '15589', 'signals'],
  ['Max msgqueue size', '819200', '819200', 'bytes'],
  ['Max nice priority', '0', '0', ''],
  ['Max realtime priority', '0', '0', ''],
  ['Max realtime timeout', 'unlimited', 'unlimited', 'us'],
];
const limitLine = ([name, soft, hard, unit]: readonly string[]): string =>
  `${(name ?? '').padEnd(25)} ${(soft ?? '').padEnd(20)} ${(hard ?? '').padEnd(20)} ${(unit ?? '').padEnd(10)}\n`;

const joinNullTerminated = (words: readonly string[]): string => words.map((word) => `${word}\0`).join('');

type Content = string | { link: string };

/** The inode number of a socket, as shown in /proc/<pid>/fd and by lsof. */
export const inodeOf = (pid: number, fd: number): number =>
  15_000 + seededBytes(2, 'inode', pid, fd).reduce((sum, byte) => sum * 256 + byte, 0);

/** The files in a process's directory, generated when read. Private files are readable only by the process's user. */
function filesOf(
  process: ProcessDetails,
  proc: ProcFilesystem,
): Record<string, { content: () => Content; isPrivate?: true }> {
  const { argv, comm, sockets, pid, cgroup, environment, oomScore, says } = process;
  const links: Record<string, string> = {
    cwd: '/',
    exe: exeOf(process),
    root: '/',
    'fd/0': '/dev/null',
    'fd/1': says === 'pipe' ? 'pipe:[21034]' : 'socket:[14022]',
    'fd/2': says === 'pipe' ? 'pipe:[21035]' : 'socket:[14022]',
  };
  for (const { fd } of sockets) links[`fd/${fd}`] = `socket:[${inodeOf(pid, fd)}]`;
  return {
    cgroup: { content: () => `0::${cgroup}\n` },
    cmdline: { content: () => joinNullTerminated(argv) },
    comm: { content: () => `${comm}\n` },
    environ: { content: () => joinNullTerminated(environment), isPrivate: true },
    limits: {
      content: () => limitLine(['Limit', 'Soft Limit', 'Hard Limit', 'Units']) + limits.map(limitLine).join(''),
    },
    mounts: {
      content: () =>
        proc
          .mounts()
          .map(({ source, path, type, options }) => `${source} ${path} ${type} ${options} 0 0\n`)
          .join(''),
    },
    oom_score: { content: () => `${Math.max(0, 666 + Math.round(oomScore * 0.666))}\n` },
    oom_score_adj: { content: () => `${oomScore}\n` },
    stat: { content: () => stat(process, proc) },
    status: { content: () => status(process, proc.kernel.cores) },
    ...Object.fromEntries(
      Object.entries(links).map(([name, link]) => [name, { content: () => ({ link }), isPrivate: true as const }]),
    ),
  };
}

function found(proc: ProcFilesystem, path: string): { process: ProcessDetails; rest: string } | undefined {
  const [, pid, rest = ''] = /^\/proc\/(\d+)(?:\/(.+))?$/.exec(path) ?? [];
  const process = pid === undefined ? undefined : proc.process(Number(pid));
  return process && { process, rest };
}

/** The just-started command that is reading /proc. */
export interface ProcReader extends Pick<HostProcess, 'pid' | 'user' | 'argv'> {
  environment: readonly string[];
}

function formatMeminfo({ kernel }: ProcFilesystem): string {
  const { total, free, available, buffers, cached, swap } = kernel.memory;
  const rows = {
    MemTotal: total,
    MemFree: free,
    MemAvailable: available,
    Buffers: buffers,
    Cached: cached - buffers,
    SwapCached: 0,
    SwapTotal: swap,
    SwapFree: swap,
  };
  return Object.entries(rows)
    .map(([name, size]) => `${`${name}:`.padEnd(15)}${String(size).padStart(9)} kB\n`)
    .join('');
}

/** System-wide /proc files whose contents change constantly. */
const systemProcFiles: Readonly<Record<string, (proc: ProcFilesystem) => string>> = {
  loadavg({ kernel, pids }) {
    const all = pids();
    const load = kernel.load().map((each) => each.toFixed(2));
    return `${load.join(' ')} 1/${all.length} ${Math.max(...all)}\n`;
  },
  meminfo: formatMeminfo,
  uptime({ kernel: { bootedAt, cores, busy }, now }) {
    const up = (now - bootedAt) / 1000;
    return `${up.toFixed(2)} ${(up * Math.max(0, cores - busy())).toFixed(2)}\n`;
  },
};

/** Returns the dynamic /proc file at a path; undefined if the process or file does not exist. */
export function processFileAt(proc: ProcFilesystem, path: string): HostFile | undefined {
  if (path === '/proc/self') return { text: '', mode: 0o777, owner: 'root', at: proc.now, link: String(proc.self) };
  const render = systemProcFiles[path.slice(root.length)];
  if (render && path.startsWith(root)) return { text: render(proc), mode: 0o444, owner: 'root', at: proc.now, size: 0 };

  const at = path.startsWith(root) ? found(proc, path) : undefined;
  if (!at) return undefined;

  const { process, rest } = at;
  const common = { owner: process.user, at: process.since };
  if (rest === '' || rest === 'fd') return { ...common, text: '', mode: rest === '' ? 0o555 : 0o500, directory: true };

  const file = filesOf(process, proc)[rest];
  if (!file) return undefined;

  const { isPrivate } = file;
  const content = file.content();
  return typeof content === 'string'
    ? { ...common, text: content, mode: isPrivate ? 0o400 : 0o444, size: 0 }
    : { ...common, text: '', mode: 0o777, link: content.link };
}

/** Lists the dynamic entries of /proc or of a process's directory. */
export function listProcDirectory(proc: ProcFilesystem, directory: string): string[] {
  if (directory === '/proc') return ['self', ...Object.keys(systemProcFiles), ...proc.pids().map(String)];
  const at = directory.startsWith(root) ? found(proc, directory) : undefined;
  if (!at) return [];
  const names = Object.keys(filesOf(at.process, proc));
  return at.rest === 'fd'
    ? names.flatMap((name) => (name.startsWith('fd/') ? [name.slice(3)] : []))
    : at.rest === ''
      ? [...names.filter((name) => !name.includes('/')), 'fd']
      : [];
}

/** The mask of all capabilities. The next constant is the container runtime's default set. */
const allCapabilities = (1n << 41n) - 1n;
const defaultContainerCapabilities = 0xa80425fbn;

function getProcessDetails(host: HostState, process: HostProcess): ProcessDetails {
  const { run, unit, pod, comm, user } = process;
  const isContained = pod !== undefined && comm !== 'containerd-shim';
  const uid = Number(uidOf(host, user));
  const environment = run
    ? Object.entries(run.env).map(([name, value]) => `${name}=${value}`)
    : [
        'LANG=C.UTF-8',
        'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin',
        ...(host.units[unit ?? '']?.definition?.environment ?? []),
      ];
  return {
    ...process,
    uid,
    gid: uid,
    environment,
    cgroup: cgroupOf(host, process),
    says: run ? 'pipe' : 'socket',
    oomScore: run?.config?.resources.oomScoreAdj ?? (comm === 'kubelet' || comm === 'containerd' ? -999 : 0),
    privileges: {
      capabilities: isContained ? defaultContainerCapabilities : allCapabilities,
      noNewPrivileges: false,
      isFiltered: false,
    },
    ...(isContained ? { inside: 1 } : {}),
    usage: defaultProcessUsage(comm),
  };
}

/** Builds a host's /proc. Without a `reader`, /proc/self is PID 1. */
export function createHostProcFilesystem(
  host: HostState,
  now: Instant,
  reader?: ProcReader,
  measured?: ContainerUsageLookup,
): ProcFilesystem {
  let all: HostProcess[] | undefined;
  const session = (): HostProcess[] => {
    if (!reader) return [];
    const common = { since: now, sockets: [], user: reader.user };
    const shell = reader.pid - 1;
    return [
      { ...common, pid: shell, ppid: 1, argv: ['-bash'], comm: 'bash' },
      { ...common, pid: reader.pid, ppid: shell, argv: reader.argv, comm: commOf(reader.argv) },
    ];
  };
  const processes = (): HostProcess[] => (all ??= [...processesOf(host, now), ...session()]);
  return {
    now,
    self: reader?.pid ?? 1,
    kernel: getKernelInfo(host, now, measured),
    pids: () => processes().map(({ pid }) => pid),
    process(pid) {
      const found = processes().find((each) => each.pid === pid);
      return (
        found && {
          ...getProcessDetails(host, found),
          ...(reader && pid >= reader.pid - 1 && found.since === now ? { environment: reader.environment } : {}),
        }
      );
    },
    mounts: () => mountsOf(host, now),
  };
}
