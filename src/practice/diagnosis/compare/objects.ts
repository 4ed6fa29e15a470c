// The objects of a cluster as a user writes them: without status, owned objects or allocated values.

import { decodeRelease } from '#clients/helm/releases/release.ts';
import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepCopy, type Json, mapValues } from '#lib/json.ts';
import type { PartDifference, ReleaseSummary } from './difference.ts';
import { applyValues } from './values.ts';

const derivedKinds = /^(Event|Lease|Endpoints|IPAddress|ControllerRevision|CSINode|VolumeAttachment|RangeAllocation)$/;
const derivedNames = /^(csr-|bootstrap-token-|cluster-info$|kube-root-ca\.crt$)/;
const derivedAnnotations =
  /last-applied|deployment\.kubernetes\.io\/revision|restartedAt|^(pv|volumes?|csi\.volume|node\.alpha|deprecated\.daemonset)\.|projectcalico|^flannel/;

export interface ObjectName {
  kind: string;
  name: string;
  namespace?: string | undefined;
}

export const formatObjectId = ({ kind, name, namespace = '' }: ObjectName): string => `${kind}/${namespace}/${name}`;

export function parseObjectId(id: string): ObjectName {
  const [kind = '', namespace, ...name] = id.split('/');
  return { kind, name: name.join('/'), namespace: namespace || undefined };
}

export const isReleaseRecord = (object: Json): boolean => object.type === 'helm.sh/release.v1';

/** A provisioned volume has a generated name, so it is identified by its PVC. */
export const provisionedPrefix = 'claim:';

export function identifyObject({ kind, metadata: { name, namespace, annotations }, spec }: KubeObject): string {
  const isProvisioned = kind === 'PersistentVolume' && annotations?.['pv.kubernetes.io/provisioned-by'];
  return formatObjectId({ kind, namespace, name: isProvisioned ? `${provisionedPrefix}${spec.claimRef?.name}` : name });
}

const isWrittenByUsers = ({ kind, metadata }: KubeObject): boolean =>
  !derivedKinds.test(kind) &&
  !derivedNames.test(metadata.name) &&
  !metadata.ownerReferences?.length &&
  !metadata.deletionTimestamp;

/** Such an object is not compared, so it appears as a new one if it loses its owner. */
export const findOwnedObject = (state: ClusterState, id: string): KubeObject | undefined =>
  listStoredObjects(state).find((object) => identifyObject(object) === id && object.metadata.ownerReferences?.length);

/** Returns the stored objects by ID. */
export const indexObjects = (state: ClusterState): Map<string, KubeObject> =>
  new Map(
    listStoredObjects(state)
      .filter(isWrittenByUsers)
      .map((object) => [identifyObject(object), object]),
  );

export type ObjectIndex = ReadonlyMap<string, KubeObject>;

const indexes = new WeakMap<ClusterState, ObjectIndex>();

/** Only for a state that no longer changes. */
export function objectsOf(state: ClusterState): ObjectIndex {
  return indexes.getOrInsertComputed(state, () => indexObjects(state));
}

const omitKeys = (record: Json, pattern: RegExp): Json =>
  Object.fromEntries(Object.entries(record ?? {}).filter(([key]) => !pattern.test(key)));

const hasWritten = ({ metadata }: Json, field: string): boolean =>
  metadata.managedFields?.some(({ fieldsV1 }: Json) => fieldsV1?.['f:spec']?.[`f:${field}`]) ?? false;

function stripPod({ spec }: Json, stored: Json): void {
  if (!hasWritten(stored, 'nodeName')) delete spec.nodeName;
  const lists = [
    [spec, 'volumes'],
    ...[...spec.containers, ...(spec.initContainers ?? [])].map((each) => [each, 'volumeMounts']),
  ];
  for (const [owner, key] of lists) {
    owner[key] = owner[key]?.filter(({ name }: Json) => !name.startsWith('kube-api-access-'));
    if (!owner[key]?.length) delete owner[key];
  }
  for (const key of ['priority', 'preemptionPolicy']) delete spec[key];
}

const isBoundByController = ({ metadata }: Json): boolean =>
  metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined;

const isAutomaticTaint = ({ key }: { key: string }): boolean => key.startsWith('node.kubernetes.io/');

