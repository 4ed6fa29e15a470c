// Suspends a cluster: wall-clock time advances, while in-memory timers are postponed by the length of the suspension.

import { type Instant, roundInstant } from '#lib/sim/index.ts';
import { postponeHostTimers } from '#linux/host/index.ts';
import { type CertificateReplacer, renewExpiredCertificates } from './certificates.ts';
import type { ClusterState } from './state.ts';

/** Moves the clock to `until` without running the hosts. Events and etcd's history expire as if they had run. */
export function skipClusterTime({ sim, hosts, autoscalers }: ClusterState, until: Instant): void {
  const from = sim.now;
  sim.now = roundInstant(until);
  const span = sim.now - from;
  sim.sleeps?.push([from, sim.now]);
  for (const host of hosts) postponeHostTimers(host, from, span);
  for (const { recommendations, ups, downs } of Object.values(autoscalers))
    for (const known of [...recommendations, ...ups, ...downs]) known.at += span;
}

/**
 * Suspends all hosts until `until`. Work scheduled during that time becomes due on resume. If certificates expired and
 * were renewed, returns a function that replaces them.
 */
export function suspendClusterUntil(state: ClusterState, until: Instant): CertificateReplacer | undefined {
  const { sim, etcd, recorded } = state;
  const from = sim.now;
  const span = until - from;
  skipClusterTime(state, until);
  for (const lease of etcd.leases) lease.expiresAt += span;
  for (const entry of Object.values(recorded)) entry.at += span;
  state.compaction = { ...state.compaction, at: state.compaction.at + span };
  return renewExpiredCertificates(state, from, until);
}
