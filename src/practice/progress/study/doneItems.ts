// The items of today's list that are done, under the titles with which they were planned.
import type { Instant } from '#lib/sim/index.ts';
import { formatGeneratedId, parseGeneratedId } from '../../families/id.ts';
import { type Drill, drillGroups, parseIncidentId, worksOffline } from '../../labs/index.ts';
import { parseSlipRound, slipDescriptions } from '../../labs/slips.ts';
import type { DrillRun } from '../index.ts';
import { listMissedDrills, missedRound } from './drillRounds.ts';
import { finalCheckItem } from './finalChecks.ts';
import type { StudyModel } from './model.ts';
import { type PlanItem, pageMinutes } from './planItems.ts';
import { sumOf } from './practiceLevel.ts';
import { explain, type PlanExplanation } from './reasons.ts';
import { isRepaired } from './repairs.ts';
import { isFailure } from './results.ts';
import { listDecidedTasks, type ScoredTask } from './scoring.ts';
import type { TaskOutline } from './sources.ts';
import { sprintRound } from './sprints.ts';

export interface DoneItem {
  item: PlanItem;
  /** Orders the results of a day. */
  at: Instant;
}

type ResultCause = PlanExplanation['cause'];

const toDoneItem = (
  item: Omit<PlanItem, 'reason' | keyof PlanExplanation>,
  at: Instant,
  cause: ResultCause = { kind: 'done' },
): DoneItem => ({
  at,
  item: { ...item, reason: cause.kind === 'done' || cause.kind === 'skipped' ? 'done' : 'failed', ...explain(cause) },
});

function classifyResult(model: StudyModel, task: ScoredTask): ResultCause {
  const { opened } = model.progress;
  if (task.withdrawn) return { kind: 'withdrawn' };
  if (!isFailure(task)) return { kind: 'done' };
  if (task.kind === 'test')
    return { kind: 'lost-test', points: task.points, ...(isRepaired(model, task) && { isRepaired: true }) };
  if (task.points === 100) return { kind: 'copied' };
  return { kind: opened?.lab === task.id && opened.solvedAt === undefined ? 'in-progress' : 'unsolved' };
}

/** `name` is a drill, a group, `missed`, or `tutorial-ID`. */
function listDrillsOfRound(model: StudyModel, name: string): Drill[] {
  if (name === missedRound.id) return listMissedDrills(model).map(({ drill }) => drill);

  const { sources } = model;
  const ids = sources.tutorials().find(({ id }) => name === `tutorial-${id}`)?.drills ?? [name];
  return sources.drills().filter(({ id, group }) => ids.includes(id) || group === name);
}

/** A planned round is done when half of its drills have been solved today, in any round and also as a repeat. */
function measureRound(model: StudyModel, name: string): { runs: DrillRun[]; solved: number; needed: number } {
  if (name === sprintRound.name) {
    const runs = model.progress.drills.filter((run) => run.round?.name === name && model.wasDoneToday(run));
    return { runs, solved: runs.filter(({ done }) => done).length, needed: sprintRound.length / 2 };
  }
  const drills = listDrillsOfRound(model, name);
  const ids = new Set(drills.map(({ id }) => id));
  // Skipping is enough for a drill that needs the internet.
  const maySkip = !drills.some(worksOffline);
  const runs = model.progress.drills.filter((run) => ids.has(run.drill) && model.wasDoneToday(run));
  const solved = new Set(runs.filter(({ done }) => done || maySkip).map(({ drill }) => drill));
  return { runs, solved: solved.size, needed: Math.ceil(ids.size / 2) };
}

/** Returns a planned round that is not done. If the user has started it, its reason says how much is left. */
export function checkPlannedRound(model: StudyModel, round: PlanItem): PlanItem {
  const { runs, solved, needed } = measureRound(model, round.id);
  // Two rounds of a day can share a drill.
  const isStarted = runs.some((run) => (run.round?.name ?? round.id) === round.id);
  return !isStarted ? round : { ...round, ...explain({ kind: 'unfinished-drills', solved, needed }) };
}

function findRoundTitle({ sources }: StudyModel, name: string): string {
  const slip = parseSlipRound(name);
  if (slip) return slipDescriptions[slip].title;
  const titles = new Map([
    ...Object.entries({ ...drillGroups, mixed: 'Mixed round', missed: missedRound.title, sprint: sprintRound.title }),
    ...sources.drills().map(({ id, title }) => [id, title] as const),
    ...sources.tutorials().map(({ id, title }) => [`tutorial-${id}`, title] as const),
    ...sources.skills().map(({ id, title }) => [`skill-${id}`, title] as const),
  ]);
  return titles.get(name) ?? name;
}

