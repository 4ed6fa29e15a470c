// The planned items of a day's list other than labs: tutorials, drills, incidents and smaller steps.
import {
  chooseIncidentSeed,
  type Drill,
  type DrillGroup,
  drillGroups,
  type ExamDomain,
  examMinutes,
  formatIncidentId,
  incidentMinutes,
  parseIncidentId,
  Syllabus,
  type Tutorial,
  worksOffline,
} from '../../labs/index.ts';
import { type LabRecommendation, maxBy } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { isFailure } from './results.ts';
import { finalDays } from './schedule.ts';
import { rankBySkills, type StuckSkill } from './setbacks.ts';
import { findSprintRecord, isSprintDrill, listSprints, sprintRound } from './sprints.ts';
import { computeDrillStanding, groupRunsByDrill } from './standings.ts';
import { findUnseenIncident } from './tests.ts';
import { listAvailableDrills, listAvailableTutorials, listBlockedTutorials } from './vimLessons.ts';

export interface PlanItem extends PlanExplanation {
  kind: 'tutorial' | 'drill' | 'lab' | 'incident' | 'test' | 'exam' | 'page';
  /** The argument of the command that opens the item. */
  id: string;
  title: string;
  minutes: number;
  /** The target time of a task that is planned with more minutes than that. */
  target?: number;
  /** The minutes that a finished task took. */
  spent?: number;
  /** `done` and `failed` are today's results. The others are still to do. */
  reason: LabRecommendation['reason'] | 'test' | 'learn' | 'speed' | 'diagnose' | 'rehearse' | 'done' | 'failed';
  domain?: ExamDomain;
}

/** The duration that the user is shown. `minutes` includes an allowance for their pace, and only fills the day. */
export const targetOf = ({ target, minutes }: PlanItem): number => target ?? minutes;

export const isPending = ({ reason }: PlanItem): boolean => reason !== 'done' && reason !== 'failed';

/**
 * The unfinished tutorials that the user needs, in teaching order. A beginner needs all of them. A user with some
 * experience needs those with a skill that they have tried but never solved, and one whose exam is soon needs none.
 * Otherwise, those with mostly unsolved skills remain.
 */
export function listNeededTutorials(model: StudyModel): Tutorial[] {
  const experience = model.progress.goal?.experience;
  if (experience === 'exam-soon') return [];
  const isUnsolved = (id: string): boolean => (model.skills.get(id)?.tasks ?? []).every(isFailure);
  const isFailed = (id: string): boolean => Boolean(model.skills.get(id)?.tasks.length) && isUnsolved(id);
  return listAvailableTutorials(model.sources).filter(({ id, skills }) => {
    if (model.tutorialResults.some((result) => result.id === id)) return false;
    if (experience) return experience === 'new' || skills.some(isFailed);
    return skills.filter(isUnsolved).length > skills.length / 2;
  });
}

/** What the tutorials had taught a beginner before today. Undefined for a user who is not taking all tutorials. */
export function findBeginnerSyllabus(model: StudyModel): Syllabus | undefined {
  const { progress, sources, tutorialResults, dayStart } = model;
  if (progress.goal?.experience !== 'new' || listNeededTutorials(model).length === 0) return undefined;
  const finished = sources
    .tutorials()
    .filter(({ id }) => tutorialResults.some((one) => one.id === id && one.at < dayStart));
  // No task waits for a tutorial that the plan has passed over.
  const skipped = listBlockedTutorials(sources).filter(({ order }) => finished.some((one) => one.order > order));
  return new Syllabus([...finished, ...skipped]);
}

export const planTutorial = ({ id, title, minutes, summary }: Tutorial): PlanItem => ({
  kind: 'tutorial',
  id,
  title,
  minutes,
  reason: 'learn',
  ...explain({ kind: 'tutorial', summary }),
});

const estimateDrillMinutes = (drills: readonly Drill[]): number => Math.ceil(sumOf(drills, ({ par }) => par) / 60);

/** The drills of the last of these tutorials that has some which the user has never solved. */
export function planTutorialDrills(model: StudyModel, tutorials: readonly Tutorial[]): PlanItem | undefined {
  const isNew = (id: string): boolean => !model.progress.drills.some(({ drill, done }) => drill === id && done);
  const blocked = listBlockedTutorials(model.sources);
  const tutorial = tutorials.findLast((one) => !blocked.includes(one) && one.drills.some(isNew));
  if (!tutorial) return undefined;
  const minutes = estimateDrillMinutes(model.sources.drills().filter(({ id }) => tutorial.drills.includes(id)));
  return {
    kind: 'drill',
    id: `tutorial-${tutorial.id}`,
    title: tutorial.title,
    minutes,
    reason: 'speed',
    ...explain({ kind: 'new-drills' }),
  };
}

