// How fast the plan must introduce the unmet topics, and which skills it may not reach before the exam.
import type { Tutorial } from '../../labs/index.ts';
import { listCourseDays } from './course.ts';
import type { MockExam } from './mockExams.ts';
import type { StudyModel } from './model.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import { listMetSkills, listUnmetTopics, maxNewShare } from './unmet.ts';

/** The time until the exam. */
export interface TimeLeft {
  /** The days without a mock exam, including today. */
  practiceDays: number;
  mockExams: readonly MockExam[];
}

/** The plan aims to have met every topic this many days early, which leaves room for missed days and long tasks. */
const spareDays = 4;

/** The number of unmet topics that a day should introduce. In the last days, it is all of them. */
export const countDailyTopics = (unmet: number, practiceDays: number): number =>
  Math.ceil(unmet / Math.max(1, practiceDays - spareDays));

/**
 * Measured with simulated learners who lack most subjects, so they have only the reserved time and skip most exam tasks.
 * `lostMinutes` is the rest of a day's share in which no task fits. While all skills are new, `bonus` is the further topics
 * that a task meets, and `examShare` the time of an exam that meets new topics. Both shrink with the unmet topics.
 */
const pace = { taskMinutes: 7, lostMinutes: 2, bonus: 0.25, examShare: 1 / 8 };

function countReachableTopics(model: StudyModel, time: TimeLeft, minutes: number, unmet: number): number {
  const taskMinutes = (model.minutesFor(60) / 60) * pace.taskMinutes;
  const daily = Math.max(taskMinutes / 2, minutes * maxNewShare - pace.lostMinutes);
  const newShare = unmet / model.skills.size;
  const inExams = sumOf(time.mockExams, (exam) => exam.minutes) * pace.examShare * Math.min(1, newShare);
  return Math.floor(((time.practiceDays * daily + inExams) / taskMinutes) * (1 + pace.bonus * newShare));
}

/**
 * Returns a function that lists the skills that neither a task nor a tutorial may reach with some daily minutes. Today
 * counts as a whole day, so the forecast starts from the results before it.
 */
export function forecastUnreachedSkills(model: StudyModel, time: TimeLeft): (minutes: number) => SkillStanding[] {
  const met = listMetSkills(model);
  const isTaughtBy = (tutorials: readonly Pick<Tutorial, 'skills'>[], { id }: SkillStanding): boolean =>
    tutorials.some(({ skills }) => skills.includes(id));
  const isNew = (skill: SkillStanding): boolean => !met.has(skill.id) && !isTaughtBy(model.tutorialResults, skill);

  const earlier = model.tasks.filter(({ at }) => at < model.dayStart);
  const skills = listUnmetTopics(model, earlier).map(({ skill }) => skill);

  return (minutes) => {
    const course = listCourseDays(model, minutes).slice(0, time.practiceDays);
    const rest = skills.filter((skill) => !isTaughtBy(course.flat(), skill));
    const afterCourse = { ...time, practiceDays: time.practiceDays - course.length };
    // The skills that tutorials have taught also get tasks after the course.
    const reached = skills.slice(0, countReachableTopics(model, afterCourse, minutes, skills.length));
    return [...new Set(rest)].filter((skill) => isNew(skill) && !reached.includes(skill));
  };
}
