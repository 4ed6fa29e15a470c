// Tests whether an object is a correct first half: whether a right answer can keep all that the user gave it.
import type { Cluster } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { applySchemaDefaults } from '#kubernetes/apis/decode.ts';
import { findBuiltInByKind, splitGroupVersion } from '#kubernetes/apis/resources.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { WriteRequest } from '#lib/effects.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { writeFile } from '#linux/host/index.ts';
import { keyOf, type PartDifference } from '../../../diagnosis/compare/difference.ts';
import { editStored, toManifest, toWritten } from '../../../diagnosis/compare/objects.ts';
import { applyValues, compareValues, listScalars, subtract, valueAt } from '../../../diagnosis/compare/values.ts';
import { findHost } from '../../../diagnosis/files.ts';
import { forkCluster } from '../../../diagnosis/scripts.ts';
import { createLabWorld } from '../../../runner/world.ts';
import { describeWrite, findObject, isSameTarget } from './storedObjects.ts';
import { listFailedChecks, loadRightAnswer } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillTask } from './types.ts';

/** How an object differs from that of the right answer. */
interface Comparison {
  /** The user has not written these fields yet. */
  open: PartDifference[];
  /** The user has written something else. */
  own: PartDifference[];
  /** Returns the user's object with all other differences corrected. */
  isolate(difference: PartDifference): KubeObject;
}

/** The most differences that are tested, while the user waits, for the one that is the mistake. */
const maxTrials = 6;

const compare = (mine: Json, reference: Json): PartDifference[] =>
  compareValues(mine, reference).map((change) => ({ ...change, subject: '' }));

/** The default of `targetPort` is the port that the user gave, so it counts as theirs. */
function isFilledIn(object: Json, difference: PartDifference): boolean {
  const { path, mine } = difference;
  if (keyOf(difference) === 'targetPort') return false;

  // The generators of kubectl derive a label and a selector from the name.
  if (['app', 'run'].includes(keyOf(difference)) && mine === object.metadata.name) return true;
  const copy = applyValues(object, [{ type: 'field', path, mine, reference: undefined }]);
  const resource = findBuiltInByKind({ ...splitGroupVersion(copy.apiVersion), kind: copy.kind });
  if (resource) applySchemaDefaults(copy, resource.schema, resource.typeName);
  resource?.logic.applyDefaults?.(copy);
  return deepEqual(valueAt(copy, path), mine);
}

const isShorterList = ({ mine, reference }: PartDifference): boolean =>
  Array.isArray(mine) && Array.isArray(reference) && mine.every((item) => reference.includes(item));

/** The right value is under another key of the same map. */
const isMisnamed = (extra: PartDifference, lacking: PartDifference): boolean =>
  extra.reference === undefined &&
  lacking.mine === undefined &&
  deepEqual([extra.path.slice(0, -1), extra.mine], [lacking.path.slice(0, -1), lacking.reference]);

/** Removing a value loses nothing if the right answer replaces all of it. A list or a map vanishes with its last entry. */
function isReplaced(original: unknown, reference: unknown): boolean {
  if (typeof original !== 'object' || original === null || typeof reference !== 'object' || reference === null)
    return original !== reference;

  const listEntries = (value: object): unknown[] => (Array.isArray(value) ? value : Object.entries(value));
  return !listEntries(original).some((entry) => listEntries(reference).some((kept) => deepEqual(entry, kept)));
}

function compareWithRight(original: KubeObject | undefined, current: KubeObject, right: KubeObject): Comparison {
  const mine = toWritten(current);
  const reference = toWritten(right);
  const required = original ? compare(toWritten(original), reference) : [];
  const isOpen = (each: PartDifference): boolean => {
    if (!original) return each.mine === undefined || isShorterList(each) || isFilledIn(mine, each);
    // The indexes of a list change when the user adds or removes an entry.
    const isRequired = required.some((one) => deepEqual([keyOf(one), one.mine], [keyOf(each), each.mine]));
    const entries = valueAt(toWritten(original), each.path.slice(0, -1));
    const isOriginalEntry = Array.isArray(entries) && entries.some((entry) => deepEqual(entry, each.mine));
    const atStart = valueAt(toWritten(original), each.path);
    const isUnwritten = each.mine === undefined && isReplaced(atStart, each.reference);
    return isRequired || isOriginalEntry || isUnwritten;
  };
  const differences = compare(mine, reference);
  const own = differences.filter((each) => !isOpen(each));
  const open = differences.filter((each) => !own.includes(each));
  const partsOfRenamed = new Map<PartDifference, PartDifference[]>();
  const renamed = own.map((extra): PartDifference => {
    const lacking = open.find((each) => isMisnamed(extra, each));
    if (!lacking) return extra;
    open.splice(open.indexOf(lacking), 1);
    const { subject, path } = extra;
    const merged = {
      subject,
      type: 'field',
      path: path.slice(0, -1),
      mine: keyOf(extra),
      reference: keyOf(lacking),
    } as const;
    partsOfRenamed.set(merged, [extra, lacking]);
    return merged;
  });
  const isolate = (kept: PartDifference): KubeObject =>
    applyValues(mine, subtract(differences, partsOfRenamed.get(kept) ?? [kept]));
  return { open, own: renamed, isolate };
}

function isAccepted(request: () => unknown): boolean {
  try {
    request();
    return true;
  } catch (error) {
    if (error instanceof ApiError) return false;
    throw error;
  }
}

/** Returns false if the API server refuses some of the fields, as it does for most of those of a Pod. */
function addFields(client: Client, write: WriteRequest, current: KubeObject, open: PartDifference[]): boolean {
  // The update of a custom resource needs its resourceVersion, which is not part of the stored value.
  const served = client.get(write.resource, current.metadata.name, write.namespace) ?? current;
  const add = (fields: readonly PartDifference[]): boolean =>
    fields.length === 0 || isAccepted(() => client.replace(write.resource, editStored(served, fields)));
  if (add(open)) return true;
  add(open.filter(({ path }) => path[0] === 'metadata'));
  return false;
}

