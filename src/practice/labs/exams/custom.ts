// A custom exam drawn from the user's selection: some domains or competencies, or previously failed labs. It can have
// any length and keeps the real exam's pace.
import { domainWeights, type ExamDomain, type Lab, type LabOutline } from '../lab.ts';
import { labsInDomain, type StringHasher } from './fill.ts';
import type { ExamPlan } from './plan.ts';
import {
  byDomain,
  examMinutes,
  pickNextByDifficulty,
  shuffleLabs,
  targetTimeShare,
  toExamTasks,
  totalMinutes,
} from './random.ts';

/** The exam's size, in minutes or in tasks. Without either, it is the size of a full exam. */
export interface CustomExamSize {
  minutes?: number;
  tasks?: number;
}

/** Picks the next lab from the domain that is furthest below its share of the exam. */
function pickNextByDomain(free: readonly Lab[], chosen: readonly Lab[], minutesLeft: number): Lab | undefined {
  const fitting = free.filter(({ minutes }) => minutes <= minutesLeft);
  const present = [...new Set([...free, ...chosen].map(({ domain }) => domain))];
  const whole = present.reduce((sum, domain) => sum + domainWeights[domain], 0);
  const lag = (domain: ExamDomain): number =>
    (domainWeights[domain] / whole) * (totalMinutes(chosen) + 1) - totalMinutes(labsInDomain(chosen, domain));
  const [domain] = [...new Set(fitting.map((lab) => lab.domain))].sort((a, b) => lag(b) - lag(a));
  return domain && pickNextByDifficulty(labsInDomain(fitting, domain), labsInDomain(chosen, domain), minutesLeft);
}

function drawLabs(
  labs: readonly Lab[],
  { tasks = labs.length }: CustomExamSize,
  minutesLeft: number,
  next: typeof pickNextByDomain,
): Lab[] {
  const chosen: Lab[] = [];
  while (chosen.length < tasks) {
    const free = labs.filter((lab) => !chosen.includes(lab));
    const lab = next(free, chosen, minutesLeft - totalMinutes(chosen));
    if (!lab) break;
    chosen.push(lab);
  }
  return chosen;
}

/** The time limit that has the same ratio to the labs' target times as in a full exam. */
export const timeLimitFor = (labs: readonly LabOutline[]): number =>
  Math.ceil(totalMinutes(labs) / targetTimeShare.aim);

/** Draws an exam from these labs only. With `inOrder`, they are taken in the given order, without randomness. */
export function drawCustomExam(
  labs: readonly Lab[],
  size: CustomExamSize,
  seed: number,
  hash: StringHasher,
  inOrder = false,
): Pick<ExamPlan, 'minutes' | 'tasks'> {
  const limit = size.minutes ?? (size.tasks === undefined ? examMinutes : Number.POSITIVE_INFINITY);
  const chosen = inOrder
    ? drawLabs(labs, size, limit * targetTimeShare.aim, (free, _, minutesLeft) =>
        free.find(({ minutes }) => minutes <= minutesLeft),
      )
    : drawLabs(shuffleLabs(labs, seed, hash), size, limit * targetTimeShare.aim, pickNextByDomain).sort(byDomain);
  const shares = chosen.map(({ minutes }) => minutes);
  return {
    minutes: chosen.length < labs.length && size.tasks === undefined ? limit : Math.min(limit, timeLimitFor(chosen)),
    tasks: toExamTasks(chosen, shares),
  };
}
