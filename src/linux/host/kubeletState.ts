// The kubelet's state about its node's resources, its serving certificate and its access to the API server.
import type { Instant } from '#lib/sim/index.ts';
import type { ApiConnectionError, KubeletClient } from './apiConnection.ts';

/** A resource shortage: the time of the next eviction check, and since when the resource has been sufficient. */
interface ResourcePressure {
  next: Instant;
  relieved?: Instant;
}

/** A behavior of an earlier release, without which the saved solution of a task that it opened would fail. */
export type LegacyBehavior = 'uncachedImmutableSources';

export interface HostKubeletState {
  legacyBehaviors?: readonly LegacyBehavior[];
  /** In tests and exams, a new static Pod of the API server takes as long to start as a real one. */
  hasSlowApiServer?: true;
  /** Set while the kubelet reports the node condition. */
  diskPressure?: ResourcePressure;
  memoryPressure?: ResourcePressure;
  /** The pending request for a serving certificate, its private key, and the start of the kubelet that sent it. */
  servingRequest?: { name: string; key: string; kubeletStart: Instant };
  kubeletClient?: KubeletClient;
  /**
   * Set while the kubelet cannot use the API server. `isRecorded` means that its last heartbeats have been written to
   * its Lease, and `registration` is the error of its attempts to register its Node.
   */
  apiError?: ApiConnectionError & { isRecorded?: true; registration?: string };
  /** The UIDs of the Pods whose `immutable` objects are in the kubelet's cache. */
  immutableHolders?: string[];
}
