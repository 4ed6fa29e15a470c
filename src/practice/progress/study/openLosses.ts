// The subjects on which the user has lost points in a test or an exam, and those that they have won back. README.md has the rules.
import { symptoms } from '../../labs/incidents/symptoms.ts';
import type { Fault } from '../../labs/incidents/types.ts';
import { isFailure, isTestResult } from './results.ts';
import { generatedTasksOf, type TaskOutline } from './sources.ts';
import { goalOfShape, hasSubject, listSubjects, toFaultSubject } from './subjects.ts';
import { listCopiedLabs, type TaskResult, type TaskTimeline } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

interface Loss {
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
  /** The first day for the retest. While the repair is next, it is the day on which the retest stops waiting for it. */
  retestDay: number;
}

interface WonBackLoss extends Loss {
  /** The solved test or exam task. */
  closedBy: TaskResult;
}

export interface LossHistory {
  /** Oldest first. */
  open: readonly OpenLoss[];
  wonBack: readonly WonBackLoss[];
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

function scheduleRetest(model: TaskTimeline, loss: Loss): OpenLoss {
  const { subject, result } = loss;
  const { sources, tasks, today } = model;
  const later = tasks.slice(tasks.indexOf(result) + 1).filter(({ lab }) => hasSubject(lab, subject));
  const practice = later.filter((one) => !isTestResult(one));
  const lastTest = later.findLast(isTestResult) ?? result;
  const awaitsRepair = !practice.some(({ points }) => points === 100) && model.findSameTask(result.id, result.lab);

  // A lab that was solved with the solution returns on the next day with practice, which is then a day of repair.
  const lastPractice = practice.at(-1);
  const practiceDay = lastPractice ? sources.day(lastPractice.at) : Number.NEGATIVE_INFINITY;
  const isCopied = lastPractice?.helped === true && lastPractice.points === 100;
  const returns = isCopied && (practiceDay === today || listCopiedLabs(model).some(({ id }) => id === lastPractice.id));
  const repairDay = returns ? Math.max(today, practiceDay + 1) : practiceDay;

  const retestDay = Math.max(
    sources.day(lastTest.at) + (awaitsRepair ? repairDays : retestDays),
    repairDay + 1,
    findTaughtDay(model, loss),
  );
  return { ...loss, next: awaitsRepair && today < retestDay ? 'repair' : 'retest', retestDay };
}

/** A result whose lost points were only slips neither opens a loss nor closes one. */
export function traceLosses(model: TaskTimeline): LossHistory {
  const open = new Map<string, Loss>();
  const wonBack: WonBackLoss[] = [];

  for (const result of model.tasks.filter(isTestResult)) {
    if (result.points < 100 && !result.isCareless)
      for (const loss of listLosses(model, result)) open.set(loss.subject, loss);
    if (isFailure(result)) continue;

    for (const subject of listSubjects(result.lab)) {
      const loss = open.get(subject);
      // Two tasks of one exam can share a subject, and their order says nothing about what the user has learned.
      if (!loss || loss.result.at === result.at) continue;
      wonBack.push({ ...loss, closedBy: result });
      open.delete(subject);
    }
  }

  const losses = [...open.values()].sort((a, b) => a.result.at - b.result.at);
  return { open: losses.map((loss) => scheduleRetest(model, loss)), wonBack };
}

export const isRetestDue = ({ today }: TaskTimeline, { retestDay }: OpenLoss): boolean => retestDay <= today;

/** Whether a test of the task would be the retest of a loss, and that is due. */
export const hasDueRetest = (model: TaskTimeline & { losses: LossHistory }, task: TaskOutline): boolean =>
  model.losses.open.some((loss) => isRetestDue(model, loss) && hasSubject(task, loss.subject));

/** The number of losses that these results have closed. */
export const countWonBack = ({ losses }: { losses: LossHistory }, includes: (result: TaskResult) => boolean): number =>
  losses.wonBack.filter(({ closedBy }) => includes(closedBy)).length;
