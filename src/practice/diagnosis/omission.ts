// Finds the one item of a task that the user has left out, although all others are finished.

import { appendPath } from '../labs/checks/differences.ts';
import type { CheckSpec } from '../labs/checks/kind.ts';
import type { CheckTarget } from '../labs/checks/target.ts';
import { hasItems, protects } from '../labs/grade.ts';
import { type CheckResult, isCrossed, isQuickCheck, type Lab } from '../labs/index.ts';
import { listTaskItems, type TaskItem } from '../labs/items/text.ts';
import { listUserChanges } from './compare/index.ts';
import { toWritten } from './compare/objects.ts';
import { listPaths } from './compare/values.ts';
import { hidesFault } from './hidden.ts';
import { type GradedState, readsSubject } from './inputs.ts';
import { findUserChanges } from './readChanges.ts';
import { withInputs } from './trial.ts';
import type { Diagnosis } from './types.ts';

/** The checks that grade only this item, or else those that it shares. */
function listOwnChecks({ checks }: Lab, { number }: TaskItem): CheckSpec[] {
  const linked = checks.filter((check) => check.items?.includes(number) && !protects(check));
  const own = linked.filter(({ items }) => items?.length === 1);
  return own.length > 0 ? own : linked;
}

const listFields = (value: unknown): string[] => listPaths(value, []).map((path) => path.reduce(appendPath, ''));

type TargetedCheck = CheckSpec & Partial<CheckTarget>;

/** Whether another item is about the same object. */
const sharesTarget = ({ checks }: Lab, check: TargetedCheck, { number }: TaskItem): boolean =>
  check.resource !== undefined &&
  checks.some(
    ({ resource, name, items }: TargetedCheck) =>
      resource === check.resource && name === check.name && items?.some((n) => n !== number),
  );

/** Whether the check reads an object that the user has created, but only fields that it lacks or that have their defaults. */
function readsOnlyUnsetFields({ task, state }: GradedState, result: CheckResult, isUnfinished: boolean): boolean {
  const results = withInputs(task, state, [result]);
  const fields = results[0]?.inputs?.fields ?? [];
  const isParent = (field: string): boolean =>
    fields.some((other) => other.startsWith(`${field}.`) || other.startsWith(`${field}[`));

  // A container's name is read only to find the container.
  const leaves = fields.filter((field) => !isParent(field) && !/ontainers\[\d+\]\.name$/.test(field));
  const changes = listUserChanges(task, state).filter((change) => readsSubject({ task, state, results }, change));
  const created = changes.flatMap((change) => (change.type === 'object' && change.mine) || []);
  const written = created.flatMap((object) => listFields(toWritten(object)).map((field) => `${object.kind} ${field}`));
  const isUnset = (field: string): boolean => !written.includes(field) && !/ status\b/.test(field);
  return (
    created.length > 0 &&
    created.length === changes.length &&
    leaves.length > 0 &&
    (isUnfinished || leaves.every(isUnset))
  );
}

export function findOmittedItem(view: GradedState, diagnosis: Diagnosis | undefined): TaskItem | undefined {
  const { task, state, results } = view;
  const { lab } = task;
  const lacksOnlyAnswers = diagnosis?.lacksOnlyAnswers === true;
  if ((hidesFault(lab) && !lacksOnlyAnswers) || !hasItems(lab.checks) || !results.some(({ points }) => points > 0))
    return undefined;

  const failureOf = ({ id }: CheckSpec): CheckResult | undefined =>
    results.find((result) => result.id === id && isCrossed(result));
  const [item, ...others] = listTaskItems(lab.task).filter((one) => {
    const own = listOwnChecks(lab, one);
    const hasAllFailures = lab.checks.filter(failureOf).every(({ items }) => items?.includes(one.number));
    return hasAllFailures && own.length > 0 && own.every(failureOf);
  });
  if (!item || item.isWholeTask || others.length > 0) return undefined;
  // The right answer can depend on the user's other work, which its check then reads too.
  if (lacksOnlyAnswers) return item;

  const isUnfinished = diagnosis?.kind === 'unfinished';
  const changes = findUserChanges(task, state);
  const isUntouched = (check: CheckSpec): boolean => {
    const result = failureOf(check);
    if (!result) return false;
    if (changes.affects(result))
      return sharesTarget(lab, check, item) && readsOnlyUnsetFields(view, result, isUnfinished);
    // A check of behavior, such as a probe, does not read the objects that cause it.
    return isUnfinished || (isQuickCheck(check) && diagnosis?.command === undefined);
  };
  return listOwnChecks(lab, item).every(isUntouched) ? item : undefined;
}
