// Every lab, goal, fault, drill and tutorial, in the form that the proofs and `npm run explore` need.

import { readDrills, readIncidentCatalog, readLabs, readTutorials } from '#app/content/labs.ts';
import { getChosenRelease } from '#app/content/release.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import type { TaskGoal } from '#practice/families/family.ts';
import { findGoal } from '#practice/families/goalSeeds.ts';
import { type GeneratedOptions, parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import {
  allLabVariants,
  declaredReleaseOf,
  drawValues,
  drillToLab,
  type Lab,
  pinRelease,
  withValues,
} from '#practice/labs/index.ts';
import { selectableReleases } from '#releases/index.ts';
import { taskOfGoal, tasksOfShapes } from '../practice/families/seeds.ts';
import { createIncidentWith, seedOfFault } from '../practice/labs/incidents/proof.ts';

export type TaskKind = 'lab' | 'goal' | 'fault' | 'drill' | 'tutorial';

export interface Task {
  kind: TaskKind;
  /** That of a goal is FAMILY/GOAL. */
  id: string;
  /** The name of the file that proves the task. */
  group: string;
  /** Returns the variant that a seed selects. Seed 0 selects the one that `npm run proofs` proves. */
  load(seed: number): Lab;
  /** Returns one seed for each variant. */
  listSeeds(): number[];
}

export const fillFirstValues = (template: Lab): Lab => withValues(template, drawValues(template, 0));

/** A lab that takes version numbers from the release also has a variant on each other release. */
function listVariants(template: Lab): Lab[] {
  const releases = JSON.stringify(template).includes('__K8S_') ? selectableReleases : [];
  const others = releases.filter((release) => release !== declaredReleaseOf(template));
  return [
    ...allLabVariants(template),
    ...others.map(({ name }) => allLabVariants({ ...template, kubernetes: name })[0]!),
  ];
}

/** `read` returns the template for the release that is chosen at the time. */
const createWrittenTask = (kind: TaskKind, group: string, read: () => Lab): Task => ({
  kind,
  id: read().id,
  group,
  load(seed) {
    const variants = listVariants(read());
    return variants[seed % variants.length]!;
  },
  listSeeds: () => [...listVariants(read()).keys()],
});

/** The last digit of a seed selects the level, and the others are where the search for the goal starts. */
export const seedOfGenerated = ({ level, seed }: GeneratedOptions): number => (seed + 1) * 10 + level;

/** A seed below 10 selects the task that represents the goal at its level. */
function drawTaskOfGoal(family: string, goal: TaskGoal, seed: number): GeneratedOptions {
  const level = seed === 0 ? 2 : (goal.levels.find((each) => each % 3 === (seed % 10) % 3) ?? 2);
  if (seed < 10) return taskOfGoal(family, goal, level);
  const options = { family, level, seed: Math.floor(seed / 10) - 1 };
  while (findGoal(options) !== goal) options.seed += 1;
  return options;
}

const createGoalTask = (family: string, goal: TaskGoal): Task => ({
  kind: 'goal',
  id: `${family}/${goal.id}`,
  group: family,
  load: (seed) => fillFirstValues(pinRelease(generateTask(drawTaskOfGoal(family, goal, seed)), getChosenRelease())),
  listSeeds: () => [...goal.levels, ...tasksOfShapes(family, goal).map(seedOfGenerated)],
});

/** The variants of a fault are the applications in which it can occur. */
function createFaultTask(id: string): Task {
  const load = (seed: number) => createIncidentWith(id, seedOfFault(id) + seed);
  const listSeeds = (): number[] => [
    ...new Map(Array.from({ length: 100 }, (_, seed) => [load(seed).incident.manifest, seed])).values(),
  ];
  return { kind: 'fault', id, group: 'faults', load, listSeeds };
}

export const tasks: readonly Task[] = [
  ...readLabs().map(({ domain }, i) => createWrittenTask('lab', domain, () => readLabs()[i]!)),
  ...listTaskFamilies().flatMap(({ id, goals }) => goals.map((goal) => createGoalTask(id, goal))),
  ...readIncidentCatalog().faults.map(({ id }) => createFaultTask(id)),
  ...readDrills().map((_, i) => createWrittenTask('drill', 'drills', () => drillToLab(readDrills()[i]!))),
  ...readTutorials().map((_, i) => ({
    ...createWrittenTask('tutorial', 'tutorials', () => readTutorials()[i]!),
    listSeeds: () => [0],
  })),
];

/** Returns the ID of the goal for that of a generated task, and any other ID unchanged. */
export function toTaskId(id: string): string {
  const options = parseGeneratedId(id);
  return options ? `${options.family}/${findGoal(options).id}` : id;
}

export function getTask(id: string): Task {
  const task = tasks.find((each) => each.id === id);
  if (!task) throw new Error(`No task has the ID "${id}".`);
  return task;
}

export const listTaskIds = (...kinds: TaskKind[]): string[] =>
  tasks.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id);

/** The labs and goals that have one solution, instead of one for each step. */
export const listScriptedTaskIds = (): string[] => [
  ...readLabs().flatMap(({ id, steps }) => (steps ? [] : id)),
  ...listTaskIds('goal'),
];
