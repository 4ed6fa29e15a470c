// Compares the objects of two states. Where the task leaves a name open, the user's choice is no difference.

import type { ClusterState } from '#cluster/index.ts';
import { deepEqual } from '#lib/json.ts';
import type { DiagnosedTask } from '../types.ts';
import type { Difference } from './difference.ts';
import { adoptVolumeNames, divideRoles, pairObjects, rename } from './freeNames.ts';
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
import { compareValues } from './values.ts';

/** A provisioned volume that the task has given changes its ID when it is released or bound again. */
function pairVolumes(given: ReadonlySet<string>, mine: ObjectIndex, reference: ObjectIndex): [string, string][] {
  return [...mine].flatMap(([id, { metadata }]): [string, string][] => {
    if (!id.includes(`/${provisionedPrefix}`) || !given.has(metadata.name)) return [];
    const [other = id] = [...reference].find(([, object]) => object.metadata.uid === metadata.uid) ?? [];
    return other === id ? [] : [[id, other]];
  });
}

export function compareObjects(task: DiagnosedTask, mine: ObjectIndex, solved: ClusterState): Difference[] {
  const reference = divideRoles(task, mine, solved);
  const pairs = pairObjects(task, mine, reference, solved);
  const given = new Set([...objectsOf(task.start).values()].map(({ metadata }) => metadata.name));

  // A name that another object keeps may refer to that one, unless the reference also has a kind.
  const kept = new Set([...given, ...[...mine.values()].map(({ metadata }) => metadata.name)]);
  const names = new Map<string, string>();
  for (const [own, other] of pairs) {
    const { kind, name } = parseObjectId(other);
    for (const key of [`${kind}/${name}`, ...(kept.has(name) ? [] : [name])]) names.set(key, parseObjectId(own).name);
  }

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
