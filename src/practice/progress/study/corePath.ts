// The core path: one lab for each skill that is not proven. It is derived from the content, so it follows added and removed labs.
import type { Lab } from '../../labs/index.ts';
import type { StudyModel } from './model.ts';
import { isProven } from './skillStates.ts';

/**
 * Prefers a lab that has the skill as its main one, is at exam level, and is in no mock exam, which it would spoil. The
 * labs of a reserved exam are never part of it, so the path does not change when they become available.
 */
export function listCoreLabs(model: StudyModel): Set<string> {
  const { sources } = model;
  const examCosts = new Map<string, number>();
  for (const [i, { tasks, reserved }] of sources.exams().entries())
    for (const { lab } of tasks) examCosts.set(lab, reserved ? Number.POSITIVE_INFINITY : i === 0 ? 8 : 3);
  const costOf = (lab: Lab, position: number): number =>
    (position === 0 ? 0 : 6) + (examCosts.get(lab.id) ?? 0) + (lab.difficulty === 2 ? 0 : 2) + lab.minutes / 10;
  const best = new Map<string, { id: string; cost: number }>();
  for (const lab of sources.labs())
    for (const [position, skill] of model.skillsOf(lab).entries()) {
      const cost = costOf(lab, position);
      if (cost < (best.get(skill)?.cost ?? Number.POSITIVE_INFINITY)) best.set(skill, { id: lab.id, cost });
    }
  return new Set([...best].flatMap(([skill, { id }]) => (isProven(model.progressOf(skill)) ? [] : id)));
}