/** Writes the other objects and the files of the right answer. */
function addRemainingWork(task: DrillTask, cluster: Cluster, client: Client, judged?: WriteRequest): void {
  const right = loadRightAnswer(task);
  for (const write of right.writes.filter((each) => !judged || !isSameTarget(each, judged))) {
    const current = findObject(cluster.state, write);
    const wanted = findObject(right.state, write);
    const { resource, name = '', namespace } = write;
    if (current && wanted) addFields(client, write, current, compare(toWritten(current), toWritten(wanted)));
    else if (wanted) isAccepted(() => client.create(resource, toManifest(toWritten(wanted))));
    else if (current) isAccepted(() => client.delete(resource, name, namespace, { gracePeriodSeconds: 0 }));
  }
  for (const { host, path } of right.files) {
    const machine = findHost(cluster.state, host);
    const file = findHost(right.state, host)?.files[path];
    if (machine && file && !file.directory) writeFile(machine, path, file.text, file);
  }
}

/** Whether the checks pass once the objects of the right answer exist again. */
export function acceptsRecreation(task: DrillTask, step: AnswerStep): boolean {
  const cluster = forkCluster(step.after);
  addRemainingWork(task, cluster, createLabWorld(cluster).client);
  return listFailedChecks(task, cluster).length === 0;
}

/** Lists the checks that fail if this object replaces that of the right answer. Returns undefined if it is not valid. */
function gradeReplacement(
  task: DrillTask,
  write: WriteRequest,
  object: KubeObject,
  recreates: boolean,
): string[] | undefined {
  const cluster = forkCluster(loadRightAnswer(task).state);
  const { client } = createLabWorld(cluster);
  const { resource, name = '', namespace } = write;
  const right = findObject(cluster.state, write);
  if (!right) return undefined;

  const named = { ...object, metadata: { ...object.metadata, name } };
  const recreate = (): void => {
    client.delete(resource, name, namespace, { gracePeriodSeconds: 0 });
    client.create(resource, toManifest(named));
  };
  const isStored = recreates ? isAccepted(recreate) : addFields(client, write, right, compare(toWritten(right), named));
  return isStored ? listFailedChecks(task, cluster) : undefined;
}

function failsCheck(task: DrillTask, write: WriteRequest, object: KubeObject): boolean {
  const updated = gradeReplacement(task, write, object, false);
  const failed = updated ?? gradeReplacement(task, write, object, true) ?? [];
  if (updated || failed.length === 0) return failed.length > 0;

  // A check can reject the recreation itself.
  const right = toWritten(findObject(loadRightAnswer(task).state, write));
  return subtract(failed, gradeReplacement(task, write, right, true) ?? failed).length > 0;
}

const formatValue = (value: unknown): string | undefined =>
  value === undefined || typeof value === 'string' ? value : JSON.stringify(value);

/** Prefers what the user has written, and values that the task names. A difference that the checks accept is a free choice. */
function describeDifference(
  task: DrillTask,
  write: WriteRequest,
  comparison: Comparison,
  name = write.name,
): DrillMistake {
  const { open, own } = comparison;
  const isNamed = (value: unknown): boolean =>
    value !== undefined && listScalars(value).some((text) => text !== '' && task.lab.task.includes(text));
  const candidates = [own, open].flatMap((list) =>
    list.toSorted((a, b) => Number(isNamed(b.reference)) - Number(isNamed(a.reference))),
  );
  const difference =
    candidates.length === 1
      ? candidates[0]
      : candidates.slice(0, maxTrials).find((each) => failsCheck(task, { ...write, name }, comparison.isolate(each)));

  // A value of the task can also be in the wrong field.
  const isWrong = difference === undefined || own.includes(difference) || own.some(({ mine }) => isNamed(mine));
  const facts = { kind: isWrong ? 'value' : 'missing', subject: describeWrite(write) } as const;
  if (!difference) return facts;
  const values = { found: formatValue(difference.mine), expected: formatValue(difference.reference) };
  return { ...facts, field: keyOf(difference), ...(write.kind !== 'Secret' && values) };
}

export const describeMissingField = (task: DrillTask, write: WriteRequest, current: KubeObject, right: KubeObject) =>
  describeDifference(task, write, compareWithRight(undefined, current, right));

/** Judges an object that the right answer has under any name, by completing the user's answer on a copy and grading that. */
export function findWrongValue(
  task: DrillTask,
  step: AnswerStep,
  write: WriteRequest,
  right: KubeObject,
): DrillMistake | undefined {
  const cluster = forkCluster(step.after);
  const { client } = createLabWorld(cluster);
  const original = findObject(task.start, write);
  const current = findObject(cluster.state, write);
  if (!current) return undefined;

  const comparison = compareWithRight(original, current, {
    ...right,
    metadata: { ...right.metadata, name: current.metadata.name },
  });
  const isComplete = addFields(client, write, current, comparison.open);
  if (isComplete && comparison.own.length === 0) return undefined;

  const describe = (): DrillMistake => describeDifference(task, write, comparison, right.metadata.name);
  const previous = findObject(step.before, write);

  // The line has changed only fields that the task does not concern, such as those of another container.
  if (original && previous && comparison.own.every(({ reference }) => reference === undefined))
    if (compareWithRight(original, previous, right).open.length === comparison.open.length) return describe();
  addRemainingWork(task, cluster, client, { ...write, name: right.metadata.name });
  return listFailedChecks(task, cluster).length > 0 ? describe() : undefined;
}
