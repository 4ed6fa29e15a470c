// The labs that are generated from their IDs rather than bundled: incidents, and the tasks of families.
import { deepEqual } from '#lib/json.ts';
import { parseGeneratedId } from '../families/id.ts';
import { generateTask, outlineGeneratedTask } from '../families/index.ts';
import { generateIncident, type Lab, parseIncidentId, pinRelease, type SavedOutline } from '../labs/index.ts';
import { type UserProgress, wasDisplayed } from '../progress/index.ts';
import type { SessionStore } from './sessionStore.ts';

/** Such a lab is saved when it is opened and then read from there, so a new version does not change it. */
export const isGeneratedLabId = (id: string): boolean => (parseIncidentId(id) ?? parseGeneratedId(id)) !== undefined;

/** Returns undefined for any other ID, and for an incident that no faults match. */
export function generateLab(store: SessionStore, id: string): Lab | undefined {
  const task = parseGeneratedId(id);
  if (task) return store.chosenRelease ? pinRelease(generateTask(task), store.chosenRelease()) : generateTask(task);
  const incident = parseIncidentId(id);
  return incident && generateIncident(store.incidents(), incident);
}

/** Generates the labs of those exam tasks that are not bundled, unless the ID now draws another task than it did. */
export const generateLabs = (store: SessionStore, tasks: readonly { lab: string; outline?: SavedOutline }[]): Lab[] =>
  tasks.flatMap(({ lab: id, outline }) => {
    const lab = generateLab(store, id);
    const { shape, faults } = (lab && outline && outlineLab(store, lab)) ?? {};
    return lab && shape === outline?.shape && deepEqual(faults, outline?.faults) ? lab : [];
  });

function outlineLab(store: SessionStore, lab: Lab): SavedOutline {
  const { id, title, domain, competency, skills, difficulty, minutes, incident } = lab;
  const outline = { title, domain, competency, ...(skills && { skills }), difficulty, minutes };
  if (incident) {
    const faults = incident.faults.map((fault) => fault.id);
    const catalog = new Map(store.incidents().faults.map((fault) => [fault.id, fault.skills]));
    return { ...outline, skills: [...new Set(faults.flatMap((fault) => catalog.get(fault) ?? []))], faults };
  }
  const options = parseGeneratedId(id);
  const drawn = options && outlineGeneratedTask(options);
  // An earlier release may have drawn the lab.
  const isSame = drawn?.title === title && drawn.minutes === minutes && deepEqual(drawn.skills, skills);
  return drawn && isSame ? { ...outline, goal: drawn.goal, shape: drawn.shape } : outline;
}

/** The fields of a result that say what its task was. `outline` is the one that was saved when the task was drawn. */
export function describeSavedTask(
  store: SessionStore,
  lab: Lab,
  outline: SavedOutline = outlineLab(store, lab),
): { outline: SavedOutline; shape?: string } {
  return { outline, ...(outline.shape !== undefined && { shape: outline.shape }) };
}

/** The shapes of the generated tasks that the user has started, or has had in an exam. */
export function listSeenShapes({ labs, attempts, exams, finalChecks = [] }: UserProgress): string[] {
  const records = [...attempts, ...finalChecks, ...exams.flatMap(({ tasks }) => tasks.filter(wasDisplayed))];
  const saved = new Map(records.map(({ lab, shape }) => [lab, shape]));
  return [...new Set([...Object.keys(labs), ...saved.keys()])].flatMap((id) => {
    const options = parseGeneratedId(id);
    return options ? (saved.get(id) ?? labs[id]?.outline?.shape ?? outlineGeneratedTask(options).shape) : [];
  });
}
