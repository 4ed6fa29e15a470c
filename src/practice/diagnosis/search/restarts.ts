// Proposes the restarts without which a correct value has no effect.

import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import {
  type Difference,
  isPart,
  isSameSubject,
  type Place,
  pathOf,
  type Restart,
  signatureOf,
} from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { listScalars, valueAt } from '../compare/values.ts';
import { findHost } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';

const restartPods = (subject: string): Restart => ({ type: 'restart', method: 'pods', subject });

const rescale = (subject: string): Restart => ({ type: 'restart', method: 'rescale', subject });

const hasPods = (id: string): boolean => /^(Pod|Deployment|StatefulSet|DaemonSet|Job)\//.test(id);

/** Returns the UIDs of the Pods of each workload, and of each Pod without an owner. */
export function listPodsByOwner(state: ClusterState): Map<string, string> {
  const pods = listStoredObjects(state, 'Pod');
  const groups = Map.groupBy(pods, ({ metadata: { name, namespace, ownerReferences } }) => {
    const owner = ownerReferences?.[0];
    if (owner?.kind === 'ReplicaSet') return `Deployment/${namespace}/${owner.name.replace(/-\w+$/, '')}`;
    return `${owner?.kind ?? 'Pod'}/${namespace}/${owner?.name ?? name}`;
  });
  return new Map([...groups].map(([id, group]) => [id, group.map(({ metadata }) => metadata.uid).join()]));
}

/** A corrected object often has no effect on existing Pods. These are the ones that the user or the reference replaced. */
export function listPodRenewals({ start }: DiagnosedTask, mine: ClusterState, reference: ClusterState): Restart[] {
  const [first, own, other] = [start, mine, reference].map(listPodsByOwner);
  return [...objectsOf(mine).keys()]
    .filter((id) => own?.has(id) && (own.get(id) !== first?.get(id) || other?.get(id) !== first?.get(id)))
    .map(restartPods);
}

/** If the old Pods leave no room for new ones, a rollout is stuck until the Deployment is scaled to zero and back. */
export function listRescales(differences: readonly Difference[]): Restart[] {
  const placed = differences.filter(
    (each) =>
      each.subject.startsWith('Deployment/') && /resources|affinity|topologySpread|hostPort/.test(pathOf(each).join()),
  );
  return [...new Set(placed.map(({ subject }) => subject))].map(rescale);
}

/** An edit of a Pod template also replaces the Pods, which may be all that it achieves. */
export const listImpliedRestarts = (edit: Difference): Restart[] =>
  isPart(edit) && hasPods(edit.subject) && edit.path[0] === 'spec' && edit.path.length > 2
    ? [restartPods(edit.subject)]
    : [];

/** No unit reads a file in a user's directory, or one with an extension such as `.bak`. */
const mayConfigureUnit = (path: string): boolean =>
  !/^\/(home|root|(var\/)?tmp)\//.test(path) &&
  /\/[\w-]+$|\.(conf|crt|d|env|json|key|pem|service|socket|toml|ya?ml)$/.test(path);

/** Returns a restart of each unit or workload that reads this file, ConfigMap or Secret. */
export function listReaders(state: ClusterState, { host, subject }: Place): Restart[] {
  if (host !== undefined)
    return Object.keys(findHost(state, host)?.units ?? {})
      .filter((unit) => subject.includes(`/${unit}`) && mayConfigureUnit(subject))
      .map((unit) => ({ type: 'restart', method: 'unit', host, subject: unit }));
  const { kind, name, namespace } = parseObjectId(subject);
  if (kind !== 'ConfigMap' && kind !== 'Secret') return [];
  // A node keeps an immutable object in its cache for as long as one of its Pods uses it.
  const isCached = valueAt(objectsOf(state).get(subject), ['immutable']) === true;
  return [...objectsOf(state)]
    .filter(
      ([id, { metadata, spec }]) => hasPods(id) && metadata.namespace === namespace && listScalars(spec).includes(name),
    )
    .map(([id]) => (isCached && id.startsWith('Deployment/') ? rescale(id) : restartPods(id)));
}

/** Adds one restart for each reader of an edited place, unless the edits already change that reader. */
export function addReaders(state: ClusterState, edits: readonly Difference[]): Difference[] {
  const readers = edits.flatMap((edit) => (isPart(edit) || edit.type === 'file' ? listReaders(state, edit) : []));
  const unlisted = readers.filter(
    (reader, i) => ![...edits, ...readers.slice(0, i)].some((each) => isSameSubject(each, reader)),
  );
  return [...edits, ...unlisted];
}

/** Returns one restart for each reader of what the user has changed, or of what a repair may change. */
export function listStaleReaders(
  task: DiagnosedTask,
  state: ClusterState,
  edits: readonly Difference[] = [],
): Restart[] {
  const readers = [...listStateDifferences(task, state, task.start), ...edits].flatMap((each) =>
    listReaders(state, each),
  );
  return [...new Map(readers.map((reader) => [signatureOf(reader), reader])).values()];
}
