// Goes through the user's attempts and exams in order, and finds the results that are evidence for the estimate.

import type { Instant } from '#lib/sim/index.ts';
import {
  type ExamRecord,
  isMeasurement,
  type LabAttempt,
  type TaskRecord,
  type UserProgress,
  wasAttempted,
  wasDisplayed,
  wasSkipped,
} from '../index.ts';
import { dayLength } from './memory.ts';
import { discountRepeats, treatFutureAsNow, undatedAge } from './results.ts';
import { listDecidedTasks, type ScoredTask, scoreAttempt, scoreExamTask } from './scoring.ts';
import type { TaskOutline } from './sources.ts';
import { listSubjects, toFaultSubject } from './subjects.ts';

/** A test, an unseen exam task, or a first attempt that an earlier release counted. */
export interface Evidence extends ScoredTask {
  /** The share of the points that counts, from 0 to 1. */
  examScore: number;
  /** False for an easy task outside a full exam. */
  isExamLevel: boolean;
  /** An exam task that was never opened. */
  isUnopened: boolean;
  /** An exam task that was not attempted. It lowers the expected score, but says nothing about its skills. */
  isUntouched: boolean;
}

/** A test is evidence if the user has not met its task for this many days. A proven skill is then due again. */
export const retentionDays = 14;

export const never = Number.NEGATIVE_INFINITY;

/** What makes a task new: the faults of an incident, the shape of a generated task, or else the lab itself. */
const featuresOf = ({ id, faults, shape }: TaskOutline): readonly string[] =>
  faults?.map(toFaultSubject) ?? [shape ?? id];

const goalOf = (task: TaskOutline): string => listSubjects(task).join();

/** An attempt starts this soon after its lab was opened, in milliseconds. */
const openingDelay = 60_000;

type Opening = { at: Instant; task: TaskOutline };

/** The drawn tasks that the user has opened and left without a result. The open test has yet to count as unseen. */
function listOpenings({ labs, attempts, opened }: UserProgress): Opening[] {
  const starts = new Map(attempts.map(({ lab, startedAt }) => [lab, startedAt]));
  return Object.entries(labs).flatMap(([id, { outline, lastOpenedAt: at }]) => {
    if (!outline || at === undefined || (opened?.lab === id && opened.mode === 'test' && !opened.finalCheck)) return [];
    return (starts.get(id) ?? never) > at - openingDelay ? [] : [{ at, task: { id, ...outline } }];
  });
}

/** A final check is no result, but it has shown an answer to its task. */
const listFinalChecks = ({ finalChecks = [] }: UserProgress): Opening[] =>
  finalChecks.flatMap(({ lab: id, outline, startedAt: at }) => (outline ? { at, task: { id, ...outline } } : []));

/** The exam tasks that were never displayed, but whose solutions the user has read. */
const listRevealedTasks = ({ exams, labs }: UserProgress): Opening[] =>
  exams
    .flatMap(({ tasks }) => tasks)
    .flatMap((task) => {
      const { lab: id, outline } = task;
      const at = labs[id]?.solutionAt;
      return outline && at !== undefined && !wasDisplayed(task) ? { at, task: { id, ...outline } } : [];
    });

/** The first releases saved only a lab's best result. */
const listUndatedAttempts = ({ labs }: UserProgress, at: Instant): LabAttempt[] =>
  Object.entries(labs).flatMap(([lab, { undated, outline }]) => {
    if (!undated) return [];
    const { points, time, seen } = undated;
    const legacy = { score: points / 100, at, points, time };
    return [{ lab, startedAt: at, at, points, time, hints: 0, ...(outline && { outline }), ...(!seen && { legacy }) }];
  });

/** Opening another task grades a test, and practice can continue an old attempt. Neither makes the task seen. */
function timeOf(record: LabAttempt | ExamRecord | Opening): Instant {
  if (!('lab' in record)) return record.at;
  return record.mode === 'test' ? record.startedAt : (record.legacy?.at ?? record.at);
}

export class TaskHistory {
  /** Every attempt and every exam task that the user worked on or skipped, oldest first. Includes the withdrawn ones. */
  readonly results: readonly ScoredTask[];
  /** Oldest first. Includes the withdrawn results. */
  readonly evidence: readonly Evidence[];
  /** The exam tasks that the user had seen before the exam. */
  readonly seenInExams = new Set<TaskRecord>();
  /** When the user last met each task, shape and fault. */
  private readonly met = new Map<string, Instant>();
  private readonly goals = new Map<string, number>();
  private readonly found = { results: new Set<ScoredTask>(), evidence: new Set<Evidence>() };
  /** By task ID: the result of its last attempt, if that got help but no check. */
  private readonly unchecked = new Map<string, ScoredTask>();

