// Chooses the task of the test that a tutorial declares.
import { fnv32 } from '#lib/sim/index.ts';
import type { Syllabus, Tutorial } from '../../labs/index.ts';
import type { CourseUnit } from './course.ts';
import type { StudyModel } from './model.ts';
import type { TaskOutline } from './sources.ts';
import { listChoices } from './subjects.ts';
import { isTaught, listIncidentsOfFault, listTasksOfGoal } from './tests.ts';

/** Only this many tasks of a subject are compared with the syllabus. */
const maxBuiltTasks = 24;

/** A choice that a generator gains later is not listed, so it cannot enter the course unnoticed. */
export const hasOnlyTestChoices = ({ testChoices = [] }: Tutorial, { shape }: TaskOutline): boolean =>
  listChoices(shape).every((choice) => testChoices.includes(choice));

function listTasks(model: StudyModel, tutorial: Tutorial, name: string, seed: number): Iterable<TaskOutline> {
  const fault = /^incident\/(.+)/.exec(name)?.[1];
  const tasks = fault ? listIncidentsOfFault(model, fault, seed) : listTasksOfGoal(model, name, 2, seed);
  return tasks.filter((task) => hasOnlyTestChoices(tutorial, task)).take(maxBuiltTasks);
}

/**
 * The first new task of the tutorial's test, or else one that differs from a recent task in its names. The syllabus can
 * reject a task, because the application of an incident can have a kind that a later tutorial teaches.
 */
export function findUnitTest(
  model: StudyModel,
  { tutorial, at }: Pick<CourseUnit, 'tutorial' | 'at'>,
  syllabus: Syllabus,
  isFree: (task: TaskOutline) => boolean = () => true,
): TaskOutline | undefined {
  const seed = fnv32(`unit/${tutorial.id}/${at}`) % 1_000_000;
  const start = seed % tutorial.test.length;
  let recent: TaskOutline | undefined;

  for (const name of [...tutorial.test.slice(start), ...tutorial.test.slice(0, start)])
    for (const task of listTasks(model, tutorial, name, seed)) {
      const isRecent = model.history.isRecent(task, model.dayStart);
      if ((isRecent && recent) || !isFree(task) || !isTaught(model, task, syllabus)) continue;
      if (!isRecent) return task;
      recent = task;
    }
  return recent;
}
