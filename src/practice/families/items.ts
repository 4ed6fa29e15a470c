// Links the checks of a generated task to its numbered items and to its skills.
import { protects } from '../labs/grade.ts';
import type { TaskCheck } from './checks.ts';
import { type GradedStep, type OptionalItems, presentItems, type TaskStep } from './text.ts';

const isNamed = ({ id }: TaskCheck, names: readonly string[]): boolean =>
  names.some((name) => (name.endsWith('*') ? id.startsWith(name.slice(0, -1)) : id === name));

/** A step that names no checks gets all that no other step names, except the protective ones. */
export function linkSteps(steps: OptionalItems<TaskStep>, checks: OptionalItems<TaskCheck>): GradedStep[] {
  const named = presentItems(steps).flatMap((step) => (typeof step === 'string' ? [] : step.checks));
  const others = presentItems(checks).filter((check) => !isNamed(check, named));
  // A step that only asks to keep something has no other checks.
  const own = others.every(protects) ? others : others.filter((check) => !protects(check));
  return presentItems(steps).map((text) =>
    typeof text === 'string' ? { text, checks: own.map(({ id }) => id) } : text,
  );
}

/** A check that belongs to no step is a constraint if it protects. Otherwise, it tests the result of all steps. */
export function withItems(checks: readonly TaskCheck[], steps: OptionalItems<TaskStep>): TaskCheck[] {
  const linked = linkSteps(steps, checks);
  return checks.map((check) => {
    const items = linked.flatMap((step, i) => (isNamed(check, step.checks) ? i + 1 : []));
    if (check.items) return check;
    if (items.length > 0) return { ...check, items };
    return protects(check) ? check : { ...check, items: linked.map((_, i) => i + 1) };
  });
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
