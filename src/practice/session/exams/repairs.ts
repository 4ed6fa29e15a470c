// The way through the tasks that lost points in an exam: their order, which one is next, and how each is opened.
import type { Instant } from '#lib/sim/index.ts';
import { addTaskPoints, roundToTenth } from '../../progress/examPoints.ts';
import { listLossesFirst, type RepairedTask, wasAttempted } from '../../progress/index.ts';
import { type ExamWork, isExamTaskRepaired, outlineDrawnTask } from '../../progress/study/index.ts';
import { isGeneratedLabId } from '../generatedLabs.ts';
import { classifyAttempt, rulesOf } from '../labs/attemptKinds.ts';
import { commitAttempt, enterLab, type PreparedAttempt, refuseInExam } from '../labs/enter.ts';
import { requireLabById } from '../labs/selection.ts';
import { RecordedAttempt } from '../review/grading.ts';
import { prepareRetry } from '../review/retry.ts';
import { ignoreSessionError, type SessionStore } from '../sessionStore.ts';

export interface LostExamTask extends RepairedTask {
  /** The 1-based position of the exam in the user's history. */
  examNumber: number;
  lab: string;
  title: string;
  minutes: number;
  /** In exam points. */
  lost: number;
  weight: number;
  isAttempted: boolean;
  isRepaired: boolean;
  /** The user has since solved this very task, so the work from the exam is obsolete. */
  isSolved: boolean;
  /** False if the user has disputed the result, or if this release lacks the lab. The way then passes over the task. */
  isOnWay: boolean;
}

export interface RepairProgress {
  /** Undefined at the end of the way. */
  next: LostExamTask | undefined;
  repaired: number;
  total: number;
}

export const toRepairedTask = ({ exam, task, skipped }: RepairedTask): RepairedTask => ({
  exam,
  task,
  ...(skipped?.length && { skipped }),
});

/** Home leads to an exam's repairs for this many days. */
const openDays = 7;

const isWaiting = ({ isOnWay, isRepaired }: LostExamTask): boolean => isOnWay && !isRepaired;

export class ExamRepairs {
  constructor(
    private readonly store: SessionStore,
    private readonly findRecord: (exam: Instant, task: number) => number | undefined,
  ) {}

  /** The lost tasks of the exam that started at this time, in the order of its report. */
  list(exam: Instant): LostExamTask[] {
    const progress = this.store.readProgress();
    const index = progress.exams.findIndex(({ startedAt }) => startedAt === exam);
    const record = progress.exams[index];
    if (!record) return [];

    const sources = { sources: this.store, progress, findOutline: (id: string) => outlineDrawnTask(this.store, id) };
    return listLossesFirst(addTaskPoints(record.tasks).filter(({ points }) => points < 100)).map((task) => {
      const { n, lab, title, minutes, weight, earned, withdrawn } = task;
      return {
        exam,
        examNumber: index + 1,
        task: n,
        lab,
        title,
        minutes,
        weight,
        lost: roundToTenth(weight - earned),
        isAttempted: wasAttempted(task),
        isRepaired: isExamTaskRepaired(sources, record, task),
        isSolved: progress.attempts.some((one) => one.lab === lab && one.points === 100 && one.at > record.at),
        isOnWay: !withdrawn && (isGeneratedLabId(lab) || this.store.findLab(lab) !== undefined),
      };
    });
  }

  /** Where the way begins: at the repair that is in progress, or else at the first task that is not repaired. */
  findFirst(exam: Instant): LostExamTask | undefined {
    const { repair } = this.store.readProgress().opened ?? {};
    const waiting = this.list(exam).filter(isWaiting);
    const current = repair?.exam === exam && waiting.find(({ task }) => task === repair.task);
    return current ? { ...current, ...repair } : waiting[0];
  }

  /** Leaving a task that is not repaired skips it. A skipped task does not return until the way begins again. */
  findNext({ exam, task: left, skipped: earlier = [] }: RepairedTask): RepairProgress {
    const all = this.list(exam);
    const position = all.findIndex(({ task }) => task === left);
    const skipped = all[position]?.isRepaired ? earlier : [...earlier, left];
    const next = [...all.slice(position + 1), ...all.slice(0, position)].find(
      (one) => isWaiting(one) && !skipped.includes(one.task),
    );

    const counted = all.filter((one) => one.isOnWay || one.isRepaired);
    return {
      next: next && { ...next, skipped },
      repaired: counted.filter((one) => one.isRepaired).length,
      total: counted.length,
    };
  }

