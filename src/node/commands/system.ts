// Builds the view of a host that system tools read: kernel, credentials, processes, sockets and mounts.
import { seededInt } from '#lib/sim/index.ts';
import {
  bindMountDirectory,
  type ContainerUsageLookup,
  cgroupOf,
  getKernelInfo,
  getProcessUsage,
  type HostProcess,
  listConnections,
  mainPid,
  mountsOf,
  mountTmpfs,
  processesOf,
  unmount,
} from '#linux/host/index.ts';
import {
  credentialsOf,
  type OpenSocket,
  type Shell,
  type SystemView,
  type VisibleProcess,
} from '#linux/shell/index.ts';
import type { HostMachine } from './commandEnvironment.ts';

/** Returns a lookup of container resource usage. The container runtime is queried once, on first use. */
export function createUsageLookup({ environment, hostname }: HostMachine): ContainerUsageLookup {
  let uses: Map<string, ReturnType<ContainerUsageLookup>> | undefined;
  return (run) => {
    uses ??= new Map(
      (environment.runtime(hostname)?.runtime.listContainerStats() ?? []).map(({ attributes, cpu, memory }) => [
        attributes.id,
        { cpu: Number(cpu?.usageNanoCores?.value ?? 0), memory: Number(memory?.workingSetBytes?.value ?? 0) },
      ]),
    );
    return uses.get(run);
  };
}

const terminal = 'pts/0';

/** The processes of the login session: the sshd process, if the user connected over SSH, and the shell. */
function listSessionProcesses({ host, user, environment }: HostMachine, shell: Shell): VisibleProcess[] {
  const isAtTerminal = shell.options.has('monitor');
  const server = host === environment.hosts()[0] ? undefined : mainPid(host, 'ssh');
  const common = { since: shell.began, cgroup: '/user.slice/user-0.slice/session-1.scope' };
  const sshd = {
    ...common,
    pid: shell.pid - 1,
    ppid: server ?? 1,
    user: 'root',
    argv: [`sshd: ${user}@${isAtTerminal ? terminal : 'notty'}`],
    comm: 'sshd',
  };
  const own = {
    ...common,
    pid: shell.pid,
    ppid: server === undefined ? 1 : sshd.pid,
    user,
    argv: [isAtTerminal ? '-bash' : 'bash'],
    comm: 'bash',
    ...(isAtTerminal ? { tty: terminal } : {}),
  };
  return [...(server === undefined ? [] : [sshd]), own].map((row) => ({
    ...row,
    usage: () => getProcessUsage(host.name, row),
  }));
}

/** The socket of the user's SSH connection. The base host has none. */
function listSshSockets({ host, environment }: HostMachine, shell: Shell): OpenSocket[] {
  const [base] = environment.hosts();
  if (!base || host === base) return [];
  return [
    {
      protocol: 'tcp',
      address: host.facts.address,
      port: 22,
      fd: 4,
      pid: shell.pid - 1,
      peer: { address: base.facts.address, port: 32_768 + seededInt(28_000, 'ssh', host.name, shell.began) },
    },
  ];
}

export function createHostSystem(machine: HostMachine): SystemView {
  const { host } = machine;
  const now = machine.now();
  const measured = createUsageLookup(machine);
  // Fallback UID, so that a logged-in user keeps working after their account is deleted.
  const uid = machine.user === 'root' ? 0 : 65_534;
  const toRunningProcess = (process: HostProcess): VisibleProcess => ({
    ...process,
    cgroup: cgroupOf(host, process),
    usage: () => getProcessUsage(host.name, process, measured),
  });
  return {
    kernel: getKernelInfo(host, now, measured),
    get credentials() {
      return credentialsOf(machine.files, machine.user) ?? { uid, gid: uid, groups: [uid] };
    },
    may: () => machine.user === 'root',
    processes: (shell) =>
      [...processesOf(host, now).map(toRunningProcess), ...listSessionProcesses(machine, shell)].sort(
        (a, b) => a.pid - b.pid,
      ),
    sockets: (shell) => [
      ...processesOf(host, now).flatMap(({ pid, sockets }) => sockets.map((socket) => ({ ...socket, pid }))),
      ...listSshSockets(machine, shell),
      ...listConnections(host, machine.environment.hosts(), now),
    ],
    mounts: () => mountsOf(host, now),
    mounting: {
      memory: (mounted) => mountTmpfs(host, mounted),
      bind: (source, path) => bindMountDirectory(host, source, path, now),
      unmount: (path) => unmount(host, path),
    },
  };
}
