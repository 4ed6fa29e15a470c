// Brings a new cluster into a lab's starting state.

import { Cluster, type ClusterState } from '#cluster/index.ts';
import { setLegacyBehaviors } from '#cluster/legacyBehaviors.ts';
import { markNoticesSeen } from '#cluster/notices.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import {
  captureLabSnapshot,
  firstPageOf,
  givenFilesOf,
  type Lab,
  type LabSnapshot,
  PreparationError,
  prepareLab,
  type SetupReport,
} from '../labs/index.ts';
import { listHealthFacts } from './healthFacts.ts';
import { deployApplication } from './incidents/application.ts';
import { injectIncident, scheduleJobs } from './incidents/injection.ts';
import { waitForNodeMonitor } from './nodeMonitor.ts';
import { mergeSetupReports, openLabPage } from './pages.ts';
import { copyHostFiles } from './scripts/setup.ts';
import { listSetupImages } from './setupImages.ts';
import { writeFilesToBase } from './userFiles.ts';
import { createLabWorld } from './world.ts';

export interface PreparedLabCluster {
  state: ClusterState;
  before: LabSnapshot;
  /** Set for a lab that has steps. */
  setup?: SetupReport;
}

/** Runs the lab's setup. Takes ownership of the given state and mutates it. */
export const prepareLabCluster = (lab: Lab, initialState: ClusterState): PreparedLabCluster =>
  runCancelable(() =>
    runLabSetup(lab, lab.incident ? deployApplication(initialState, lab.incident.manifest) : initialState),
  );

/** The cluster of an incident must already run its application. */
export function runLabSetup(lab: Lab, initialState: ClusterState): PreparedLabCluster {
  if (lab.incident) scheduleJobs(initialState);
  setLegacyBehaviors(initialState.hosts, lab.legacyBehaviors);
  const cluster = new Cluster(initialState, false);
  const world = createLabWorld(cluster);
  // A setup may break what the solution repairs.
  const initialHealth = lab.incident || lab.steps || !lab.solution ? undefined : listHealthFacts(cluster);
  if (lab.login !== undefined) cluster.state.login = { host: lab.login, user: 'root', changes: [] };
  if (lab.source) cluster.state.isUntrusted = true;
  const problems = lab.hostFiles ? copyHostFiles(cluster, lab) : [];
  if (problems[0] && !lab.steps) throw new PreparationError(problems[0].file, problems[0].reason);
  prepareLab(lab, world);
  waitForNodeMonitor(cluster);

  const files = givenFilesOf(lab);
  writeFilesToBase(workHostOf(cluster.state), files);
  const page = lab.steps && openLabPage(cluster, lab, firstPageOf(lab), { readUserFile: (path) => files[path] });
  // An incident is compared with the healthy cluster, so its faults are injected after the snapshot.
  const healthy = page?.before ?? captureLabSnapshot(lab, world, (path) => files[path]);
  const before = lab.incident ? injectIncident(cluster.state, lab.incident, healthy, lab.namespace) : healthy;
  if (initialHealth) before.health = [...new Set([...initialHealth, ...listHealthFacts(cluster)])];
  // Clear the write log so that observers see the user's activity, not the lab's setup.
  delete cluster.state.server.writes;
  delete cluster.state.lastRequest;
  cluster.state.setupImages = listSetupImages(cluster.state);
  // A notice about the setup could name the cause of a fault. In a played lab, it warns that the lab may not work.
  if (!lab.source) markNoticesSeen(cluster.state);
  return {
    state: cluster.state,
    before,
    ...(page && { setup: mergeSetupReports({ output: '', problems }, page.setup) }),
  };
}
