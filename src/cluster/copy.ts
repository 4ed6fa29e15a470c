// Copies a cluster's state, so that checks and experiments can run without changing it.
import { deepCopy } from '#lib/json.ts';
import { copyEtcdState } from './etcd/copy.ts';
import type { ClusterState } from './state.ts';

/** The copy shares etcd values and their recorded history, which are replaced but never mutated. */
export function copyClusterState({ etcd, recording, data, ...rest }: ClusterState): ClusterState {
  const kept = recording && { ...recording, later: [...recording.later] };
  // Data that no etcd member has open is never mutated, so it can be shared.
  const others = data && { ...deepCopy({ ...data, closed: {} }), closed: { ...data.closed } };
  return {
    ...deepCopy(rest),
    etcd: copyEtcdState(etcd),
    ...(others ? { data: others } : {}),
    ...(kept ? { recording: kept } : {}),
  };
}
