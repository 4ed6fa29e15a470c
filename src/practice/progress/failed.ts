// Finds the labs that lost points in their most recent attempt, so that they can be repeated.
import { examMinutes, targetTimeShare } from '../labs/exams/random.ts';
import type { Lab } from '../labs/lab.ts';
import type { ExamRecord } from './examRecord.ts';
import type { UserProgress } from './progress.ts';

/**
 * The value of an exam task, in points of a full-length exam. `costAlone` is the equivalent for a standalone lab with a
 * given target time.
 */
const costIn = ({ duration }: ExamRecord, weight: number): number => (weight * duration) / (examMinutes * 60_000);
const costAlone = (minutes: number): number => (minutes / (examMinutes * targetTimeShare.aim)) * 100;

/** The labs that lost points in their most recent attempt, standalone or in an exam, with the largest loss first. */
export function failedLabs(labs: readonly Lab[], { attempts, exams }: Pick<UserProgress, 'attempts' | 'exams'>): Lab[] {
  const last = new Map<string, { at: number; lost: number }>();
  const recordResult = (lab: string, at: number, cost: number, points: number): void => {
    if (at >= (last.get(lab)?.at ?? 0)) last.set(lab, { at, lost: cost * (1 - points / 100) });
  };
  const minutesOf = new Map(labs.map(({ id, minutes }) => [id, minutes]));
  for (const { lab, at, points } of attempts) recordResult(lab, at, costAlone(minutesOf.get(lab) ?? 0), points);
  // An unopened exam task counts only if there is no other result for its lab.
  for (const exam of exams)
    for (const { lab, opened, weight, points } of exam.tasks)
      recordResult(lab, opened ? exam.at : 0, costIn(exam, weight), points);
  const lostIn = ({ id }: Lab): number => last.get(id)?.lost ?? 0;
  return labs.filter((lab) => lostIn(lab) > 0).sort((a, b) => lostIn(b) - lostIn(a));
}
