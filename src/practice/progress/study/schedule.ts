// Whether the time until the exam is enough.
import type { Tutorial } from '../../labs/index.ts';
import { dailyMinutesRange } from '../index.ts';
import { listCoreLabs } from './corePath.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { forecastUnreachedSkills, type TimeLeft } from './reach.ts';
import { isFailure } from './results.ts';
import { isProven } from './skillStates.ts';
import { listUnmetGroups } from './standings.ts';

export interface TimeBudget {
  enough: boolean;
  /** Set if there is no time for the core path, but the plan still reaches every skill. */
  reachesEverySkill?: true;
  /** Set if the time is not enough, and the user has not met every group of drills. */
  mayOmitDrills?: true;
  /** The skills that the plan may not reach, and the fewest minutes per day, if any, with which it would. */
  leftOut?: { skills: readonly { id: string; title: string }[]; minutesPerDay: number | null };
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
/** A daily time that is proposed is a multiple of this. */
const minutesStep = 5;

function findLeftOut(model: StudyModel, time: TimeLeft, minutes: number): TimeBudget['leftOut'] {
  const findUnreached = forecastUnreachedSkills(model, time);
  const skills = findUnreached(minutes).map(({ id, title }) => ({ id, title }));
  if (skills.length === 0) return undefined;

  for (
    let more = (Math.floor(minutes / minutesStep) + 1) * minutesStep;
    more <= dailyMinutesRange.maximum;
    more += minutesStep
  )
    if (findUnreached(more).length === 0) return { skills, minutesPerDay: more };
  return { skills, minutesPerDay: null };
}

export function computeTimeBudget(
  model: StudyModel,
  tutorials: readonly Tutorial[],
  time: TimeLeft,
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
  const days = Math.max(1, time.practiceDays);
  const available = days * minutes;

  const leftOut = findLeftOut(model, time, minutes);
  const enough = needed <= available && !leftOut;
  const minutesPerDay = Math.max(Math.ceil(needed / days), leftOut?.minutesPerDay ?? 0);
  const budget = { enough, labs: labs.length, needed, available, minutesPerDay };
  if (enough) return budget;
  return {
    ...budget,
    ...(leftOut ? { leftOut } : { reachesEverySkill: true }),
    ...(unmet.size > 0 && { mayOmitDrills: true }),
  };
}
