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

const hour = 3_600_000;

export function writeDeployedClusters(catalog: IncidentCatalog, createCluster: SessionStore['createCluster']): void {
  for (const deployment of listApplicationDeployments(catalog)) {
    const state = deployApplication(createCluster(deployment.profile, deployment.release), deployment.manifest);
    writePrebuiltCluster(`application-${deploymentKeyOf(deployment)}`, state);
  }
}

/**
 * The time to which a cluster from `builtAt` is shifted if it is loaded now. The incident then ages by up to 75 minutes.
 * A shift by whole hours keeps hourly CronJobs on their schedule.
 */
export const chooseDeployedTime = (builtAt: number): number =>
  builtAt + (Math.floor((Date.now() - builtAt) / hour) - 1) * hour;

/** The milliseconds for which a new incident would still start from the cluster that was shifted to this time. */
export const deployedTimeLeft = (at: number): number =>
  chooseDeployedTime(at) === at ? at + 2 * hour - Date.now() : 0;

/**
 * Returns undefined when running from source, for a release that the application does not declare, or if the
 * application has changed since the build.
 */
export const loadDeployedCluster = (key: string): ClusterState | undefined =>
  loadPrebuiltCluster(`application-${key}`, chooseDeployedTime);
