// What a task, a tutorial, an exam or a day has changed: the stars of skills, and the estimate.
import type { Instant } from '#lib/sim/index.ts';
import type { Skill } from '../../labs/index.ts';
import type { ScoreRange } from './estimate.ts';
import { type Gain, listGains } from './gains.ts';
import type { StudyModel } from './model.ts';
import { countWonBack } from './openLosses.ts';
import { listMissingEvidence, minEstimateTasks } from './requirements.ts';
import { isFailure, type PracticeResult } from './results.ts';
import { findEndOfDay } from './sources.ts';
import { listStarGains, sumStars } from './stars.ts';
import type { TaskResult } from './timeline.ts';

/** The latest result of a task or a tutorial, the exam that ended at a time, or today. */
export type ChangeSubject =
  { kind: 'lab' | 'test' | 'tutorial'; id: string } | { kind: 'exam'; at: Instant } | { kind: 'day' };

export interface SkillChange extends Pick<Skill, 'id' | 'title' | 'domain'> {
  stars: number;
  /** How many of them the subject has earned. */
  gain: number;
  /** Whether the subject has practiced the skill. */
  isInvolved: boolean;
}

export interface ProgressChanges {
  /** All skills, including the unchanged ones. */
  skills: readonly SkillChange[];
  /** Undefined if the subject has added no evidence, or if the estimate has too few tasks. */
  estimate?: { before: ScoreRange | undefined; after: ScoreRange };
  /** The best earlier time in milliseconds: that of the lab, or that of the tests of the same skill and level. */
  best?: number;
  /** The subject is the first lab in which the user has earned full points. */
  isFirstLab?: true;
  /** The number of open losses that the subject has closed. */
  wonBack: number;
  /** What a lab or a test has gained. */
  gain?: Gain;
}

/** The results of a subject, and the time of the last one. Later results are ignored. */
interface ResultSet {
  at: Instant;
  includes(result: PracticeResult): boolean;
}

function findResults(model: StudyModel, subject: ChangeSubject): ResultSet {
  if (subject.kind === 'day') return { at: model.now, includes: (result) => model.wasDoneToday(result) };
  if (subject.kind === 'exam') {
    const end = Math.min(subject.at, model.now);
    return { at: end, includes: ({ kind, at }) => kind === 'exam' && at === end };
  }
  const isSubject = ({ kind, id }: PracticeResult): boolean => kind === subject.kind && id === subject.id;
  const last = [...model.history.results, ...model.tutorialResults].findLast(isSubject);
  return { at: last?.at ?? model.now, includes: (result) => isSubject(result) && result.at === last?.at };
}

function findBestTime({ tasks }: StudyModel, results: ResultSet): number | undefined {
  const task = tasks.findLast(results.includes);
  if (!task) return undefined;
  // The practice that continues a test starts with a part of the work done.
  const continuesTest = (id: string): boolean => tasks.some((one) => one.kind === 'test' && one.id === id);
  const isComparable = ({ kind, id, skills, lab }: TaskResult): boolean =>
    task.kind === 'test'
      ? kind === 'test' && skills[0] === task.skills[0] && lab.difficulty === task.lab.difficulty
      : kind === 'lab' && id === task.id && !continuesTest(id);
  const times = tasks
    .filter((one) => one !== task && one.at <= task.at && isComparable(one) && !isFailure(one) && one.minutes > 0)
    .map(({ minutes }) => Math.round(minutes * 60_000));
  return times.length > 0 ? Math.min(...times) : undefined;
}

export function listSkillChanges(model: StudyModel, subject: ChangeSubject): SkillChange[] {
  const { at, includes } = findResults(model, subject);
  const gainsBySkill = listStarGains(model);

  return [...model.skills.values()].map(({ id, title, domain, results }): SkillChange => {
    const gains = gainsBySkill.get(id)?.filter(({ result }) => result.at <= at);
    const gain = sumStars(gains?.filter(({ result }) => includes(result)));
    return { id, title, domain, stars: sumStars(gains), gain, isInvolved: results.some(includes) };
  });
}

/** Both estimates are computed for the day of the subject, so that nothing fades in between. */
export function computeChanges(model: StudyModel, subject: ChangeSubject): ProgressChanges {
  const results = findResults(model, subject);
  const isKnownAfter = ({ at }: PracticeResult): boolean => at <= results.at;
  const isKnownBefore = (result: PracticeResult): boolean => isKnownAfter(result) && !results.includes(result);

  const dayStart = findEndOfDay(model.sources, model.daysSince(results.at) + 1) + 1;
  const scoreWith = (isKnown: typeof isKnownAfter): ScoreRange | undefined => {
    const estimate = model.estimateWith((one) => !one.withdrawn && isKnown(one), dayStart);
    const isKnownWell =
      estimate.results.length >= minEstimateTasks && listMissingEvidence(model, estimate).length === 0;
    return isKnownWell ? estimate.scoreOf() : undefined;
  };
  const after = model.estimate.results.some(results.includes) ? scoreWith(isKnownAfter) : undefined;
  const isTask = subject.kind === 'lab' || subject.kind === 'test';
  const best = isTask ? findBestTime(model, results) : undefined;
  const gain = isTask ? listGains(model).find(({ result }) => results.includes(result)) : undefined;
  const firstLab = model.history.results.find(({ kind, points }) => kind === 'lab' && points === 100);
  return {
    skills: listSkillChanges(model, subject),
    wonBack: countWonBack(model, results.includes),
    ...(gain && { gain }),
    ...(after && { estimate: { before: scoreWith(isKnownBefore), after } }),
    ...(best !== undefined && { best }),
    ...(subject.kind === 'lab' && firstLab && results.includes(firstLab) && { isFirstLab: true }),
  };
}
