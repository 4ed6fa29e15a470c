// Lists the differences between the user's state and a reference state, in objects and on hosts.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { groupBy } from '#lib/groupBy.ts';
import { deepEqual, isObject, type Json, mapValues, withoutField } from '#lib/json.ts';
import { fileAt, type HostState } from '#linux/host/index.ts';
import { compareBootstrap } from './bootstrap.ts';
import { hadFile, isAnswerFile, isScratchFile, parseDocument } from './files.ts';
import {
  identifyRelease,
  indexObjects,
  isReleaseRecord,
  listStoredObjects,
  parseObjectId,
  provisionedPrefix,
  summarizeRelease,
  toWritten,
} from './objects.ts';
import type { DiagnosedTask, Difference } from './types.ts';
import { compareLines, compareValues, measureSimilarity, pairEntries } from './values.ts';

type ObjectIndex = ReadonlyMap<string, KubeObject>;

const indexes = new WeakMap<ClusterState, ObjectIndex>();

/** Only for a state that no longer changes. */
export function objectsOf(state: ClusterState): ObjectIndex {
  const index = indexes.get(state) ?? indexObjects(state);
  indexes.set(state, index);
  return index;
}

export const findHost = (state: ClusterState, name: string | undefined): HostState | undefined =>
  allMachines(state).find((host) => host.name === name);

/** Returns the object or the YAML file in which a field differs. */
export function readObject(state: ClusterState, { host, subject }: Difference): Json {
  if (host === undefined) return toWritten(objectsOf(state).get(subject));
  const machine = findHost(state, host);
  return parseDocument(subject, (machine && fileAt(machine, subject)?.text) ?? '');
}

/** Whether the task or a check prescribes a name. Otherwise, the user may choose it. */
const isNamedInTask = ({ lab }: DiagnosedTask, name: string): boolean =>
  lab.checks.some((spec) => 'name' in spec && spec.name === name) ||
  lab.task.split(/[^\w.:-]+/).some((word) => word.replace(/[.:]$/, '') === name);

/** Replaces the values of the fields that refer to something by name. */
function rename(value: Json, names: ReadonlyMap<string, string>, key = ''): Json {
  if (typeof value === 'string') return (/^name$|Name$/.test(key) && names.get(value)) || value;
  if (Array.isArray(value)) return value.map((entry) => rename(entry, names));
  return isObject(value) ? mapValues(value, (inner, name) => rename(inner, names, name)) : value;
}

