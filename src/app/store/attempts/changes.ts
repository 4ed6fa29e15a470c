// Detects whether synchronous work changed a cluster. No simulated time passes in such work, so any change is its own.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { isIncidentalFile } from '#lib/effects.ts';
import { deepEqual } from '#lib/json.ts';

const describeWithoutFiles = (state: ClusterState): string =>
  JSON.stringify([
    state.etcd.revision,
    state.etcd.membership,
    state.etcd.alarms,
    state.etcd.auth,
    state.etcd.allocated,
    allMachines(state).map(({ files: _, journal: __, lastPid: ___, ...host }) => host),
  ]);

/** Call before the work. The returned function reports whether the cluster has changed since. */
export function watchClusterState(state: ClusterState): () => boolean {
  const description = describeWithoutFiles(state);
  // Writing a file replaces its object, so a shallow copy is enough.
  const filesBefore = allMachines(state).map(({ files }) => ({ ...files }));
  return () =>
    allMachines(state).some(({ files }, i) => {
      const before = filesBefore[i] ?? {};
      return Object.keys({ ...before, ...files }).some(
        (path) => before[path] !== files[path] && !isIncidentalFile(path) && !deepEqual(before[path], files[path]),
      );
    }) || describeWithoutFiles(state) !== description;
}

/** Runs the user's work on a cluster that belongs to no attempt, and notes their first change to a new sandbox. */
export function trackSandbox<Result>(state: ClusterState, action: () => Result, watch = watchClusterState): Result {
  const hasChanged = state.isUntouched && watch(state);
  try {
    return action();
  } finally {
    if (hasChanged?.()) delete state.isUntouched;
  }
}
