// The subjects on which the user has lost points in a test or an exam, and their retests. README.md has the rules.
import { symptoms } from '../../labs/incidents/symptoms.ts';
import type { Fault } from '../../labs/incidents/types.ts';
import { findExamDay } from './calendar.ts';
import { hasLostItems } from './lostItems.ts';
import type { ExamWork } from './reasons.ts';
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

/** A fault whose symptom was cured is not lost. If all were, the points went to a workaround, which can be that of any fault. */
function listLostFaults({ sources }: TaskTimeline, { lab, lostChecks }: TaskResult): Fault[] {
  const faults = sources.incidents().faults.filter(({ id }) => lab.faults?.includes(id));
  const uncured = faults.filter(({ symptom }) => lostChecks?.includes(symptoms[symptom].aspect));
  return uncured.length > 0 ? uncured : faults;
}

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

/** The results on the subject since the loss. */
const listLaterResults = ({ tasks }: TaskTimeline, { subject, result }: Loss): TaskResult[] =>
  tasks.slice(tasks.indexOf(result) + 1).filter(({ lab }) => hasSubject(lab, subject));

function scheduleRetest(model: TaskTimeline, loss: Loss): OpenLoss {
  const { result } = loss;
  const { sources, today } = model;
  const later = listLaterResults(model, loss);
  const practice = later.filter((one) => !isTestResult(one));
  const lastTest = later.findLast(isTestResult) ?? result;
  const awaitsRepair = !practice.some(({ points }) => points === 100) && model.findSameTask(result.id, result.lab);

  // A lab that was solved with the solution returns on the next day with practice, which is then a day of repair.
  const lastPractice = practice.at(-1);
  const practiceDay = lastPractice ? sources.day(lastPractice.at) : Number.NEGATIVE_INFINITY;
  const isCopied = lastPractice?.helped === true && lastPractice.points === 100;
  const returns = isCopied && (practiceDay === today || listCopiedLabs(model).some(({ id }) => id === lastPractice.id));
  const repairDay = returns ? Math.max(today, practiceDay + 1) : practiceDay;

  const testDay = sources.day(lastTest.at);
  const usualDay = Math.max(
    testDay + (awaitsRepair ? repairDays : retestDays),
    repairDay + 1,
    findTaughtDay(model, loss),
  );
  const examDay = findExamDay(model) ?? Number.POSITIVE_INFINITY;
  const day = usualDay < examDay || awaitsRepair ? usualDay : Math.max(testDay, repairDay) + 1;
  const retestDay = Math.max(day, today) < examDay ? day : undefined;
  return {
    ...loss,
    next: awaitsRepair && (retestDay === undefined || today < retestDay) ? 'repair' : 'retest',
    retestDay,
  };
}

/** The day on which the retest of an unrepaired loss would come after a repair today. Undefined if that is too late. */
export function findRetestDayAfterRepair(model: TaskTimeline, { result }: Loss): number | undefined {
  const examDay = findExamDay(model) ?? Number.POSITIVE_INFINITY;
  return [Math.max(model.sources.day(result.at) + retestDays, model.today + 1), model.today + 1].find(
    (day) => day < examDay,
  );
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