const podSpecOf = ({ spec }: Json): Json => (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? spec;

/** Gives the reference's volumes the names that the user chose. */
function adoptVolumeNames(task: DiagnosedTask, mine: Json, reference: Json): Json {
  const [own, other]: Json[][] = [mine, reference].map((object) => podSpecOf(object)?.volumes);
  if (!Array.isArray(own) || !Array.isArray(other)) return reference;
  const names = new Map<string, string>();
  for (const [i, j] of pairEntries(own, other))
    if (!other.some(({ name }) => name === own[i].name) && !task.lab.task.includes(`named \`${other[j].name}\``))
      names.set(other[j].name, own[i].name);
  const adopt = (value: Json, key = ''): Json => {
    if (key === 'volumes' || key === 'volumeMounts')
      return value.map((entry: Json) => ({ ...entry, name: names.get(entry.name) ?? entry.name }));
    if (Array.isArray(value)) return value.map((entry) => adopt(entry));
    return isObject(value) ? mapValues(value, adopt) : value;
  };
  return names.size > 0 ? adopt(reference) : reference;
}

/** Pairs each new object of the reference whose name the task leaves open with the user's most similar one. */
function pairObjects(task: DiagnosedTask, mine: ObjectIndex, reference: ObjectIndex): Map<string, string> {
  const start = objectsOf(task.start);
  const listOwn = (one: ObjectIndex, other: ObjectIndex): string[] =>
    [...one].flatMap(([id, object]) => (other.has(id) || start.has(id) || isReleaseRecord(object) ? [] : [id]));
  const scopeOf = (id: string): string => id.slice(0, id.lastIndexOf('/'));
  const own = listOwn(mine, reference);
  const pairs = new Map<string, string>();
  for (const id of listOwn(reference, mine).filter((each) => !isNamedInTask(task, parseObjectId(each).name))) {
    const similarity = (each: string): number =>
      measureSimilarity(toWritten(mine.get(each)), toWritten(reference.get(id)));
    const [twin] = own
      .filter((each) => scopeOf(each) === scopeOf(id) && !pairs.has(each))
      .sort((a, b) => similarity(b) - similarity(a));
    if (twin) pairs.set(twin, id);
  }
  return pairs;
}

/** A provisioned volume that the task has given changes its ID when it is released or bound again. */
function pairVolumes(given: ReadonlySet<string>, mine: ObjectIndex, reference: ObjectIndex): [string, string][] {
  return [...mine].flatMap(([id, { metadata }]): [string, string][] => {
    if (!id.includes(`/${provisionedPrefix}`) || !given.has(metadata.name)) return [];
    const [other = id] = [...reference].find(([, object]) => object.metadata.uid === metadata.uid) ?? [];
    return other === id ? [] : [[id, other]];
  });
}

function compareObjects(task: DiagnosedTask, mine: ObjectIndex, reference: ObjectIndex): Difference[] {
  const pairs = pairObjects(task, mine, reference);
  const given = new Set([...objectsOf(task.start).values()].map(({ metadata }) => metadata.name));
  // A name that an older object has too may refer to that one.
  const names = new Map(
    [...pairs]
      .map(([own, other]): [string, string] => [parseObjectId(other).name, parseObjectId(own).name])
      .filter(([name]) => !given.has(name)),
  );
  for (const [own, other] of pairVolumes(given, mine, reference)) pairs.set(own, other);
  const paired = new Set(pairs.values());
  const releases = new Set<string>();
  const differences = [...new Set([...reference.keys(), ...mine.keys()])].flatMap((subject): Difference[] => {
    const counterpart = pairs.get(subject);
    const stored = [mine.get(subject), reference.get(counterpart ?? subject)];
    if (paired.has(subject) || deepEqual(stored[0], stored[1])) return [];
    const record = stored.find((object) => object && isReleaseRecord(object));
    if (record) releases.add(identifyRelease(record));
    if (record) return [];
    const [own, wanted] = stored.map(toWritten);
    const other = wanted && names.size > 0 ? { ...rename(wanted, names), metadata: wanted.metadata } : wanted;
    const isProvisioned = subject.includes(`/${provisionedPrefix}`);
    const isAutomatic = isProvisioned || /^ServiceAccount\/.*\/default$/.test(subject);
    if (!own || !other) return isAutomatic ? [] : [{ type: 'object', subject, path: [], mine: own, reference: other }];
    return compareValues(own, adoptVolumeNames(task, own, other))
      .filter(({ path }) =>
        isProvisioned && !(given.has(own.metadata.name) && own.metadata.name === other.metadata.name)
          ? path[1] === 'persistentVolumeReclaimPolicy'
          : path.join() !== 'metadata,name',
      )
      .map((field) => ({ type: 'field', subject, ...field, ...(counterpart && { counterpart }) }));
  });
  for (const subject of releases) {
    const [own, other] = [mine, reference].map((objects) => summarizeRelease(objects, subject));
    if (!deepEqual(own, other)) differences.push({ type: 'release', subject, path: [], mine: own, reference: other });
  }
  return differences;
}

/** Programs write these files all the time. */
const volatilePaths =
  /^\/(var\/log|var\/lib\/(kubelet\/(pods|plugins|pki)|containerd|cni|calico|apt|dpkg)|var\/cache|run|proc|sys)\b|\/\.(cache|bash_history|viminfo|kube\/cache|ssh)/;

/** Whether a person can edit a file line by line. */
const isEditable = (path: string, text: string): boolean =>
  text.length < 30_000 && !/-----BEGIN|\0/.test(text) && !/(\.db|\/db)$|\/s?bin\//.test(path);

/** Pairs each new file of the reference whose name the task leaves open with a new one of the user's next to it. */
function pairFiles(task: DiagnosedTask, mine: HostState, reference: HostState): Map<string, string> {
  const listOwn = (one: HostState, other: HostState): string[] =>
    Object.keys(one.files).filter(
      (path) => path.startsWith('/etc/') && !fileAt(other, path) && !hadFile(task, one.name, path),
    );
  const patternOf = (path: string): string => path.replace(/[^/]+?(\.\w+)?$/, '*$1');
  const own = listOwn(mine, reference);
  const pairs = new Map<string, string>();
  for (const path of listOwn(reference, mine).filter((each) => /\/(manifests|[\w.-]+\.d)\/[^/]+$/.test(each))) {
    const twin = own.find((each) => patternOf(each) === patternOf(path) && !pairs.has(each));
    if (twin && !task.lab.task.includes(path.slice(path.lastIndexOf('/') + 1))) pairs.set(twin, path);
  }
  return pairs;
}

function compareFiles(task: DiagnosedTask, mine: HostState, reference: HostState): Difference[] {
  const paths = new Set([mine, reference].flatMap(({ files, gone = [] }) => [...Object.keys(files), ...gone]));
  const pairs = pairFiles(task, mine, reference);
  for (const path of pairs.values()) paths.delete(path);
  return [...paths].flatMap((subject): Difference[] => {
    if (volatilePaths.test(subject)) return [];
    const counterpart = pairs.get(subject);
    const [own, other] = [fileAt(mine, subject), fileAt(reference, counterpart ?? subject)].map(
      (file) => file && withoutField(file, 'at'),
    );
    if (deepEqual(own, other) || (other && isScratchFile(task, mine.name, subject))) return [];
    const place = { host: mine.name, subject, path: [], ...(counterpart && { counterpart }) };
    const isAnswer = isAnswerFile(task, mine.name, subject);
    if (isAnswer && own?.text === other?.text) return [];
    if (!own || !other || own.text === other.text || isAnswer || !isEditable(subject, own.text + other.text))
      return [{ type: 'file', ...place, mine: own, reference: other }];
    // The layout of a manifest that the user wrote is their own, so its lines cannot be compared.
    const isOwnLayout = !hadFile(task, mine.name, subject) || subject.endsWith('/kustomization.yaml');
    const [first, second] = isOwnLayout ? [own, other].map(({ text }) => parseDocument(subject, text)) : [];
    if (first && second)
      return compareValues(first, adoptVolumeNames(task, first, second)).map((field) => ({
        type: 'field',
        ...place,
        ...field,
      }));
    return compareLines(own.text, other.text).map((hunk) => ({ type: 'lines', ...place, ...hunk }));
  });
}

function compareUnits(start: HostState | undefined, mine: HostState, reference: HostState): Difference[] {
  return Object.keys({ ...mine.units, ...reference.units }).flatMap((subject): Difference[] => {
    const [first, own, other] = [start, mine, reference].map((host) => host?.units[subject]);
    const wasRestarted = other?.since !== first?.since || own?.since !== first?.since;
    const differs = other?.active === 'active' ? own?.active !== 'active' || wasRestarted : own?.active === 'active';
    return differs
      ? [{ type: 'unit', host: mine.name, subject, path: [], mine: own?.active, reference: other?.active }]
      : [];
  });
}

function compareHosts(task: DiagnosedTask, mine: HostState, reference: HostState): Difference[] {
  const host = mine.name;
  const bootstrap = compareBootstrap(task, mine, reference);
  if (bootstrap) return [bootstrap];
  const packages = Object.keys({ ...mine.packages, ...reference.packages }).flatMap((subject): Difference[] => {
    const [own, other] = [mine, reference].map(({ packages }) => packages?.[subject]);
    return deepEqual(own, other) ? [] : [{ type: 'package', host, subject, path: [], mine: own, reference: other }];
  });
  const kernel = compareValues(mine.kernel ?? {}, reference.kernel ?? {}).map(
    (field): Difference => ({
      type: 'kernel',
      host,
      subject: String(field.path[field.path[0] === 'parameters' ? 1 : 0]),
      ...field,
    }),
  );
  return [
    ...compareFiles(task, mine, reference),
    ...packages,
    ...kernel,
    ...compareUnits(findHost(task.start, host), mine, reference),
  ];
}

export function listStateDifferences(task: DiagnosedTask, mine: ClusterState, reference: ClusterState): Difference[] {
  // An encrypted Secret cannot be compared, but it exists.
  const isEncrypted = ({ type, subject }: Difference): boolean =>
    type === 'object' &&
    [mine, reference].some(({ etcd }) => {
      const entry: Json = etcd.keys[subject.replace(/^Secret/, '/registry/secrets')];
      return entry !== undefined && !entry.value?.kind;
    });
  return [
    ...compareObjects(task, objectsOf(mine), objectsOf(reference)).filter((each) => !isEncrypted(each)),
    ...allMachines(mine).flatMap((host) => compareHosts(task, host, findHost(reference, host.name) ?? host)),
  ];
}

/** Returns the UIDs of the Pods of each workload, and of each Pod without an owner. */
function listPodsByOwner(state: ClusterState): Map<string, string> {
  const pods = listStoredObjects(state).filter(({ kind }) => kind === 'Pod');
  const groups = groupBy(pods, ({ metadata: { name, namespace, ownerReferences } }) => {
    const owner = ownerReferences?.[0];
    if (owner?.kind === 'ReplicaSet') return `Deployment/${namespace}/${owner.name.replace(/-\w+$/, '')}`;
    return `${owner?.kind ?? 'Pod'}/${namespace}/${owner?.name ?? name}`;
  });
  return new Map([...groups].map(([id, group]) => [id, group.map(({ metadata }) => metadata.uid).join()]));
}

/** A corrected object often has no effect on existing Pods. These are the ones that the user or the reference replaced. */
export function listPodRenewals({ start }: DiagnosedTask, mine: ClusterState, reference: ClusterState): Difference[] {
  const [first, own, other] = [start, mine, reference].map(listPodsByOwner);
  return [...objectsOf(mine).keys()]
    .filter((id) => own?.has(id) && (own.get(id) !== first?.get(id) || other?.get(id) !== first?.get(id)))
    .map((subject) => ({ type: 'pods', subject, path: [], mine: undefined, reference: undefined }));
}

/** If the old Pods leave no room for new ones, a rollout is stuck until the Deployment is scaled to zero and back. */
export function listRescales(differences: readonly Difference[]): Difference[] {
  const placed = differences.filter(
    ({ subject, path }) =>
      subject.startsWith('Deployment/') && /resources|affinity|topologySpread|hostPort/.test(path.join()),
  );
  return [...new Set(placed.map(({ subject }) => subject))].map((subject) => ({
    type: 'pods',
    subject,
    path: ['spec', 'replicas'],
    mine: undefined,
    reference: undefined,
  }));
}

export const isRescale = ({ type, path }: Difference): boolean => type === 'pods' && path.length > 0;

export const isRestart = ({ type, mine, reference }: Difference): boolean =>
  type === 'pods' || (type === 'unit' && mine === reference);

/** Equal for the same difference in another state, where list entries and lines may have moved. */
export function signatureOf({ type, host, subject, counterpart, path, mine, reference }: Difference): string {
  const values = type === 'object' || type === 'file' ? [mine?.text ?? mine !== undefined] : [mine, reference];
  return JSON.stringify([type, host, counterpart ?? subject, path.filter((key) => typeof key === 'string'), values]);
}
