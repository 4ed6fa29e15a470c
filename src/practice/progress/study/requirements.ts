// What an estimate needs, and what the verdict `ready` needs in addition.
import type { Instant } from '#lib/sim/index.ts';
import { domainWeights, type ExamDomain } from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import { type ExamRecord, isHardExam, isMeasurement, listFinishTimes, type TaskRecord } from '../index.ts';
import { Estimate, type SkillEvidence } from './estimate.ts';
import type { TaskHistory } from './history.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import { isAbandoned, ranOutOfTime } from './scoring.ts';
import type { TaskResult, TaskTimeline } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

/** The part of the study model that these rules read. */
interface MeasuredTimeline extends TaskTimeline {
  readonly pastExams: readonly ExamRecord[];
  readonly skills: ReadonlyMap<string, SkillStanding>;
  readonly history: TaskHistory;
  readonly estimate: Estimate;
}

export const passMark = 66;

/** With fewer tasks, an estimate is too uncertain to lead a screen or to have a verdict. */
export const minEstimateTasks = 10;

export const placementTest = { id: 'placement', title: 'Placement test', minutes: 25 };

/** An estimate needs a result in every domain. Every test is at exam level, but older results may not be. */
const requiredAtExamLevel = 3;

const requiredExams = { minutes: 60, days: 21 };

export type ReadinessGap =
  /** There is no estimate yet: a beginner has tutorials left, and too few exam tasks. */
  | { kind: 'tutorials'; count: number; needed: number }
  /** There is no estimate yet: too few results at exam level, or none in these domains. */
  | { kind: 'exam-level-tasks'; count: number; needed: number }
  | { kind: 'domains'; domains: readonly ExamDomain[] }
  /** The range of the estimate starts below the pass mark, or would do so with the withdrawn results. */
  | { kind: 'score' | 'withdrawn'; low: number; needed: number }
  /** Too few minutes of timed, mostly unseen exams of several domains in the last `days`. */
  | { kind: 'exam-minutes'; minutes: number; needed: number; days: number }
  /** The latest of those exams were not passed. */
  | { kind: 'exam-score'; score: number; needed: number };

export const countDifferentTasks = (tasks: readonly Pick<TaskResult, 'id'>[]): number =>
  new Set(tasks.map(({ id }) => id)).size;

/** The placement test gives an estimate even if the user skips a task, or has no time left for it. */
function listUnreachedDomains(model: MeasuredTimeline, { results }: Estimate): ExamDomain[] {
  const exam = model.pastExams.findLast(
    ({ exam, startedAt }) => exam === placementTest.id && results.some((one) => one.startedAt === startedAt),
  );
  if (!exam || isAbandoned(exam)) return [];
  const isTaken = ranOutOfTime(exam) || exam.tasks.filter(({ opened }) => opened).length > exam.tasks.length / 2;
  const isUnreached = (task: TaskRecord): boolean => !task.withdrawn && !results.some(({ id }) => id === task.lab);
  return isTaken ? exam.tasks.filter(isUnreached).map(({ domain }) => domain) : [];
}

function listMissingResults(model: MeasuredTimeline, estimate: Estimate): ReadinessGap[] {
  const unreached = listUnreachedDomains(model, estimate);
  const known = new Set([...unreached, ...estimate.results.map(({ lab }) => lab.domain)]);
  const domains = examDomains.filter((domain) => !known.has(domain));
  if (domains.length > 0) return [{ kind: 'domains', domains }];
  const count = unreached.length + estimate.results.filter(({ isExamLevel }) => isExamLevel).length;
  return count < requiredAtExamLevel ? [{ kind: 'exam-level-tasks', count, needed: requiredAtExamLevel }] : [];
}

/** A beginner's tests cover only what has been taught, so they would overrate the rest. An exam's tasks cover everything. */
function listMissingTutorials(model: MeasuredTimeline, { evidence }: Estimate, at: Instant): ReadinessGap[] {
  const { progress, sources, tutorialResults } = model;
  if (progress.goal?.experience !== 'new') return [];
  if (evidence.filter(({ kind }) => kind === 'exam').length >= minEstimateTasks) return [];

  const tutorials = listAvailableTutorials(sources);
  const { length: count } = tutorials.filter(({ id }) =>
    tutorialResults.some(
      (one) => one.id === id && Math.min(one.at, ...listFinishTimes(progress.tutorials?.[id])) <= at,
    ),
  );
  return count < tutorials.length ? [{ kind: 'tutorials', count, needed: tutorials.length }] : [];
}

