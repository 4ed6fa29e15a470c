// Deals with saved durations that cannot be right: negative ones, and ones that include time away from the computer.
import type { LabRecord, UserProgress } from './progress.ts';

/** Earlier releases, and labs without a record, also count the time away. A much longer time is therefore unknown. */
export const isPlausibleTime = (time: number, targetMinutes: number): boolean => time <= 5 * targetMinutes * 60_000;

const isNegative = ({ time }: { time: number }): boolean => time < 0;

/** A time of 0 means that it was not measured. */
const repairTime = <Item extends { time: number }>(item: Item): Item =>
  isNegative(item) ? { ...item, time: 0 } : item;

/** Returns `progress` itself if nothing needs repair. Dates are never changed. */
export function repairDurations(progress: UserProgress): UserProgress {
  const { labs, attempts, drills, exams } = progress;
  const isBroken =
    [attempts, drills, exams, ...exams.map(({ tasks }) => tasks)].some((list) => list.some(isNegative)) ||
    Object.values(labs).some(({ fastest = 0 }) => fastest < 0);
  if (!isBroken) return progress;
  const repairRecord = (id: string, record: LabRecord): LabRecord => {
    const { fastest = 0, ...rest } = record;
    if (fastest >= 0) return record;
    const solves = attempts.filter(({ lab, points, time }) => lab === id && points === 100 && time > 0);
    return solves.length === 0 ? rest : { ...rest, fastest: Math.min(...solves.map(({ time }) => time)) };
  };
  return {
    ...progress,
    labs: Object.fromEntries(Object.entries(labs).map(([id, record]) => [id, repairRecord(id, record)])),
    attempts: attempts.map(repairTime),
    drills: drills.map(repairTime),
    exams: exams.map((exam) => ({ ...repairTime(exam), tasks: exam.tasks.map(repairTime) })),
  };
}
