// Goes through the user's attempts and exams in order, and finds the tasks that were unseen at the time.
import type { Instant } from '#lib/sim/index.ts';
import { type ExamRecord, helpDuration, type LabAttempt, type TaskRecord, type UserProgress } from '../labs/index.ts';
import { sumOf } from './practiceLevel.ts';
import { discountRepeats, treatFutureAsNow, undatedAge } from './results.ts';
import {
  addLaterPoints,
  isAbandoned,
  listDecidedTasks,
  scoreAttempt,
  type ScoredTask,
  scoreExamTask,
} from './scoring.ts';
import type { TaskOutline } from './sources.ts';

/** The first encounter with a task. Further attempts within a day can add to its `examScore`. */
export interface UnseenResult extends ScoredTask {
  lab: TaskOutline;
  /** False for an easy task outside a full exam. */
  isExamLevel: boolean;
  /** An exam task that was never opened. */
  isSkipped: boolean;
  /** The start of the last attempt that belongs to the encounter. */
  lastStartedAt: Instant;
}

export interface TaskHistory {
  /** Every attempt and every opened task of an exam that was not abandoned, oldest first. */
  results: ScoredTask[];
  unseen: UnseenResult[];
  /** The exam tasks that the user had seen before the exam. */
  seenInExams: Set<TaskRecord>;
  /** The IDs of the tasks, the shapes and the faults that the user has met. */
  met: Set<string>;
}

/** What makes a task new: the faults of an incident, the shape of a generated task, or else the lab itself. */
const featuresOf = ({ id, faults, shape }: TaskOutline): readonly string[] =>
  faults?.map((fault) => `fault ${fault}`) ?? [shape ?? id];

export function isNewTask(task: TaskOutline, met: ReadonlySet<string>): boolean {
  const features = featuresOf(task);
  return !met.has(task.id) && features.filter((feature) => !met.has(feature)).length > features.length / 2;
}

/** The first versions saved only a lab's best result. It is known to be the first one only after a single check. */
function listUndatedAttempts({ labs, attempts }: UserProgress, at: Instant): LabAttempt[] {
  const attempted = new Set(attempts.map(({ lab }) => lab));
  return Object.entries(labs)
    .filter(([lab, { checks }]) => checks > 0 && !attempted.has(lab))
    .map(([lab, { best, fastest = 0, checks, hints, solutionSeen }]) => ({
      ...{ lab, startedAt: at, at, points: best, time: fastest, hints: 0 },
      ...((checks > 1 || hints > 0 || solutionSeen) && { seen: true }),
    }));
}

/** Older versions forgot help at a reset. The lab's record then has help, and a start, that no attempt accounts for. */
function hasLostHelp({ labs, attempts }: UserProgress, lab: string): boolean {
  const record = labs[lab];
  if (!record || record.openedAt !== undefined || (record.hints === 0 && !record.solutionSeen)) return false;
  const own = attempts.filter((attempt) => attempt.lab === lab);
  const isSolutionLost = record.solutionSeen && !own.some(({ helped }) => helped);
  return record.attempts > own.length && (isSolutionLost || record.hints > sumOf(own, ({ hints }) => hints));
}

class HistoryBuilder implements TaskHistory {
  readonly results: ScoredTask[] = [];
  readonly unseen: UnseenResult[] = [];
  readonly seenInExams = new Set<TaskRecord>();
  readonly met = new Set<string>();
  /** By task ID: the first encounter, and whether it is still without a submission. */
  private readonly encounters = new Map<string, { result: UnseenResult; isUnchecked: boolean }>();
  /** By task ID: the result of its last attempt, if that got help but no check. */
  private readonly unchecked = new Map<string, ScoredTask>();

  constructor(
    private readonly progress: UserProgress,
    private readonly findOutline: (id: string) => TaskOutline | undefined,
  ) {}

  /** The saved shape applies, because a later version can draw another task for the same ID. */
  private outlineOf({ lab, shape }: { lab: string; shape?: string }): TaskOutline | undefined {
    const outline = this.findOutline(lab);
    return outline && shape !== undefined ? { ...outline, shape } : outline;
  }

