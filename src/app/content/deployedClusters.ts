// Prebuilt clusters that already run the application of an incident, so that starting one only injects its faults.
import type { ClusterState } from '#cluster/index.ts';
import {
  deployApplication,
  deploymentKeyOf,
  type IncidentCatalog,
  listApplicationDeployments,
  type SessionStore,
} from '#practice/session/index.ts';
import { loadPrebuiltCluster, writePrebuiltCluster } from './prebuiltClusters.ts';

const minute = 60_000;

export function writeDeployedClusters(catalog: IncidentCatalog, createCluster: SessionStore['createCluster']): void {
  for (const deployment of listApplicationDeployments(catalog)) {
    const state = deployApplication(createCluster(deployment.profile, deployment.release), deployment.manifest);
    writePrebuiltCluster(`application-${deploymentKeyOf(deployment)}`, state);
  }
}

/**
 * The time to which a cluster from `builtAt` is shifted if it is loaded now. The setup of an incident takes 50 simulated
 * minutes, so it ends ahead of the computer's clock, and the faults do not age before the user arrives. A shift by
 * whole minutes keeps the time from the faults to the next Job the same.
 */
export const chooseDeployedTime = (builtAt: number): number =>
  builtAt + (Math.floor((Date.now() - builtAt) / minute) - 40) * minute;

/**
 * Returns undefined when running from source, for a release that the application does not declare, or if the
 * application has changed since the build.
 */
export const loadDeployedCluster = (key: string): ClusterState | undefined =>
  loadPrebuiltCluster(`application-${key}`, chooseDeployedTime);