/** The planned rounds that are done, and each other round in which the user has solved a drill. */
function listDoneRounds(model: StudyModel, planned: readonly PlanItem[]): DoneItem[] {
  const rounds = planned
    .filter(({ id }) => id !== finalCheckItem.id)
    .map((item) => ({ item, ...measureRound(model, item.id) }));
  const pars = new Map(model.sources.drills().map(({ id, par }) => [id, par]));
  const nameOf = ({ round, drill }: DrillRun): string => round?.name ?? drill;
  const findPlanned = (run: DrillRun) =>
    rounds.find(({ item }) => item.id === nameOf(run)) ??
    rounds.find(({ runs }) => nameOf(run) === missedRound.id && runs.includes(run));
  const others = model.progress.drills.filter(
    (run) => run.done && pars.has(run.drill) && model.wasDoneToday(run) && !findPlanned(run),
  );
  const sumMinutes = (own: readonly DrillRun[]): number =>
    Math.ceil(sumOf(own, ({ drill, time }) => Math.min(time / 1000, 2 * (pars.get(drill) ?? 0))) / 60);
  const unplanned = [...new Set(others.map(nameOf))].map((id) => {
    const own = others.filter((run) => nameOf(run) === id);
    const minutes = sumMinutes(own);
    return toDoneItem({ kind: 'drill', id, title: findRoundTitle(model, id), minutes }, own[0]?.at ?? 0);
  });
  const finished = rounds
    .filter(({ solved, needed }) => solved >= needed)
    .map(({ item, runs }) =>
      toDoneItem(item, runs[0]?.at ?? 0, { kind: runs.some(({ done }) => done) ? 'done' : 'skipped' }),
    );

  return [...finished, ...unplanned];
}

/** Today's final checks are one item, which has the result of the last one. */
function listDoneFinalChecks(model: StudyModel): DoneItem[] {
  const own = model.progress.finalChecks?.filter((result) => model.wasDoneToday(result)) ?? [];
  const item = { ...finalCheckItem, minutes: own.length * finalCheckItem.minutes };
  const cause = { kind: own.at(-1)?.points === 100 ? 'done' : 'missed-mistake' } as const;
  return own[0] ? [toDoneItem(item, own[0].at, cause)] : [];
}

/** The number of seeds among which a task with the same title is searched. */
const replacementSearchLength = 500;

/** The ID that opens a task with the title of a saved one. It is another one if the saved ID now draws another task. */
function findIdToOpen(model: StudyModel, task: TaskOutline): string | undefined {
  const isOpen = model.progress.opened?.lab === task.id;
  if (isOpen || !model.findOutline(task.id) || model.findSameTask(task.id, task)) return task.id;
  const options = parseGeneratedId(task.id);
  for (let seed = 0; options && seed < replacementSearchLength; seed++) {
    const other = model.findOutline(formatGeneratedId({ ...options, seed }));
    if (other?.title === task.title) return other.id;
  }
  return undefined;
}

/**
 * A lab that was attempted several times has the position of the first attempt, and the result of the last one. The
 * practice that continues a test is listed only if it used the solution, because the task then returns.
 */
function listDoneTasks(model: StudyModel): DoneItem[] {
  const results = model.history.results.filter((task) => task.kind !== 'exam' && model.wasDoneToday(task));
  const keyOf = ({ kind, id }: ScoredTask): string => `${kind} ${id}`;
  return [...new Map(results.map((task) => [keyOf(task), task])).values()].flatMap((task) => {
    const { id, title, minutes, domain } = task.lab;
    const cause = classifyResult(model, task);
    const followsTest = task.kind === 'lab' && results.some((one) => one.kind === 'test' && one.id === id);
    if (followsTest && cause.kind !== 'copied') return [];

    const idToOpen = findIdToOpen(model, task.lab);
    if (idToOpen === undefined) return [];

    const own = results.filter((one) => keyOf(one) === keyOf(task));
    const kind = task.kind === 'test' ? 'test' : parseIncidentId(id) ? 'incident' : 'lab';
    const spent = Math.max(1, Math.round(sumOf(own, (one) => one.minutes)));
    const isTimed = own.some((one) => one.minutes > 0);
    const item = {
      kind,
      id: idToOpen,
      title,
      minutes: followsTest ? 0 : model.minutesFor(minutes),
      ...(cause.kind === 'in-progress' && model.minutesFor(minutes) > minutes && { target: minutes }),
      ...(isTimed && { spent }),
      domain,
    } as const;
    return [toDoneItem(item, (own[0] ?? task).startedAt, cause)];
  });
}

/**
 * Oldest first. Planned items other than exams count with their planned time, so that the rest of the list does not
 * change as the user works through it.
 */
export function listDoneItems(model: StudyModel, plannedRounds: readonly PlanItem[]): DoneItem[] {
  const { sources, progress } = model;
  const tutorials = sources.tutorials().flatMap(({ id, title, minutes }) => {
    const result = model.tutorialResults.find((one) => one.id === id && model.wasDoneToday(one));
    return result ? [toDoneItem({ kind: 'tutorial', id, title, minutes }, result.at)] : [];
  });
  const pages = Object.entries(progress.readPages ?? {}).flatMap(([id, at]) => {
    const page = model.wasDoneToday({ at }) ? sources.pages().find((one) => one.id === id) : undefined;
    return page ? [toDoneItem({ kind: 'page', id, title: page.title, minutes: pageMinutes }, at)] : [];
  });
  const exams = progress.exams
    .filter((record) => model.wasDoneToday(record))
    .map((record) => {
      const { exam: id, title, time, duration, startedAt } = record;
      const minutes = Math.ceil(time / 60_000);
      return toDoneItem({ kind: 'exam', id, title, minutes, timeLimit: Math.round(duration / 60_000) }, startedAt, {
        kind: listDecidedTasks(record).length === 0 ? 'abandoned' : 'done',
      });
    });
  const drills = [...listDoneRounds(model, plannedRounds), ...listDoneFinalChecks(model)];
  const all = [...tutorials, ...pages, ...exams, ...drills, ...listDoneTasks(model)];
  return all.sort((a, b) => a.at - b.at);
}
