// Chooses the task that tests an open loss again: the same subject and the lost items, with other names and values.
import { fnv32 } from '#lib/sim/index.ts';
import { drawIncident, isLikelyFirstFault } from '../../labs/incidents/draw.ts';
import { formatIncidentId, type IncidentCatalog, parseIncidentId } from '../../labs/index.ts';
import type { StudyModel } from './model.ts';
import type { OpenLoss } from './openLosses.ts';
import { buildTask, type TaskOutline } from './sources.ts';
import { hasSubject } from './subjects.ts';
import { findBest, findOpenTest, listTasksOfGoal } from './tests.ts';

/** A search tries at most `seeds`, and `afterMatch` more tasks once one has matched. It compares `built` matches in full. */
const searchLength = { seeds: 8000, afterMatch: 20, built: 4 };

/** The seeds follow the lost result, so that a retest stays the same task until it is taken. */
const findFirstSeed = ({ subject, result }: OpenLoss): number => fnv32(`${subject}/${result.at}`) % 1_000_000;

/** The choices of a shape follow its family and its goal. */
const listChoices = (shape = ''): string[] => shape.split('/').slice(2);

/** A choice that has a check of its own shares its name: `spec.minReadySeconds` has the check `min-ready-seconds`. */
function isCheckOfChoice(check: string, choice: string): boolean {
  const name = choice.replace(/.*\./, '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return `-${check}-`.includes(`-${name}-`);
}

/** The IDs of the checks of the lost task's items, if its ID still draws it. Without a record of the lost ones, all count as lost. */
function splitChecks(model: StudyModel, { result }: OpenLoss): Record<'lost' | 'passed', string[]> {
  const lab = model.findSameTask(result.id, result.lab) && buildTask(model.sources, result.id);
  const ids = lab?.checks.filter(({ items }) => items?.length).map(({ id }) => id) ?? [];
  const lost = [...(result.lostChecks ?? ids)];
  return { lost, passed: ids.filter((id) => !lost.includes(id)) };
}

/** Any choice can shape a lost item, unless its own checks have all passed. */
function listNeededChoices({ result }: OpenLoss, { lost, passed }: ReturnType<typeof splitChecks>): string[] {
  const hasCheck = (checks: readonly string[], choice: string): boolean =>
    checks.some((check) => isCheckOfChoice(check, choice));
  return listChoices(result.lab.shape).filter((choice) => hasCheck(lost, choice) || !hasCheck(passed, choice));
}

/** The tasks of the lost goal and level that the user has not met, up to a while after the first with all needed choices. */
function listCandidates(model: StudyModel, loss: OpenLoss, isComplete: (task: TaskOutline) => boolean): TaskOutline[] {
  const tasks: TaskOutline[] = [];
  let end = Number.POSITIVE_INFINITY;
  for (const task of listTasksOfGoal(model, loss.subject, loss.result.lab.difficulty, findFirstSeed(loss))) {
    if (isComplete(task)) end = Math.min(end, tasks.length + searchLength.afterMatch);
    if (tasks.push(task) > end) break;
  }
  return tasks;
}

/** Prefers a task with the lost items, then a new shape, then another namespace, and then a short task. */
function findGeneratedRetest(model: StudyModel, loss: OpenLoss): TaskOutline | undefined {
  const { sources, history } = model;
  const checks = splitChecks(model, loss);
  const needed = listNeededChoices(loss, checks);
  const countMissing = ({ shape }: TaskOutline): number =>
    needed.filter((choice) => !listChoices(shape).includes(choice)).length;
  const lastMet = (task: TaskOutline): number => Math.max(0, history.lastMet(task));

  const tasks = listCandidates(model, loss, (task) => countMissing(task) === 0);
  const shortlist = tasks
    .sort((a, b) => countMissing(a) - countMissing(b) || lastMet(a) - lastMet(b) || a.minutes - b.minutes)
    .slice(0, searchLength.built);

  const lostNamespace = buildTask(sources, loss.result.id)?.namespace;
  return findBest(shortlist, (task) => {
    const { checks: own = [], namespace } = buildTask(sources, task.id) ?? {};
    const hasSameNames = namespace !== undefined && namespace === lostNamespace;
    const missingChecks = checks.lost.filter((id) => !own.some((check) => check.id === id));
    return [countMissing(task), Number(hasSameNames), missingChecks.length, lastMet(task)];
  });
}

/** The application of an incident, and the namespace, which stands for all of its names. */
function describeSetting(catalog: IncidentCatalog, id: string): (string | undefined)[] {
  const options = parseIncidentId(id);
  const draw = options && drawIncident(catalog, options);
  return [draw?.application.id, draw && String(draw.values.ns)];
}

/** An incident with only the lost fault. Its ID has no layer, which would tell the user where to look. */
function findIncidentRetest(model: StudyModel, loss: OpenLoss, fault: string): TaskOutline | undefined {
  const catalog = model.sources.incidents();
  const lost = describeSetting(catalog, loss.result.id);
  const listRepeats = ({ id }: TaskOutline): number[] =>
    describeSetting(catalog, id).map((part, i) => Number(part === lost[i]));
  const first = findFirstSeed(loss);

  const tasks: TaskOutline[] = [];
  for (let seed = first; seed < first + searchLength.seeds && tasks.length < searchLength.built; seed++) {
    if (!isLikelyFirstFault(catalog, { level: 1, seed }, fault)) continue;
    const task = model.findOutline(formatIncidentId({ level: 1, seed }));
    if (!task || task.faults?.[0] !== fault || model.history.hasMet(task.id)) continue;

    tasks.push(task);
    if (!listRepeats(task).includes(1)) break;
  }
  return findBest(tasks, listRepeats);
}

/** A written lab is its own retest. So is a drawn task for which the search finds no other. */
export function findRetest(model: StudyModel, loss: OpenLoss): TaskOutline | undefined {
  const { id, lab } = loss.result;
  const open = findOpenTest(model);
  if (open && hasSubject(open, loss.subject)) return open;

  if (loss.fault !== undefined) return findIncidentRetest(model, loss, loss.fault) ?? model.findSameTask(id, lab);
  return (lab.shape === undefined ? undefined : findGeneratedRetest(model, loss)) ?? model.findSameTask(id, lab);
}
