// Whether the time until the exam is enough.
import type { Tutorial } from '../../labs/index.ts';
import { listCoreLabs } from './corePath.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { isFailure } from './results.ts';
import { isProven } from './skillStates.ts';
import { listUnmetGroups } from './standings.ts';

export interface TimeBudget {
  /** Whether `needed` is at most `available`. */
  enough: boolean;
  /** Set if the time is not enough, and the user has not met every group of drills. */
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

/** More than these minutes are no advice that a user can follow, and in these last days a daily time changes little. */
const advice = { maxMinutes: 240, lastDays: 3 };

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

  const enough = needed <= available;
  const budget = { enough, labs: labs.length, needed, available, minutesPerDay: Math.ceil(needed / days) };
  return { ...budget, ...(!enough && unmet.size > 0 && { mayOmitDrills: true }) };
}

/** The daily time that a text may recommend. Undefined if the time is enough. */
export function findAdvisedMinutes({
  time,
  daysLeft,
}: {
  time: TimeBudget | null;
  daysLeft: number | null;
}): number | undefined {
  if (!time || time.enough || (daysLeft ?? 0) <= advice.lastDays) return undefined;
  return time.minutesPerDay <= advice.maxMinutes ? time.minutesPerDay : undefined;
}
