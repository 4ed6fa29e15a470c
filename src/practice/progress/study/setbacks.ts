// What to practice after a setback: the tasks that lost points in an exam, and smaller steps after two failures.
import type { Instant } from '#lib/sim/index.ts';
import type { LabOutline } from '../../labs/index.ts';
import { addTaskPoints, roundToTenth } from '../examPoints.ts';
import { type ExamRecord, type TaskRecord, wasAttempted } from '../index.ts';
import { listExamTaskSlips } from '../mistakes.ts';
import type { StudyModel } from './model.ts';
import type { SkillResult, SkillStanding } from './practiceLevel.ts';
import { isFailure, isTestResult } from './results.ts';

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
 * The tasks that lost points, those with a mistake first, and then the most useful. A loss counts half if the task was
 * never opened, and down to half if its skills are otherwise strong.
 */
export function rankLostTasks(model: StudyModel, { tasks }: ExamRecord): LostTask[] {
  const priorityOf = ({ task, lab, lost }: LostTask): number =>
    lost * (task.opened ? 1 : 0.5) * (1 + model.needOf(model.skillsOf(lab)));
  return addTaskPoints(tasks)
    .flatMap((task) => {
      const lab = task.points < 100 && !task.withdrawn ? model.findSameTask(task.lab, task.outline) : undefined;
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

export interface StuckSkill {
  skill: SkillStanding;
  /** The lab of the second failure. */
  lab: LabOutline;
  /** The time of the second failure. */
  at: Instant;
  /** False once the user has done another exercise on the skill, or has spent a later day on other tasks. */
  needsSmallerStep: boolean;
}

const stuckDays = 3;

/** A solve that finishes a failed test or exam task follows its findings, so it does not end a run of failures. */
const omitRepairs = (results: readonly SkillResult[]): SkillResult[] =>
  results.filter(
    (result, i) =>
      result.kind !== 'lab' ||
      isFailure(result) ||
      !results.slice(0, i).some((one) => one.id === result.id && isTestResult(one) && isFailure(one)),
  );

/** The skill's last task, if it was a failure that followed another: the previous task, or the previous test. */
function findSecondFailure(model: StudyModel, skill: SkillStanding): SkillResult | undefined {
  // A test counts for the skill that lost its points, and so does the lab in which its task returns.
  const own = new Set(skill.tasks.filter(({ skills }) => skills[0] === skill.id).map(({ id }) => id));
  const [first, second] = omitRepairs(skill.tasks.filter(({ id }) => own.has(id))).slice(-2);
  if (!first || !second || !isFailure(second)) return undefined;

  return isFailure(first) || (isTestResult(second) && model.progressOf(skill.id).failedTests > 1) ? second : undefined;
}

/** The skills that have failed twice in a row, the second time recently. The latest failure comes first. */
export function findStuckSkills(model: StudyModel): StuckSkill[] {
  return [...model.skills.values()]
    .flatMap((skill) => {
      const failure = findSecondFailure(model, skill);
      const age = failure ? model.daysSince(failure.at) : stuckDays;
      const lab = failure && age < stuckDays ? model.findSameTask(failure.id) : undefined;
      if (!failure || !lab) return [];

      const hasMovedOn = model.tasks.some(({ at }) => model.daysSince(at) > 0 && model.daysSince(at) < age);
      const last = omitRepairs(skill.results).at(-1);
      const needsSmallerStep = last?.at === failure.at && last.kind === failure.kind && !hasMovedOn;
      return [{ skill, lab, needsSmallerStep, at: failure.at }];
    })
    .sort((a, b) => b.at - a.at);
}
