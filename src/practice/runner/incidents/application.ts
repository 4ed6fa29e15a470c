// Deploys the healthy application of an incident. The build does this in advance for every set of names.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { fnv32 } from '#lib/sim/index.ts';
import type { Release } from '#releases/index.ts';
import {
  declaredReleaseOf,
  fillPlaceholders,
  type IncidentCatalog,
  type Lab,
  prepareLab,
  withReleaseValues,
} from '../../labs/index.ts';
import { createLabWorld } from '../world.ts';

export interface ApplicationDeployment {
  profile: Lab['profile'];
  release: Release;
  manifest: string;
}

/** Depends on the manifest, so that a cluster that was built before the manifest was edited is not used. */
export const deploymentKeyOf = ({ profile, release, manifest }: ApplicationDeployment): string =>
  `${profile}-${release.name}-${fnv32(manifest)}`;

export const listApplicationDeployments = ({ applications }: IncidentCatalog): ApplicationDeployment[] =>
  applications.flatMap((application) => {
    const { profile, names } = application;
    const release = declaredReleaseOf(application);
    const manifest = withReleaseValues(application.manifest, release);
    return names.map((set) => ({ profile, release, manifest: fillPlaceholders(manifest, set) }));
  });

/** Mutates and returns the state. */
export function deployApplication(state: ClusterState, manifest: string): ClusterState {
  const setup = { prepare: ['kubectl create -f application.yaml'], files: { 'application.yaml': manifest } };
  prepareLab(setup, createLabWorld(new Cluster(state, false)));
  return state;
}
