// Repairs the negative durations that were saved when the computer's clock was set back.
import type { LabRecord, UserProgress } from '../progress.ts';

const isNegative = ({ time }: { time: number }): boolean => time < 0;

/** A time of 0 means that it was not measured. */
const repairTime = <Item extends { time: number }>(item: Item): Item =>
  isNegative(item) ? { ...item, time: 0 } : item;

/** Dates are never changed. */
export function repairDurations(progress: UserProgress): UserProgress {
  const { labs, attempts, drills, exams } = progress;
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
