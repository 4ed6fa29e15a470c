// Brings a new cluster into a lab's starting state.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import {
  givenFilesOf,
  type Lab,
  prepareLab,
  captureLabSnapshot,
  type LabSnapshot,
  declaredReleaseOf,
} from '../labs/index.ts';
import { deployApplication, deploymentKeyOf } from './incidentApplication.ts';
import { injectIncident } from './incidentInjection.ts';
import type { SessionStore } from './sessionStore.ts';
import { writeFilesToBase } from './userFiles.ts';
import { createLabWorld } from './world.ts';

export interface PreparedLabCluster {
  state: ClusterState;
  before: LabSnapshot;
}

/** Runs the lab's setup. Takes ownership of the given state and mutates it. */
export const prepareLabCluster = (lab: Lab, initialState: ClusterState): PreparedLabCluster =>
  runLabSetup(lab, lab.incident ? deployApplication(initialState, lab.incident.manifest) : initialState);

/** Runs the lab's setup on a new cluster. */
export function prepareNewLabCluster(desk: SessionStore, lab: Lab): PreparedLabCluster {
  const { profile, incident } = lab;
  const release = declaredReleaseOf(lab);
  const deployed =
    incident && desk.loadDeployedCluster?.(deploymentKeyOf({ profile, release, manifest: incident.manifest }));
  return deployed ? runLabSetup(lab, deployed) : prepareLabCluster(lab, desk.createCluster(profile, release));
}

function runLabSetup(lab: Lab, initialState: ClusterState): PreparedLabCluster {
  const cluster = new Cluster(initialState, false);
  const world = createLabWorld(cluster);
  prepareLab(lab, world);
  const files = givenFilesOf(lab);
  writeFilesToBase(workHostOf(cluster.state), files);
  // An incident is compared with the healthy cluster, so its faults are injected after the snapshot.
  const before = captureLabSnapshot(lab, world, (path) => files[path]);
  if (lab.incident) injectIncident(cluster.state, lab.incident, lab.namespace);
  // Clear the write log so that observers see the user's activity, not the lab's setup.
  delete cluster.state.server.writes;
  return { state: cluster.state, before };
}