  /** Whether the exam that started at this time has ended today. */
  isOfToday({ exam }: RepairedTask): boolean {
    const { store } = this;
    return store
      .readProgress()
      .exams.some(({ startedAt, at }) => startedAt === exam && store.day(at) === store.day(store.now()));
  }

  /** The task with this lab that has lost points in an exam of today, unless it is solved. */
  findLostToday(lab: string): LostExamTask | undefined {
    const { store } = this;
    const today = store.readProgress().exams.filter(({ at }) => store.day(at) === store.day(store.now()));
    return today.flatMap(({ startedAt }) => this.list(startedAt)).findLast((one) => one.lab === lab && !one.isSolved);
  }

  /** The task whose work a lab of the plan or the next step of a loss continues. */
  findWork({ exam = 0, continues }: Partial<ExamWork>): LostExamTask | undefined {
    const record = continues === undefined ? undefined : this.store.readProgress().exams.at(exam - 1);
    return record && this.list(record.startedAt).find(({ task }) => task === continues);
  }

  /** The latest exam, while it is recent and has tasks to repair. */
  findOpen(): (RepairProgress & { next: LostExamTask }) | undefined {
    const { store } = this;
    const { exams } = store.readProgress();
    const exam = exams.at(-1);
    const isRecent = exam !== undefined && store.day(store.now()) - store.day(exam.at) <= openDays;
    const next = isRecent && exam.tasks.some(wasAttempted) ? this.findFirst(exam.startedAt) : undefined;
    return next && { ...this.findNext(next), next };
  }

  /** What a retry of this attempt repairs. A solved task has nothing to win back, and would be a free solve. */
  findRetried({ record: { header } }: RecordedAttempt): RepairedTask | undefined {
    const { attempts } = this.store;
    const { opened } = this.store.readProgress();
    let first = header;
    while (first.retryOf && attempts?.ids().includes(first.retryOf.attempt))
      first = attempts.readHeader(first.retryOf.attempt);

    const recorded = first.exam && { exam: first.exam.startedAt, task: first.exam.task };
    const repair = opened?.lab === header.lab && opened.attempt === header.id ? (opened.repair ?? recorded) : recorded;
    return repair && this.list(repair.exam).some((one) => one.task === repair.task && !one.isSolved)
      ? repair
      : undefined;
  }

  /** Whether `open` continues the lab that is in progress, instead of replacing it. */
  isInProgress({ lab }: Pick<LostExamTask, 'lab'>): boolean {
    const { opened } = this.store.readProgress();
    if (opened?.lab !== lab || opened.solvedAt !== undefined) return false;

    // A retry of an exam task, which has a host, becomes its repair.
    const { isGraded, saves } = rulesOf(classifyAttempt(opened));
    return !isGraded && (saves !== 'nothing' || opened.retry?.host !== undefined);
  }

  /**
   * Resumes the task if it is in progress. Otherwise, work that was begun continues where the exam ended, and any other
   * task starts anew. `heading` introduces the earlier commands in the terminal.
   */
  open(lost: LostExamTask, heading?: string): void {
    const { store } = this;
    refuseInExam(store);
    const repair = lost.isSolved ? undefined : toRepairedTask(lost);

    if (this.isInProgress(lost)) {
      store.changeProgress(({ opened }) => opened && repair && Object.assign(opened, { repair }));
      return;
    }

    const continued = repair && lost.isAttempted ? this.prepareContinuation(repair, heading) : undefined;
    if (continued) commitAttempt(store, continued);
    else enterLab(store, requireLabById(store, lost.lab), undefined, repair);
  }

  /** Returns undefined if the record is missing, damaged, or has no commands. */
  private prepareContinuation(repair: RepairedTask, heading: string | undefined): PreparedAttempt | undefined {
    const { store } = this;
    const id = this.findRecord(repair.exam, repair.task);
    const { attempts } = store;
    if (id === undefined || !attempts) return undefined;

    return ignoreSessionError(() => {
      const attempt = new RecordedAttempt(store, attempts, id);
      return attempt.timeline.steps.length > 0 ? prepareRetry(attempt, undefined, repair, heading) : undefined;
    });
  }
}
