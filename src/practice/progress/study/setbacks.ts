// What to practice after a setback: the tasks that lost points in an exam, and the content for their skills.
import type { LabOutline } from '../../labs/index.ts';
import { addTaskPoints, roundToTenth } from '../examPoints.ts';
import { type ExamRecord, type TaskRecord, wasAttempted } from '../index.ts';
import { listExamTaskSlips } from '../mistakes.ts';
import type { StudyModel } from './model.ts';
import { isExamTaskRepaired } from './repairs.ts';

export interface LostTask {
  task: TaskRecord;
  lab: LabOutline;
  /** In exam points. */
  lost: number;
}

/** A proved slip comes before any other wrong answer, and that before a task without an answer. */
const rankByMistake = ({ task }: LostTask): number =>
  listExamTaskSlips(task).length > 0 ? 0 : task.changed && wasAttempted(task) ? 1 : 2;

/**
 * The lost tasks that are not repaired, those with a mistake first, and then the most useful. A loss counts half if the task was
 * never opened, and down to half if its skills are otherwise strong.
 */
export function rankLostTasks(model: StudyModel, exam: ExamRecord): LostTask[] {
  const priorityOf = ({ task, lab, lost }: LostTask): number =>
    lost * (task.opened ? 1 : 0.5) * (1 + model.needOf(model.skillsOf(lab)));
  return addTaskPoints(exam.tasks)
    .flatMap((task) => {
      const isLost = task.points < 100 && !task.withdrawn && !isExamTaskRepaired(model, exam, task);
      const lab = isLost ? model.findSameTask(task.lab, task.outline) : undefined;
      return lab ? [{ task, lab, lost: roundToTenth(task.weight - task.earned) }] : [];
    })
    .sort((a, b) => rankByMistake(a) - rankByMistake(b) || priorityOf(b) - priorityOf(a));
}

/** The drills or pages that share one of the skills. Those that match the earlier skills come first. */
export function rankBySkills<Item extends { skills?: readonly string[] }>(
  items: readonly Item[],
  skills: readonly string[],
): Item[] {
  const matchOf = (item: Item): number =>
    (item.skills ?? []).reduce(
      (sum, id, i) => sum + (skills.includes(id) ? 1 / (skills.indexOf(id) + 1) / (i + 1) : 0),
      0,
    );
  return items.filter((item) => matchOf(item) > 0).sort((a, b) => matchOf(b) - matchOf(a));
}