  /** Returns whether the task was new. */
  private meet(task: TaskOutline): boolean {
    const isNew = isNewTask(task, this.met);
    for (const feature of [task.id, ...featuresOf(task)]) this.met.add(feature);
    return isNew;
  }

  addAttempt(attempt: LabAttempt): void {
    const lab = this.outlineOf(attempt);
    const { opened } = this.progress;
    const isUnchecked = attempt.unchecked === true;
    const isInProgress = isUnchecked && !attempt.helped && opened?.lab === attempt.lab;
    if (!lab || (isInProgress && opened.startedAt === attempt.startedAt)) return;
    const scored = scoreAttempt(attempt, lab.minutes);
    this.addResult(scored, isUnchecked);
    const isExamLevel = lab.difficulty > 1 || lab.faults !== undefined;
    const result = { ...scored, lab, isExamLevel, isSkipped: false, lastStartedAt: scored.startedAt };
    if (this.meet(lab) && !attempt.seen && !hasLostHelp(this.progress, lab.id)) {
      this.unseen.push(result);
      this.encounters.set(lab.id, { result, isUnchecked });
    } else this.continueEncounter(result, isUnchecked);
  }

  /** Reading the solution and then resetting is one try, not two failures. */
  private addResult(result: ScoredTask, isUnchecked: boolean): void {
    const earlier = this.unchecked.get(result.id);
    if (earlier && result.startedAt - earlier.at < helpDuration) this.results.splice(this.results.indexOf(earlier), 1);
    this.results.push(result);
    if (isUnchecked) this.unchecked.set(result.id, result);
    else this.unchecked.delete(result.id);
  }

  /** A reset or a restart within a day continues the first encounter, until the task is solved. */
  private continueEncounter(later: UnseenResult, isUnchecked: boolean): void {
    const encounter = this.encounters.get(later.id);
    if (!encounter) return;
    const { result: first } = encounter;
    if (first.points === 100 || later.startedAt - first.at >= helpDuration) return;
    const help = {
      hints: Math.max(first.help.hints, later.help.hints),
      solution: first.help.solution || later.help.solution,
    };
    if (encounter.isUnchecked) {
      Object.assign(first, later, { at: first.at });
      encounter.isUnchecked = isUnchecked;
      return;
    }
    const examScore = Math.max(
      first.examScore,
      addLaterPoints(first.submitted, later.points - first.firstPoints, help),
    );
    Object.assign(first, {
      help,
      examScore,
      points: Math.max(first.points, later.points),
      lastStartedAt: later.startedAt,
    });
  }

  /** The report shows the solution of every task, so even one that was never opened is seen afterward. */
  addExam(exam: ExamRecord): void {
    const decided = listDecidedTasks(exam);
    for (const task of exam.tasks) {
      const lab = this.outlineOf(task);
      const isNew = (lab === undefined || this.meet(lab)) && !task.seen;
      if (!isNew) this.seenInExams.add(task);
      if (!lab) continue;
      const scored = scoreExamTask(exam, task);
      if (task.opened && !isAbandoned(exam)) this.results.push(scored);
      if (!isNew || !decided.includes(task)) continue;
      const isExamLevel = lab.difficulty > 1 || !exam.part || lab.faults !== undefined;
      this.unseen.push({ ...scored, lab, isExamLevel, isSkipped: !task.opened, lastStartedAt: exam.startedAt });
    }
  }
}

/** Tasks that `findOutline` does not know, such as labs that no longer exist, are ignored. */
export function listTaskHistory(
  progress: UserProgress,
  findOutline: (id: string) => TaskOutline | undefined,
  now: Instant,
  undatedAt: Instant = now - undatedAge,
): TaskHistory {
  const builder = new HistoryBuilder(progress, findOutline);
  const records = [...listUndatedAttempts(progress, undatedAt), ...progress.attempts, ...progress.exams];
  for (const record of records.sort((a, b) => a.at - b.at))
    if ('tasks' in record) builder.addExam(record);
    else builder.addAttempt(record);
  const { results, unseen, seenInExams, met } = builder;
  return {
    results: discountRepeats(results, now),
    unseen: unseen.map((result) => treatFutureAsNow(result, now)),
    seenInExams,
    met,
  };
}
