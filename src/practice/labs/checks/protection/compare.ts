// Records the objects of protected selections, and reports those that the user has modified, deleted or added.

import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import { controllerOf, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { deepEqual, getOwn, type Json, mapValues } from '#lib/json.ts';
import type { LabCluster } from '../../labCluster.ts';
import { describeDifferences, listDifferences } from '../differences.ts';
import type { Finding } from '../kind.ts';
import { listResourceTypes } from '../resourceTypes.ts';
import { listIfAvailable, listOwnObjects } from '../scope.ts';
import { type CheckTarget, describeTarget } from '../target.ts';
import { hashValue, listPendingFields, readProtectedFields } from './content.ts';
import { isReadyWorkload } from './readiness.ts';
import { namesAnnotations, reportModification, withoutUnreadAnnotations } from './slight.ts';
import type { ProtectedSelection } from './spec.ts';

interface ObjectRecord {
  resource: string;
  namespace?: string;
  name: string;
  /** A hash of the UID. */
  uid: string;
  /** Missing if the object is not protected, and is recorded only so that it does not count as new. */
  hashes?: Record<string, string>;
  /** The values behind the hashes. Missing for a large object, and in an attempt that an earlier release started. */
  values?: Record<string, Json>;
  /** The hashes without the annotations that nothing reads. Missing if they are the same. */
  significantHashes?: Record<string, string>;
  pending?: string[];
  /** Set for a workload that had a ready Pod. */
  wasReady?: true;
}

/** The records of each selection, by its hash, so that an edited selection is not compared with another's objects. */
export type ProtectionBaseline = Record<string, ObjectRecord[]>;

interface ListedObject {
  resource: string;
  object: KubeObject;
}

const maxFindings = 5;

/** In characters. Larger objects, such as CustomResourceDefinitions, would slow down every command. */
const maxRecordedSize = 6000;

/** Resources that the cluster writes continuously. */
const volatileResources = ['events', 'events.events.k8s.io', 'leases.coordination.k8s.io'];

function listObjects({ resource, namespace }: ProtectedSelection, world: LabCluster): ListedObject[] {
  const resources = resource
    ? [resource]
    : listResourceTypes(world)
        .filter(({ namespaced, verbs }) => namespaced && (verbs?.includes('list') ?? true))
        .map(formatGroupResource)
        .filter((name) => !volatileResources.includes(name));
  return [...new Set(resources)].flatMap((name) =>
    listOwnObjects(world, name, namespace).map((object) => ({ resource: name, object })),
  );
}

function isSelected({ name, selector, except = [] }: ProtectedSelection, { resource, object }: ListedObject): boolean {
  const { metadata } = object;
  const names = [resource, resource.split('.')[0]].flatMap((type) => [`${type}/${metadata.name}`, `${type}/*`]);
  return (
    metadata.name === (name ?? metadata.name) &&
    (!selector || parseSelector(selector).matches(metadata.labels)) &&
    ![metadata.name, ...names].some((each) => except.includes(each))
  );
}

/** Whether the cluster updates or deletes the object by itself. */
function isMaintained({ includeOwned }: ProtectedSelection, object: KubeObject): boolean {
  const { kind, metadata, spec, type } = object;
  return (
    (!includeOwned && controllerOf(object) !== undefined) ||
    metadata.deletionTimestamp !== undefined ||
    (kind === 'Endpoints' && metadata.labels?.['endpoints.kubernetes.io/managed-by'] !== undefined) ||
    (kind === 'ConfigMap' && ['kube-root-ca.crt', 'cluster-info'].includes(metadata.name)) ||
    (kind === 'Secret' && type === 'bootstrap.kubernetes.io/token') ||
    (kind === 'Job' && spec.ttlSecondsAfterFinished !== undefined) ||
    kind === 'CertificateSigningRequest'
  );
}

/** Whether a controller created the object, or it is a Pod that the user may have started to try something. */
function isHarmlessAddition(selection: ProtectedSelection, object: KubeObject): boolean {
  const { annotations, managedFields = [], name } = object.metadata;
  // The PVCs of a StatefulSet have no owner.
  const isFromTemplate =
    object.kind === 'PersistentVolumeClaim' &&
    managedFields.some(
      ({ manager, fieldsV1 }) => manager === 'kube-controller-manager' && fieldsV1?.['f:spec']?.['f:accessModes'],
    );
  return (
    isMaintained(selection, object) ||
    (object.kind === 'Pod' && selection.resource !== 'pods') ||
    (object.kind === 'ServiceAccount' && name === 'default') ||
    annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined ||
    isFromTemplate
  );
}

const hashSignificantFields = (
  object: KubeObject,
  selection: ProtectedSelection,
  pending: readonly string[],
): Record<string, string> =>
  mapValues(
    readProtectedFields(
      namesAnnotations(selection.fields) ? object : withoutUnreadAnnotations(object),
      selection,
      pending,
    ),
    hashValue,
  );

function recordSelection(selection: ProtectedSelection, world: LabCluster): ObjectRecord[] {
  return listObjects(selection, world).flatMap((listed): ObjectRecord[] => {
    const { resource, object } = listed;
    const { namespace, name, uid } = object.metadata;
    const record = { resource, ...(namespace ? { namespace } : {}), name, uid: hashValue(uid) };
    if (isMaintained(selection, object)) return [];
    if (!isSelected(selection, listed)) return selection.forbidNew ? [record] : [];

    const pending = listPendingFields(object);
    const values = readProtectedFields(object, selection, pending);
    const isSmall = JSON.stringify(values).length <= maxRecordedSize;
    const hashes = mapValues(values, hashValue);
    const significantHashes = hashSignificantFields(object, selection, pending);
    return [
      {
        ...record,
        hashes,
        ...(isSmall && { values }),
        ...(!deepEqual(hashes, significantHashes) && { significantHashes }),
        pending,
        ...(isReadyWorkload(object) && { wasReady: true }),
      },
    ];
  });
}

export const recordSelections = (selections: readonly ProtectedSelection[], world: LabCluster): ProtectionBaseline =>
  Object.fromEntries(selections.map((selection) => [hashValue(selection), recordSelection(selection, world)]));

const isAutoscaled = ({ kind, metadata: { namespace, name } }: KubeObject, world: LabCluster): boolean =>
  listIfAvailable(world, 'horizontalpodautoscalers.autoscaling', namespace).some(
    ({ spec }) => spec?.scaleTargetRef.kind === kind && spec.scaleTargetRef.name === name,
  );

function describeChanges(
  { fields }: ProtectedSelection,
  paths: readonly string[],
  old: ObjectRecord['values'],
  current: Record<string, Json>,
): string {
  if (!old) return `${paths.join(', ')} ${paths.length > 1 ? 'were' : 'was'} modified`;
  // A path in `fields` has the list of its matches, and only a wildcard can match more than once.
  const valueAt = (values: Record<string, Json>, path: string): Json =>
    fields && values[path]?.length <= 1 ? values[path][0] : values[path];
  return describeDifferences(
    paths.flatMap((path) => listDifferences(valueAt(old, path), valueAt(current, path), path)),
  );
}

export const reportDeletion = (expected: string): Finding => ({
  expected,
  found: 'it was deleted',
  slip: 'changed',
});

export const reportRecreation = (expected: string): Finding => ({
  expected,
  found: 'it was deleted and recreated',
  slip: 'anew',
});

function compareObject(
  selection: ProtectedSelection,
  record: ObjectRecord,
  object: KubeObject | undefined,
  world: LabCluster,
): Finding[] {
  const { hashes, pending = [] } = record;
  const expected = `${describeTarget(record)} is ${selection.ignore?.length ? 'otherwise ' : ''}unchanged`;
  if (!hashes) return [];
  if (!object || object.metadata.deletionTimestamp) return selection.allowDelete ? [] : [reportDeletion(expected)];

  if (!selection.allowRecreate && hashValue(object.metadata.uid) !== record.uid) return [reportRecreation(expected)];

  const values = readProtectedFields(object, selection, pending);
  const listChanged = (old: Record<string, string>, current: Record<string, string>): string[] =>
    Object.keys({ ...old, ...current })
      .filter((path) => old[path] !== current[path])
      .filter((path) => path !== 'spec.replicas' || !isAutoscaled(object, world));
  const changed = listChanged(hashes, mapValues(values, hashValue));
  if (changed.length === 0) return [];

  const found = describeChanges(selection, changed, record.values, values);
  const significant = listChanged(
    record.significantHashes ?? hashes,
    hashSignificantFields(object, selection, pending),
  );
  return [reportModification(object, significant, { expected, found })];
}

function compareSelection(selection: ProtectedSelection, records: ObjectRecord[], world: LabCluster): Finding[] {
  const keyOf = (resource: string, { namespace, name }: { namespace?: string; name: string }): string =>
    `${resource}/${namespace}/${name}`;
  const listed = selection.forbidNew
    ? listObjects(selection, world)
    : [...new Set(records.map(({ resource }) => resource))].flatMap((resource) =>
        listObjects({ ...selection, resource }, world),
      );
  const objects = new Map(listed.map(({ resource, object }) => [keyOf(resource, object.metadata), object]));
  const known = new Set(records.map((record) => keyOf(record.resource, record)));
  const added = (selection.forbidNew ? listed : []).filter(
    (each) =>
      !known.has(keyOf(each.resource, each.object.metadata)) &&
      isSelected(selection, each) &&
      !isHarmlessAddition({ ...selection, includeOwned: false }, each.object),
  );
  return [
    ...records.flatMap((record) =>
      compareObject(selection, record, objects.get(keyOf(record.resource, record)), world),
    ),
    ...added.map(({ resource, object }) => ({
      expected: `no new ${describeTarget({ resource, ...object.metadata })}`,
      found: 'it was created',
    })),
  ];
}

function findRecords(
  selection: ProtectedSelection,
  baseline: ProtectionBaseline | undefined,
): ObjectRecord[] | undefined {
  // An update can add `allowRecreate` to an open task, which does not affect its records.
  const { allowRecreate: _, ...recorded } = selection;
  return getOwn(baseline, hashValue(selection)) ?? getOwn(baseline, hashValue(recorded));
}

/** Lists the workloads that were ready at the start, and are protected by name and as a whole. */
export const listNamedWorkloads = (
  selections: readonly ProtectedSelection[],
  baseline: ProtectionBaseline | undefined,
): CheckTarget[] =>
  selections
    .filter(({ name, fields, ignore }) => name !== undefined && !fields && !ignore?.length)
    .flatMap((selection) => findRecords(selection, baseline) ?? [])
    .flatMap(({ resource, namespace, name, wasReady }) =>
      wasReady ? [{ resource, name, ...(namespace && { namespace }) }] : [],
    );

/** A selection that is not in the baseline was added after the attempt started, and passes. */
export const compareSelections = (
  selections: readonly ProtectedSelection[],
  world: LabCluster,
  baseline: ProtectionBaseline | undefined,
): Finding[] =>
  selections
    .flatMap((selection) => {
      const records = findRecords(selection, baseline);
      return records ? compareSelection(selection, records, world) : [];
    })
    // Slight findings must not cut off one that limits the score.
    .sort((a, b) => Number(a.isSlight ?? false) - Number(b.isSlight ?? false))
    .slice(0, maxFindings);