/** A lookup drill that the user did not finish returns after this many days. */
const lookupPause = 7;

/** On every other day, one unsolved drill on kubernetes.io, for a skill that the user has met. */
export function planLookupDrill(model: StudyModel): PlanItem | undefined {
  const lookups = model.sources.drills().filter((drill) => !worksOffline(drill));
  const runs = model.progress.drills.filter((run) => lookups.some(({ id }) => id === run.drill));
  if (model.sources.day(model.now) % 2 === 1) return undefined;
  const open = lookups.filter(
    ({ id, skills }) =>
      !runs.some((run) => run.drill === id && (run.done || model.daysSince(run.at) < lookupPause)) &&
      skills.some((skill) => model.skills.get(skill)?.results.length),
  );
  const first = open.filter(({ id, onlyLesson }) => onlyLesson && !runs.some((run) => run.drill === id));
  const drill = maxBy(
    first.length > 0 ? first : open,
    ({ id, skills }) => model.needOf(skills) - runs.filter((run) => run.drill === id).length,
  );
  if (!drill) return undefined;
  const { id, title } = drill;
  const minutes = estimateDrillMinutes([drill]);
  return { kind: 'drill', id, title, minutes, reason: 'speed', ...explain({ kind: 'lookup-drill' }) };
}

/** The share of the drills for sprints whose main skill the user must have practiced. */
const sprintCoverage = 0.8;

/** A sprint takes the place of every other round of a group. */
export function planSprint(model: StudyModel): PlanItem | undefined {
  const drills = model.sources.drills().filter(isSprintDrill);
  const practiced = drills.filter(({ skills: [main = ''] }) => model.skills.get(main)?.results.length);
  const hasGroups = new Set(practiced.map(({ group }) => group)).size >= sprintRound.length;
  if (model.today % 4 !== 1 || !hasGroups || practiced.length < sprintCoverage * drills.length) return undefined;
  const { name: id, title, minutes } = sprintRound;
  const record = findSprintRecord(listSprints(model.progress.drills));
  const explanation = explain(record ? { kind: 'sprint-record', record } : { kind: 'new-drills' });
  return { kind: 'drill', id, title, minutes, reason: 'speed', ...explanation };
}

/**
 * Most exam tasks are solved by generating a manifest and editing it, so these drills come before the other groups, until
 * the user has tried half of them. A short day gets one at a time.
 */
function planHabitDrills(
  available: readonly Drill[],
  runs: ReadonlyMap<string, unknown>,
  maxMinutes: number,
): PlanItem | undefined {
  const drills = available.filter(({ group }) => group === 'generate');
  const [next, ...others] = drills.filter(({ id }) => !runs.has(id));
  if (!next || others.length < Math.floor(drills.length / 2)) return undefined;
  const round = [
    { id: next.group, title: drillGroups[next.group], minutes: estimateDrillMinutes(drills) },
    { id: next.id, title: next.title, minutes: estimateDrillMinutes([next]) },
  ].find(({ minutes }) => minutes <= maxMinutes);
  return round && { kind: 'drill', ...round, reason: 'speed', ...explain({ kind: 'new-drills' }) };
}

/** Picks the group whose new and due drills are needed most. Skills that the user has met count more than others. */
export function planDrillRound(model: StudyModel, maxMinutes: number): PlanItem | undefined {
  const runs = groupRunsByDrill(model.progress.drills);
  const priorityOf = ({ id, par, skills }: Drill): number => {
    const { due } = computeDrillStanding(runs.get(id) ?? [], par, model.now);
    const isMet = skills.some((skill) => model.skills.get(skill)?.results.length);
    return due !== undefined && model.daysSince(due) < 0
      ? 0
      : (due === undefined ? 2 : 1) * (isMet ? 3 : 1) + model.needOf(skills);
  };
  const available = listAvailableDrills(model.sources);
  const habit = planHabitDrills(available, runs, maxMinutes);
  if (habit) return habit;
  const rounds = (Object.keys(drillGroups) as DrillGroup[])
    .filter((group) => worksOffline({ group }))
    .map((group) => {
      const drills = available.filter((drill) => drill.group === group);
      const isNew = drills.some(({ id }) => !runs.has(id));
      return { group, isNew, minutes: estimateDrillMinutes(drills), value: sumOf(drills, priorityOf) / drills.length };
    })
    // Repeated drills leave half of the day's repetition for labs.
    .filter(({ isNew, minutes, value }) => value > 0 && minutes <= (isNew ? maxMinutes : maxMinutes / 2));
  const round = maxBy(rounds, ({ value }) => value);
  if (!round) return undefined;
  const { group, minutes, isNew } = round;
  const explanation = explain({ kind: isNew ? 'new-drills' : 'due-drills' });
  return {
    kind: 'drill',
    id: group,
    title: drillGroups[group],
    minutes,
    reason: isNew ? 'speed' : 'due',
    ...explanation,
  };
}

