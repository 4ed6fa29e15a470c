// The one rule for a drill's accuracy and for "Not yet": did a command line write something that a right answer must
// undo or replace? Looking, a dry run, a refused request, a draft and a correct first half do not.
import type { WriteRequest } from '#lib/effects.ts';
import type { CheckSpec } from '../../../labs/checks/kind.ts';
import type { CheckTarget } from '../../../labs/checks/target.ts';
import { acceptsRecreation, describeMissingField } from './completion.ts';
import { findFileMistake, readText } from './fileMistakes.ts';
import { findHostMistake } from './hostMistakes.ts';
import { describeMisplacement, findObjectMistake } from './objectMistakes.ts';
import { listAcceptedWrites } from './steps.ts';
import { describeWrite, findObject, isSameTarget, isUnchanged } from './storedObjects.ts';
import { listFailedChecks, loadRightAnswer, runSolution } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillSlip, DrillTask } from './types.ts';

/** Such a check judges only the final state, because an answer can create a temporary object and delete it later. */
const forbidsLeftovers = ({ kind, name }: CheckSpec & Partial<CheckTarget>): boolean =>
  kind === 'absent' && name === undefined;

function findEffect({ before, after }: AnswerStep, write: WriteRequest): DrillMistake['effect'] {
  if (!findObject(after, write)) return 'deleted';
  return findObject(before, write) ? undefined : 'created';
}

/** A check that has passed so far protects something, or forbids it. */
function findViolation(task: DrillTask, step: AnswerStep, failedEarlier: readonly string[]): DrillMistake | undefined {
  const broken = task.lab.checks.filter(({ id }) => step.failed.includes(id) && !failedEarlier.includes(id));
  if (broken.every(forbidsLeftovers)) return undefined;

  const [write] = listAcceptedWrites(step.effects);
  if (!write) return { kind: 'unwanted', subject: step.files[0]?.path ?? '' };

  const subject = describeWrite(write);
  const right = loadRightAnswer(task);
  const hasDeletedTarget = !findObject(step.after, write) && right.writes.some((each) => isSameTarget(each, write));
  const effect = findEffect(step, write);
  if (!hasDeletedTarget) return { kind: 'unwanted', subject, effect };
  // The solution deletes it too, but with other options.
  if (!findObject(right.state, write)) return { kind: 'value', subject };
  return acceptsRecreation(task, step) ? undefined : { kind: 'unwanted', subject, effect, isDeletion: true };
}

/** Judges a line that has written something, and has not solved the drill. `previous` is the line before it. */
export function findMistake(
  task: DrillTask,
  step: AnswerStep,
  previous: AnswerStep | undefined,
): DrillMistake | undefined {
  const { failedAtStart } = loadRightAnswer(task);
  const failedBefore = previous?.failed ?? failedAtStart;
  const hasGained = failedBefore.some((id) => !step.failed.includes(id));
  const mistake =
    findObjectMistake(task, step) ??
    findFileMistake(task, step, hasGained) ??
    (hasGained ? undefined : findHostMistake(task, step));
  return mistake ?? findViolation(task, step, [...failedAtStart, ...failedBefore]);
}

/**
 * Judges the line that has solved the drill, which may also have changed an object next to the one that the checks name.
 * The solution runs only if it has, so that the next drill does not wait.
 */
export function findSurplusChange(task: DrillTask, { effects, before, after }: AnswerStep): DrillMistake | undefined {
  const targets: readonly (CheckSpec & Partial<CheckTarget>)[] = task.lab.checks;
  for (const write of listAcceptedWrites(effects)) {
    const alike = targets.filter(({ resource }) => resource === write.resource);
    const [meant] = alike;
    if (!meant || alike.some(({ name }) => name === undefined || name === write.name)) continue;
    const original = findObject(task.start, write);
    const current = findObject(after, write);
    if (!original || isUnchanged(original, current) || isUnchanged(findObject(before, write), current)) continue;
    if (loadRightAnswer(task).writes.some((each) => isSameTarget(each, write))) continue;
    return describeMisplacement(write, { ...write, name: meant.name });
  }
  return undefined;
}

/** If the line deletes a required object that the user created, the line that created it was no first half after all. */
export function findRetractedLine(
  task: DrillTask,
  step: AnswerStep,
  earlier: readonly AnswerStep[],
): DrillSlip | undefined {
  for (const write of listAcceptedWrites(step.effects).filter(({ verb }) => verb === 'delete')) {
    const creation = earlier.find(({ effects }) =>
      listAcceptedWrites(effects).some((each) => each.verb === 'create' && isSameTarget(each, write)),
    );
    const deleted =
      creation && !findObject(task.start, write) && !findObject(step.after, write) && findObject(step.before, write);
    const wanted = deleted && findObject(loadRightAnswer(task).state, write);
    if (wanted) return { line: creation.line, mistake: describeMissingField(task, write, deleted, wanted) };
  }
  return undefined;
}

/** Whether a wrong line has deleted something from the start of the drill, without which the solution fails. */
export function isUnsolvable(task: DrillTask, { effects, files, after }: AnswerStep): boolean {
  const hasDeleted =
    listAcceptedWrites(effects).some((write) => findObject(task.start, write) && !findObject(after, write)) ||
    files.some((file) => readText(task.start, file) !== undefined && readText(after, file) === undefined);
  return hasDeleted && listFailedChecks(task, runSolution(task, after).cluster).length > 0;
}
