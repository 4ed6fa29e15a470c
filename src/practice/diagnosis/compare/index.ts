// Compares two states of a task, and reads a place in any state.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { findFile, findHost, isDraftFile, isScratchFile, parseDocument } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';
import { type Difference, isRestart, type Place } from './difference.ts';
import { compareHosts } from './hostDifferences.ts';
import { compareObjects } from './objectDifferences.ts';
import { objectsOf, toWritten } from './objects.ts';
import { valueAt } from './values.ts';

/** Returns the object as a user writes it, or the parsed YAML file. */
export const readDocument = (state: ClusterState, place: Place): unknown =>
  place.host === undefined
    ? toWritten(objectsOf(state).get(place.subject))
    : parseDocument(place.subject, findFile(state, place)?.text ?? '');

export function listStateDifferences(task: DiagnosedTask, mine: ClusterState, reference: ClusterState): Difference[] {
  // An encrypted Secret cannot be compared, but it exists.
  const isEncrypted = ({ type, subject }: Difference): boolean =>
    type === 'object' &&
    [mine, reference].some(({ etcd }) => {
      const entry = etcd.keys[subject.replace(/^Secret/, '/registry/secrets')];
      return entry !== undefined && !valueAt(entry, ['value', 'kind']);
    });
  const isDraft = ({ host = '', subject }: Place): boolean =>
    findFile(reference, { host, subject }) !== undefined && isDraftFile(task, host, subject, reference);
  return [
    ...compareObjects(task, objectsOf(mine), reference).filter((each) => !isEncrypted(each)),
    ...allMachines(mine)
      .flatMap((host) => compareHosts(task, host, findHost(reference, host.name) ?? host))
      .filter((each) => !isDraft(each)),
  ];
}

/** Returns the edits that undo the user's work, which restarts and scratch files are no part of. */
export const listUserChanges = (task: DiagnosedTask, state: ClusterState): Difference[] =>
  listStateDifferences(task, state, task.start).filter(
    (each) => !isRestart(each) && !(each.host && isScratchFile(task, each.host, each.subject, state)),
  );
