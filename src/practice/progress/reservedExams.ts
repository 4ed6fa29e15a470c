// Reserved exams: their labs are not offered anywhere until the user has finished the exam.

import type { ExamPlan } from '../labs/exams/plan.ts';
import type { Lab } from '../labs/lab.ts';
import type { UserProgress } from './progress.ts';

type ExamHistory = Pick<UserProgress, 'exams'>;

export const isUnseenExam = ({ id, reserved = false }: ExamPlan, { exams }: ExamHistory): boolean =>
  reserved && !exams.some(({ exam }) => exam === id);

/** Returns the exam that still reserves the lab with this ID, if any. */
export const findReservingExam = (id: string, exams: readonly ExamPlan[], history: ExamHistory): ExamPlan | undefined =>
  exams.find((plan) => isUnseenExam(plan, history) && plan.tasks.some(({ lab }) => lab === id));

/** Every list of labs that a user can see must come from this function. */
export function listOfferedLabs(labs: readonly Lab[], exams: readonly ExamPlan[], history: ExamHistory): Lab[] {
  const unseen = exams.filter((plan) => isUnseenExam(plan, history));
  const reserved = new Set(unseen.flatMap(({ tasks }) => tasks.map(({ lab }) => lab)));
  return labs.filter(({ id }) => !reserved.has(id));
}
