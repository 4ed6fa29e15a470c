import { ProofRuns } from '#app/proofs/runs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import { declaredReleaseOf, type Lab } from '#practice/labs/index.ts';
import { type PreparedLabCluster, prepareLabCluster } from '#practice/runner/prepare.ts';
import type { Release } from '#releases/index.ts';
import { settledClusterState } from '../../initialClusters.ts';

/** Caches the last prepared lab, because tests often run several scripts against it. A setup may read any field. */
let cached: { key: string; prepare: typeof prepareLabCluster; prepared: PreparedLabCluster } | undefined;

/** Returns a settled cluster for the profile, which the caller may mutate. */
export const initialClusterState = (
  profile: Parameters<typeof settledClusterState>[0],
  release?: Release,
): ClusterState => settledClusterState(profile, '2026-03-02T10:00:00Z', release);

/** Returns a lab's cluster in its starting state, which the caller may mutate. */
export function prepareLabCached(lab: Lab, prepare = prepareLabCluster): PreparedLabCluster {
  const key = JSON.stringify(lab);
  if (cached?.key !== key || cached.prepare !== prepare)
    cached = { key, prepare, prepared: prepare(lab, initialClusterState(lab.profile, declaredReleaseOf(lab))) };
  return { ...cached.prepared, state: copyClusterState(cached.prepared.state) };
}

export const createProofRuns = (lab: Lab, prepare = prepareLabCluster): ProofRuns =>
  new ProofRuns(lab, prepareLabCached(lab, prepare));
