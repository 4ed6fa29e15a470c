// The planned items of a day's list other than labs and rounds: tutorials, incidents and pages.
import type { Instant } from '#lib/sim/index.ts';
import {
  chooseIncidentSeed,
  type Drill,
  type ExamDomain,
  examMinutes,
  formatIncidentId,
  type IncidentOptions,
  incidentMinutes,
  type Lab,
  levelNameOf,
  parseIncidentId,
  Syllabus,
  type Tutorial,
} from '../../labs/index.ts';
import { finalDays } from './calendar.ts';
import type { LabRecommendation } from './labPicker.ts';
import type { Lesson } from './lessons.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { isFailure } from './results.ts';
import type { TaskOutline } from './sources.ts';
import { buildTask } from './sources.ts';
import { findUnseenIncident } from './tests.ts';
import { listAvailableTutorials, listBlockedTutorials } from './vimLessons.ts';

export interface PlanItem extends PlanExplanation {
  kind: 'tutorial' | 'drill' | 'lab' | 'incident' | 'test' | 'exam' | 'page';
  /** The argument of the command that opens the item. */
  id: string;
  title: string;
  minutes: number;
  /** The target time of a task that is planned with more minutes than that. */
  target?: number;
  /** The minutes that a finished exam allowed. Its `minutes` are those that it took. */
  timeLimit?: number;
  /** The minutes that a finished task took. */
  spent?: number;
  /** `done` and `failed` are today's results. The others are still to do. */
  reason: LabRecommendation['reason'] | 'test' | 'learn' | 'speed' | 'diagnose' | 'rehearse' | 'done' | 'failed';
  domain?: ExamDomain;
  /** Set if the item cannot count before this time. */
  opensAt?: Instant | 'tomorrow';
  /** The test was planned as a retest. Unlike its cause, this stays set when the item is done. */
  isRetest?: true;
  /** The item takes no time from the day, which is done without it. */
  optional?: true;
}

/** The duration that the user is shown. `minutes` includes an allowance for their pace, and only fills the day. */
export const targetOf = ({ target, minutes }: PlanItem): number => target ?? minutes;

export const isPending = ({ reason }: PlanItem): boolean => reason !== 'done' && reason !== 'failed';

/** Whether the day is not done without the item. */
export const isRequired = (item: PlanItem): boolean => isPending(item) && !item.optional;

/**
 * The unfinished tutorials that the user needs, in teaching order. A beginner needs all of them. A user with experience
 * gets one only as an offer. Otherwise, those with mostly unsolved skills remain.
 */
export function listNeededTutorials(model: StudyModel): Tutorial[] {
  const experience = model.progress.goal?.experience;
  if (experience && experience !== 'new') return [];
  const isUnsolved = (id: string): boolean => (model.skills.get(id)?.tasks ?? []).every(isFailure);
  return listAvailableTutorials(model.sources).filter(({ id, skills }) => {
    if (model.tutorialResults.some((result) => result.id === id)) return false;
    return experience === 'new' || skills.filter(isUnsolved).length > skills.length / 2;
  });
}

export const isTakingCourse = (model: StudyModel): boolean =>
  model.progress.goal?.experience === 'new' && listNeededTutorials(model).length > 0;

/** `count` includes the `skipped` tutorials, which the user has tested out of. */
export type TutorialCount = { count: number; skipped: number; total: number };

export function countTutorials({ sources, tutorialResults }: StudyModel): TutorialCount {
  const tutorials = listAvailableTutorials(sources);
  const results = tutorialResults.filter(({ id }) => tutorials.some((tutorial) => tutorial.id === id));
  const skipped = results.filter(({ isTestedOut }) => isTestedOut);
  return { count: results.length, skipped: skipped.length, total: tutorials.length };
}

/** The labs that the user had solved before today, also with the solution. */
function listSolvedLabs({ tasks, sources, dayStart }: StudyModel): Lab[] {
  const solved = tasks.filter(({ kind, points, at }) => kind === 'lab' && points === 100 && at < dayStart);
  return solved.flatMap(({ id }) => buildTask(sources, id) ?? []);
}

/** What a beginner had been taught before today: by the tutorials, and after them also by labs. Undefined for other users. */
export function findBeginnerSyllabus(model: StudyModel): Syllabus | undefined {
  const { progress, sources, tutorialResults, dayStart } = model;
  if (progress.goal?.experience !== 'new') return undefined;

  const finished = sources
    .tutorials()
    .filter(({ id }) => tutorialResults.some((one) => one.id === id && one.at < dayStart));
  // No task waits for a tutorial that the plan has passed over.
  const skipped = listBlockedTutorials(sources).filter(({ order }) => finished.some((one) => one.order > order));
  return new Syllabus([...finished, ...skipped], isTakingCourse(model) ? [] : listSolvedLabs(model));
}

