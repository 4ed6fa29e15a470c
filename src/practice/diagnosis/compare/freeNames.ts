// Adapts the objects of a correct script to the names that the user chose, where the task leaves them open.

import type { ClusterState } from '#cluster/index.ts';
import { isObject, type Json, mapValues } from '#lib/json.ts';
import { hasKind } from '../../labs/checks/inputs.ts';
import type { CheckResult } from '../../labs/index.ts';
import { gradeAtOnce } from '../../runner/gradedFiles.ts';
import { directoryOf } from '../files.ts';
import type { DiagnosedTask } from '../types.ts';
import { isReleaseRecord, type ObjectIndex, objectsOf, parseObjectId, toWritten } from './objects.ts';
import { measureSimilarity, pairEntries } from './values.ts';

const kindsWithObjects = ['object', 'converge', 'probe', 'output', 'script'];

/** Whether a check looks for this object by its name. One that fails early has not read all of its objects. */
function hasRequiredName(task: DiagnosedTask, solved: ClusterState, id: string): boolean {
  const { kind, name } = parseObjectId(id);
  const looksForName = ({ inputs }: CheckResult): boolean | undefined =>
    inputs?.objects.some((input) => hasKind(input, kind) && (input.name ? [input.name] : inputs.values).includes(name));
  return [solved, task.start].some((state) => gradeAtOnce(task, state, kindsWithObjects).some(looksForName));
}

/** Replaces the values of the fields that refer to something by name. */
export function rename(value: Json, names: ReadonlyMap<string, string>, key = '', kind?: string): Json {
  if (typeof value === 'string')
    return (/^name$|Name$/.test(key) && names.get(kind ? `${kind}/${value}` : value)) || value;
  if (Array.isArray(value)) return value.map((entry) => rename(entry, names));
  return isObject(value)
    ? mapValues(value, (inner, name) => rename(inner, names, name, value.name && value.kind))
    : value;
}

const podSpecOf = ({ spec }: Json): Json => (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? spec;

const namesVolume = ({ lab }: DiagnosedTask, name: string): boolean =>
  [`volume named \`${name}\``, `volume \`${name}\``].some((words) => lab.task.replace(/\s+/g, ' ').includes(words));

/** Gives the reference's volumes the names that the user chose. */
export function adoptVolumeNames(task: DiagnosedTask, mine: Json, reference: Json): Json {
  const [own, other]: Json[][] = [mine, reference].map((object) => podSpecOf(object)?.volumes);
  if (!Array.isArray(own) || !Array.isArray(other)) return reference;
  const names = new Map<string, string>();
  for (const [i, j] of pairEntries(own, other))
    if (!other.some(({ name }) => name === own[i].name) && !namesVolume(task, other[j].name))
      names.set(other[j].name, own[i].name);
  const adopt = (value: Json, key = ''): Json => {
    if (key === 'volumes' || key === 'volumeMounts')
      return value.map((entry: Json) => ({ ...entry, name: names.get(entry.name) ?? entry.name }));
    if (Array.isArray(value)) return value.map((entry) => adopt(entry));
    return isObject(value) ? mapValues(value, adopt) : value;
  };
  return names.size > 0 ? adopt(reference) : reference;
}

const listNewIds = ({ start }: DiagnosedTask, objects: ObjectIndex): string[] =>
  [...objects].flatMap(([id, object]) => (objectsOf(start).has(id) || isReleaseRecord(object) ? [] : id));

const findMostSimilar = (ids: readonly string[], read: (id: string) => unknown, value: unknown): string | undefined =>
  ids.toSorted((a, b) => measureSimilarity(read(b), value) - measureSimilarity(read(a), value))[0];

/** Permissions add up, so the reference's rules are divided among the user's roles, each with its own bindings. */
export function divideRoles(task: DiagnosedTask, mine: ObjectIndex, solved: ClusterState): ObjectIndex {
  const reference = objectsOf(solved);
  const own = listNewIds(task, mine);
  const wanted = listNewIds(task, reference);
  const divided = new Map(reference);
  const listPeers = (id: string): string[] => own.filter((each) => directoryOf(each) === directoryOf(id));
  const addCopy = (id: string, name: string, fields: object): void => {
    const object = reference.get(id);
    if (object) divided.set(directoryOf(id) + name, { ...object, ...fields, metadata: { ...object.metadata, name } });
  };
  for (const id of wanted.filter((each) => /^(Cluster)?Role\//.test(each))) {
    const roles = listPeers(id).filter((each) => each === id || !reference.has(each));
    const parts = Map.groupBy(reference.get(id)?.rules ?? [], (rule) =>
      findMostSimilar(roles, (each) => mine.get(each)?.rules, [rule]),
    );
    const bindings = wanted.filter((each) => reference.get(each)?.roleRef?.name === parseObjectId(id).name);
    if (parts.size < 2 || [id, ...bindings].some((each) => hasRequiredName(task, solved, each))) continue;
    for (const each of [id, ...bindings]) divided.delete(each);
    for (const [role = id, rules] of parts) {
      const { name } = parseObjectId(role);
      addCopy(id, name, { rules });
      for (const binding of bindings) {
        const twin = listPeers(binding).find((each) => mine.get(each)?.roleRef.name === name) ?? role;
        addCopy(binding, parseObjectId(twin).name, { roleRef: { ...reference.get(binding)?.roleRef, name } });
      }
    }
  }

  return divided;
}

/** Pairs each new object of the reference whose name the task leaves open with the user's most similar one. */
export function pairObjects(
  task: DiagnosedTask,
  mine: ObjectIndex,
  reference: ObjectIndex,
  solved: ClusterState,
): Map<string, string> {
  const own = listNewIds(task, mine).filter((id) => !reference.has(id) && !id.startsWith('Namespace/'));
  const pairs = new Map<string, string>();
  for (const id of listNewIds(task, reference).filter((each) => !mine.has(each))) {
    const peers = own.filter((each) => directoryOf(each) === directoryOf(id) && !pairs.has(each));
    const twin = findMostSimilar(peers, (each) => toWritten(mine.get(each)), toWritten(reference.get(id)));
    if (twin && !hasRequiredName(task, solved, id)) pairs.set(twin, id);
  }
  return pairs;
}
