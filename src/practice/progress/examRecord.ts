// The saved record of a finished exam: the score and the time for each task.
import type { Hostnames } from '#cluster/profiles/names.ts';
import type { Instant } from '#lib/sim/index.ts';
import { hardExam, topicExamId } from '../labs/exams/plan.ts';
import type { ExamDomain, PlaceholderValues } from '../labs/lab.ts';
import type { CheckResult } from '../labs/score.ts';
import type { SavedResult } from './attempt.ts';

/** A write that was meant for one task, but was made in the cluster of another. */
export interface WrongHostWrite {
  action: 'created' | 'changed' | 'deleted';
  /** Such as `StorageClass quick`, or the path of a file. */
  target: string;
  host: string;
  /** The task to which `host` belongs. */
  task: number;
  /** `host` is another node of that task's cluster than the one that the task names. */
  isOtherNode?: true;
  /** Without the values of Secrets. Older versions did not record it. */
  command?: string;
}

export interface TaskRecord extends SavedResult {
  n: number;
  lab: string;
  /** Set for a generated task. */
  shape?: string;
  title: string;
  domain: ExamDomain;
  competency: string;
  weight: number;
  /** The target time, in minutes. */
  minutes: number;
  values?: PlaceholderValues;
  /** The hosts on which the task had to be solved. Missing in records from older versions. */
  hosts?: readonly string[];
  /** The hostnames that replaced those in the lab. Missing in records from older versions. */
  hostnames?: Hostnames;
  /** The milliseconds spent on this task. */
  time: number;
  /** The task was displayed. */
  opened: boolean;
  /** Releases before 1.5 did not record it, so use `wasAttempted`. */
  attempted?: boolean;
  /** The user changed the task's cluster or files. Older versions did not record it. */
  changed?: true;
  /** What the user did for this task on the hosts of other tasks. */
  wrongHost?: readonly WrongHostWrite[];
  flagged: boolean;
  answered: boolean;
  /** The user had opened the lab before. Older versions did not record it, so use `ExamReport` to find out. */
  seen?: boolean;
  /** The IDs of the built-in pages that the user opened during the task. */
  pages?: readonly string[];
  /** Out of 100. */
  points: number;
  results: readonly CheckResult[];
}

export interface ExamRecord {
  /** For example `mock-a` or `random`. */
  exam: string;
  title: string;
  seed: number;
  practice: boolean;
  /** The score is not comparable with that of a full exam, as for a custom selection or the hard exam. */
  part?: true;
  startedAt: Instant;
  /** When the exam was finished or ran out of time. */
  at: Instant;
  /** The elapsed time in milliseconds. `duration` is the time limit, also in milliseconds. */
  time: number;
  duration: number;
  /** Out of 100. */
  score: number;
  /** The passing score. */
  pass: number;
  tasks: readonly TaskRecord[];
  /** One line for each deviation from the plan. Missing in records from older versions. */
  notes?: readonly string[];
  /** The user made changes after the deadline, which were not graded. */
  hasLateWork?: true;
  /** The contents of the user's notepad. */
  notepad?: string;
}

export const isHardExam = ({ exam }: Pick<ExamRecord, 'exam'>): boolean => exam === hardExam.id;

export const isTopicExam = ({ exam }: Pick<ExamRecord, 'exam'>): boolean => exam === topicExamId;

/**
 * Whether the score says something about the real exam. Chosen topics would overrate the user, and a failed hard exam
 * would underrate them. Both count only for skills and losses.
 */
export const isMeasurement = (exam: Pick<ExamRecord, 'exam' | 'score' | 'pass'>): boolean =>
  !isTopicExam(exam) && (!isHardExam(exam) || exam.score >= exam.pass);

/** Whether the task has earned points, or was displayed for at least a quarter of its target time. */
export const hasPointsOrTime = ({ opened, points, time, minutes }: TaskRecord): boolean =>
  opened && (points > 0 || time >= minutes * 15_000);

/** Whether the user has worked on the task. Investigating on its host is an attempt, but reading it is not. */
export const wasAttempted = (task: TaskRecord): boolean =>
  task.attempted ?? (task.changed === true || task.wrongHost !== undefined || hasPointsOrTime(task));

/** Whether the user has read the task and passed over it. The hard exam asks for that, so it shows nothing there. */
export const wasSkipped = (exam: ExamRecord, task: TaskRecord): boolean =>
  task.opened && !wasAttempted(task) && !isHardExam(exam) && exam.tasks.some(wasAttempted);

/** The reports of earlier releases could display any task without recording that. */
export const wasDisplayed = ({ opened, attempted }: TaskRecord): boolean => opened || attempted === undefined;