/** What an estimate needs. `at` is the time of an earlier one. */
export const listMissingEvidence = (
  model: MeasuredTimeline,
  estimate = model.estimate,
  at = model.now,
): ReadinessGap[] => [...listMissingTutorials(model, estimate, at), ...listMissingResults(model, estimate)];

/** A passed hard exam is a lower bound, which could lower an estimate. It is evidence only if there was none before it. */
export function omitLowerBounds(model: MeasuredTimeline, evidence: readonly SkillEvidence[]): readonly SkillEvidence[] {
  return model.progress.exams.filter(isHardExam).reduce((kept, { startedAt, at }) => {
    const earlier = kept.filter((one) => !one.withdrawn && one.at < at);
    const estimate = new Estimate([...model.skills.values()], earlier, at);
    const hadEstimate = listMissingEvidence(model, estimate, at).length === 0;
    return hadEstimate ? kept.filter((one) => one.kind !== 'exam' || one.startedAt !== startedAt) : kept;
  }, evidence);
}

/** The domains in which the estimate lacks a test, the largest first. */
export function listLackingDomains(model: MeasuredTimeline): ExamDomain[] {
  const [gap] = listMissingResults(model, model.estimate);
  const isLacking = (domain: ExamDomain): boolean =>
    gap?.kind === 'domains'
      ? gap.domains.includes(domain)
      : !model.estimate.results.some(({ lab, isExamLevel }) => isExamLevel && lab.domain === domain);
  return gap ? examDomains.filter(isLacking).sort((a, b) => domainWeights[b] - domainWeights[a]) : [];
}

const weightOf = (tasks: readonly TaskRecord[]): number => sumOf(tasks, ({ weight }) => weight);

/** An exam counts with the time spent. A passed one counts with its time limit, so that speed is no disadvantage. */
const countMinutes = ({ score, pass, time, duration }: ExamRecord): number =>
  (score >= pass ? duration : time) / 60_000;

/** The latest exams that add up to the required minutes must be passed, both as a whole and in their unseen tasks. */
export function listMissingExams(model: MeasuredTimeline): ReadinessGap[] {
  const unseenIn = ({ tasks }: ExamRecord): TaskRecord[] =>
    tasks.filter((task) => !model.history.seenInExams.has(task));
  const qualifies = (exam: ExamRecord): boolean =>
    !exam.practice &&
    isMeasurement(exam) &&
    exam.at <= model.now &&
    model.daysSince(exam.at) <= requiredExams.days &&
    !isAbandoned(exam) &&
    new Set(exam.tasks.map(({ domain }) => domain)).size > 1 &&
    weightOf(unseenIn(exam)) > weightOf(exam.tasks) / 2;
  const exams = model.pastExams.filter(qualifies).sort((a, b) => b.at - a.at);
  const taken = Math.floor(sumOf(exams, countMinutes));
  if (taken < requiredExams.minutes)
    return [{ kind: 'exam-minutes', minutes: taken, needed: requiredExams.minutes, days: requiredExams.days }];

  // A score weighs as much as its time limit, or ending a failed exam early would hide it behind an earlier one.
  let minutes = 0;
  let whole = 0;
  let unseen = 0;
  for (const exam of exams) {
    if (minutes >= requiredExams.minutes) break;
    const length = exam.duration / 60_000;
    const tasks = unseenIn(exam);
    minutes += length;
    whole += length * exam.score;
    const pointsOf = ({ weight, legacy, points }: TaskRecord): number =>
      weight * (legacy ? 100 * legacy.score : points);
    unseen += (length * sumOf(tasks, pointsOf)) / weightOf(tasks);
  }

  const score = Math.round((10 * Math.min(whole, unseen)) / minutes) / 10;
  return score < passMark ? [{ kind: 'exam-score', score, needed: passMark }] : [];
}
