// Proposes repairs for the API objects that a fault changed or added.
import type { ClusterState } from '#cluster/index.ts';
import { deepCopy, deepEqual, isObject, type Json } from '#lib/json.ts';
import type { CandidateKind } from '#practice/labs/incidents/types.ts';
import {
  type CandidateRepair,
  deleteLines,
  findChangedWord,
  listOwnLines,
  omitFields,
  probeFields,
  replaceWord,
  withInput,
} from './candidate.ts';

/** Controllers write these, so they differ as a consequence of a fault. */
const derivedKinds =
  /^(Pod|Event|ReplicaSet|ControllerRevision|Job|Lease|Endpoints|EndpointSlice|CertificateSigningRequest|Node|IPAddress)$/;

const restrictingKinds = /^(NetworkPolicy|PodDisruptionBudget|ResourceQuota|LimitRange)$/;

const bookkeeping = 'status managedFields resourceVersion uid generation creationTimestamp annotations'.split(' ');

function readObjects({ etcd }: ClusterState): Map<string, Json> {
  const objects = Object.values(etcd.keys).map(({ value }): Json => value);
  return new Map(
    objects
      .filter((object) => object?.kind && object.metadata?.name && !derivedKinds.test(object.kind))
      .filter(({ kind }) => kind !== 'CustomResourceDefinition')
      .map((object) => [referenceTo(object), omitFields(object, bookkeeping)]),
  );
}

const referenceTo = ({ kind, metadata: { name, namespace } }: Json): string =>
  `${kind.toLowerCase()} ${name}${namespace ? ` -n ${namespace}` : ''}`;

interface FieldChange {
  path: (string | number)[];
  right: Json;
  wrong: Json;
}

function listChanges(right: Json, wrong: Json, path: FieldChange['path'] = []): FieldChange[] {
  if (deepEqual(right, wrong)) return [];
  if (!right || !wrong || typeof right !== 'object' || typeof wrong !== 'object') return [{ path, right, wrong }];
  return Object.keys({ ...right, ...wrong }).flatMap((key) =>
    listChanges(right[key], wrong[key], [...path, Array.isArray(wrong) ? Number(key) : key]),
  );
}

/** Returns a copy in which each path has the value that `convert` returns, or is removed if that is undefined. */
function editPaths(object: Json, paths: FieldChange['path'][], convert: (old: Json) => Json = () => undefined): Json {
  const copy = deepCopy(object);
  for (const path of [...new Map(paths.map((each) => [each.join('/'), each])).values()].toReversed()) {
    const parent = path.slice(0, -1).reduce((inner, key) => inner[key], copy);
    const key = path.at(-1) ?? '';
    const value = convert(parent[key]);
    if (value === undefined && Array.isArray(parent)) parent.splice(Number(key), 1);
    else parent[key] = value;
  }
  return copy;
}

/** Recreates an object if the change is to an immutable field. */
const replace = (object: Json): string =>
  `${withInput('cat > new.json', JSON.stringify(object))}
  kubectl replace -f new.json || { kubectl create --dry-run=server -f new.json 2>&1 | grep -q 'already exists' &&
    kubectl replace --force -f new.json; }`;

const isWorkload = ({ kind }: Json): boolean => kind === 'Deployment' || kind === 'DaemonSet';

/** Restarts the workloads that read a changed ConfigMap, or that back off in a namespace with a changed policy. */
function restartAffected(object: Json, all: readonly Json[]): string[] {
  const { name, namespace } = object.metadata;
  const isAffected = (workload: Json): boolean =>
    object.kind === 'ConfigMap'
      ? workload.spec.template.spec.volumes?.some(({ configMap }: Json) => configMap?.name === name)
      : ['ResourceQuota', 'LimitRange'].includes(object.kind);
  return all
    .filter((each) => isWorkload(each) && each.metadata.namespace === namespace && isAffected(each))
    .map((workload) => `kubectl rollout restart ${referenceTo(workload)}`);
}

