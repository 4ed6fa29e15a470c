// Prepares the starting state of a lab, a drill or an exam task, or loads it if it was prepared before.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { originOf } from '#cluster/timeShift.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { makeDirectory } from '#linux/host/index.ts';
import {
  captureBaselines,
  declaredReleaseOf,
  type Lab,
  listUnmetRequirements,
  withoutAnswerFiles,
} from '../../labs/index.ts';
import { deploymentKeyOf } from '../../runner/incidents/application.ts';
import { type PreparedLabCluster, prepareLabCluster, runLabSetup } from '../../runner/prepare.ts';
import { scoreLab } from '../../runner/score.ts';
import { createLabWorld } from '../../runner/world.ts';
import { withTaskHosts } from '../exams/hosts.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { PreparedStart, StartInput } from './cache.ts';

/** Prepares the cluster for a drill, including the directory for answer files. */
export function prepareDrill(lab: Lab, initialState: ClusterState): PreparedLabCluster {
  makeDirectory(initialState.base, '/opt/drill', { owner: 'candidate' });
  return prepareLabCluster(lab, initialState);
}

function gradeDrillStart(lab: Lab, { state, before }: PreparedLabCluster): Omit<PreparedStart, 'origin' | 'aging'> {
  const score = scoreLab(lab, new Cluster(state, false), before, () => undefined);
  return { state, before, unmet: listUnmetRequirements(lab.checks, score) };
}

/** Runs the setup on a new cluster, without the cache. */
export function runStartSetup(store: SessionStore, { lab, isDrill, exam }: StartInput): PreparedStart {
  const { profile, incident } = lab;
  const release = declaredReleaseOf(lab);
  const deployed =
    incident &&
    !exam &&
    store.loadDeployedCluster?.(deploymentKeyOf({ profile, release, manifest: incident.manifest }));
  if (deployed)
    return { origin: originOf(deployed), aging: 'none', ...runCancelable(() => runLabSetup(lab, deployed)) };

  const created = store.createCluster(profile, release);
  const state = exam ? withTaskHosts(created, exam, exam.task) : created;
  const origin = originOf(state);
  const { pki } = state;
  const prepared = isDrill ? gradeDrillStart(lab, prepareDrill(lab, state)) : prepareLabCluster(lab, state);

  // Third-party scripts can store the time in any form, and an incident's baselines are those of an earlier state.
  const canShift = !lab.source && !lab.steps && !incident && prepared.state.pki === pki;
  return { ...prepared, origin, aging: canShift ? 'shift' : 'none' };
}

/** Recomputes what cannot be shifted: baselines contain hashes, and a drill's findings can quote an expiration date. */
function refreshShiftedStart(lab: Lab, start: PreparedStart): PreparedStart {
  const { state, unmet } = start;
  const baselines = start.before.baselines && captureBaselines(lab, createLabWorld(new Cluster(state, false)));
  const before = { ...start.before, ...(baselines && { baselines }) };
  return { ...start, before, ...(unmet && gradeDrillStart(lab, { state, before })) };
}

/** Returns a state that the caller may mutate. Only the cache changes, so this can be canceled. */
export function loadOrPrepareStart(store: SessionStore, requested: StartInput): PreparedStart {
  const input = { ...requested, lab: withoutAnswerFiles(requested.lab) };
  const cached = store.starts?.load(input);
  if (cached) return cached.isShifted ? runCancelable(() => refreshShiftedStart(input.lab, cached)) : cached;
  const start = runStartSetup(store, input);
  store.starts?.save(input, start);
  return start;
}
