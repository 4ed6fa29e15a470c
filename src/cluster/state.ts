// The serializable state of a cluster: a single JSON value.
import type { ApiServerState } from '#kubernetes/apiserver/index.ts';
import type { EventCacheEntry } from '#kubernetes/client/index.ts';
import type { AutoscalerMemory } from '#kubernetes/controllers/index.ts';
import type { EtcdState } from '#kubernetes/etcd/index.ts';
import type { Instant, SimState } from '#lib/sim/index.ts';
import type { EtcdId } from '#lib/wire/etcd.ts';
import type { HostState } from '#linux/host/index.ts';
import { type Release, releaseOf } from '#releases/index.ts';
import type { EtcdDatabaseImages } from './etcd/images.ts';
import type { Hostnames, Pki, ProfileName } from './profiles/index.ts';
import type { HistoryRecording } from './recording.ts';
import type { RequestBucket } from './requestLimiter.ts';
import type { RequestTrace } from './requestTrace/tracer.ts';
import type { TrafficLog } from './trafficLog.ts';

/** An etcd member that has opened its data directory. */
export interface ActiveEtcdMember {
  startedAt: Instant;
  id: EtcdId;
  cluster: EtcdId;
  directory?: string;
  /** Its database file has `isOpen`. Unset for a member that was started before 1.5.0. */
  marksFile?: true;
  /** The name of the member's local database image while it waits for a quorum. */
  waitsWith?: string;
  /** When the member joined the live database. */
  since?: Instant;
}

/** The running etcd members and the databases stored in closed data directories. */
export interface EtcdDataDirectories {
  /** Keyed by host name. */
  members?: Record<string, ActiveEtcdMember>;
  closed: EtcdDatabaseImages;
  /** The name of the image saved when the last member of the live database exited. */
  last?: string;
  leader?: EtcdId;
  term?: number;
}

/** The numbers of exam tasks, keyed by the name of each task's host. */
export type TaskNumbers = Record<string, number>;

/** Links a cluster to the record of an attempt. The simulation does not read it. */
export interface AttemptTag {
  id: number;
  /** The name of the attempt's working directory. */
  place: string;
  isExamTask?: true;
  /** For each fault of an incident, the pattern of its evidence. */
  evidence?: string[];
  /** The host that the task names. */
  host?: string;
}

/** What a lab's script changed in the user's shell. */
export interface ShellChange {
  cwd?: string;
  /** Variables, aliases and functions, in the session's format. */
  memory?: Readonly<Record<string, unknown>>;
}

/** Where the user's terminals start in a lab that chooses this. The simulation does not read it. */
export interface TerminalLogin {
  host: string;
  user: string;
  /** Oldest first. Each terminal applies the ones that it has not seen. */
  changes: ShellChange[];
}

export interface ClusterState {
  profile: ProfileName;
  /** The name of the release that was selected for the cluster. Read it with `selectedReleaseOf`. */
  release?: string;
  seed: string;
  sim: SimState;
  etcd: EtcdState;
  server: ApiServerState;
  pki: Pki;
  hosts: HostState[];
  /** Set if the hosts were renamed. */
  hostnames?: Hostnames;
  /** The host on which the user starts. It is not a node. */
  base: HostState;
  /** In an exam, the user works on the node `host`, and `base` is a bastion host without cluster tools. */
  examTask?: { host: string; otherTasks: TaskNumbers };
  /** In an exam that was started before task hosts were nodes, the user starts on this host and works on `base`. */
  bastion?: { host: HostState; tasks: TaskNumbers };
  /** The revision up to which watch events have been dispatched. */
  dispatched: number;
  /** The components that were running at the last dispatch, and the programs that ran them. */
  running: string[];
  programs: string;
  /** When the clients that cannot use the API server retry, and the firewall rules at their last check. */
  apiClients?: { retryAt?: Instant; firewalls?: string };
  compaction: { at: Instant; revision: number };
  /** Recently recorded Events, keyed by Event identity. */
  recorded: Record<string, EventCacheEntry>;
  /** The in-memory state of the HorizontalPodAutoscaler controller. */
  autoscalers: AutoscalerMemory;
  /** The rate limiters of the components that have written recently, by component name. */
  requestBuckets?: Record<string, RequestBucket>;
  /** Object history, present if a lab checks it. */
  recording?: HistoryRecording;
  /** Recent network traffic, present while there is an observer. */
  trafficLog?: TrafficLog;
  /** The path of the last request that a command made from a host or in a container. The simulation does not read it. */
  lastRequest?: RequestTrace;
  /** The etcd members that own `etcd`, and the other databases on disk. */
  data?: EtcdDataDirectories;
  attempt?: AttemptTag;
  login?: TerminalLogin;
  /** The notices about settings that have been printed, or that a lab's setup caused. */
  seenNotices?: string[];
  /** The first defect of the simulator in each component, by the component's name. */
  defects?: Record<string, { message: string; isReported?: true }>;
  /** Third-party scripts have run on the hosts, so any command there may run their code or print their text. */
  isUntrusted?: true;
  /** The user is working freely, without a task or a tutorial, so no fault was planted. The lease sets this. */
  isSandbox?: true;
  /** The cluster is a new sandbox, in which the user has changed nothing. */
  isUntouched?: true;
  /** By tutorial: the keys of what was created in the sandbox while it was open. The simulation does not read it. */
  tutorialWork?: Record<string, string[]>;
  /** Set once a task's setup has ended: the images that it named. An unknown one may be its fault. */
  setupImages?: string[];
  /** The user has turned placeholders on. */
  hasPlaceholders?: true;
}

/** A tutorial can run on the user's own cluster, and may teach a failed pull. */
export const usesPlaceholders = ({ isSandbox, hasPlaceholders }: ClusterState): boolean =>
  isSandbox === true && hasPlaceholders === true;

/**
 * Returns the release that was selected when the cluster was created, which is also that of the user's own kubectl.
 * The control plane may run another one, before or after an upgrade.
 */
export const selectedReleaseOf = ({ release }: ClusterState): Release => releaseOf(release);

/** Returns the host that has the user's files and kubeconfig. */
export const workHostOf = ({ examTask, base, hosts }: ClusterState): HostState =>
  hosts.find(({ name }) => name === examTask?.host) ?? base;

/** Returns the host on which the user starts in an exam. All tasks share it. */
export const bastionOf = ({ examTask, base, bastion }: ClusterState): HostState | undefined =>
  examTask ? base : bastion?.host;

/** Returns all hosts, with the one on which the user starts first. */
export const allMachines = ({ bastion, base, hosts }: ClusterState): HostState[] => [
  ...(bastion ? [bastion.host] : []),
  base,
  ...hosts,
];
