// Recognizes a repair that works by damage. Such a repair can gain a check, but nobody should learn it.

import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { CommandEffects, WriteRequest } from '#lib/effects.ts';
import type { CheckResult } from '../labs/index.ts';
import { type Difference, isPart } from './compare/difference.ts';
import { formatObjectId, objectsOf, parseObjectId, summarizeRelease } from './compare/objects.ts';
import { subtract, valueAt } from './compare/values.ts';
import { findBackup, findFile, isAnswerFile, isEditable, parseDocuments } from './files.ts';
import { hidesFault } from './hidden.ts';
import { editText } from './trial.ts';
import type { DiagnosedTask } from './types.ts';

/** A check that gets further, such as to an object that now exists, has only new findings. That is no damage. */
export function addsFinding(before: CheckResult | undefined, { findings }: CheckResult): boolean {
  const known = new Set(before?.findings.map(({ expected }) => expected));
  const added = findings.filter(({ expected }) => !known.has(expected));
  const isHarm = added.some(({ slip }) => slip === 'changed' || slip === 'anew');
  return isHarm || (added.length > 0 && added.length < findings.length);
}

const countManifests = (text: string): number =>
  parseDocuments(text).filter((document) => builtInResources.some(({ kind }) => kind === valueAt(document, ['kind'])))
    .length;

/** A program that cannot read a file ignores it, which can look like a repair. */
export function corruptsFile(state: ClusterState, edits: readonly Difference[]): boolean {
  const inFiles = edits.filter(isPart).filter(({ host }) => host !== undefined);
  return [...Map.groupBy(inFiles, ({ host, subject }) => `${host} ${subject}`).values()].some((parts) => {
    const text = (parts[0] && findFile(state, parts[0])?.text) ?? '';
    if (!/^(apiVersion|kind):/m.test(text) || parseDocuments(text).length === 0) return false;
    const edited = editText(text, parts);
    return parseDocuments(edited).length === 0 || (countManifests(text) > 0 && countManifests(edited) === 0);
  });
}

/** Whether an edit restores what cannot be typed: the history of a release, or a file such as a key without a backup. */
export function needsLostData(task: DiagnosedTask, state: ClusterState, edit: Difference): boolean {
  if (edit.type !== 'file') return edit.type === 'release';
  // The repair of a fault removes the evidence that an answer has to quote.
  if (isAnswerFile(task, edit)) return hidesFault(task.lab);

  const { text } = findFile(task.start, edit) ?? {};
  if (text === undefined || !edit.reference) return false;

  // A deleted database is lost also if its program has written to the solution's copy since the start.
  const isRestored = !edit.mine || (text === edit.reference.text && text !== edit.mine.text);
  if (!isRestored || isEditable(edit.subject, text)) return false;

  // A backup repairs only a deletion. A replaced certificate has a new key, which its backup would not match.
  return edit.mine !== undefined || !findBackup(task, state, edit.host ?? '', text);
}

export function isOwnedByHelm(state: ClusterState, id: string): boolean {
  const { annotations = {} } = objectsOf(state).get(id)?.metadata ?? {};
  const [name, namespace] = ['name', 'namespace'].map((key) => annotations[`meta.helm.sh/release-${key}`]);
  const release = name && summarizeRelease(objectsOf(state), formatObjectId({ kind: 'HelmRelease', name, namespace }));
  return !!release && release.status !== 'uninstalled';
}

/** Returns the IDs of the objects that a line has changed with kubectl. A restart changes no setting. */
export function listKubectlEdits(effects: CommandEffects | undefined): string[] {
  const { kubectl = [], writes = [] } = effects ?? {};
  const isEdit = ({ outcome }: WriteRequest): boolean => outcome === 'accepted';
  return kubectl.some(({ isWrite, verb }) => isWrite && verb !== 'rollout restart')
    ? writes.filter(isEdit).map(({ kind, name = '', namespace }) => formatObjectId({ kind, name, namespace }))
    : [];
}

function countDisplacedClaims(state: ClusterState): number {
  const volumes = listStoredObjects(state, 'PersistentVolumeClaim')
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && ['Bound', 'Lost'].includes(status?.phase ?? ''))
    .map(({ spec }) => spec.volumeName);
  return volumes.length - new Set(volumes).size;
}

/** A second PVC gets a bound volume only by winning a race with the controller, and the first is then Lost. */
export const displacesClaim = (before: ClusterState, after: ClusterState): boolean =>
  countDisplacedClaims(after) > countDisplacedClaims(before);

const storageKinds = ['PersistentVolumeClaim', 'PersistentVolume', 'Namespace'];

/** Whether an edit creates or deletes something that holds data, or decides whether a volume outlives its PVC. */
export function risksData(edit: Difference): boolean {
  if (edit.type === 'file') return [edit.mine, edit.reference].some((file) => file?.size ?? file?.directory);
  if (edit.type === 'field') return edit.path.includes('persistentVolumeReclaimPolicy');
  return (
    edit.type === 'bootstrap' || (edit.type === 'object' && storageKinds.includes(parseObjectId(edit.subject).kind))
  );
}

const listStorage = (state: ClusterState): unknown[] =>
  storageKinds
    .flatMap((kind) => listStoredObjects(state, kind))
    .flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : [metadata.uid]));

/** Whether a PVC, a PersistentVolume or a Namespace has been deleted or recreated. */
export const losesStorage = (before: ClusterState, after: ClusterState): boolean =>
  subtract(listStorage(before), listStorage(after)).length > 0;
