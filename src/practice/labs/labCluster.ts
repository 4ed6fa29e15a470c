// The interface through which lab checks and setup steps query a cluster, advance its clock and fork it.
import type { Client, ObjectSelection, RecordedHistory } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';

/** The result of a kubectl or shell command. */
export interface LabCommandResult {
  status: number;
  stdout: string;
  stderr: string;
  /** Why the command was aborted, if it never exits. */
  givenUp?: string;
}

export interface LabScript {
  /** The name in error messages. */
  name: string;
  text: string;
  /** Defaults to the host on which the user starts. */
  host?: string | undefined;
}

export interface LabCluster {
  readonly now: Instant;
  /** An API client with administrator credentials. Throws if no API server is reachable. */
  readonly client: Client;
  readonly hosts: readonly HostState[];
  /**
   * The host that the user works on. Labs call it `base`, regardless of its hostname. In an exam, it is one of
   * `hosts`. The hosts of a real cluster are not accessible.
   */
  readonly base?: HostState;
  /** The host in front of `base`, where an exam starts. Work done there is not graded. */
  readonly bastion?: HostState;
  /** The recorded object history; undefined if recording was not requested. */
  readonly past: RecordedHistory | undefined;
  /** Only on a real cluster: the objects that the lab's setup created, including its Namespaces. */
  ownObjects?(): readonly { resource: string; namespace?: string; name: string }[];
  /** Starts recording every version of the selected objects. */
  record(watched: readonly ObjectSelection[]): void;
  advance(until: Instant): void;
  /**
   * Once the API server's certificate has expired, its clients only repeat their failures. In that case,
   * moves the clock without simulating them, and returns true.
   */
  skipOutage?(until: Instant): boolean;
  /** Runs the pending retries of all controllers now. It has no effect on a real cluster. */
  retryNow(): void;
  /** Advances the clock until only periodic renewals remain, or until `limit`. */
  settle(limit: Instant): void;
  /** Runs kubectl as the administrator, with `files` as the files it can read. */
  kubectl(argv: readonly string[], files: Readonly<Record<string, string>>): LabCommandResult;
  /** Runs a command line on a host as root. */
  shell(host: string, text: string): LabCommandResult;
  /**
   * Runs a script as root. The status is undefined if it is still running after `timeout` milliseconds, or if it was
   * stopped earlier for the reason in `givenUp`.
   */
  script(script: LabScript, timeout: number): { status: number | undefined; output: string; givenUp?: string };
  /** Reboots a host, which stays down for a while. */
  reboot(host: string): void;
  /** Returns an independent copy of the cluster. */
  fork(): LabCluster;
  /** Returns `shell` for one host of an independent copy, for a caller that needs only the commands' results. */
  forkShell(host: string): (text: string) => LabCommandResult;
}

export const listLabHosts = ({ base, hosts }: LabCluster): readonly HostState[] =>
  base && !hosts.includes(base) ? [base, ...hosts] : hosts;

/** Finds a host by the name used in checks, including the alias `base`. */
export const findLabHost = (world: LabCluster, name: string): HostState | undefined =>
  name === 'base' ? world.base : listLabHosts(world).find((host) => host.name === name);

export const isHostDown = (world: LabCluster, name: string): boolean =>
  findLabHost(world, name)?.awayUntil !== undefined;

/** Advances the clock until a rebooting host is up. */
export function waitForHost(world: LabCluster, name: string): void {
  while (isHostDown(world, name)) world.advance(world.now + 1000);
}

/** Resolves the name used in checks to the hostname that the user sees. */
export const resolveLabHostname = (world: LabCluster, name: string): string => findLabHost(world, name)?.name ?? name;
