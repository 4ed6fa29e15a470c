// The calendar up to the exam: dates, and whether the time is enough.
import type { Tutorial } from '../../labs/index.ts';
import { listCoreLabs } from './corePath.ts';
import { dayLength } from './memory.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { isFailure } from './results.ts';
import { isProven } from './skillStates.ts';
import { listUnmetGroups } from './standings.ts';

export const formatDay = (day: number): string => new Date(day * dayLength).toISOString().slice(0, 10);

/** Returns the day number of a YYYY-MM-DD date, or undefined if there is no such date. */
export function parseDay(date: string): number | undefined {
  const day = /^\d{4}-\d{2}-\d{2}$/.test(date) ? Date.parse(date) / dayLength : Number.NaN;
  return Number.isNaN(day) || formatDay(day) !== date ? undefined : day;
}

/** The day of the exam, unless none is set or it has passed. */
export function findExamDay({ progress, today }: StudyModel): number | undefined {
  const day = parseDay(progress.goal?.examDate ?? '');
  return day !== undefined && day >= today ? day : undefined;
}

/** The plan changes in this many days before the exam. */
export const finalDays = 14;

export interface TimeBudget {
  enough: boolean;
  /** Set in the final days if there is no time for the core path, but the plan still reaches every skill. */
  reachesEverySkill?: true;
  /** Set with `reachesEverySkill` if the user has not met every group of drills. */
  mayOmitDrills?: true;
  /** The number of labs on the core path that are not solved yet. */
  labs: number;
  /** The minutes for those labs, repetition, the remaining tutorials and tests. Mock exams have days of their own. */
  needed: number;
  available: number;
  /** The minutes per day that would be enough. */
  minutesPerDay: number;
}

/** Repetition and drills take a third of the time. */
const repetitionFactor = 1.5;
/** The typical target time of a test. */
const testMinutes = 6;

export function computeTimeBudget(
  model: StudyModel,
  tutorials: readonly Tutorial[],
  practiceDays: number,
  minutes: number,
): TimeBudget {
  const solved = new Set(model.tasks.filter((task) => !isFailure(task)).map(({ id }) => id));
  const core = listCoreLabs(model);
  const labs = model.sources.labs().filter(({ id }) => core.has(id) && !solved.has(id));
  const labMinutes = model.minutesFor(sumOf(labs, (lab) => lab.minutes));
  const unproven = [...model.skills.keys()].filter((id) => !isProven(model.progressOf(id)));
  const tests = model.minutesFor(unproven.length * testMinutes);
  const unmet = listUnmetGroups(model.sources, model.progress);
  const drillMinutes = sumOf(model.sources.drills(), ({ group, par }) => (unmet.has(group) ? par / 60 : 0));
  const practice = Math.max(labMinutes * repetitionFactor, labMinutes + drillMinutes);
  const needed = Math.round(practice + tests + sumOf(tutorials, (tutorial) => tutorial.minutes));
  const days = Math.max(1, practiceDays);
  const available = days * minutes;
  return { enough: needed <= available, labs: labs.length, needed, available, minutesPerDay: Math.ceil(needed / days) };
}

/** The new skills that a typical test or exam task has. */
const skillsPerTest = 1.5;

/** Whether tests and exam tasks of this many minutes cover the skills that the user has not met. */
export function coversNewSkills(model: StudyModel, minutes: number): boolean {
  const { length } = [...model.skills.values()].filter(({ tasks }) => tasks.length === 0);
  return model.minutesFor((length / skillsPerTest) * testMinutes) <= minutes;
}

export const needsTimeWarning = ({ enough, reachesEverySkill }: TimeBudget): boolean => !enough && !reachesEverySkill;