export const planTutorial = ({ id, title, minutes, summary }: Tutorial): PlanItem => ({
  kind: 'tutorial',
  id,
  title,
  minutes,
  reason: 'learn',
  ...explain({ kind: 'tutorial', summary }),
});

export const estimateDrillMinutes = (drills: readonly Drill[]): number =>
  Math.ceil(sumOf(drills, ({ par }) => par) / 60);

const daysBetweenIncidents = 3;
const solvesBeforeIncidents = 3;

/** An incident with new faults, or else one whose faults the user has not met recently. */
function chooseIncident(model: StudyModel, options: IncidentOptions): TaskOutline | undefined {
  const unseen = findUnseenIncident(model, options);
  if (unseen) return unseen;

  const history = model.tasksIn('troubleshooting').map(({ id }) => id);
  const seed = chooseIncidentSeed(model.sources.incidents(), options, history);
  return model.findOutline(formatIncidentId({ ...options, seed }));
}

/** The incident that the user has opened for practice on an earlier day, and not solved yet. */
function findOpenIncident(model: StudyModel): TaskOutline | undefined {
  const { opened } = model.progress;
  if (!opened || opened.mode || opened.solvedAt !== undefined || !parseIncidentId(opened.lab)) return undefined;
  return (opened.startedAt ?? 0) < model.dayStart ? model.findOutline(opened.lab) : undefined;
}

/** The level follows the user's troubleshooting skills. The seed follows the day, so the incident stays the same all day. */
export function planIncident(model: StudyModel, maxMinutes: number): PlanItem | undefined {
  const tasks = model.tasksIn('troubleshooting');
  const open = findOpenIncident(model);
  const last = tasks.findLast(({ id, kind }) => kind !== 'test' && parseIncidentId(id));
  if (last && model.daysSince(last.at) < daysBetweenIncidents) return undefined;
  if (tasks.filter((task) => !isFailure(task)).length < solvesBeforeIncidents) return undefined;
  if (model.sources.incidents().faults.length === 0) return undefined;
  const skills = [...model.skills.values()].filter(({ domain }) => domain === 'troubleshooting');
  const strength = sumOf(skills, (skill) => skill.level) / skills.length;
  const highest = strength >= 0.85 ? 3 : strength >= 0.7 ? 2 : 1;
  const fits = (minutes: number): boolean => model.minutesFor(minutes) <= maxMinutes;

  for (const level of ([3, 2, 1] as const).filter((one) => one <= highest && fits(incidentMinutes[one]))) {
    // The list would otherwise have the twin of an incident that is open from an earlier day.
    const incident = open ?? chooseIncident(model, { level, seed: model.today });
    if (!incident || !fits(incident.minutes)) continue;

    const minutes = model.minutesFor(incident.minutes);
    return {
      kind: 'incident',
      id: incident.id,
      title: `Incident (${levelNameOf(incident.difficulty)} level)`,
      minutes,
      ...(minutes > incident.minutes && { target: incident.minutes }),
      reason: 'diagnose',
      ...explain({ kind: 'incident' }),
      domain: 'troubleshooting',
    };
  }
  return undefined;
}

export const pageMinutes = 3;

/** Early enough to change a booking, which is impossible in the last 24 hours. */
const checkInDays = 2;

/** The page is planned if it was never read, again when the last two weeks begin, and for its checklist for the check-in. */
export function planExamTechnique(model: StudyModel, daysLeft: number | null): PlanItem | undefined {
  const id = 'exam-technique';
  const readAt = model.progress.readPages?.[id];
  const isCheckIn = daysLeft !== null && daysLeft <= checkInDays;
  const days = isCheckIn ? checkInDays : finalDays;
  const isDue =
    readAt === undefined || (daysLeft !== null && daysLeft <= days && model.daysSince(readAt) + daysLeft > days);
  if (!isDue) return undefined;

  const page = model.sources.pages().find((one) => one.id === id);
  const explanation = explain({ kind: isCheckIn ? 'check-in' : 'exam-technique' });
  return page && { kind: 'page', id, title: page.title, minutes: pageMinutes, reason: 'rehearse', ...explanation };
}

export const planLesson = ({ tutorial, skill }: Lesson): PlanItem => ({
  ...planTutorial(tutorial),
  ...explain({ kind: 'offered-tutorial', ...nameSkill(skill) }),
  optional: true,
});

/** The time limit to request for a planned exam that is drawn, if it is not the default. */
export const findExamMinutes = ({
  id,
  minutes,
  cause,
}: Pick<PlanItem, 'id' | 'minutes' | 'cause'>): number | undefined =>
  cause.kind === 'mock-exam' && ['generated', 'random'].includes(id) && minutes < examMinutes ? minutes : undefined;
