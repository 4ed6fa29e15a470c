// Per-host state of the control plane components that depend on other components, such as etcd connectivity and leader
// election.
import type { Instant } from '#lib/sim/index.ts';
import type { ApiAccess } from './apiConnection.ts';

/**
 * The state of a component's connection to the API server and when it was reached. Used to generate the component's
 * log.
 */
export interface ApiClientStatus {
  at: Instant;
  /** `synced`: the caches are synced and the component is waiting to become the leader. */
  is: 'refused' | 'synced' | 'leader' | 'lost';
  /** Why requests are refused, or were when the Lease was lost. `says` is the message that client-go logs first. */
  error?: string;
  says?: string;
  /** The API server address, set when the cause is that the server does not respond. */
  server?: string;
  /** The leader election identity. */
  identity?: string;
}

/** The in-memory state of a leader election candidate. */
export interface LeaderElectionCandidate {
  /** Identifies the container run. Undefined on a control plane without containers. */
  run?: string;
  identity: string;
  startedAt: Instant;
  /** The Lease renewal interval, in milliseconds. */
  renewsEvery: number;
  /** The user that the API server derives from the component's client certificate. */
  user?: { name: string; groups: string[] };
  /** The contents of the kubeconfig, as read at startup. */
  access?: ApiAccess;
  /** When the candidate acquired the Lease. `transitions` is the Lease's transition count at that time. */
  leads?: Instant;
  transitions?: number;
  /** When Lease renewal started to fail. */
  refusedSince?: Instant;
  /** The last observed state of a Lease held by another candidate, and when that state was first observed. */
  seen?: { lease: string; at: Instant };
}

/** Empty on a host without a control plane. */
export interface HostControlPlaneState {
  /**
   * Set while the API server cannot reach etcd: the container run, since when, and whether etcd has been unreachable
   * since startup.
   */
  lostEtcd?: { run: string; since: Instant; isNew?: true };
  /** The container run of the API server that has logged its address. */
  servingRun?: string;
  /** Set while the API server is serving: its container run and advertise address. */
  apiServer?: { run?: string; ip: string };
  /** The leader election candidates, keyed by component name. */
  candidates?: Record<string, LeaderElectionCandidate>;
  /** Set while the host's etcd member has no quorum. */
  leaderless?: true;
}
