// Measures the total cost of the user's slips. A trial corrects them, and adds no work that the user has left undone.
import type { ClusterState } from '#cluster/index.ts';
import { scoreFindings } from '../../labs/grade.ts';
import type { CheckResult } from '../../labs/index.ts';
import { hasError, isPlainDryRun } from '../blame/attempts.ts';
import { findOtherNamespace } from '../blame/failures.ts';
import type { BlameContext } from '../blame/index.ts';
import { isMisplaced } from '../blame/misplaced.ts';
import { findOwnValue, hasTyped } from '../blame/writers.ts';
import {
  type Difference,
  isPart,
  isSameSubject,
  type PartDifference,
  pathOf,
  signatureOf,
} from '../compare/difference.ts';
import { listUserChanges } from '../compare/index.ts';
import { objectsOf, parseObjectId, toWritten } from '../compare/objects.ts';
import { applyValues, listScalars, valueAt } from '../compare/values.ts';
import { findFile } from '../files.ts';
import { omitDefaults } from '../repair/defaults.ts';
import { forkCluster, type RepeatedLine, repeatLines } from '../scripts.ts';
import { compareWith } from '../search/comparison.ts';
import { listReaders } from '../search/restarts.ts';
import { applyEdits, listFailures } from '../trial.ts';
import type { WorkStep } from '../types.ts';
import { asWholeValue } from '../words.ts';
import { statesCorrection, statesPlace } from './gaps.ts';
import { classifyPlace } from './slipKinds.ts';
import type { Statement } from './statement.ts';

/** In milliseconds. */
const settleTime = 10_000;

/** Returns the edit that puts the user's own object or file, as it is, in the place of `edit`. */
function moveContent(edit: Difference, actual: Difference): Difference {
  if (edit.type === 'file' && actual.type === 'file') return { ...edit, reference: actual.mine };
  if (edit.type !== 'object' || actual.type !== 'object' || !actual.mine) return edit;

  const { name, namespace } = parseObjectId(edit.subject);
  return { ...edit, reference: { ...actual.mine, metadata: { ...actual.mine.metadata, name, namespace } } };
}

/** Such as a kernel setting or a package that is on another host. */
const isOnOtherHost = (edit: Difference, own: Difference): boolean =>
  own.host !== edit.host &&
  own.type === edit.type &&
  own.subject === edit.subject &&
  pathOf(own).join() === pathOf(edit).join();

function listMoves({ task, work, comparison }: BlameContext, results: readonly CheckResult[]): Difference[] {
  const { differences, isPending } = comparison;
  const view = { task, state: work.state, results };
  const written = differences.filter((each) => !isPending(each) && each.type !== 'release');

  return differences.flatMap((edit) => {
    const actual = written.find(
      (own) =>
        (isMisplaced(task, edit, own) || (isPending(edit) && isOnOtherHost(edit, own))) &&
        classifyPlace(edit, own) !== undefined &&
        statesPlace(view, edit, own),
    );
    return actual ? [actual, moveContent(edit, actual)] : [];
  });
}

/** Returns the line that runs a step as it was meant. Another failure may have followed from a slip, so it is only repeated. */
function listRepetition({ task }: BlameContext, step: WorkStep): RepeatedLine[] {
  const { shell } = step;
  const line = step.line.replace(/ --dry-run(=\w+)?/g, '');
  const namespaces = findOtherNamespace(task, step);
  const hasWritten = step.effects?.writes.some(({ outcome }) => outcome === 'accepted');
  if (!namespaces) return isPlainDryRun(step) ? [{ line, shell }] : hasError(step) && !hasWritten ? [step] : [];

  const { found, wanted } = namespaces;
  const flag = new RegExp(`(?<= (-n[ =]?|--namespace[ =]))${asWholeValue(found)}`, 'g');
  return [{ line: step.line.replace(flag, wanted), shell, namespace: wanted }];
}

