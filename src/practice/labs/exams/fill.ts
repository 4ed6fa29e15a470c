// Assigns available labs to the tasks of an exam. A missing lab is replaced by another from its domain, and no lab is
// used twice.
import type { ExamDomain, Lab } from '../lab.ts';
import { domains } from '../lab.ts';
import type { ExamPlan, PlannedTask } from './plan.ts';

/** A deterministic hash from a string to a number. */
export type StringHasher = (text: string) => number;

interface FilledTask extends PlannedTask {
  insteadOf?: string;
}

export interface FilledExam {
  tasks: readonly FilledTask[];
  /** One line for each deviation from the plan. */
  notes: readonly string[];
}

/** A replacement is drawn from this many labs with the closest target times. */
const candidateCount = 3;

export function fillExamPlan(plan: ExamPlan, labs: readonly Lab[], seed: number, hash: StringHasher): FilledExam {
  const known = new Map(labs.map((lab) => [lab.id, lab]));
  const used = new Set(plan.tasks.map(({ lab }) => lab));
  const notes: string[] = [];
  const tasks = plan.tasks.flatMap((task): FilledTask[] => {
    if (known.has(task.lab)) return [task];
    const free = labs.filter(({ id, domain, steps }) => domain === task.domain && !used.has(id) && !steps);
    const lab = drawOne(free, task.minutes, (id) => hash(`${plan.id}/${seed}/${task.n}/${id}`));
    if (!lab) {
      notes.push(
        `Task ${task.n} was omitted: ${task.lab} is not available, and there is no other ${domains[task.domain]} lab to replace it.`,
      );
      return [];
    }
    used.add(lab.id);
    notes.push(`Task ${task.n} is "${lab.title}" instead of ${task.lab}, which is not available.`);
    return [{ ...task, lab: lab.id, minutes: lab.minutes, insteadOf: task.lab }];
  });
  return { tasks, notes };
}

/** Draws one of the labs whose target time is closest to `minutes`. */
function drawOne(labs: readonly Lab[], minutes: number, order: (id: string) => number): Lab | undefined {
  const distance = (lab: Lab): number => Math.abs(lab.minutes - minutes);
  const nearest = [...labs]
    .sort((a, b) => distance(a) - distance(b) || (a.id < b.id ? -1 : 1))
    .slice(0, candidateCount);
  return nearest.sort((a, b) => order(a.id) - order(b.id))[0];
}

/** The number of tasks in a plan whose lab is available. */
export const countAvailableTasks = (plan: ExamPlan, labs: readonly Lab[]): number =>
  plan.tasks.filter((task) => labs.some(({ id }) => id === task.lab)).length;

export const labsInDomain = (labs: readonly Lab[], domain: ExamDomain): Lab[] =>
  labs.filter((lab) => lab.domain === domain);
