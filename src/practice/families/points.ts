// Turns the relative weights of a generated task's checks into points that follow the work.
import { toPercentages } from '../labs/exams/random.ts';
import { protects } from '../labs/grade.ts';
import type { SettingCondition, TaskCheck } from './checks.ts';
import type { MinimumPoints } from './family.ts';
import { isNamed } from './items.ts';

/** An answer that fails all of these checks stays below the pass mark of 66. */
export const requireToPass = (...checks: string[]): MinimumPoints => ({ checks, points: 35 });

/** The `maxPoints` of a constraint without which an answer achieves nothing. */
export const defeatedPoints = 45;

/** The protective checks are all paid as soon as one other check passes. */
const maxProtectiveShare = 0.25;

const sumWeights = (checks: readonly TaskCheck[]): number => checks.reduce((sum, { weight }) => sum + weight, 0);

function scaleWeights(checks: readonly TaskCheck[], total: number): TaskCheck[] {
  const points = toPercentages(
    checks.map(({ weight }) => weight),
    total,
  );
  return checks.map((check, i) => ({ ...check, weight: points[i] ?? 0 }));
}

const listSettings = (check: TaskCheck): SettingCondition[] =>
  ('conditions' in check ? (check.conditions ?? []) : []).filter((each): each is SettingCondition => 'setting' in each);

/** With only one thing to achieve, the protective checks cannot reward a partial answer. */
function limitProtectiveWeights(checks: readonly TaskCheck[]): readonly TaskCheck[] {
  const goals = checks.filter((check) => !protects(check));
  const allowed = (sumWeights(goals) * maxProtectiveShare) / (1 - maxProtectiveShare);
  const factor = allowed / sumWeights(checks.filter(protects));
  if (factor >= 1 || goals.flatMap(splitSettings).length < 2) return checks;

  return checks.map((check) => (protects(check) ? { ...check, weight: check.weight * factor } : check));
}

/** No item passes a task by itself if others need work too. */
function requireSeveralItems(checks: readonly TaskCheck[]): MinimumPoints[] {
  const goals = checks.filter((check) => !protects(check));
  return [...new Set(goals.flatMap(({ items = [] }) => items))].map((item) =>
    requireToPass(...goals.filter(({ items }) => !items?.includes(item)).map(({ id }) => id)),
  );
}

/** Raises the first group that has too few points, and distributes the rest among the other checks. */
function distributePoints(
  checks: readonly TaskCheck[],
  total: number,
  minimums: readonly MinimumPoints[],
): TaskCheck[] {
  const scaled = scaleWeights(checks, total);

  for (const minimum of minimums) {
    const isMember = (check: TaskCheck): boolean => isNamed(check, minimum.checks);
    if (!checks.some(isMember) || sumWeights(scaled.filter(isMember)) >= minimum.points) continue;

    const raised = scaleWeights(checks.filter(isMember), minimum.points);
    const remaining = minimums.map((other) => ({
      ...other,
      points: other.points - sumWeights(raised.filter((check) => isNamed(check, other.checks))),
    }));
    const others = checks.filter((check) => !isMember(check));
    return [...raised, ...distributePoints(others, total - minimum.points, remaining)];
  }

  return scaled;
}

/** The conditions that are no settings keep the check's ID and half of its points. Without any, the first setting has the ID. */
function splitSettings(check: TaskCheck): TaskCheck[] {
  const settings = listSettings(check);
  if (settings.length === 0 || !('conditions' in check)) return [check];

  const common = (check.conditions ?? []).filter((each) => !('setting' in each));
  const parts = [...new Map(settings.map(({ setting }) => [setting.id, setting.title]))].map(([id, title], i) => ({
    ...check,
    id: i === 0 && common.length === 0 ? check.id : `${check.id}-${id}`,
    title,
    weight: 1,
    conditions: settings.flatMap(({ setting, ...condition }) => (setting.id === id ? condition : [])),
  }));

  const main = common.length > 0 ? [{ ...check, weight: parts.length, conditions: common }] : [];
  return scaleWeights([...main, ...parts], check.weight);
}

/** `checks` must have their items. The weights of the result add up to 100. */
export function assignPoints(checks: readonly TaskCheck[], minimums = requireSeveralItems(checks)): TaskCheck[] {
  const weighted = distributePoints(limitProtectiveWeights(checks), 100, minimums);
  return checks.flatMap(({ id }) => weighted.filter((check) => check.id === id)).flatMap(splitSettings);
}