/** Whether the user has written the value of an edit. In a new object, it can also come from a generator or a default. */
function isOwnValue({ task, work }: BlameContext, state: ClusterState, edit: PartDifference): boolean {
  if (!work.steps.some((step) => hasTyped(step, findOwnValue(edit)))) return false;

  const object = objectsOf(task.start).has(edit.subject) ? undefined : toWritten(objectsOf(state).get(edit.subject));
  if (!object || edit.type !== 'field') return true;

  // The dry run needs a name that is free.
  const copy = { ...object, metadata: { ...object.metadata, name: `${object.metadata.name}-copy` } };
  const others = applyValues(copy, [{ ...edit, reference: undefined }]);
  return valueAt(omitDefaults(state, copy, others), edit.path) !== undefined;
}

/** The wrong values that the user has typed although the task states them, and the unwanted changes. */
function listCorrections(context: BlameContext, state: ClusterState, results: readonly CheckResult[]): Difference[] {
  const { task, work, comparison } = context;
  const { differences, isPending } =
    state === work.state ? comparison : compareWith(task, state, results, comparison.reference);
  const changes = new Set(listUserChanges(task, state).map(signatureOf));

  const isUnwanted = (edit: Difference): boolean =>
    changes.has(signatureOf(edit)) && (objectsOf(task.start).has(edit.subject) || !!findFile(task.start, edit));
  // A longer list would also add the entries that the user has left out.
  const isWrongValue = (edit: Difference): boolean =>
    isPart(edit) &&
    listScalars(edit.reference).length <= listScalars(edit.mine).length &&
    statesCorrection({ task, state, results }, edit) &&
    isOwnValue(context, state, edit);
  return differences.filter((edit) => !isPending(edit) && (isUnwanted(edit) || isWrongValue(edit)));
}

function applyWithRestarts(
  state: ClusterState,
  edits: readonly Difference[],
  lines: readonly RepeatedLine[] = [],
): ClusterState {
  if (edits.length + lines.length === 0) return state;

  const readers = edits.flatMap((edit) => listReaders(state, edit));
  const restarts = readers.filter((one, i) => readers.findIndex((other) => isSameSubject(one, other)) === i);
  const { cluster } = applyEdits(state, [...new Set(edits), ...restarts]);
  lines.forEach(repeatLines(cluster));
  cluster.advance(cluster.now + settleTime);
  return cluster.state;
}

/** No edit undoes a deletion, and a check of a host has itself found the complete work on the other host. */
const isLostToSlip = ({ kind, findings }: CheckResult): boolean =>
  findings.every(({ slip }) => slip === 'changed' || slip === 'anew' || (slip === 'machine' && kind === 'host'));

/** The trial does not correct these slips. They are charged with their limit, which would hide the gain of the others. */
const isLimitedBySlip = ({ findings }: CheckResult): boolean =>
  findings.some(({ slip, maxPoints }) => (slip === 'allowed' || slip === 'reboot') && maxPoints !== undefined);

/** `results` are those of all checks. Returns undefined if there is no sign of a slip. */
export function measureSlipGain(
  context: BlameContext,
  results: readonly CheckResult[],
  { slip, correction = {} }: Statement,
): number | undefined {
  const { task, work, attempts } = context;
  const open = results.filter(({ findings }) => findings.length > 0);
  if ((!slip || slip.kind === 'error') && !open.some(({ findings }) => findings.some((one) => one.slip)))
    return undefined;

  const { edits = [], lines = [], gain = 0 } = correction;
  const repeated = attempts.unresolved.flatMap((step) => listRepetition(context, step));
  const moved = applyWithRestarts(
    work.state,
    [...listMoves(context, open), ...edits],
    [...lines.map((line) => ({ line })), ...repeated],
  );
  const correct = (state: ClusterState): ClusterState =>
    applyWithRestarts(state, listCorrections(context, state, open));
  const once = correct(moved);
  // Recreating an object can itself leave something behind, such as a released volume.
  const corrected = once === moved ? once : correct(once);

  // A check can have passed only because the work was in another place, so all are graded.
  const failures = listFailures(task, forkCluster(corrected)).filter((one) => !isLostToSlip(one));
  const charged = failures.filter(isLimitedBySlip).map(({ id }) => id);
  const countPoints = (failed: readonly CheckResult[]): number =>
    scoreFindings(
      task.lab,
      failed.filter(({ id }) => !charged.includes(id)),
    ).points;
  return Math.max(gain, countPoints(failures) - countPoints(open));
}
