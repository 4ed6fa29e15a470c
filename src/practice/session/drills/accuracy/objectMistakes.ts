// Finds the mistake in what a command line wrote to the API server.
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { WriteRequest } from '#lib/effects.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { deepEqual } from '#lib/json.ts';
import { isReleaseRecord, toWritten } from '../../../diagnosis/compare/objects.ts';
import { compareValues, listScalars } from '../../../diagnosis/compare/values.ts';
import { parseDocuments } from '../../../diagnosis/files.ts';
import { coversObject } from '../../../labs/checks/inputs.ts';
import { acceptsRecreation, findWrongValue } from './completion.ts';
import { isNodeMaintenance } from './hostMistakes.ts';
import { isUserFile, listAcceptedWrites } from './steps.ts';
import { describeWrite, findObject, isSameTarget, isUnchanged, readDecision } from './storedObjects.ts';
import { loadRightAnswer } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillTask } from './types.ts';

/** A ClusterRole in place of a Role is the same answer in the wrong scope. */
const familyOf = ({ kind }: WriteRequest): string => kind.replace(/^Cluster/, '');

const listGoalWords = ({ lab }: DrillTask): string[] => lab.task.match(/[\w-]+([.:/][\w-]+)*/g) ?? [];

/** Whether the user may choose the name of an object that the solution creates, because no check names the object. */
function isFreeName(task: DrillTask, write: WriteRequest): boolean {
  // The request for a custom resource does not always name its kind.
  const { state, gradedObjects } = loadRightAnswer(task);
  const target = { ...write, kind: findObject(state, write)?.kind ?? write.kind };
  const isNamed = gradedObjects.some((input) => input.name !== undefined && coversObject(input, target));
  return !isNamed && !findObject(task.start, write);
}

/** Describes a write that was meant for another object. */
export function describeMisplacement(
  write: WriteRequest,
  meant: Pick<WriteRequest, 'kind' | 'name' | 'namespace'>,
): DrillMistake {
  const subject = describeWrite(write);
  if (write.kind !== meant.kind) return { kind: 'type', subject, found: write.kind, expected: meant.kind };
  if (write.namespace !== meant.namespace)
    return { kind: 'namespace', subject, found: write.namespace, expected: meant.namespace };
  return { kind: write.kind === 'Node' ? 'node' : 'name', subject, found: write.name, expected: meant.name };
}

/** A new object that resembles none of the answer is a scratch object, such as a Pod for a test. */
function findMisplacedObject(
  task: DrillTask,
  step: AnswerStep,
  write: WriteRequest,
  created: KubeObject,
): DrillMistake | undefined {
  const right = loadRightAnswer(task);
  const goal = listGoalWords(task);
  const listNamedValues = (object: KubeObject | undefined): string[] => {
    const { kind: _, metadata, ...fields } = toWritten(object);
    return [...listScalars([fields, metadata.labels]), ...Object.keys(fields.data ?? {})].filter((word) =>
      goal.includes(word),
    );
  };
  const candidates = right.writes.filter((each) => findObject(right.state, each));
  const isAlike = (each: WriteRequest): boolean => {
    if (familyOf(each) !== familyOf(write)) return false;
    // An unrelated name in another namespace is an experiment, whatever its content.
    const { name = '' } = each;
    const isUnrelated = !isFreeName(task, each) && name !== write.name && !isSimilarName(name, created.metadata.name);
    if (isUnrelated && each.kind === write.kind && each.namespace !== write.namespace) return false;

    const differences = compareValues(toWritten(created), toWritten(findObject(right.state, each)));
    if (differences.every(({ mine }) => listScalars(mine).includes(created.metadata.name))) return true;
    if (findObject(task.start, each)) return false;
    if (created.data && deepEqual(created.data, findObject(right.state, each)?.data)) return true;

    const wanted = listNamedValues(findObject(right.state, each));
    const isSamePlace = each.namespace === write.namespace && write.namespace !== 'default';
    return isSamePlace || listNamedValues(created).some((value) => wanted.includes(value));
  };
  const meant =
    candidates.find((each) => each.name === write.name && each.kind === write.kind) ??
    candidates.find(isAlike) ??
    candidates.find((each) => each.name === write.name && !findObject(task.start, each));
  if (!meant) return undefined;

  const mistake = describeMisplacement(write, meant);
  const wanted = findObject(right.state, meant);
  return wanted && mistake.kind === 'name' && isFreeName(task, meant)
    ? findWrongValue(task, step, write, wanted)
    : mistake;
}

