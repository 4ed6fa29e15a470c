// The system information that tools see in a container: the node's kernel, the container's processes and any shared
// with it.
import {
  commOf,
  getProcessUsage,
  type ProcessDetails,
  type ProcFilesystem,
  socketsForPorts,
} from '#linux/host/index.ts';
import { accountNameOf, type SystemView, supplementaryGroupsOf, type VisibleProcess } from '#linux/shell/index.ts';
import { hasRootCapability } from '../requirements.ts';
import type { ContainerWorld } from './world.ts';

interface KnownProcess {
  pid: number;
  ppid: number;
  argv: readonly string[];
  since: number;
  user?: number | undefined;
  /** Returns the resource usage, if it is known. */
  usage?: () => { cpu: number; memory: number };
}

/** A shell that is given a single simple command executes it in place of itself. */
function replaceShellByCommand(argv: readonly string[]): readonly string[] {
  const [shell = '', flag, line = ''] = argv;
  return /(^|\/)(ba)?sh$/.test(shell) && flag === '-c' && /^[\w./-]+( [\w./:=+-]+)*$/.test(line)
    ? line.split(' ')
    : argv;
}

/** Returns PID 1 and its children, whether PID 1 is a native program or a script. */
function listOwnProcesses(world: ContainerWorld): KnownProcess[] {
  const { start, mainProcess: beside, before, child } = world;
  const first = beside?.start ?? start;
  const known = (beside ? beside.program : child)?.processes ?? [{ pid: 1, command: undefined }];
  return known.map(({ pid, command, ...more }) => ({
    ...more,
    pid: before + pid,
    ppid: pid === 1 ? 0 : before + 1,
    argv: command === undefined ? replaceShellByCommand(first.argv) : [command],
    since: first.at,
    ...(pid === 1 ? { usage: () => (beside ?? world).usage() } : {}),
  }));
}

function listProcesses(world: ContainerWorld): VisibleProcess[] {
  const { start, mainProcess: beside, files, hostname } = world;
  const others: readonly KnownProcess[] = world.companions();
  const execProcesses: KnownProcess[] = beside ? [{ pid: world.pid, ppid: 0, argv: start.argv, since: start.at }] : [];
  const all = [...others, ...listOwnProcesses(world), ...execProcesses].sort((a, b) => a.pid - b.pid);
  return all.map(({ pid, ppid, argv, since, user = world.programUser.uid, usage }) => {
    const comm = commOf(argv);
    return {
      pid,
      ppid,
      user: accountNameOf(files, '/etc/passwd', user) ?? String(user),
      argv,
      comm,
      since,
      ...(world.terminal && pid === world.pid ? { tty: 'pts/0' } : {}),
      cgroup: '/',
      usage: () => getProcessUsage(hostname, { comm, pid, run: usage && { id: hostname } }, usage),
    };
  });
}

/**
 * All containers of a Pod share one network namespace, so every listening socket is visible, but only this container's
 * have a PID.
 */
function listSockets(world: ContainerWorld): ReturnType<SystemView['sockets']> {
  const { start, mainProcess: beside, before, child, clock } = world;
  if (start.sockets) return start.sockets();
  const program = beside ? beside.program : child;
  const ports = [...world.ports, ...(program?.ports ?? [])]
    .filter(({ since }) => since <= clock)
    .map(({ port }) => port);
  const argv = program?.processes?.[0] ? [program.processes[0].command] : (beside?.start ?? start).argv;
  return [
    ...socketsForPorts(commOf(argv), ports).map((socket) => ({ ...socket, pid: before + 1 })),
    ...socketsForPorts('', start.portsInUse?.() ?? []),
  ];
}

export const createContainerSystem = (world: ContainerWorld): SystemView => ({
  get kernel() {
    const { kernel } = world.start;
    if (!kernel) throw new Error('a container without a machine');
    return kernel;
  },
  get credentials() {
    const { uid, gid, groups } = world.programUser;
    const name = accountNameOf(world.files, '/etc/passwd', uid);
    const listed = name === undefined || world.programUser.isStrict ? [] : supplementaryGroupsOf(world.files, name);
    return { uid, gid, groups: [...new Set([gid, ...groups, ...listed])].sort((a, b) => a - b) };
  },
  may: (capability) => hasRootCapability(world.start, capability),
  processes: () => listProcesses(world),
  sockets: () => listSockets(world),
  mounts: () => world.start.mounted?.() ?? [],
});

/** Returns the same information in the form that /proc presents to the calling process. */
export function createContainerProc(world: ContainerWorld): ProcFilesystem {
  const system = createContainerSystem(world);
  const { start, programUser } = world;
  const describeProcess = (row: VisibleProcess): ProcessDetails => ({
    ...row,
    uid: programUser.uid,
    gid: programUser.gid,
    environment: Object.entries((start.containerOfProcess?.(row.pid) ?? start).env).map(
      ([name, value]) => `${name}=${value}`,
    ),
    sockets: listSockets(world).filter(({ pid }) => pid === row.pid),
    says: 'pipe',
    oomScore: start.oomScore ?? 0,
    privileges: start.privileges ?? { capabilities: 0n, noNewPrivileges: false, isFiltered: false },
    usage: row.usage(),
  });
  return {
    self: world.pid,
    now: world.clock,
    get kernel() {
      return system.kernel;
    },
    pids: () => listProcesses(world).map(({ pid }) => pid),
    process(pid) {
      const found = listProcesses(world).find((row) => row.pid === pid);
      return found && describeProcess(found);
    },
    mounts: system.mounts,
  };
}
