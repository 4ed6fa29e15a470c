// The hosts that a user can log in to, and the environment available to shell commands on them.

import type { ExecResponse, Transport } from '#kubernetes/client/index.ts';
import type { ClusterNetwork } from '#kubernetes/network/index.ts';
import type { EffectLog } from '#lib/effects.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { Download } from '#lib/wire/index.ts';
import { type HostState, readFile } from '#linux/host/index.ts';
import type {
  CommandCall,
  FileSystemUser,
  NetworkEnvironment,
  ShellFileSystem,
  ShellMachine,
  SystemView,
} from '#linux/shell/index.ts';
import type { ShellWait } from '#linux/shell/program.ts';
import type { ContainerRuntimeServices, CriStreamTarget } from '../runtime/index.ts';

/** Input sent to a process in a container. */
export interface ContainerInput {
  input?: string | undefined;
  terminal: boolean;
  session?: ExecResponse['session'];
  since?: ExecResponse['since'];
}

/** A host's container runtime, with its exec, attach and port-forward streams. */
export interface HostContainerRuntime extends ContainerRuntimeServices {
  exec(target: CriStreamTarget, request: ContainerInput & { command: readonly string[] }): ExecResponse;
  /** Returns `follow` if the container's process does not read stdin; the caller then follows its log. */
  attach(target: CriStreamTarget, request: ContainerInput): Partial<ExecResponse> & { follow?: true };
  /** Sends bytes to a Pod port and returns the response. Both are Latin-1 strings. */
  forward(target: CriStreamTarget, port: number, data: string): string;
}

/** The dependencies of host commands outside the shell. */
export interface CommandEnvironment {
  /** Set for shells that outlive their cluster. Another cluster's boot ID does not mean that a host has rebooted. */
  readonly clusterId?: (() => string) | undefined;
  /**
   * The hosts in order: the user's starting host, the workstation if it is a different one, then the cluster's hosts.
   */
  hosts(): readonly HostState[];
  /** The host outside the cluster that has all client tools. There is none in an exam, where the user works on a node. */
  workstation(): HostState | undefined;
  /** In an exam, returns the task that a host belongs to, if the host is not part of the current task. */
  taskOf?(host: string): number | undefined;
  /**
   * Called before the starting host connects to `host`. In an exam, returns a wait that switches to that host's cluster.
   * Its result is an error message if it did not.
   */
  beforeSsh?: ((host: string, isLogin: boolean, isTyped: boolean) => ShellWait | undefined) | undefined;
  /** The log of the running command line, if its effects are recorded. */
  effects?(): EffectLog | undefined;
  /** Connects to the API server at a URL. */
  connect(server: string): Transport | undefined;
  /** Returns the final response from an external URL; undefined if it is unreachable. */
  download(address: string): Download | undefined;
  /** Returns a host's container runtime. */
  runtime(host: string): HostContainerRuntime | undefined;
  /**
   * Returns the error that a host's kubelet would report if started with these arguments; undefined if it would run.
   */
  kubeletFault(host: string, args: readonly string[]): string | undefined;
  /** Whether the user is working without a task or a tutorial. */
  isSandbox?(): boolean;
  /** See `ClusterState.setupImages`. */
  setupImages?(): readonly string[] | undefined;
  /** Whether the cluster belongs to a lab from a path. */
  isUntrusted?(): boolean;
  /** The name of the cluster's profile. */
  profile(): string;
  network(): ClusterNetwork;
  /** Runs containers that make network calls up to now. Call before observing or changing the network. */
  catchUp(): void;
  /** Returns the probe connections from a host's kubelet to its Pods in a time range. */
  probes(host: string, from: Instant, until: Instant): readonly NetworkFlow[];
  /** Call after modifying a host, so that the simulation reacts to the change. */
  touch(host: string): void;
  reboot(host: string): void;
  /** Call before reading a path: brings lazily written files (container logs, etcd's database) up to date. */
  flushPath(host: string, path: string): void;
  now(): Instant;
}

/** The login accounts that every host has. */
export const loginUsers = ['root', 'candidate'];

const readAccountFile = (host: HostState, path: string): string[][] =>
  (readFile(host, path) ?? '').split('\n').map((line) => line.split(':'));

const findPasswdEntry = (host: HostState, name: string): string[] | undefined =>
  readAccountFile(host, '/etc/passwd').find(([known]) => known === name);

/** Pass `host` unless the user is one of `loginUsers`: other accounts are read from its files. */
export function getUserAccount(name: string, host?: HostState): FileSystemUser {
  if (name === 'root') return { name, groups: ['root'], home: '/root' };
  if (loginUsers.includes(name)) return { name, groups: [name, 'sudo'], home: `/home/${name}` };
  const [, , , gid, , home = '/nonexistent'] = (host && findPasswdEntry(host, name)) ?? [];
  const groups = host ? readAccountFile(host, '/etc/group') : [];
  const primary = groups.find(([, , id]) => id !== undefined && id === gid)?.[0] ?? name;
  const others = groups.flatMap(([group = '', , , members = '']) => (members.split(',').includes(name) ? [group] : []));
  return { name, groups: [primary, ...others], home };
}

export const hasLoginShell = (host: HostState, name: string): boolean =>
  loginUsers.includes(name) || /sh$/.test(findPasswdEntry(host, name)?.[6] ?? '');

/** A host as one user's shell sees it. Implemented by SimulatedHostMachine. */
export interface HostMachine extends ShellMachine {
  readonly environment: CommandEnvironment;
  readonly user: string;
  /** Whether the host has shut down or rebooted since this session started. */
  readonly isGone: boolean;
  /**
   * Looked up on every access: another process may have saved the cluster since the last command, which replaces the
   * object.
   */
  readonly host: HostState;
  /**
   * Connects to the API server at a URL, resolving its name through /etc/hosts. On a node, a loopback address reaches
   * only that node.
   */
  connect(server: string): Transport | undefined;
  readonly system: SystemView;
  readonly files: ShellFileSystem;
  readonly networkEnvironment: NetworkEnvironment;
  /** Records the running command, which /proc shows as the current process. */
  beforeCommand(argv: readonly string[]): undefined;
  /** Whether a host belongs to the cluster, even if it has not joined yet. */
  isNode(host?: HostState): boolean;
  /** Sends a signal to a process. Its supervisor detects an exit and restarts it. */
  signal(pid: number, signal: string): boolean | 'refused';
  /** Returns a view of this or another host as a different user. */
  as(user: string, host?: HostState): HostMachine;
}

/** The environment variables of a login shell. */
export function buildLoginEnvironment(machine: HostMachine): Record<string, string> {
  const { home } = getUserAccount(machine.user, machine.host);
  return {
    HOME: home,
    USER: machine.user,
    LOGNAME: machine.user,
    SHELL: '/bin/bash',
    LANG: 'C.UTF-8',
    TERM: 'xterm-256color',
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    PWD: home,
  };
}

const isHostMachine = (machine: ShellMachine): machine is HostMachine => 'isNode' in machine;

/** Returns the host on which a command runs. Throws in a container, where no host command is installed. */
export function machineOf({ shell: { machine } }: Pick<CommandCall, 'shell'>): HostMachine {
  if (!isHostMachine(machine)) throw new TypeError('A host command was run outside a host');
  return machine;
}
