// An open loss as the app and `cka-lab progress` show it.
import type { Instant } from '#lib/sim/index.ts';
import type { LabOutline } from '../labs/index.ts';
import {
  type ExamWork,
  findExamWork,
  findRetest,
  findRetestDay,
  formatDay,
  isRetestDue,
  type OpenLoss,
  type StudyModel,
} from '../progress/study/index.ts';

export interface LossView {
  /** The task that lost points, with the title that it had. */
  lab: string;
  title: string;
  skills: readonly string[];
  points: number;
  at: Instant;
  next: OpenLoss['next'];
  /** The first day for the retest, as YYYY-MM-DD. Null while the repair is next, and if no day is left before the exam. */
  retestDate: string | null;
  /** False until the day of the retest. */
  canStart: boolean;
  /** The exam points that were lost. */
  cost: number;
  /** Set if the repair continues the work of an exam. */
  work: ExamWork | undefined;
  /** The task of the next step. The search for a retest is slow. */
  findTask(): LabOutline | undefined;
}

function viewLoss(model: StudyModel, loss: OpenLoss): LossView {
  const { result, skills, next, retestDay } = loss;
  const isRepair = next === 'repair';
  return {
    lab: result.id,
    title: result.lab.title,
    skills,
    points: result.points,
    at: result.at,
    next,
    retestDate: isRepair || retestDay === undefined ? null : formatDay(retestDay),
    cost: result.cost,
    work: isRepair ? findExamWork(model, result.id) : undefined,
    canStart: isRepair || isRetestDue(model, loss),
    findTask: () => (isRepair ? result.lab : findRetest(model, loss)),
  };
}

/** Oldest first. An incident has one entry for each lost fault. */
export const listOpenLosses = (model: StudyModel): LossView[] => model.losses.open.map((loss) => viewLoss(model, loss));

export interface FailedRetest {
  /** Whether a check has failed again that had failed before. */
  isSameMistake: boolean;
  /** The first day for the next retest after a repair today, as YYYY-MM-DD. Null if no day is left before the exam. */
  retestDate: string | null;
}

/** Undefined unless the latest test of the task was a retest, and its loss stays open. */
export function findFailedRetest(model: StudyModel, id: string): FailedRetest | undefined {
  const test = model.tasks.findLast((one) => one.id === id && one.kind === 'test');
  const retest = model.losses.retests.find(({ result }) => result === test);
  const loss = model.losses.open.find(({ result }) => result === test);
  if (!retest || !loss) return undefined;

  const day = findRetestDay(model, loss, { awaitsRepair: false, practiceDay: model.today });
  return {
    isSameMistake: loss.result.lostChecks?.some((check) => retest.loss.result.lostChecks?.includes(check)) === true,
    retestDate: day === undefined ? null : formatDay(day),
  };
}
