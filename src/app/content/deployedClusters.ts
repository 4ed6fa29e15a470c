// Prebuilt clusters that already run the application of an incident, so that starting one only injects its faults.
import type { ClusterState } from '#cluster/index.ts';
import type { ApplicationDeployment } from '#practice/runner/incidents/application.ts';
import { deployApplication, deploymentKeyOf, listApplicationDeployments } from '#practice/session/index.ts';
import { readIncidentCatalog } from './labs.ts';
import { type ClusterRecipe, describeProfileCluster, loadPrebuiltCluster } from './prebuiltClusters.ts';

const minute = 60_000;

export const describeDeployedCluster = (deployment: ApplicationDeployment): ClusterRecipe => ({
  key: `application-${deploymentKeyOf(deployment)}`,
  create(now) {
    const empty = describeProfileCluster(deployment.profile, deployment.release);
    return deployApplication(
      loadPrebuiltCluster(empty, () => now),
      deployment.manifest,
    );
  },
});

/**
 * The time to which a cluster from `builtAt` is shifted if it is loaded now. The setup of an incident takes 50 simulated
 * minutes, so it ends ahead of the computer's clock, and the faults do not age before the user arrives. A shift by
 * whole minutes keeps the time from the faults to the next Job the same.
 */
export const chooseDeployedTime = (builtAt: number): number =>
  builtAt + (Math.floor((Date.now() - builtAt) / minute) - 40) * minute;

/** Returns undefined for an application or a release that the catalog does not have. */
export function loadDeployedCluster(key: string): ClusterState | undefined {
  const deployment = listApplicationDeployments(readIncidentCatalog()).find((one) => deploymentKeyOf(one) === key);
  return deployment && loadPrebuiltCluster(describeDeployedCluster(deployment), chooseDeployedTime);
}
