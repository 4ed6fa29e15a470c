// What a task, a tutorial or an exam has changed: the levels of skills, and the estimate.
import type { Instant } from '#lib/sim/index.ts';
import type { Skill } from '../../labs/index.ts';
import type { ScoreRange } from './estimate.ts';
import { type Gain, listGains } from './gains.ts';
import type { StudyModel } from './model.ts';
import { countWonBack, listLossesOpenAfter } from './openLosses.ts';
import type { SkillResult, SkillStanding } from './practiceLevel.ts';
import { listMissingEvidence, minEstimateTasks } from './requirements.ts';
import { isFailure, type PracticeResult } from './results.ts';
import { computeSkillProgress, levelOf, type SkillLevel, skillLevels } from './skillStates.ts';
import { findEndOfDay } from './sources.ts';
import type { TaskResult } from './timeline.ts';

/** The latest result of a task or a tutorial, or the exam that ended at a time. */
export type ChangeSubject = { kind: 'lab' | 'test' | 'tutorial'; id: string } | { kind: 'exam'; at: Instant };

export interface SkillChange extends Pick<Skill, 'id' | 'title'> {
  level: SkillLevel;
  /** The level before, if the subject has raised it. */
  from?: SkillLevel;
}

export interface ProgressChanges {
  /** The skills of a task or a tutorial, main skill first. An exam has none. */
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
  solved?: PracticeResult['solved'];
}

/** The results of a subject, and the time of the last one. Later results are ignored. */
interface ResultSet {
  at: Instant;
  includes(result: PracticeResult): boolean;
}

function findResults(model: StudyModel, subject: ChangeSubject): ResultSet {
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

type ResultFilter = (result: PracticeResult) => boolean;

function findLevel(model: StudyModel, { id, results }: SkillStanding, isKnown: ResultFilter): SkillLevel {
  const hasOpenLoss = listLossesOpenAfter(model.losses, isKnown).some(({ skills }) => skills.includes(id));
  return levelOf(computeSkillProgress(results.filter(isKnown), hasOpenLoss, (at) => model.daysSince(at)));
}

function listSkillChanges(
  model: StudyModel,
  { skills }: SkillResult,
  isKnownBefore: ResultFilter,
  isKnownAfter: ResultFilter,
): SkillChange[] {
  return skills
    .flatMap((id) => model.skills.get(id) ?? [])
    .map((skill) => {
      const from = findLevel(model, skill, isKnownBefore);
      const level = findLevel(model, skill, isKnownAfter);
      const hasRisen = skillLevels.indexOf(from) < skillLevels.indexOf(level);
      return { id: skill.id, title: skill.title, level, ...(hasRisen && { from }) };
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
      estimate.results.length >= minEstimateTasks && listMissingEvidence(model, estimate, results.at).length === 0;
    return isKnownWell ? estimate.scoreOf() : undefined;
  };
  const after = model.estimate.results.some(results.includes) ? scoreWith(isKnownAfter) : undefined;
  const isTask = subject.kind === 'lab' || subject.kind === 'test';
  const best = isTask ? findBestTime(model, results) : undefined;
  const gain = isTask ? listGains(model).find(({ result }) => results.includes(result)) : undefined;
  const firstLab = model.history.results.find(({ kind, points }) => kind === 'lab' && points === 100);

  const result =
    subject.kind === 'exam' ? undefined : [...model.tasks, ...model.tutorialResults].find(results.includes);
  // The model has only the latest run of a tutorial.
  const isRepeat = subject.kind === 'tutorial' && model.progress.tutorials?.[subject.id]?.firstFinishedAt !== undefined;
  return {
    skills: result ? listSkillChanges(model, result, isRepeat ? isKnownAfter : isKnownBefore, isKnownAfter) : [],
    wonBack: countWonBack(model, results.includes),
    ...(gain && { gain }),
    ...(result?.solved && { solved: result.solved }),
    ...(after && { estimate: { before: scoreWith(isKnownBefore), after } }),
    ...(best !== undefined && { best }),
    ...(subject.kind === 'lab' && firstLab && results.includes(firstLab) && { isFirstLab: true }),
  };
}