const strippers: Readonly<Record<string, (object: Json, stored: Json) => void>> = {
  Pod: stripPod,
  Service({ spec }, stored) {
    if (!hasWritten(stored, 'clusterIP')) delete spec.clusterIP;
    delete spec.clusterIPs;
    if (!JSON.stringify(stored.metadata.managedFields ?? []).includes('"f:nodePort"'))
      for (const port of spec.ports ?? []) delete port.nodePort;
  },
  PersistentVolumeClaim({ spec }, stored) {
    if (isBoundByController(stored)) delete spec.volumeName;
  },
  PersistentVolume({ spec }, stored) {
    if (isBoundByController(stored) && stored.status?.phase === 'Bound') delete spec.claimRef;
  },
  Node(node) {
    const { unschedulable, taints = [] } = node.spec;
    const own = taints.filter((taint: { key: string }) => !isAutomaticTaint(taint));
    node.spec = { ...(unschedulable && { unschedulable }), taints: own };
  },
  Job({ metadata, spec }) {
    if (spec.manualSelector) return;
    delete spec.selector;
    for (const each of [metadata, spec.template.metadata ?? {}])
      each.labels = omitKeys(each.labels, /controller-uid|job-name/);
  },
  Secret(secret) {
    secret.data = mapValues(secret.data ?? {}, (text) => Buffer.from(text, 'base64').toString('latin1'));
  },
};

const written = new WeakMap<object, Json>();

/** The values of a Secret are decoded. Do not modify the result. */
export function toWritten(stored: KubeObject | undefined): Json {
  if (!stored || written.has(stored)) return stored && written.get(stored);
  const { status: _, ...object }: Json = deepCopy(stored);
  const { name, namespace, labels = {}, annotations } = object.metadata;
  object.metadata = {
    name,
    ...(namespace && { namespace }),
    labels,
    annotations: omitKeys(annotations, derivedAnnotations),
  };

  const template = object.spec?.template?.metadata;
  if (template) template.annotations = omitKeys(template.annotations, derivedAnnotations);
  strippers[object.kind]?.(object, stored);
  written.set(stored, object);
  return object;
}

/** Encodes the values of a Secret again. */
export const toManifest = (object: Json): Json =>
  object.kind === 'Secret'
    ? { ...object, data: mapValues(object.data ?? {}, (text) => Buffer.from(text, 'latin1').toString('base64')) }
    : object;

/** Makes edits in an object as the API server returns it, with its status and its allocated values. */
export function editStored(stored: KubeObject, edits: readonly PartDifference[]): KubeObject {
  const object: Json = deepCopy(stored);
  if (object.kind === 'Secret') object.data = toWritten(stored).data;
  // The indexes of the edits do not count the automatic taints.
  if (object.kind === 'Node' && object.spec.taints && edits.some(({ path }) => path[1] === 'taints'))
    object.spec.taints = [...toWritten(stored).spec.taints, ...object.spec.taints.filter(isAutomaticTaint)];
  return toManifest(applyValues(object, edits));
}

/** Returns the Secrets in which Helm stores the revisions of a release, oldest first. */
export const listReleaseRecords = (objects: ReadonlyMap<string, KubeObject>, id: string): KubeObject[] =>
  [...objects.values()]
    .filter((object) => isReleaseRecord(object) && identifyRelease(object) === id)
    .sort((a, b) => Number(a.metadata.labels?.version) - Number(b.metadata.labels?.version));

export const identifyRelease = ({ metadata: { labels, namespace } }: KubeObject): string =>
  formatObjectId({ kind: 'HelmRelease', name: labels?.name ?? '', namespace });

/** What the user chose for the latest revision. Undefined if there is none, or if it is not in Helm's format. */
export function summarizeRelease(objects: ReadonlyMap<string, KubeObject>, id: string): ReleaseSummary | undefined {
  const record = toWritten(listReleaseRecords(objects, id).at(-1));
  try {
    const { chart, config, info, version } = decodeRelease(record.data.release, {});
    const { name, version: chartVersion } = chart?.metadata ?? {};
    return { chart: name, chartVersion, values: config ?? {}, status: info.status, revision: version };
  } catch {
    return undefined;
  }
}
