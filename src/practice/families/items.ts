// Links the checks and the mistakes of a generated task to its numbered items, and the checks to its skills.

import { protects } from '../labs/grade.ts';
import { listItemsOfCheck, sortBrokenItems } from '../labs/items/labels.ts';
import { linkHints } from '../labs/items/links.ts';
import { linkSymptoms } from '../labs/items/passages.ts';
import type { BrokenItem, Lab } from '../labs/lab.ts';
import type { TaskCheck } from './checks.ts';
import type { ScriptLabels, TaskContent, TaskScript } from './family.ts';
import { type GradedStep, type OptionalItems, presentItems, type TaskStep } from './text.ts';

export const isNamed = ({ id }: TaskCheck, names: readonly string[]): boolean =>
  names.some((name) => (name.endsWith('*') ? id.startsWith(name.slice(0, -1)) : id === name));

/** A step that names no checks gets all that no other step names, except the protective ones. */
export function linkSteps(steps: OptionalItems<TaskStep>, checks: OptionalItems<TaskCheck>): GradedStep[] {
  const named = presentItems(steps).flatMap((step) => (typeof step === 'string' ? [] : (step.checks ?? [])));
  const others = presentItems(checks).filter((check) => !isNamed(check, named));
  // A step that only asks to keep something has no other checks.
  const own = others.every(protects) ? others : others.filter((check) => !protects(check));
  const ids = own.map(({ id }) => id);
  return presentItems(steps).map((step) =>
    typeof step === 'string' ? { text: step, checks: ids } : { ...step, checks: step.checks ?? ids },
  );
}

/** A protective check that belongs to no step is a constraint. */
export function withItems(checks: readonly TaskCheck[], steps: OptionalItems<TaskStep>): TaskCheck[] {
  const linked = linkSteps(steps, checks);
  const itemsOf = (check: TaskCheck): readonly number[] =>
    check.items ?? linked.flatMap((step, i) => (isNamed(check, step.checks) ? i + 1 : []));

  return checks.map(({ needs = [], ...check }) => {
    const items = itemsOf(check);
    const needed = new Set(checks.filter((other) => isNamed(other, needs)).flatMap(itemsOf));
    const after = [...needed].filter((item) => !items.includes(item)).sort((a, b) => a - b);
    return { ...check, ...(items.length > 0 && { items }), ...(after.length > 0 && { after }) };
  });
}

const listItemsOf = (names: readonly string[], checks: readonly TaskCheck[]): number[] =>
  checks.filter((check) => isNamed(check, names)).flatMap(({ items = [] }) => items);

/** `checks` must have their items. */
export function linkTaskPassages(
  { task, symptoms }: Pick<TaskContent, 'task' | 'symptoms'>,
  checks: readonly TaskCheck[],
): Pick<Lab, 'passages' | 'symptoms'> {
  const passages = linkSteps(task.steps, checks).flatMap(({ passage = task.passage }, i) =>
    passage ? [[i + 1, passage] as const] : [],
  );
  const written = presentItems(symptoms).map(({ checks: names, ...help }) => ({
    ...help,
    ...(names && { items: listItemsOf(names, checks) }),
  }));

  return { passages: Object.fromEntries(passages), ...linkSymptoms(written, checks) };
}

/** A hint that names checks is about their whole items. `checks` must have their items. */
export function linkTaskHints(
  hints: TaskContent['hints'],
  checks: readonly TaskCheck[],
): Pick<Lab, 'hints' | 'hintChecks'> {
  return linkHints(
    presentItems(hints).map((hint) =>
      typeof hint === 'string' ? hint : { text: hint.text, items: listItemsOf(hint.checks, checks) },
    ),
    checks,
  );
}

/** Gives each mistake its entry in `labels`, or else its own label, or else `fallback`. */
export const withLabels = (
  scripts: OptionalItems<TaskScript>,
  labels: ScriptLabels = {},
  fallback: readonly string[] = [],
): TaskScript[] =>
  presentItems(scripts).map((each) => ({
    ...each,
    breaks: labels[each.name] ?? each.breaks ?? labels['*'] ?? fallback,
  }));

function resolveLabel(names: readonly string[], checks: readonly TaskCheck[]): BrokenItem[] {
  const isIndependent = (check: TaskCheck): boolean => !check.after && !protects(check);
  const failed = checks.filter((check) => isNamed(check, names) || (names.includes('all') && isIndependent(check)));
  return sortBrokenItems([...failed.flatMap(listItemsOfCheck), ...names.filter((name) => name === 'constraints')]);
}

/** Returns the task's mistakes with the items that they break. `checks` must have their items. */
export function linkMistakes(
  { task, wrong, breaks }: TaskContent,
  checks: readonly TaskCheck[],
): (TaskScript & { items: BrokenItem[] })[] {
  const steps = linkSteps(task.steps, checks);
  const all = withLabels(wrong, breaks, steps[0]?.checks).map((each) => ({
    ...each,
    items: resolveLabel(presentItems(each.breaks), checks),
  }));

  const used = all.filter(({ isSpare }) => !isSpare);
  const isUnproved = (item: BrokenItem): boolean => !used.some(({ items }) => items.includes(item));
  for (const each of all) if (steps.length > 1 && each.items.some(isUnproved)) used.push(each);
  return used;
}

/** A skill that has no check of its own in this task is tested by all of them. */
export function withSkills(
  checks: readonly TaskCheck[],
  skills: readonly string[],
  checksOfSkills: Readonly<Record<string, readonly string[]>> = {},
): TaskCheck[] {
  const isOwn = (check: TaskCheck, skill: string): boolean =>
    check.items !== undefined && isNamed(check, checksOfSkills[skill] ?? []);
  return checks.map((check) => {
    if (skills.length < 2 || !check.items) return check;
    const own = skills.filter((skill) => isOwn(check, skill) || !checks.some((other) => isOwn(other, skill)));
    return { ...check, skills: own.length > 0 ? own : skills.slice(0, 1) };
  });
}
