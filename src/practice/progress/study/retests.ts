// Chooses the task that tests an open loss again: the same subject and the lost items, with other names and values.

import { withoutComments } from '../../labs/difference.ts';
import { drawIncident } from '../../labs/incidents/draw.ts';
import { type IncidentCatalog, type Lab, parseIncidentId, type Tutorial } from '../../labs/index.ts';
import { fillPlaceholders } from '../../labs/values.ts';
import { findRetestSeed, hasLostItems, listMissingChoices, repeatsAnswer, splitChecks } from './lostItems.ts';
import type { StudyModel } from './model.ts';
import type { OpenLoss } from './openLosses.ts';
import { findBeginnerSyllabus, isTakingCourse } from './planItems.ts';
import { buildTask, type TaskOutline } from './sources.ts';
import { hasSubject } from './subjects.ts';
import { findBest, findOpenTest, isTaught, listIncidentsOfFault, listTasksOfGoal } from './tests.ts';
import { hasOnlyTestChoices } from './unitTests.ts';

/** A search tries `afterMatch` more tasks once enough have matched, and builds `built` tasks or `incidents` incidents. */
const searchLength = { afterMatch: 20, built: 8, incidents: 12 };

const findFirstSeed = ({ subject, result }: OpenLoss): number => findRetestSeed(subject, result);

/** If a beginner has lost a task that could be the test of a tutorial, the retest is limited to the same choices. */
function findLimitingTutorial({ progress, sources }: StudyModel, { subject, result }: OpenLoss): Tutorial | undefined {
  if (progress.goal?.experience !== 'new' || result.lab.difficulty !== 2) return undefined;
  return sources.tutorials().find((one) => one.test.includes(subject) && hasOnlyTestChoices(one, result.lab));
}

/** The tasks of the lost goal and level that the user has not met, up to a while after `isEnough`. */
function listCandidates(model: StudyModel, loss: OpenLoss, isEnough: (task: TaskOutline) => boolean): TaskOutline[] {
  const tasks: TaskOutline[] = [];
  const tutorial = findLimitingTutorial(model, loss);
  let end = Number.POSITIVE_INFINITY;
  for (const task of listTasksOfGoal(model, loss.subject, loss.result.lab.difficulty, findFirstSeed(loss))) {
    if (tutorial && !hasOnlyTestChoices(tutorial, task)) continue;
    if (end === Number.POSITIVE_INFINITY && isEnough(task)) end = tasks.length + searchLength.afterMatch;
    if (tasks.push(task) > end) break;
  }
  return tasks;
}

const splitWords = (text: string): Set<string> => new Set(text.match(/\w+(?:[.-]\w+)*/g));

/** The shares of a solution's hidden words, which the text of its task lacks, and of all its words that the lost solution has too. */
function measureOverlap(own: Lab, lost: Lab): number[] {
  const known = splitWords(withoutComments(lost.solution));
  const stated = splitWords(own.task);
  const words = [...splitWords(withoutComments(own.solution))];
  const hidden = words.filter((word) => !stated.has(word));

  return [hidden, words].map((some) => some.filter((word) => known.has(word)).length / Math.max(1, some.length));
}

/** Prefers a task with the lost items, then another answer, other names and hidden values, a new shape, and a short task. */
function findGeneratedRetest(model: StudyModel, loss: OpenLoss): TaskOutline | undefined {
  const { sources, history } = model;
  const { result } = loss;
  const countMissing = (task: TaskOutline): number => listMissingChoices(model, result, task).length;
  const isRepeat = (task: TaskOutline): number => Number(repeatsAnswer(model, result, task));
  const lastMet = (task: TaskOutline): number => Math.max(0, history.lastMet(task));

  let matches = 0;
  const tasks = listCandidates(model, loss, (task) => countMissing(task) === 0 && ++matches >= searchLength.built).sort(
    (a, b) =>
      countMissing(a) - countMissing(b) ||
      isRepeat(a) - isRepeat(b) ||
      lastMet(a) - lastMet(b) ||
      a.minutes - b.minutes,
  );

  const lost = buildTask(sources, result.id);
  const lostChecks = splitChecks(model, result).lost;
  return findBest(tasks.slice(0, searchLength.built), (task) => {
    const own = buildTask(sources, task.id);
    const missingChecks = lostChecks.filter((id) => !own?.checks.some((check) => check.id === id));
    const hasSameNames = own?.namespace !== undefined && own.namespace === lost?.namespace;
    const overlap = own && lost ? measureOverlap(own, lost) : [0, 0];
    return [countMissing(task), isRepeat(task), missingChecks.length, Number(hasSameNames), ...overlap, lastMet(task)];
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

/** An incident with only the lost fault. During the course, it prefers an application that needs nothing untaught. */
function findIncidentRetest(model: StudyModel, loss: OpenLoss, fault: string): TaskOutline | undefined {
  const catalog = model.sources.incidents();
  const lost = describeSetting(catalog, loss.result.id, fault);
  const syllabus = isTakingCourse(model) ? findBeginnerSyllabus(model) : undefined;
  const listFlaws = (task: TaskOutline): number[] => [
    Number(syllabus !== undefined && !isTaught(model, task, syllabus)),
    ...describeSetting(catalog, task.id, fault).map((part, i) => Number(part === lost[i])),
  ];

  const candidates: { task: TaskOutline; flaws: number[] }[] = [];
  for (const task of listIncidentsOfFault(model, fault, findFirstSeed(loss)).take(searchLength.incidents)) {
    const flaws = listFlaws(task);
    if (!flaws.includes(1)) return task;
    candidates.push({ task, flaws });
  }
  return findBest(candidates, ({ flaws }) => flaws)?.task;
}

/** A written lab is its own retest. So is a drawn task for which the search finds no other. */
export function findRetest(model: StudyModel, loss: OpenLoss): TaskOutline | undefined {
  const { id, lab } = loss.result;
  const open = findOpenTest(model);
  if (open && hasSubject(open, loss.subject) && hasLostItems(model, loss.subject, loss.result, open)) return open;

  if (loss.fault !== undefined) return findIncidentRetest(model, loss, loss.fault) ?? model.findSameTask(id, lab);
  return (lab.shape === undefined ? undefined : findGeneratedRetest(model, loss)) ?? model.findSameTask(id, lab);
}
