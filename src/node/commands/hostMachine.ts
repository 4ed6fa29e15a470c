// The machine behind a shell on a host: its files, programs, processes and network.

import type { Transport } from '#kubernetes/client/index.ts';
import { withTrafficCapture } from '#kubernetes/network/index.ts';
import type { EffectLog } from '#lib/effects.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  createHostProcFilesystem,
  type HostState,
  type ProcFilesystem,
  parseHostsFile,
  processesOf,
  readFile,
  sendSignal,
} from '#linux/host/index.ts';
import {
  firstShellPid,
  HostFiles,
  logFileAccess,
  type NetworkEnvironment,
  type ShellCommand,
  type ShellFileSystem,
  type ShellWindowSize,
  type SystemView,
  tools,
} from '#linux/shell/index.ts';
import {
  buildLoginEnvironment,
  type CommandEnvironment,
  getUserAccount,
  type HostMachine,
  hasLoginShell,
} from './commandEnvironment.ts';
import { createHostNetworkEnvironment } from './hostNetwork.ts';
import { isPreinstalled, packagesProviding } from './packages/debian.ts';
import { createHostSystem, createUsageLookup } from './system.ts';
import { caBundlePath } from './updateCaCertificates.ts';

const clients = ['kubectl', 'helm', 'etcdctl', 'etcdutl'];
const runtimes = ['containerd', 'containerd.io'];
/** The packages that provide each program. An empty list means that every cluster host has it. */
const packagesByProgram = new Map<string, readonly string[]>([
  ['kubeadm', ['kubeadm']],
  ['kubectl', ['kubectl']],
  ['kubelet', ['kubelet']],
  ['crictl', ['cri-tools']],
  ['containerd', runtimes],
  ['ctr', runtimes],
  ['nerdctl', runtimes],
  ['etcdctl', []],
  ['etcdutl', []],
  ['helm', []],
]);

export class SimulatedHostMachine implements HostMachine {
  readonly hostname: string;
  private readonly bootID: string;
  private readonly clusterId: string | undefined;
  private parentArgv: readonly string[] = ['-bash'];
  private seen: { host: HostState; proc: ProcFilesystem } | undefined;

  constructor(
    readonly environment: CommandEnvironment,
    host: HostState,
    readonly user: string,
    private readonly installed: Readonly<Record<string, ShellCommand>>,
    private readonly window: () => ShellWindowSize,
    /**
     * The user's real files, for the local side of `cka-lab scp`. `as` does not pass them on, so `HOST:` is always
     * simulated.
     */
    private readonly localFiles?: ShellFileSystem,
  ) {
    this.hostname = host.name;
    this.bootID = host.facts.bootID;
    this.clusterId = environment.clusterId?.();
  }

  get isGone(): boolean {
    const { awayUntil, facts } = this.host;
    const isSameCluster = this.environment.clusterId?.() === this.clusterId;
    return awayUntil !== undefined || (isSameCluster && facts.bootID !== this.bootID);
  }

  get host(): HostState {
    const hosts = this.environment.hosts();
    return hosts.find(({ name }) => name === this.hostname) ?? (hosts[0] as HostState);
  }

  connect(server: string): Transport | undefined {
    if (!URL.canParse(server)) return undefined;
    const { protocol, hostname, port } = new URL(server);
    const found =
      parseHostsFile(readFile(this.host, '/etc/hosts') ?? '').find(({ names }) => names.includes(hostname))?.address ??
      hostname;
    const at = (address: string): string => `${protocol}//${address}${port && `:${port}`}`;
    const isNodeLoopback = isLoopbackAddress(found) && this.host !== this.environment.workstation();
    const transport = this.environment.connect(at(isNodeLoopback ? this.host.facts.address : found));
    return (
      transport &&
      withTrafficCapture(
        this.environment.network().wires(),
        { at: this.now(), client: this.host.facts.address },
        at(found),
        transport,
      )
    );
  }

  get system(): SystemView {
    return createHostSystem(this);
  }