  /** A result without a saved outline is ignored unless `findOutline` knows its task. */
  constructor(
    private readonly progress: UserProgress,
    private readonly findOutline: (id: string) => TaskOutline | undefined,
    now: Instant,
    undatedAt: Instant = now - undatedAge,
  ) {
    const { attempts, exams } = progress;
    const openings = [...listOpenings(progress), ...listFinalChecks(progress), ...listRevealedTasks(progress)];
    const records = [...listUndatedAttempts(progress, undatedAt), ...attempts, ...exams, ...openings];
    for (const record of records.sort((a, b) => timeOf(a) - timeOf(b)))
      if ('tasks' in record) this.addExam(record);
      else if ('task' in record) this.meet(record.task, record.at);
      else this.addAttempt(record);
    this.results = discountRepeats([...this.found.results], now);
    this.evidence = [...this.found.evidence].sort((a, b) => a.at - b.at).map((one) => treatFutureAsNow(one, now));
  }

  hasMet(id: string): boolean {
    return this.met.has(id);
  }

  /** `never` for a new task. An incident is new if most of its faults are. */
  lastMet(task: TaskOutline): Instant {
    const metAt = (feature: string): Instant => this.met.get(feature) ?? never;
    const times = featuresOf(task).map(metAt);
    return Math.max(metAt(task.id), times.sort((a, b) => Number(a > b) - Number(a < b))[times.length >> 1] ?? never);
  }

  /** Whether a test of the task that starts at this time would be no evidence. */
  isRecent(task: TaskOutline, at: Instant): boolean {
    return at - this.lastMet(task) < retentionDays * dayLength;
  }

  /** The number of different tasks with the same goal that the user has met. */
  countGoal(task: TaskOutline): number {
    return this.goals.get(goalOf(task)) ?? 0;
  }

  private meet(task: TaskOutline, at: Instant): void {
    if (!this.met.has(task.id)) this.goals.set(goalOf(task), this.countGoal(task) + 1);
    for (const feature of [task.id, ...featuresOf(task)]) this.met.set(feature, at);
  }

  private outlineOf({ lab, outline, shape }: LabAttempt | TaskRecord): TaskOutline | undefined {
    if (outline) return { id: lab, ...outline };
    const current = this.findOutline(lab);
    return current && shape !== undefined ? { ...current, shape } : current;
  }

  private addEvidence(result: ScoredTask, saved: LabAttempt | TaskRecord, isFullExam = false): void {
    const isExamTask = 'opened' in saved;
    this.found.evidence.add({
      ...result,
      examScore: saved.legacy?.score ?? result.points / 100,
      isExamLevel: isFullExam || result.lab.difficulty > 1 || result.lab.faults !== undefined,
      isUnopened: isExamTask && !saved.opened,
      isUntouched: isExamTask && !wasAttempted(saved),
    });
  }

  private addAttempt(attempt: LabAttempt): void {
    const lab = this.outlineOf(attempt);
    if (!lab) return;

    const { opened } = this.progress;
    const { legacy, unchecked, startedAt } = attempt;
    const result = scoreAttempt(attempt, lab);
    if (attempt.mode === 'test' && !this.isRecent(lab, startedAt)) this.addEvidence(result, attempt);
    if (legacy && this.lastMet(lab) === never) this.addEvidence(scoreAttempt({ ...attempt, ...legacy }, lab), attempt);
    this.meet(lab, attempt.at);
    if (unchecked && !attempt.helped && opened?.lab === lab.id && opened.startedAt === startedAt) return;

    // Reading the solution and then resetting is one try, not two failures.
    const earlier = this.unchecked.get(lab.id);
    if (earlier && startedAt - earlier.at < dayLength) {
      this.found.results.delete(earlier);
      result.isAided ||= earlier.isAided;
    }
    this.found.results.add(result);
    if (unchecked) this.unchecked.set(lab.id, result);
    else this.unchecked.delete(lab.id);
  }

  private addExam(exam: ExamRecord): void {
    const decided = isMeasurement(exam) ? listDecidedTasks(exam) : [];
    for (const task of exam.tasks) {
      const lab = this.outlineOf(task);
      const isNew = !task.seen && (!lab || this.lastMet(lab) === never);
      if (!isNew) this.seenInExams.add(task);
      if (!lab) continue;

      const result = scoreExamTask(exam, task, lab);
      if (wasDisplayed(task)) this.meet(lab, exam.at);
      if (wasAttempted(task) || wasSkipped(exam, task)) this.found.results.add(result);
      if (isNew && decided.includes(task)) this.addEvidence(result, task, !exam.part);
    }
  }
}
