// What an estimate needs, and what the verdict `ready` needs in addition.
import type { ExamDomain, ExamRecord, TaskRecord } from '../labs/index.ts';
import { examDomains } from '../labs/lab.ts';
import type { StudyModel, TaskResult } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { isAbandoned, scoreExamTask } from './scoring.ts';

export const passMark = 66;

/** The unseen tasks that an estimate needs. The total also needs one in every domain. */
export const requiredTasks = { total: 10, examLevel: 3, domain: 2 };

const requiredExams = { minutes: 60, days: 21 };

export type ReadinessGap =
  /** There is no estimate yet: too few unseen tasks, too few at exam level, or none in these domains. */
  | { kind: 'unseen-tasks' | 'exam-level-tasks'; count: number; needed: number }
  | { kind: 'domains'; domains: readonly ExamDomain[] }
  /** The range of the estimate starts below the pass mark. */
  | { kind: 'score'; low: number; needed: number }
  /** Too few minutes of timed, mostly unseen exams in the last `days`. */
  | { kind: 'exam-minutes'; minutes: number; needed: number; days: number }
  /** The latest of those exams were not passed. */
  | { kind: 'exam-score'; score: number; needed: number };

export const countDifferentTasks = (tasks: readonly TaskResult[]): number => new Set(tasks.map(({ id }) => id)).size;

export function listMissingEvidence({ unseen }: StudyModel): ReadinessGap[] {
  const examLevel = unseen.filter(({ isExamLevel }) => isExamLevel).length;
  const domains = examDomains.filter((domain) => !unseen.some(({ lab }) => lab.domain === domain));
  const gaps: ReadinessGap[] = [];
  if (unseen.length < requiredTasks.total)
    gaps.push({ kind: 'unseen-tasks', count: unseen.length, needed: requiredTasks.total });
  if (examLevel < requiredTasks.examLevel)
    gaps.push({ kind: 'exam-level-tasks', count: examLevel, needed: requiredTasks.examLevel });
  if (domains.length > 0) gaps.push({ kind: 'domains', domains });
  return gaps;
}

const weightOf = (tasks: readonly TaskRecord[]): number => sumOf(tasks, ({ weight }) => weight);

/** An exam counts with the time spent. A passed one counts with its time limit, so that speed is no disadvantage. */
const countMinutes = ({ score, pass, time, duration }: ExamRecord): number =>
  (score >= pass ? duration : time) / 60_000;

/** The latest exams that add up to the required minutes must be passed, both as a whole and in their unseen tasks. */
export function listMissingExams(model: StudyModel): ReadinessGap[] {
  const unseenIn = ({ tasks }: ExamRecord): TaskRecord[] =>
    tasks.filter((task) => !model.history.seenInExams.has(task));
  const qualifies = (exam: ExamRecord): boolean =>
    !exam.practice &&
    exam.at <= model.now &&
    model.daysSince(exam.at) <= requiredExams.days &&
    !isAbandoned(exam) &&
    weightOf(unseenIn(exam)) > weightOf(exam.tasks) / 2;
  const exams = model.pastExams.filter(qualifies).sort((a, b) => b.at - a.at);
  const taken = Math.floor(sumOf(exams, countMinutes));
  if (taken < requiredExams.minutes)
    return [{ kind: 'exam-minutes', minutes: taken, needed: requiredExams.minutes, days: requiredExams.days }];
  // A score weighs as much as its time limit, or ending a failed exam early would hide it behind an earlier one.
  let [minutes, whole, unseen] = [0, 0, 0];
  for (const exam of exams) {
    if (minutes >= requiredExams.minutes) break;
    const [length, tasks] = [exam.duration / 60_000, unseenIn(exam)];
    minutes += length;
    whole += length * exam.score;
    unseen +=
      (length * sumOf(tasks, (task) => 100 * task.weight * scoreExamTask(exam, task).examScore)) / weightOf(tasks);
  }
  const score = Math.round((10 * Math.min(whole, unseen)) / minutes) / 10;
  return score < passMark ? [{ kind: 'exam-score', score, needed: passMark }] : [];
}
