// The subjects on which the user has lost points in a test or an exam, and their retests. README.md has the rules.
import { findExamDay } from './calendar.ts';
import { hasLostItems } from './lostItems.ts';
import type { ExamWork } from './reasons.ts';
import { isRepaired, listLostFaults } from './repairs.ts';
import { isFailure, isTestResult } from './results.ts';
import { generatedTasksOf, type TaskOutline } from './sources.ts';
import { goalOfShape, hasSubject, listSubjects, toFaultSubject } from './subjects.ts';
import { listCopiedLabs, type TaskResult, type TaskTimeline } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

export interface Loss {
  subject: string;
  /** The latest test or exam task that lost points on the subject. */
  result: TaskResult;
  /** The skills that the loss counts against, main skill first. */
  skills: readonly string[];
  /** Set if the subject is a fault. */
  fault?: string;
}

export interface OpenLoss extends Loss {
  next: 'repair' | 'retest';
  /**
   * The first day for the retest. While the repair is next, it is the day on which the retest stops waiting for it. Undefined
   * if no day is left for it before the exam.
   */
  retestDay: number | undefined;
}

/** A test or an exam task on the subject of a loss that was open. */
interface Retest {
  loss: Loss;
  result: TaskResult;
  hasClosed: boolean;
}

export interface LossHistory {
  /** Oldest first. */
  open: readonly OpenLoss[];
  /** Including those that were closed, or replaced by a later one. */
  all: readonly Loss[];
  retests: readonly Retest[];
}

/** The days between lost points and the next test, so that the test shows whether the lesson has lasted. */
export const retestDays = 3;

/** A retest waits this many days for the repair, so that it still falls within a week of the loss. */
const repairDays = 5;

/** A beginner's retest waits this many days for the tutorial of its skill. */
const tutorialDays = 7;

/** Whether this release can still test the subject of a written lab or a generated task. */
function canRetest(model: TaskTimeline, { id, lab: { shape } }: TaskResult): boolean {
  if (shape === undefined) return model.findSameTask(id) !== undefined;

  const [family, goal] = goalOfShape(shape).split('/');
  const { families } = generatedTasksOf(model.sources);
  return families.some(({ id: own, goals }) => own === family && (goals?.some((one) => one.id === goal) ?? true));
}

function listLosses(model: TaskTimeline, result: TaskResult): Loss[] {
  if (result.lab.faults)
    return listLostFaults(model, result).map(({ id, skills }) => ({
      subject: toFaultSubject(id),
      result,
      skills,
      fault: id,
    }));

  const skills = result.loss?.skills.length ? result.loss.skills : result.skills;
  return canRetest(model, result) ? listSubjects(result.lab).map((subject) => ({ subject, result, skills })) : [];
}

/** For a beginner, the day after the first tutorial of the lost skill, but at most a week after the loss. */
function findTaughtDay(
  { sources, progress, tutorialResults }: TaskTimeline,
  { result, skills: [skill = ''] }: Loss,
): number {
  const isTaught = listAvailableTutorials(sources).some(({ skills }) => skills.includes(skill));
  if (progress.goal?.experience !== 'new' || !isTaught) return Number.NEGATIVE_INFINITY;

  const days = tutorialResults.filter(({ skills }) => skills.includes(skill)).map(({ at }) => sources.day(at) + 1);
  return Math.min(sources.day(result.at) + tutorialDays, ...days);
}

/** Searching all results for each loss would take a large part of the time in which Home opens. */
const subjectIndexes = new WeakMap<readonly TaskResult[], Map<string, TaskResult[]>>();

function indexBySubject(tasks: readonly TaskResult[]): Map<string, TaskResult[]> {
  const index = new Map<string, TaskResult[]>();
  for (const task of tasks)
    for (const subject of listSubjects(task.lab)) {
      const own = index.get(subject) ?? [];
      own.push(task);
      index.set(subject, own);
    }

  subjectIndexes.set(tasks, index);
  return index;
}

/** The results on the subject since the loss. */
function listLaterResults({ tasks }: TaskTimeline, { subject, result }: Loss): TaskResult[] {
  const own = (subjectIndexes.get(tasks) ?? indexBySubject(tasks)).get(subject) ?? [];
  return own.slice(own.indexOf(result) + 1);
}

/** A lab that was solved with the solution returns on the next day with practice, which is then the day of practice. */
function findPracticeDay(model: TaskTimeline, loss: Loss): number {
  const { sources, today } = model;
  const last = listLaterResults(model, loss).findLast((one) => !isTestResult(one));
  if (!last) return Number.NEGATIVE_INFINITY;

  const day = sources.day(last.at);
  const isCopied = last.helped && last.points === 100;
  const returns = isCopied && (day === today || listCopiedLabs(model).some(({ id }) => id === last.id));
  return returns ? Math.max(today, day + 1) : day;
}

