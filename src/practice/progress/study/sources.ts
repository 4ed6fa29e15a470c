// What the study model reads: the content, the progress and the clock.
import type { Instant } from '#lib/sim/index.ts';
import { coreGoals, hasCoreFault, isCoreGoal } from '../../families/core.ts';
import { listTaskFamilies } from '../../families/families.ts';
import { drawsGoal } from '../../families/goalSeeds.ts';
import { type GeneratedOptions, parseGeneratedId } from '../../families/id.ts';
import { generateTask, outlineGeneratedTask } from '../../families/index.ts';
import {
  type DocsPage,
  type Drill,
  type ExamPlan,
  generateIncident,
  type IncidentCatalog,
  type Lab,
  type LabOutline,
  outlineIncident,
  parseIncidentId,
  type Skill,
  type Tutorial,
} from '../../labs/index.ts';
import type { UserProgress } from '../index.ts';
import { dayLength } from './memory.ts';

/** A lab, an incident with the IDs of its faults, or a generated task with its shape. */
export interface TaskOutline extends LabOutline {
  faults?: readonly string[];
  shape?: string;
  /** These are as in the outline of a generated task. A result does not save the last two. */
  topic?: string;
  causes?: readonly string[];
  answer?: string;
}

export const isDrawn = ({ faults, shape }: TaskOutline): boolean => faults !== undefined || shape !== undefined;

export interface GeneratedTaskSource {
  families: readonly { id: string; skills: readonly string[]; goals?: readonly { id: string }[] }[];
  /** Faster than `outline`, for a search within one goal. A source can omit it. */
  drawsGoal?(options: GeneratedOptions, goal: string): boolean;
  /** Undefined if the ID is not that of a generated task. */
  outline(id: string): TaskOutline | undefined;
  /** The main skill of each core goal, and whether a task has a core goal or a core fault. A source without any omits it. */
  core?: { goals: Readonly<Record<string, string>>; hasTask(task: TaskOutline): boolean };
  /** The whole task. A source that has only outlines omits it. */
  build?(id: string): Lab | undefined;
}

/** A `SessionStore` provides all of these. */
export interface StudySources {
  skills(): readonly Skill[];
  labs(): readonly Lab[];
  findLab(id: string): Lab | undefined;
  drills(): readonly Drill[];
  pages(): readonly DocsPage[];
  tutorials(): readonly Tutorial[];
  exams(): readonly ExamPlan[];
  incidents(): IncidentCatalog;
  generatedTasks?: GeneratedTaskSource | undefined;
  findMissingVim?(): { installCommand: string } | undefined;
  readProgress(): UserProgress;
  now(): Instant;
  day(at: Instant): number;
}

/** A search for a test draws hundreds of tasks, and the model is rebuilt for every screen. */
const generatedCache = new Map<string, TaskOutline>();
const builtCache = new Map<string, Lab>();

const builtInTasks: GeneratedTaskSource = {
  get families() {
    return listTaskFamilies();
  },
  core: {
    get goals() {
      return coreGoals;
    },
    hasTask({ shape = '', faults }) {
      const [family = '', goal = ''] = shape.split('/');
      return faults ? hasCoreFault(faults) : isCoreGoal(family, goal);
    },
  },
  drawsGoal: (options, goal) => drawsGoal(options, goal),
  outline(id) {
    const options = generatedCache.has(id) ? undefined : parseGeneratedId(id);
    if (options) generatedCache.set(id, outlineGeneratedTask(options));
    return generatedCache.get(id);
  },
  build(id) {
    const options = builtCache.has(id) ? undefined : parseGeneratedId(id);
    if (options) builtCache.set(id, generateTask(options));
    return builtCache.get(id);
  },
};

export const generatedTasksOf = ({ generatedTasks = builtInTasks }: StudySources): GeneratedTaskSource =>
  generatedTasks;

/** Whether the task has a core goal or a core fault. */
export const isCoreTask = (sources: StudySources, task: TaskOutline): boolean =>
  generatedTasksOf(sources).core?.hasTask(task) === true;

const incidentCache = new WeakMap<IncidentCatalog, Map<string, TaskOutline | undefined>>();

/** The outline of an incident or a generated task. Undefined for any other ID. */
export function outlineDrawnTask(sources: StudySources, id: string): TaskOutline | undefined {
  const options = parseIncidentId(id);
  if (!options) return generatedTasksOf(sources).outline(id);
  const catalog = sources.incidents();
  const outlines = incidentCache.get(catalog) ?? new Map<string, TaskOutline | undefined>();
  incidentCache.set(catalog, outlines);
  if (!outlines.has(id)) outlines.set(id, outlineIncident(catalog, options));
  return outlines.get(id);
}

const builtIncidents = new WeakMap<TaskOutline, Lab | undefined>();

/** The whole lab, incident or generated task. Undefined if the source has only its outline. */
export function buildTask(sources: StudySources, id: string): Lab | undefined {
  const outline = outlineDrawnTask(sources, id);
  if (!outline) return sources.labs().find((lab) => lab.id === id);

  const options = parseIncidentId(id);
  if (!options) return generatedTasksOf(sources).build?.(id);

  if (!builtIncidents.has(outline)) builtIncidents.set(outline, generateIncident(sources.incidents(), options));
  return builtIncidents.get(outline);
}

/** The last instant of an earlier day in the user's calendar, in which days can differ in length. */
export function findEndOfDay(sources: StudySources, daysAgo: number): Instant {
  const now = sources.now();
  const day = sources.day(now) - daysAgo;
  let before = now - (daysAgo + 2) * dayLength;
  let after = now;
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (sources.day(middle) <= day) before = middle;
    else after = middle;
  }
  return before;
}
