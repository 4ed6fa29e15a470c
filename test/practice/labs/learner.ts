// Simulates a user working on a lab in bash with kubectl, using the lab's cluster and files, and grades the result.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProofRuns } from '#app/proofs/runs.ts';
import type { ClusterState } from '#cluster/index.ts';
import { declaredReleaseOf, givenFilesOf, gradeLab, type Lab, type LabScore } from '#practice/labs/index.ts';
import { prepareLabCluster, type PreparedLabCluster } from '#practice/runner/prepare.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { settledClusterState } from '../../initialClusters.ts';
import { SimulatedUser, type UserCommandResult } from '../../recorded/user.ts';
import type { Release } from '#releases/index.ts';

/** Caches the last prepared lab, because verification runs several scripts against it in a row. */
let cached: { key: string; prepared: PreparedLabCluster } | undefined;

/** Returns a settled cluster for the profile, which the caller may mutate. */
export const initialClusterState = (
  profile: Parameters<typeof settledClusterState>[0],
  release?: Release,
): ClusterState => settledClusterState(profile, '2026-03-02T10:00:00Z', release);

/** Returns a lab's cluster in its starting state, which the caller may mutate. */
export function prepareLabCached(lab: Lab, prepare = prepareLabCluster): PreparedLabCluster {
  const key = JSON.stringify([lab.id, lab.kubernetes, lab.profile, lab.prepare, lab.files, lab.checks]);
  if (cached?.key !== key)
    cached = { key, prepared: prepare(lab, initialClusterState(lab.profile, declaredReleaseOf(lab))) };
  return { ...cached.prepared, state: copyClusterState(cached.prepared.state) };
}

let latestRuns: ProofRuns | undefined;

/** Returns the runs that consecutive tests of a lab share. A test that runs alone creates the ones that it needs. */
export function sharedRunsOf(lab: Lab, prepare = prepareLabCluster): ProofRuns {
  if (latestRuns?.lab !== lab) latestRuns = new ProofRuns(lab, prepareLabCached(lab, prepare));
  return latestRuns;
}

export interface Learner {
  script(text: string): Promise<UserCommandResult>;
  score(): LabScore;
  leave(): void;
}

export function createLearner(lab: Lab): Learner {
  const { state, before } = prepareLabCached(lab);
  const user = new SimulatedUser(state, givenFilesOf(lab));
  const read = (path: string): string | undefined => {
    try {
      return readFileSync(join(user.cwd, path), 'utf8');
    } catch {
      return undefined;
    }
  };
  return {
    // The braces force the script to run in real bash.
    script: (text) => user.type(`{\n${text}\n}`),
    score: () => gradeLab(lab, createLabWorld(user.cluster).fork(), before, read),
    leave: () => user.leave(),
  };
}
