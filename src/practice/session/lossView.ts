// An open loss as the app and `cka-lab progress` show it.
import type { Instant } from '#lib/sim/index.ts';
import type { LabOutline } from '../labs/index.ts';
import { findRetest, formatDay, isRetestDue, type OpenLoss, type StudyModel } from '../progress/study/index.ts';

export interface LossView {
  /** The task that lost points, with the title that it had. */
  lab: string;
  title: string;
  skills: readonly string[];
  points: number;
  at: Instant;
  next: OpenLoss['next'];
  /** The first day for the retest, as YYYY-MM-DD. Null while the repair is next. */
  retestDate: string | null;
  /** False until the day of the retest. */
  canStart: boolean;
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
    retestDate: isRepair ? null : formatDay(retestDay),
    canStart: isRepair || isRetestDue(model, loss),
    findTask: () => (isRepair ? result.lab : findRetest(model, loss)),
  };
}

/** Oldest first. An incident has one entry for each lost fault. */
export const listOpenLosses = (model: StudyModel): LossView[] => model.losses.open.map((loss) => viewLoss(model, loss));