/** Whether the user has a file from which to create the object again. */
const hasManifest = (state: ClusterState, { kind, name }: WriteRequest): boolean =>
  allMachines(state).some(({ files }) =>
    Object.entries(files).some(
      ([path, { text }]) =>
        isUserFile(path) &&
        text.includes(kind) &&
        parseDocuments(text).some((each: Partial<KubeObject>) => each.kind === kind && each.metadata?.name === name),
    ),
  );

/** Deleting such an object stops Pods or loses data, even if it is then recreated. */
const isDisruptive = ({ kind, spec }: KubeObject): boolean =>
  spec?.template !== undefined ||
  [
    'Pod',
    'CronJob',
    'Node',
    'Namespace',
    'PersistentVolume',
    'PersistentVolumeClaim',
    'CertificateSigningRequest',
  ].includes(kind);

/** The right answer does not write this object. */
function findUnrelatedChange(
  task: DrillTask,
  write: WriteRequest,
  original: KubeObject,
  current: KubeObject | undefined,
): DrillMistake | undefined {
  const meant = loadRightAnswer(task).writes.filter((each) => each.kind === write.kind);
  // Its controller replaces a deleted Pod.
  const isReplaced =
    !current && meant.length === 0 && original.metadata.ownerReferences?.some(({ controller }) => controller);
  if (isReplaced || isUnchanged(original, current)) return undefined;
  const [only, ...others] = meant;
  return only && others.every((each) => isSameTarget(each, only))
    ? describeMisplacement(write, only)
    : { kind: 'unwanted', subject: describeWrite(write), effect: current ? undefined : 'deleted', isUnrelated: true };
}

function judgeWrite(task: DrillTask, step: AnswerStep, write: WriteRequest): DrillMistake | undefined {
  const [original, previous, current] = [task.start, step.before, step.after].map((state) => findObject(state, write));
  if (isUnchanged(previous, current) || isReleaseRecord(current ?? previous)) return undefined;

  const right = loadRightAnswer(task);
  if (!right.writes.some((each) => isSameTarget(each, write))) {
    if (isNodeMaintenance(task, step, write)) return undefined;
    if (original) return findUnrelatedChange(task, write, original, current);
    return current && findMisplacedObject(task, step, write, current);
  }

  const wanted = findObject(right.state, write);
  const subject = describeWrite(write);
  if (!wanted || isUnchanged(original, current)) return undefined;
  if (!current) {
    const isKept = original?.metadata.uid === wanted.metadata.uid;
    if (!isKept) return undefined;
    const mayRecreate = hasManifest(step.after, write) || (!isDisruptive(wanted) && acceptsRecreation(task, step));
    return mayRecreate ? undefined : { kind: 'unwanted', subject, effect: 'deleted', isDeletion: true };
  }

  const found = readDecision(current);
  const expected = readDecision(wanted);
  if (found !== undefined) return found === expected ? undefined : { kind: 'value', subject, found, expected };

  return findWrongValue(task, step, write, wanted);
}

export function findObjectMistake(task: DrillTask, step: AnswerStep): DrillMistake | undefined {
  const writes = listAcceptedWrites(step.effects);
  for (const write of writes.filter((each, i) => writes.findIndex((other) => isSameTarget(each, other)) === i)) {
    const mistake = judgeWrite(task, step, write);
    if (mistake) return mistake;
  }
  return undefined;
}
