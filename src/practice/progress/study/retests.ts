// Chooses the task that tests an open loss again: the same subject and the lost items, with other names and values.

import { withoutComments } from '../../labs/difference.ts';
import { drawIncident, isLikelyFirstFault } from '../../labs/incidents/draw.ts';
import { formatIncidentId, type IncidentCatalog, parseIncidentId } from '../../labs/index.ts';
import { fillPlaceholders } from '../../labs/values.ts';
import { findRetestSeed, hasLostItems, listMissingChoices, retestSeeds, splitChecks } from './lostItems.ts';
import type { StudyModel } from './model.ts';
import type { OpenLoss } from './openLosses.ts';
import { buildTask, type TaskOutline } from './sources.ts';
import { hasSubject } from './subjects.ts';
import { findBest, findOpenTest, listTasksOfGoal } from './tests.ts';

/**
 * A search tries `afterMatch` more tasks once one has matched. It compares `built` matches in full, and up to `maxBuilt`
 * while all of them repeat the lost task.
 */
const searchLength = { afterMatch: 20, built: 4, maxBuilt: 12 };

const findFirstSeed = ({ subject, result }: OpenLoss): number => findRetestSeed(subject, result);

/** The tasks of the lost goal and level that the user has not met, up to a while after the first match. */
function listCandidates(model: StudyModel, loss: OpenLoss, isMatch: (task: TaskOutline) => boolean): TaskOutline[] {
  const tasks: TaskOutline[] = [];
  let end = Number.POSITIVE_INFINITY;
  for (const task of listTasksOfGoal(model, loss.subject, loss.result.lab.difficulty, findFirstSeed(loss))) {
    if (end === Number.POSITIVE_INFINITY && isMatch(task)) end = tasks.length + searchLength.afterMatch;
    if (tasks.push(task) > end) break;
  }
  return tasks;
}

/** Prefers a task with the lost items, then one that the repair's commands do not solve, a new shape, and a short task. */
function findGeneratedRetest(model: StudyModel, loss: OpenLoss): TaskOutline | undefined {
  const { sources, history } = model;
  const { result } = loss;
  const countMissing = (task: TaskOutline): number => listMissingChoices(model, result, task).length;
  const lastMet = (task: TaskOutline): number => Math.max(0, history.lastMet(task));
  const listRepeats = ({ id }: TaskOutline): number[] => {
    const [own, lost] = [id, result.id].map((one) => buildTask(sources, one));
    if (!own || !lost) return [0, 0];
    const hasSameNames = own.namespace !== undefined && own.namespace === lost.namespace;
    return [Number(withoutComments(own.solution) === withoutComments(lost.solution)), Number(hasSameNames)];
  };

  let repeats = 0;
  const isMatch = (task: TaskOutline): boolean =>
    countMissing(task) === 0 && (!listRepeats(task).includes(1) || ++repeats >= searchLength.maxBuilt);
  const tasks = listCandidates(model, loss, isMatch).sort(
    (a, b) => countMissing(a) - countMissing(b) || lastMet(a) - lastMet(b) || a.minutes - b.minutes,
  );
  const shortlist = tasks.slice(0, searchLength.built + repeats);

  const lostChecks = splitChecks(model, result).lost;
  return findBest(shortlist, (task) => {
    const own = buildTask(sources, task.id)?.checks ?? [];
    const missingChecks = lostChecks.filter((id) => !own.some((check) => check.id === id));
    return [countMissing(task), ...listRepeats(task), missingChecks.length, lastMet(task)];
  });
}

/** The repair of the fault in an incident, its application, and its namespace, which stands for all of its names. */
function describeSetting(catalog: IncidentCatalog, id: string, fault: string): (string | undefined)[] {
  const options = parseIncidentId(id);
  const draw = options && drawIncident(catalog, options);
  const repair = draw?.faults.find((one) => one.id === fault)?.repair;
  return draw
    ? [JSON.stringify(fillPlaceholders(repair, draw.values)), draw.application.id, String(draw.values.ns)]
    : [];
}

/** An incident with only the lost fault. Its ID has no layer, which would tell the user where to look. */
function findIncidentRetest(model: StudyModel, loss: OpenLoss, fault: string): TaskOutline | undefined {
  const catalog = model.sources.incidents();
  const lost = describeSetting(catalog, loss.result.id, fault);
  const listRepeats = ({ id }: TaskOutline): number[] =>
    describeSetting(catalog, id, fault).map((part, i) => Number(part === lost[i]));
  const first = findFirstSeed(loss);

  const tasks: TaskOutline[] = [];
  for (let seed = first; seed < first + retestSeeds && tasks.length < searchLength.maxBuilt; seed++) {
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
  if (open && hasSubject(open, loss.subject) && hasLostItems(model, loss.subject, loss.result, open)) return open;

  if (loss.fault !== undefined) return findIncidentRetest(model, loss, loss.fault) ?? model.findSameTask(id, lab);
  return (lab.shape === undefined ? undefined : findGeneratedRetest(model, loss)) ?? model.findSameTask(id, lab);
}
