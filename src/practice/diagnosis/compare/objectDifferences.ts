// Compares the objects of two states. Where the task leaves a name open, the user's choice is no difference.
import { deepEqual, isObject, type Json, mapValues } from '#lib/json.ts';
import type { DiagnosedTask } from '../types.ts';
import type { Difference } from './difference.ts';
import {
  identifyRelease,
  isReleaseRecord,
  listReleaseRecords,
  type ObjectIndex,
  objectsOf,
  parseObjectId,
  provisionedPrefix,
  summarizeRelease,
  toWritten,
} from './objects.ts';
import { compareValues, measureSimilarity, pairEntries } from './values.ts';

/** Whether the task or a check prescribes a name. Otherwise, the user may choose it. */
export const isNamedInTask = ({ lab }: DiagnosedTask, name: string): boolean =>
  lab.checks.some((spec) => 'name' in spec && spec.name === name) ||
  lab.task.split(/[^\w.:-]+/).some((word) => word.replace(/[.:]$/, '') === name);

/** Replaces the values of the fields that refer to something by name. */
function rename(value: Json, names: ReadonlyMap<string, string>, key = ''): Json {
  if (typeof value === 'string') return (/^name$|Name$/.test(key) && names.get(value)) || value;
  if (Array.isArray(value)) return value.map((entry) => rename(entry, names));
  return isObject(value) ? mapValues(value, (inner, name) => rename(inner, names, name)) : value;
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

export function compareObjects(task: DiagnosedTask, mine: ObjectIndex, reference: ObjectIndex): Difference[] {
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
    if (!own || !other) return isAutomatic ? [] : [{ type: 'object', subject, mine: own, reference: other }];
    return compareValues(own, adoptVolumeNames(task, own, other))
      .filter(({ path }) =>
        isProvisioned && !(given.has(own.metadata.name) && own.metadata.name === other.metadata.name)
          ? path[1] === 'persistentVolumeReclaimPolicy'
          : path.join() !== 'metadata,name',
      )
      .map((field) => ({ subject, counterpart, ...field }));
  });
  for (const subject of releases) {
    const [own, other] = [mine, reference].map((objects) => summarizeRelease(objects, subject));
    const records = listReleaseRecords(reference, subject);
    if (!deepEqual(own, other)) differences.push({ type: 'release', subject, mine: own, reference: other, records });
  }
  return differences;
}
