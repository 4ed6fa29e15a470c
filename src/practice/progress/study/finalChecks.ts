// When the plan offers a final check, and which task suits the user.
import { rankFinalCheckTasks } from '../../families/finalChecks/cases.ts';
import { type TaskRecord, type UserProgress, wasAttempted } from '../index.ts';
import { maxBy } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import type { PlanItem } from './planItems.ts';
import { explain } from './reasons.ts';
import type { TaskOutline } from './sources.ts';

/** All final checks have the same target time, so that it is no clue. */
export const finalCheckItem = { kind: 'drill', id: 'final-check', title: 'Final check', minutes: 3 } as const;

const recentCount = 10;
/** A task with other skills than this many of the latest is preferred even to one whose skills were practiced. */
const variedCount = 5;
const daysAfterExam = 7;

/** The plan offers final checks once the user has practiced the skills of this many tasks. */
const minPracticedTasks = 20;

/** How many of the latest final checks earned full points. */
export function countRecentFinalChecks({ finalChecks = [] }: UserProgress): { right: number; of: number } {
  const recent = finalChecks.filter(({ withdrawn }) => !withdrawn).slice(-recentCount);
  return { right: recent.filter(({ points }) => points === 100).length, of: recent.length };
}

const listTasks = (model: StudyModel, seed = 0): TaskOutline[] =>
  rankFinalCheckTasks(seed).flatMap((id) => model.findOutline(id) ?? []);

const isPracticed = (model: StudyModel, skill: string): boolean => model.progressOf(skill).nextStep !== 'tutorial';

/** Marking a task as answered is optional, so one that was changed and not flagged is finished too. */
const isFinished = ({ answered, changed, flagged }: TaskRecord): boolean => answered || (changed === true && !flagged);

/** The finished answers that lost points in a recent exam, unless a final check has followed it. */
function listExamSlips(model: StudyModel): TaskRecord[] {
  const exam = model.pastExams.at(-1);
  if (!exam || model.daysSince(exam.at) > daysAfterExam) return [];
  if (model.progress.finalChecks?.some(({ startedAt }) => startedAt >= exam.at)) return [];
  return exam.tasks.filter((task) => wasAttempted(task) && isFinished(task) && task.points < 100 && !task.withdrawn);
}

export const planFinalCheckAfterExam = (model: StudyModel): PlanItem | undefined =>
  listExamSlips(model).length > 0
    ? { ...finalCheckItem, reason: 'speed', ...explain({ kind: 'exam-slips' }) }
    : undefined;

export function planFinalCheck(model: StudyModel): PlanItem | undefined {
  const item = { ...finalCheckItem, reason: 'speed' } as const;
  const practiced = listTasks(model).filter(({ skills = [] }) => skills.every((id) => isPracticed(model, id)));
  return practiced.length >= minPracticedTasks ? { ...item, ...explain({ kind: 'final-check' }) } : undefined;
}

/** `planned` are the tasks that the user is about to get, whose answers a final check must not show. */
export function chooseFinalCheckTask(model: StudyModel, seed: number, planned: readonly string[]): string | undefined {
  const plannedShapes = planned.map((id) => model.findOutline(id)?.shape);
  const lostSkills = listExamSlips(model).flatMap(
    ({ outline, lab }) => (outline ?? model.findOutline(lab))?.skills ?? [],
  );
  const earlier = model.progress.finalChecks ?? [];
  const listRecentSkills = (count: number): string[] =>
    earlier.slice(-count).flatMap(({ outline, lab }) => (outline ?? model.findOutline(lab))?.skills ?? []);
  const latestSkills = listRecentSkills(variedCount);
  const recentSkills = listRecentSkills(recentCount);
  const todaysTitles = model.tasks.filter((task) => model.wasDoneToday(task)).map(({ lab }) => lab.title);
  const rate = ({ id, title, shape, skills = [] }: TaskOutline): number => {
    const [main = ''] = skills;
    // Each preference outweighs all later ones.
    return [
      !plannedShapes.includes(shape),
      !todaysTitles.includes(title),
      !earlier.slice(-recentCount).some(({ lab }) => lab === id),
      lostSkills.includes(main),
      !latestSkills.includes(main),
      skills.every((skill) => isPracticed(model, skill)),
      isPracticed(model, main),
      !skills.some((skill) => recentSkills.includes(skill)),
      !earlier.some(({ lab }) => lab === id),
    ].reduce((sum, holds) => 2 * sum + Number(holds), 0);
  };
  return maxBy(listTasks(model, seed), rate)?.id;
}