const daysBetweenIncidents = 3;
const solvesBeforeIncidents = 3;

/** The level follows the user's troubleshooting skills. The seed follows the day, so the incident stays the same all day. */
export function planIncident(model: StudyModel, maxMinutes: number): PlanItem | undefined {
  const tasks = model.tasksIn('troubleshooting');
  const last = tasks.findLast(({ id, kind }) => kind !== 'test' && parseIncidentId(id));
  if (last && model.daysSince(last.at) < daysBetweenIncidents) return undefined;
  if (tasks.filter((task) => !isFailure(task)).length < solvesBeforeIncidents) return undefined;
  if (model.sources.incidents().faults.length === 0) return undefined;
  const skills = [...model.skills.values()].filter(({ domain }) => domain === 'troubleshooting');
  const strength = sumOf(skills, (skill) => skill.level) / skills.length;
  const highest = strength >= 0.85 ? 3 : strength >= 0.7 ? 2 : 1;
  const level = ([3, 2, 1] as const).find(
    (one) => one <= highest && model.minutesFor(incidentMinutes[one]) <= maxMinutes,
  );
  const history = tasks.map(({ id }) => id);
  return (
    level && {
      kind: 'incident',
      id:
        findUnseenIncident(model, { level, seed: model.today })?.id ??
        formatIncidentId({
          level,
          seed: chooseIncidentSeed(model.sources.incidents(), { level, seed: model.today }, history),
        }),
      title: `Level ${level} incident`,
      minutes: model.minutesFor(incidentMinutes[level]),
      ...(model.minutesFor(incidentMinutes[level]) > incidentMinutes[level] && { target: incidentMinutes[level] }),
      reason: 'diagnose',
      ...explain({ kind: 'incident' }),
      domain: 'troubleshooting',
    }
  );
}

export const pageMinutes = 3;

/** Early enough to change a booking, which is impossible in the last 24 hours. */
const checkInDays = 2;

/** The page is planned once when the last two weeks begin, and again for its checklist for the check-in. */
export function planExamTechnique(model: StudyModel, daysLeft: number | null): PlanItem | undefined {
  if (daysLeft === null || daysLeft > finalDays) return undefined;
  const page = model.sources.pages().find(({ id }) => id === 'exam-technique');
  if (!page) return undefined;
  const { id, title } = page;
  const readAt = model.progress.readPages?.[id];
  const [kind, days] =
    daysLeft > checkInDays ? (['exam-technique', finalDays] as const) : (['check-in', checkInDays] as const);
  if (readAt !== undefined && model.daysSince(readAt) + daysLeft <= days) return undefined;
  return { kind: 'page', id, title, minutes: pageMinutes, reason: 'rehearse', ...explain({ kind }) };
}

/** A documentation page, unless it has been read since, and a drill for a skill on which the user is stuck. */
export function planSmallerSteps(model: StudyModel, stuck: StuckSkill): PlanItem[] {
  const skills = [stuck.skill.id];
  const [page] = rankBySkills(model.sources.pages(), skills);
  const readAt = page && model.progress.readPages?.[page.id];
  const isRead = readAt !== undefined && (readAt >= stuck.at || model.daysSince(readAt) === 0);
  const lastRunOf = ({ id }: Drill): number => model.drillResults.findLast((result) => result.id === id)?.at ?? 0;
  const syllabus = findBeginnerSyllabus(model);
  const related = rankBySkills(listAvailableDrills(model.sources).filter(worksOffline), skills).filter(
    (candidate) => !syllabus || syllabus.findDrillGaps(candidate).length === 0,
  );
  const closest = related.filter((candidate) => candidate.skills[0] === stuck.skill.id);
  const drill = maxBy(closest.length > 0 ? closest : related, (candidate) => -lastRunOf(candidate));
  const step = (kind: 'page' | 'drill', { id, title }: Pick<Drill, 'id' | 'title'>, minutes: number): PlanItem => ({
    kind,
    id,
    title,
    minutes,
    reason: 'smaller',
    ...explain({ kind: `smaller-${kind}`, ...nameSkill(stuck.skill) }),
  });
  return [
    ...(page && !isRead ? [step('page', page, pageMinutes)] : []),
    ...(drill ? [step('drill', drill, estimateDrillMinutes([drill]))] : []),
  ];
}

/** The time limit to request for a planned exam that is drawn, if it is not the default. */
export const findExamMinutes = ({ id, minutes, cause }: PlanItem): number | undefined =>
  cause.kind === 'mock-exam' && ['generated', 'random'].includes(id) && minutes < examMinutes ? minutes : undefined;
