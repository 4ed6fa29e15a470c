// The links from a task's checks and hints to its items, and from its checks to its skills.
import type { CheckSpec } from '../checks/kind.ts';
import { hasItems, protects } from '../grade.ts';
import type { Lab } from '../lab.ts';
import { type CheckResult, isCrossed, type LabScore } from '../score.ts';
import type { SchemaValuePath, SchemaViolation } from '../validate.ts';
import { listTaskItems } from './text.ts';

/** A hint as in lab.yaml. */
type WrittenHint = string | { items: readonly number[]; text: string };

type LinkedTask = Pick<Lab, 'task' | 'checks' | 'skills' | 'statedItems' | 'ungradedItems'> & {
  hints?: readonly WrittenHint[];
};

const itemsOfHint = (hint: WrittenHint): readonly number[] => (typeof hint === 'string' ? [] : hint.items);

/** Separates the texts of the hints from the checks of their items. */
export function linkHints(
  hints: readonly WrittenHint[],
  checks: readonly CheckSpec[],
): Pick<Lab, 'hints' | 'hintChecks'> {
  const hintChecks = hints.map((hint) =>
    checks.filter(({ items }) => items?.some((item) => itemsOfHint(hint).includes(item))).map(({ id }) => id),
  );

  return {
    hints: hints.map((hint) => (typeof hint === 'string' ? hint : hint.text)),
    ...(hintChecks.flat().length > 0 && { hintChecks }),
  };
}

/** By default, the check of an item tests all skills of its task, and a constraint only the main one. */
export const skillsOfCheck = ({ skills = [] }: Pick<Lab, 'skills'>, check: CheckSpec): readonly string[] =>
  check.skills ?? (check.items?.length ? skills : skills.slice(0, 1));

/** Reports the links to items and skills that the task does not have. */
export function validateItems(lab: LinkedTask): SchemaViolation[] {
  const { task, checks, skills = [], statedItems, ungradedItems, hints = [] } = lab;
  const { length } = listTaskItems(task);
  const graded = checks.flatMap(({ items = [] }) => items);
  const validateNumbers = (numbers: readonly number[] = [], path: SchemaValuePath): SchemaViolation[] =>
    numbers.flatMap((n, i) => (n > length ? { path: [...path, i], message: `the task has no item ${n}` } : []));
  return [
    ...validateNumbers(statedItems, ['statedItems']),
    ...validateNumbers(ungradedItems, ['ungradedItems']),
    ...hints.flatMap((hint, i) => validateNumbers(itemsOfHint(hint), ['hints', i, 'items'])),
    ...checks.flatMap((check, i) => [
      ...validateNumbers(check.items, ['checks', i, 'items']),
      ...validateNumbers(check.after, ['checks', i, 'after']),
      ...(check.after ?? []).flatMap((n, at) =>
        n > length || (graded.includes(n) && !check.items?.includes(n))
          ? []
          : { path: ['checks', i, 'after', at], message: 'must be another item that has a check' },
      ),
      ...(check.skills ?? []).flatMap((id, at) =>
        skills.includes(id) ? [] : { path: ['checks', i, 'skills', at], message: `the lab has no skill "${id}"` },
      ),
    ]),
  ];
}

/** Reports the hints that no check can skip. If any check has `items`, also the checks and the items that lack each other. */
export function findUnlinkedItems({ task, checks, ungradedItems = [], hints = [] }: LinkedTask): SchemaViolation[] {
  const graded = checks.flatMap(({ items = [] }) => items);
  const unlinkedHints = hints.flatMap((hint, i) =>
    typeof hint === 'string' || hint.items.some((item) => graded.includes(item))
      ? []
      : { path: ['hints', i, 'items'], message: 'no check has these items, so the hint is never skipped' },
  );
  if (!checks.some(({ items }) => items)) return unlinkedHints;

  const linked = [...ungradedItems, ...graded];
  return [
    ...unlinkedHints,
    ...checks.flatMap((check, i) =>
      check.items || protects(check) ? [] : { path: ['checks', i], message: 'items is missing; a constraint has []' },
    ),
    ...listTaskItems(task)
      .filter(({ number }) => !linked.includes(number))
      .map(({ number }) => ({ path: ['task'], message: `item ${number} has no check, and is not in ungradedItems` })),
  ];
}

/** The fields of a saved result that say which skills have lost its points. Empty if that is unknown. */
export function describeLostSkills(
  lab: Lab,
  { passed, results }: LabScore,
): { lostSkills?: string[]; untestedSkills?: string[] } {
  const { skills, checks } = lab;
  if (passed || !skills || !hasItems(checks)) return {};

  const listSkillsWithout = (isCleared: (result: CheckResult) => boolean): string[] => {
    const others = checks.filter(({ id }) => results.some((result) => result.id === id && !isCleared(result)));
    return skills.filter((skill) => others.some((check) => skillsOfCheck(lab, check).includes(skill)));
  };
  const lostSkills = listSkillsWithout((result) => !isCrossed(result));
  const untestedSkills = listSkillsWithout((result) => result.passed).filter((skill) => !lostSkills.includes(skill));

  return { lostSkills, ...(untestedSkills.length > 0 && { untestedSkills }) };
}
