// Decides whether a generated task has the items on which another task of its goal has lost points.
import { fnv32 } from '#lib/sim/index.ts';
import { parseGeneratedId } from '../../families/id.ts';
import { buildTask, outlineDrawnTask, type TaskOutline } from './sources.ts';
import { listChoices } from './subjects.ts';
import type { TaskResult, TaskTimeline } from './timeline.ts';

/** The number of seeds among which a retest is chosen. */
export const retestSeeds = 8000;

/** The seeds follow the lost result, so that a retest stays the same task until it is taken. */
export const findRetestSeed = (subject: string, { at }: TaskResult): number => fnv32(`${subject}/${at}`) % 1_000_000;

/** A choice that has a check of its own shares its name: `spec.minReadySeconds` has the check `min-ready-seconds`. */
function isCheckOfChoice(check: string, choice: string): boolean {
  const name = choice.replace(/.*\./, '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return `-${check}-`.includes(`-${name}-`);
}

/** The IDs of the checks of the lost task's items, if its ID still draws it. Without a record of the lost ones, all count as lost. */
export function splitChecks(model: TaskTimeline, result: TaskResult): Record<'lost' | 'passed', string[]> {
  const lab = model.findSameTask(result.id, result.lab) && buildTask(model.sources, result.id);
  const ids = lab?.checks.filter(({ items }) => items?.length).map(({ id }) => id) ?? [];
  const lost = [...(result.lostChecks ?? ids)];
  return { lost, passed: ids.filter((id) => !lost.includes(id)) };
}

/** What the ID draws today, unless that is another task than the one with this shape. */
function redrawOutline(
  model: TaskTimeline,
  id: string,
  { shape }: Pick<TaskOutline, 'shape'>,
): TaskOutline | undefined {
  const outline = shape === undefined ? undefined : outlineDrawnTask(model.sources, id);
  return outline?.shape === shape ? outline : undefined;
}

function listNewCauses(model: TaskTimeline, result: TaskResult, task: TaskOutline): string[] {
  const causes = redrawOutline(model, task.id, task)?.causes ?? [];
  return causes.filter((cause) => !listChoices(result.lab.shape).includes(cause));
}

/** Whether the user could solve `task` by remembering the causes or the values of the lost task. */
export function repeatsAnswer(model: TaskTimeline, result: TaskResult, task: TaskOutline): boolean {
  const { causes, answer } = redrawOutline(model, result.id, result.lab) ?? {};
  if (causes) return listNewCauses(model, result, task).length === 0;
  return answer !== undefined && answer === task.answer;
}

/**
 * The choices of the lost task that `task` lacks. Any choice can shape a lost item, unless its own checks have all
 * passed. Each new cause stands in for a lost one.
 */
export function listMissingChoices(model: TaskTimeline, result: TaskResult, task: TaskOutline): string[] {
  const hasCheck = (checks: readonly string[], choice: string): boolean =>
    checks.some((check) => isCheckOfChoice(check, choice));
  const { lostChecks } = result;

  // Building the lost task is slow, so that is the last condition.
  const missing = listChoices(result.lab.shape)
    .filter((choice) => !listChoices(task.shape).includes(choice))
    .filter(
      (choice) => !lostChecks || hasCheck(lostChecks, choice) || !hasCheck(splitChecks(model, result).passed, choice),
    );
  if (missing.length === 0) return [];

  const lostCauses = redrawOutline(model, result.id, result.lab)?.causes ?? [];
  const replaced = missing
    .filter((choice) => lostCauses.includes(choice))
    .slice(0, listNewCauses(model, result, task).length);
  return missing.filter((choice) => !replaced.includes(choice));
}

/** Whether the task, which has the subject, can be the retest. The plan's own choice can, even if no task has all items. */
export function hasLostItems(model: TaskTimeline, subject: string, result: TaskResult, task: TaskOutline): boolean {
  const offset = (parseGeneratedId(task.id)?.seed ?? -1) - findRetestSeed(subject, result);
  const isPlanned = offset >= 0 && offset < retestSeeds && task.difficulty === result.lab.difficulty;
  return isPlanned || listMissingChoices(model, result, task).length === 0;
}
