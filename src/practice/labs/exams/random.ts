// Draws a random exam: each domain gets its share of the time, easy, medium and hard labs appear in fixed proportions,
// and the total fits the time limit.
import { domainWeights, examDomains, type Lab } from '../lab.ts';
import { labsInDomain, type StringHasher } from './fill.ts';
import type { ExamPlan } from './plan.ts';

export const examMinutes = 120;
/** The share of the time limit that the target times of all tasks add up to. */
export const targetTimeShare = { least: 0.85, most: 1.05, aim: 0.95 };

/** The proportions of easy, medium and hard tasks. */
export const difficultyShares: Readonly<Record<Lab['difficulty'], number>> = { 1: 0.3, 2: 0.5, 3: 0.2 };

export const totalMinutes = (labs: readonly Pick<Lab, 'minutes'>[]): number =>
  labs.reduce((sum, { minutes }) => sum + minutes, 0);

/** Picks the next lab of a domain, from the difficulty level that is furthest below its share. */
export function pickNextByDifficulty(
  free: readonly Lab[],
  chosen: readonly Lab[],
  minutesLeft: number,
): Lab | undefined {
  const lag = (level: Lab['difficulty']): number =>
    difficultyShares[level] * (chosen.length + 1) - chosen.filter(({ difficulty }) => difficulty === level).length;
  const fitting = free.filter(({ minutes }) => minutes <= minutesLeft);
  return [...fitting].sort((a, b) => lag(b.difficulty) - lag(a.difficulty))[0];
}

/** Draws labs from one domain that add up to about `aim` minutes. */
function drawDomain(free: readonly Lab[], aim: number): Lab[] {
  const chosen: Lab[] = [];
  for (;;) {
    const left = aim - totalMinutes(chosen);
    // A lab may overshoot if it brings the total closer to the target.
    const lab = pickNextByDifficulty(
      free.filter((one) => !chosen.includes(one)),
      chosen,
      left * 1.5,
    );
    if (!lab || left < 2) return chosen;
    chosen.push(lab);
  }
}

/** Swaps, adds or removes one lab at a time until the total time is in range, as far as the labs allow. */
function balanceDuration(chosen: readonly Lab[], labs: readonly Lab[]): Lab[] {
  const aim = examMinutes * targetTimeShare.aim;
  let best = [...chosen];
  const off = (some: readonly Lab[]): number => Math.abs(totalMinutes(some) - aim);
  const isGood = (some: readonly Lab[]): boolean =>
    totalMinutes(some) >= examMinutes * targetTimeShare.least &&
    totalMinutes(some) <= examMinutes * targetTimeShare.most;
  while (!isGood(best)) {
    const free = labs.filter((lab) => !best.includes(lab));
    const changed = [
      ...best.flatMap((lab, i) =>
        free.filter(({ domain }) => domain === lab.domain).map((other) => replaced(best, i, other)),
      ),
      ...(totalMinutes(best) < aim
        ? free.map((lab) => [...best, lab])
        : best.map((_, i) => best.filter((__, j) => j !== i))),
    ];
    const [next] = changed.sort((a, b) => off(a) - off(b));
    if (!next || off(next) >= off(best)) break;
    best = next;
  }
  return best;
}

const replaced = (labs: readonly Lab[], at: number, other: Lab): Lab[] =>
  labs.map((lab, i) => (i === at ? other : lab));

/** Converts numbers to proportional whole percentages that add up to `whole`. */
export function toPercentages(numbers: readonly number[], whole = 100): number[] {
  const sum = numbers.reduce((total, number) => total + number, 0);
  const exact = numbers.map((number) => (number / sum) * whole);
  const floors = exact.map(Math.floor);
  const missing = whole - floors.reduce((total, number) => total + number, 0);
  const order = exact
    .map((number, i) => ({ i, rest: number - Math.floor(number) }))
    .sort((a, b) => b.rest - a.rest || a.i - b.i);
  const roundedUp = order.slice(0, missing).map(({ i }) => i);
  return floors.map((floor, i) => (roundedUp.includes(i) ? floor + 1 : floor));
}

/** Converts labs to exam tasks, with weights proportional to `shares`. */
export function toExamTasks(
  labs: readonly Pick<Lab, 'id' | 'minutes' | 'domain'>[],
  shares: readonly number[],
): ExamPlan['tasks'] {
  const weights = toPercentages(shares);
  return labs.map(({ id, minutes, domain }, i) => ({
    n: i + 1,
    lab: id,
    weight: Math.max(1, weights[i] as number),
    minutes,
    domain,
  }));
}

const domainOrder = Object.keys(domainWeights);

/** Sorts the domain with the highest weight first. */
export const byDomain = (a: Lab, b: Lab): number => domainOrder.indexOf(a.domain) - domainOrder.indexOf(b.domain);

/** Shuffles the labs deterministically for a seed. */
export function shuffleLabs(labs: readonly Lab[], seed: number, hash: StringHasher): Lab[] {
  // Hash the seed first, so that similar seeds give unrelated orders.
  const start = hash(`random/${seed}`);
  const order = (lab: Lab): number => hash(`${start}/${lab.id}/${start}`);
  return [...labs].sort((a, b) => order(a) - order(b) || (a.id < b.id ? -1 : 1));
}

/** Draws a full exam. The same labs and seed always give the same exam. */
export function drawExam(labs: readonly Lab[], seed: number, hash: StringHasher): ExamPlan {
  const shuffled = shuffleLabs(labs, seed, hash);
  const drawn = examDomains.flatMap((domain) =>
    drawDomain(labsInDomain(shuffled, domain), (examMinutes * targetTimeShare.aim * domainWeights[domain]) / 100),
  );
  const chosen = balanceDuration(drawn, shuffled).sort(byDomain);
  const shares = chosen.map(
    ({ domain, minutes }) => (domainWeights[domain] * minutes) / totalMinutes(labsInDomain(chosen, domain)),
  );
  return {
    id: 'random',
    title: `Random exam (seed ${seed})`,
    minutes: examMinutes,
    pass: 66,
    tasks: toExamTasks(chosen, shares),
  };
}