  /** The paths of the user's own computer are not recorded. */
  get effects(): EffectLog | undefined {
    return this.localFiles ? undefined : this.environment.effects?.();
  }

  get files(): ShellFileSystem {
    if (this.localFiles) return this.localFiles;
    const { effects } = this;
    const files = new HostFiles(this.host, getUserAccount(this.user, this.host), () => this.environment.now(), {
      programs: { has: (name) => this.program(name) !== undefined, keys: () => this.programs() },
      flushPath: (path) => this.environment.flushPath(this.hostname, path),
      proc: () => this.proc(),
      hosts: () => this.environment.hosts(),
    });
    return effects ? logFileAccess(files, this.hostname, effects) : files;
  }

  /** Returns a cached snapshot of /proc, so that the process list stays stable while a program reads it. */
  private proc(): ProcFilesystem {
    const { host, user } = this;
    const now = this.now();
    if (this.seen?.host !== host || this.seen.proc.now !== now) {
      const environment = Object.entries(buildLoginEnvironment(this)).map(([name, value]) => `${name}=${value}`);
      this.seen = {
        host,
        proc: createHostProcFilesystem(
          host,
          now,
          { pid: firstShellPid, user, argv: this.parentArgv, environment },
          createUsageLookup(this),
        ),
      };
    }
    return this.seen.proc;
  }

  get networkEnvironment(): NetworkEnvironment {
    return createHostNetworkEnvironment(this);
  }

  get columns(): number {
    return this.window().columns;
  }

  get rows(): number {
    return this.window().rows;
  }

  now(): Instant {
    return this.environment.now();
  }

  beforeCommand(argv: readonly string[]): undefined {
    this.parentArgv = argv;
    this.seen = undefined;
  }

  homeOf(user: string): string | undefined {
    return hasLoginShell(this.host, user) ? getUserAccount(user, this.host).home : undefined;
  }

  isNode(host = this.host): boolean {
    const hosts = this.environment.hosts();
    return hosts.indexOf(host) > 0 && host !== this.environment.workstation();
  }

  /**
   * Whether a program is not installed. Nodes get programs from packages. The workstation has the clients, and cannot
   * become a node. A host in front of it has no cluster tools.
   */
  private lacks(name: string): boolean {
    const providingPackages = packagesByProgram.get(name);
    if (!providingPackages) return this.lacksPackageFor(name);
    const { host } = this;
    const { packages } = host;
    const isWorkstation = host === this.environment.workstation();
    if (isWorkstation && clients.includes(name)) return false;
    if (isWorkstation && (name === 'kubeadm' || name === 'kubelet')) return true;
    return providingPackages.length === 0
      ? !this.isNode() && !host.files[`/usr/local/bin/${name}`]
      : packages !== undefined && !providingPackages.some((each) => packages[each]);
  }

  private lacksPackageFor(program: string): boolean {
    const { host } = this;
    const providers = packagesProviding(program);
    return providers.length > 0 && !providers.some((name) => isPreinstalled(host, name) || host.packages?.[name]);
  }

  program(name: string): ShellCommand | undefined {
    return this.lacks(name) ? undefined : this.standaloneProgram(name);
  }

  standaloneProgram(name: string): ShellCommand | undefined {
    return getOwn(this.installed, name) ?? getOwn(tools, name);
  }

  trustedAuthorities(): string | undefined {
    return readFile(this.host, caBundlePath);
  }

  programs(): readonly string[] {
    return [...new Set([...Object.keys(tools), ...Object.keys(this.installed)])].filter((name) => !this.lacks(name));
  }

  signal(pid: number, signal: string): boolean | 'refused' {
    const { host } = this;
    const process = processesOf(host, this.now()).find((each) => each.pid === pid);
    if (!process) return false;
    if (this.user !== 'root' && this.user !== process.user) return 'refused';
    if (signal === '0') return true;

    sendSignal(host, process, signal, this.now());
    this.seen = undefined;
    this.environment.touch(this.hostname);
    return true;
  }

  as(user: string, host = this.host): HostMachine {
    return new SimulatedHostMachine(this.environment, host, user, this.installed, this.window);
  }
}
