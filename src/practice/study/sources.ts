// What the study model reads: the content, the progress and the clock.
import type { Instant } from '#lib/sim/index.ts';
import {
  type DocsPage,
  type Drill,
  type ExamPlan,
  type IncidentCatalog,
  type Lab,
  type LabOutline,
  formatGeneratedId,
  outlineGeneratedTask,
  outlineIncident,
  parseGeneratedId,
  pickGeneratedTask,
  listTaskFamilies,
  parseIncidentId,
  type Skill,
  type Tutorial,
  type UserProgress,
} from '../labs/index.ts';
import { dayLength } from './memory.ts';

/** A lab, an incident with the IDs of its faults, or a generated task with its shape. */
export interface TaskOutline extends LabOutline {
  faults?: readonly string[];
  shape?: string;
}

export const isDrawn = ({ faults, shape }: TaskOutline): boolean => faults !== undefined || shape !== undefined;

export interface GeneratedTaskSource {
  /** The skills that a generated task can test. */
  skills: ReadonlySet<string>;
  /** Undefined if the ID is not that of a generated task. */
  outline(id: string): TaskOutline | undefined;
  /** The ID of a task at exam level that tests the skill, if possible with a shape that the user has not seen. */
  pick(skill: string, seed: number, seenShapes: ReadonlySet<string>): string | undefined;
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
  readProgress(): UserProgress;
  now(): Instant;
  day(at: Instant): number;
}

let builtInSkills: ReadonlySet<string> | undefined;

const builtInTasks: GeneratedTaskSource = {
  get skills() {
    builtInSkills ??= new Set(listTaskFamilies().flatMap(({ skills }) => skills));
    return builtInSkills;
  },
  outline(id) {
    const options = parseGeneratedId(id);
    return options && outlineGeneratedTask(options);
  },
  pick(skill, seed, seenShapes) {
    const options = pickGeneratedTask({ skill, level: 2, seed, seenShapes });
    return options && formatGeneratedId(options);
  },
};

export const generatedTasksOf = ({ generatedTasks = builtInTasks }: StudySources): GeneratedTaskSource =>
  generatedTasks;

/** Drawing an incident is slow compared with the rest of the model, which is rebuilt for every screen. */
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

/** The last instant of an earlier day in the user's calendar, in which days can differ in length. */
export function findEndOfDay(sources: StudySources, daysAgo: number): Instant {
  const now = sources.now();
  const day = sources.day(now) - daysAgo;
  let [before, after] = [now - (daysAgo + 2) * dayLength, now];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    if (sources.day(middle) <= day) before = middle;
    else after = middle;
  }
  return before;
}
