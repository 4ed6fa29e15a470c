// Carries the user's drafts over to the starting state of a drill, so that they can be compared with the solution.
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { isIncidentalFile } from '#lib/effects.ts';
import type { HostFile } from '#linux/host/state.ts';
import { findFile, findHost } from '../../diagnosis/files.ts';
import { forkCluster } from '../../diagnosis/scripts.ts';
import { isUserFile } from './accuracy/steps.ts';
import { listFailedChecks, runSolution } from './accuracy/trial.ts';
import type { DrillTask, HostPath } from './accuracy/types.ts';

interface Draft extends HostPath {
  file: HostFile;
}

/** Hidden files, such as a kubeconfig, are settings. */
const isDraftPath = (path: string): boolean => isUserFile(path) && !path.includes('/.') && !isIncidentalFile(path);

const listDrafts = (start: ClusterState, work: ClusterState): Draft[] =>
  allMachines(work).flatMap(({ name: host, files }) =>
    Object.entries(files)
      .filter(([path, { text }]) => isDraftPath(path) && text !== findFile(start, { host, subject: path })?.text)
      .map(([path, file]) => ({ host, path, file })),
  );

function addDrafts(start: ClusterState, drafts: readonly Draft[]): ClusterState {
  const state = copyClusterState(start);
  for (const { host, path, file } of drafts) {
    const machine = findHost(state, host);
    if (machine) machine.files[path] = file;
  }
  return state;
}

/** Whether work remains, and the solution does it. */
const suitsSolution = (task: DrillTask, state: ClusterState): boolean =>
  listFailedChecks(task, forkCluster(state)).length > 0 &&
  listFailedChecks(task, runSolution(task, state).cluster).length === 0;

const rename = (draft: Draft): Draft => (draft.file.directory ? draft : { ...draft, path: `${draft.path}.draft` });

/**
 * Returns the start with the files that the user has written. They end in `.draft` if they are in the solution's way, or
 * replace a file of the drill, because the solution's changes refer to the original.
 */
export function keepDrafts(task: DrillTask, work: ClusterState): ClusterState {
  const drafts = listDrafts(task.start, work);
  if (drafts.length === 0) return task.start;

  const edited = drafts.filter(({ host, path }) => findFile(task.start, { host, subject: path }));
  const created = drafts.filter((draft) => !edited.includes(draft));
  const inPlace = addDrafts(task.start, [...created, ...edited.map(rename)]);
  if (suitsSolution(task, inPlace)) return inPlace;

  const renamed = addDrafts(task.start, drafts.map(rename));
  return suitsSolution(task, renamed) ? renamed : task.start;
}