/** Makes the objects around `object` agree with a wrong value, or returns nothing if none of them has the right one. */
function changeOtherSide(object: Json, { path, right, wrong }: FieldChange, all: readonly Json[]): string[] {
  const neighbors = all.filter(({ metadata }) => metadata.namespace === object.metadata.namespace);
  const key = String(path.at(-1));
  if (key === 'nodeSelector' || path.at(-2) === 'nodeSelector') {
    const labels = Object.entries(isObject(wrong) ? wrong : { [key]: wrong }).map((label) => label.join('='));
    return [`kubectl label nodes node01 node02 --overwrite ${labels.join(' ')}`];
  }
  if (object.kind === 'Service' && path.at(-2) === 'selector' && right === undefined) {
    const patch = JSON.stringify({ spec: { template: { metadata: { labels: { [key]: wrong } } } } });
    return [`kubectl patch ${referenceTo({ ...object, kind: 'Deployment' })} -p '${patch}'`];
  }
  if (right === undefined || wrong === undefined || typeof right === 'object' || typeof wrong === 'object') return [];
  const [from, to] = (object.kind === 'ConfigMap' && findChangedWord(right, wrong)) || [String(right), String(wrong)];
  const named = all.find(({ kind, metadata }) => metadata.name === from && /Class$|^ConfigMap$|^Secret$/.test(kind));
  if (named)
    return [withInput('kubectl create -f -', JSON.stringify({ ...named, metadata: { ...named.metadata, name: to } }))];
  if (path.at(-2) === 'secretKeyRef' && key === 'key')
    return neighbors
      .filter(({ kind, data }) => kind === 'Secret' && from in data)
      .map((secret) => replace({ ...secret, data: { ...secret.data, [to]: secret.data[from] } }));
  // A count or a switch has no other side.
  if (/^(\d|true|false)$/.test(from) || (typeof right === 'number' && typeof wrong !== 'number')) return [];
  // A port or a path can be part of a configuration file, whereas a name is the whole value of a field.
  const substitute = (text: string): string =>
    /^[\d/]/.test(from) ? replaceWord(text, from, to) : text.replaceAll(`:"${from}"`, `:${JSON.stringify(to)}`);
  const changed = neighbors
    .filter((each) => each !== object || isWorkload(each))
    .flatMap(({ apiVersion, kind, metadata, ...content }) => {
      const text = JSON.stringify(content);
      return substitute(text) === text ? [] : [{ apiVersion, kind, metadata, ...JSON.parse(substitute(text)) }];
    });
  const related = changed.filter(({ metadata }) => metadata.name.startsWith(object.metadata.name));
  return (related.length > 0 ? related : changed).flatMap((each) => [replace(each), ...restartAffected(each, all)]);
}

function proposeForChange(healthy: Json, broken: Json, all: readonly Json[]): CandidateRepair[] {
  const changes = listChanges(healthy, broken);
  const restarts = restartAffected(broken, all);
  const edit = (kind: CandidateKind, object: Json): CandidateRepair[] =>
    deepEqual(object, broken) ? [] : [{ kind, script: [replace(object), ...restarts].join('\n') }];
  const present = changes.filter(({ wrong }) => wrong !== undefined);
  const [first] = present;
  const paths = present.map(({ path }) => path);
  const items = paths.flatMap((path) => {
    const end = path.findLastIndex((key) => typeof key === 'number');
    // The only container cannot be deleted.
    return end < 0 || end === path.length - 1 || path[end - 1] === 'containers' ? [] : [path.slice(0, end + 1)];
  });
  const isAddition = present.every(({ right }) => right === undefined);
  const withoutLines = (text: string): string => deleteLines(text, listOwnLines(text, first?.right));
  const otherSide = first ? changeOtherSide(broken, first, all) : [];
  const candidates: CandidateRepair[] = [
    ...(broken.kind === 'ConfigMap'
      ? edit('delete-line', editPaths(broken, paths, withoutLines))
      : edit(isAddition ? 'delete-addition' : 'delete-field', editPaths(broken, paths))),
    ...(isAddition ? [] : edit('delete-item', editPaths(broken, items))),
  ];
  if (otherSide.length > 0) candidates.push({ kind: 'other-side', script: otherSide.join('\n') });
  if (broken.kind === 'Deployment' && paths.some((path) => path[1] === 'template'))
    candidates.push({ kind: 'roll-back', script: `kubectl rollout undo ${referenceTo(broken)}` });
  if (!isWorkload(broken)) return candidates;
  return [
    ...candidates,
    ...edit('remove-probes', omitFields(broken, probeFields)),
    ...(paths.some((path) => path.includes('resources'))
      ? edit('remove-resources', omitFields(broken, ['resources']))
      : []),
  ];
}

export function proposeObjectRepairs(healthyState: ClusterState, brokenState: ClusterState): CandidateRepair[] {
  const healthy = readObjects(healthyState);
  const broken = readObjects(brokenState);
  const all = [...broken.values()];
  return [...broken].flatMap(([reference, object]): CandidateRepair[] => {
    const original = healthy.get(reference);
    // A new namespace, with its contents, only shows the symptom.
    const isBystander = !healthy.has(`namespace ${object.metadata.namespace ?? 'default'}`);
    if (deepEqual(original, object) || isBystander || object.kind === 'Namespace') return [];
    const script = [`kubectl delete ${reference} --timeout=30s`, ...restartAffected(object, all)].join('\n');
    // The absence of any other object has the same symptom as its damage.
    const canDelete = original ? restrictingKinds.test(object.kind) : !isWorkload(object) && object.kind !== 'Service';
    const deletion: CandidateRepair[] = canDelete ? [{ kind: 'delete-object', script }] : [];
    return [...deletion, ...(original ? proposeForChange(original, object, all) : [])];
  });
}