/** The first day for the retest, which follows the last day of practice. Undefined if none is left before the exam. */
export function findRetestDay(
  model: TaskTimeline,
  loss: Loss,
  { awaitsRepair, practiceDay }: { awaitsRepair: boolean; practiceDay: number },
): number | undefined {
  const lastTest = listLaterResults(model, loss).findLast(isTestResult) ?? loss.result;
  const testDay = model.sources.day(lastTest.at);
  const usualDay = Math.max(
    testDay + (awaitsRepair ? repairDays : retestDays),
    practiceDay + 1,
    findTaughtDay(model, loss),
  );

  const examDay = findExamDay(model) ?? Number.POSITIVE_INFINITY;
  const day = usualDay < examDay || awaitsRepair ? usualDay : Math.max(testDay, practiceDay) + 1;
  return Math.max(day, model.today) < examDay ? day : undefined;
}

function scheduleRetest(model: TaskTimeline, loss: Loss): OpenLoss {
  const { result, subject } = loss;
  const awaitsRepair = !isRepaired(model, result, [subject]) && model.findSameTask(result.id, result.lab) !== undefined;
  const retestDay = findRetestDay(model, loss, { awaitsRepair, practiceDay: findPracticeDay(model, loss) });

  const isRepairNext = awaitsRepair && (retestDay === undefined || model.today < retestDay);
  return { ...loss, next: isRepairNext ? 'repair' : 'retest', retestDay };
}

/** A solve shows that the lesson has lasted only on a later day than the loss and its repair, and with the lost items. */
function canClose(model: TaskTimeline, loss: Loss, solve: TaskResult): boolean {
  const isRepair = (one: TaskResult): boolean => !isTestResult(one) && one.points === 100 && one.at <= solve.at;
  const last = listLaterResults(model, loss).findLast(isRepair) ?? loss.result;
  const isLater = model.sources.day(solve.at) > model.sources.day(last.at);
  return isLater && hasLostItems(model, loss.subject, loss.result, solve.lab);
}

/** A result whose lost points were only slips neither opens a loss nor closes one. */
export function traceLosses(model: TaskTimeline): LossHistory {
  const open = new Map<string, Loss>();
  const all: Loss[] = [];
  const retests: Retest[] = [];

  for (const result of model.tasks.filter(isTestResult)) {
    // Two tasks of one exam can share a subject, and their order says nothing about what the user has learned.
    for (const loss of listSubjects(result.lab).flatMap((subject) => open.get(subject) ?? [])) {
      if (loss.result.at === result.at) continue;
      const hasClosed = !isFailure(result) && canClose(model, loss, result);
      retests.push({ loss, result, hasClosed });
      if (hasClosed) open.delete(loss.subject);
    }

    const losses = result.points < 100 && !result.isCareless ? listLosses(model, result) : [];
    all.push(...losses);
    for (const loss of losses) open.set(loss.subject, loss);
  }

  const losses = [...open.values()].sort((a, b) => a.result.at - b.result.at);
  return { open: losses.map((loss) => scheduleRetest(model, loss)), all, retests };
}

/** The losses that were open when the user had only the results that `isKnown` accepts. */
export function listLossesOpenAfter({ all, retests }: LossHistory, isKnown: (result: TaskResult) => boolean): Loss[] {
  const latest = new Map(all.filter(({ result }) => isKnown(result)).map((loss) => [loss.subject, loss]));
  const closed = new Set(
    retests.filter(({ result, hasClosed }) => hasClosed && isKnown(result)).map(({ loss }) => loss),
  );
  return [...latest.values()].filter((loss) => !closed.has(loss));
}

export const isRetestDue = ({ today }: TaskTimeline, { retestDay }: OpenLoss): boolean =>
  retestDay !== undefined && retestDay <= today;

/** The exam task whose work the next attempt at this lab continues, until that is repaired. A skipped task has none. */
export function findExamWork({ tasks, progress }: TaskTimeline, id: string): ExamWork | undefined {
  const result = tasks.findLast((one) => one.id === id && (isTestResult(one) || one.points === 100));
  if (result?.kind !== 'exam' || result.points === 100 || result.isUntouched) return undefined;

  const index = progress.exams.findIndex(({ startedAt }) => startedAt === result.startedAt);
  const task = progress.exams[index]?.tasks.find(({ lab }) => lab === id);
  return task && { continues: task.n, ...(index < progress.exams.length - 1 && { exam: index + 1 }) };
}

/** Whether a test of the task would be the retest of a loss, and that is due. */
export const hasDueRetest = (model: TaskTimeline & { losses: LossHistory }, task: TaskOutline): boolean =>
  model.losses.open.some((loss) => isRetestDue(model, loss) && hasSubject(task, loss.subject));

/** The number of losses that these results have closed. */
export const countWonBack = ({ losses }: { losses: LossHistory }, includes: (result: TaskResult) => boolean): number =>
  losses.retests.filter(({ result, hasClosed }) => hasClosed && includes(result)).length;
