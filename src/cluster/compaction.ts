// Periodic compaction of etcd's history.
import { compactionInterval } from '#kubernetes/apiserver/index.ts';
import { EventRecorder } from '#kubernetes/client/index.ts';
import type { Etcd } from '#kubernetes/etcd/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { ClusterState } from './state.ts';

/** Every five minutes, the API server compacts etcd to the revision from five minutes earlier. */
export function compactEtcdIfDue(state: ClusterState, etcd: Etcd, until: Instant): void {
  const { compaction } = state;
  const intervals = Math.floor((until - compaction.at) / compactionInterval);
  if (intervals < 1) return;
  // No writes occur during a clock jump, so after two intervals every existing revision is old enough to compact.
  etcd.compact(Math.min(intervals > 1 ? etcd.revision : compaction.revision, state.dispatched));
  if (state.server.writes)
    state.server.writes = state.server.writes.filter(({ revisions }) => revisions[1] > etcd.compactedRevision);
  state.compaction = { at: compaction.at + intervals * compactionInterval, revision: etcd.revision };
  new EventRecorder(state.recorded).forget(state.sim.now);
}
