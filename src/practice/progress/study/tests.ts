// Chooses tests: which skill needs one, and which generated task or incident tests it.
import { fnv32, seededInt } from '#lib/sim/index.ts';
import { formatGeneratedId, parseGeneratedId } from '../../families/id.ts';
import { isLikelyFirstFault } from '../../labs/incidents/draw.ts';
import { maxIncidentSeed } from '../../labs/incidents/id.ts';
import {
  type ExamDomain,
  formatIncidentId,
  type IncidentOptions,
  parseIncidentId,
  type Syllabus,
} from '../../labs/index.ts';
import { never, retentionDays } from './history.ts';
import { retestSeeds } from './lostItems.ts';
import type { StudyModel } from './model.ts';
import { retestDays } from './openLosses.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { explain, nameSkill, type PlanExplanation } from './reasons.ts';
import { buildTask, generatedTasksOf, type TaskOutline } from './sources.ts';
import { hasSubject, sharesSubject, toFaultSubject } from './subjects.ts';

export interface TestSearch {
  skill?: string;
  family?: string;
  /** Draws the same task for every user. */
  seed?: number | undefined;
  /** The placement test also finds a task by its topic. Its caller decides whether core goals come first. */
  isPlacement?: boolean;
  /** Set if the user has asked for the skill. */
  prefersGenerated?: boolean;
  accepts?(task: TaskOutline): boolean;
  /** Limits the search to generated tasks that need nothing else. */
  syllabus?: Syllabus | undefined;
  /** The syllabus also allows incidents, and applies only to the first test of a skill. */
  isAfterCourse?: boolean;
}

/** The number of seeds that a search tries for a test and for a new incident, and of tasks that it builds. */
const searchLength = { test: 400, incident: 96, built: 8 };

const compareRanks = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, i) => value - (b[i] ?? 0)).find(Boolean) ?? 0;

/** Sorts by the ranks, of which the first that differs decides. */
export const sortByRanks = <Item>(items: readonly Item[], rank: (item: Item) => readonly number[]): Item[] =>
  items
    .map((item) => ({ item, ranks: rank(item) }))
    .sort((a, b) => compareRanks(a.ranks, b.ranks))
    .map(({ item }) => item);

/** The first item with the lowest ranks. */
export const findBest = <Item>(items: readonly Item[], rank: (item: Item) => readonly number[]): Item | undefined =>
  sortByRanks(items, rank)[0];

/** The seeds follow the week, so that today's list stays the same and a shape returns with other names. */
export const findWeeklySeed = ({ today }: StudyModel): number => fnv32(`test/${Math.floor(today / 7)}`) % 1_000_000;

/** The tasks of a goal that the user has not met, from the seed `first` on. */
export function* listTasksOfGoal(
  model: StudyModel,
  subject: string,
  level: TaskOutline['difficulty'],
  first: number,
): Generator<TaskOutline> {
  const [family = '', goal = ''] = subject.split('/');
  const { drawsGoal } = generatedTasksOf(model.sources);
  for (let seed = first; seed < first + retestSeeds; seed++) {
    if (drawsGoal?.({ family, level, seed }, goal) === false) continue;
    const task = model.findOutline(formatGeneratedId({ family, level, seed }));
    if (task && hasSubject(task, subject) && !model.history.hasMet(task.id)) yield task;
  }
}

/** The easy incidents with this fault that the user has not met. Their IDs have no layer, which would reveal where to look. */
export function* listIncidentsOfFault(model: StudyModel, fault: string, first: number): Generator<TaskOutline> {
  const catalog = model.sources.incidents();
  for (let seed = first; seed < first + retestSeeds; seed++) {
    if (!isLikelyFirstFault(catalog, { level: 1, seed }, fault)) continue;
    const task = model.findOutline(formatIncidentId({ level: 1, seed }));
    if (task?.faults?.[0] === fault && !model.history.hasMet(task.id)) yield task;
  }
}

/** Whether the task needs only the syllabus. It builds the task, which takes milliseconds. */
export function isTaught({ sources }: StudyModel, { id }: TaskOutline, syllabus: Syllabus): boolean {
  const lab = buildTask(sources, id);
  return !lab || syllabus.findLabGaps(lab).length === 0;
}

/**
 * The first incident with a new core fault among a fixed series, or else with any new faults, so that the choice stays the
 * same until it is done.
 */
export function findUnseenIncident(model: StudyModel, { seed, ...options }: IncidentOptions): TaskOutline | undefined {
  const { core } = generatedTasksOf(model.sources);
  let other: TaskOutline | undefined;
  for (let i = 0; i < searchLength.incident; i++) {
    const incident = model.findOutline(formatIncidentId({ ...options, seed: seed + i * 100_000 }));
    if (!incident || !model.isUnseen(incident)) continue;

    const faults = incident.faults?.filter((fault) => !model.history.hasMet(toFaultSubject(fault))) ?? [];
    if (core?.hasTask({ ...incident, faults }) ?? true) return incident;
    other ??= incident;
  }
  return other;
}

const listTopics = ({ topic, skills = [] }: TaskOutline, { isPlacement }: TestSearch): readonly string[] =>
  isPlacement && topic ? [topic, ...skills] : skills;

/** The test that is in progress. Searches prefer it, so that Today does not also list a similar task with other names. */
export function findOpenTest(model: StudyModel, { seed, isPlacement }: TestSearch = {}): TaskOutline | undefined {
  if (seed !== undefined || isPlacement) return undefined;

  const { opened } = model.progress;
  return opened?.mode === 'test' && !opened.finalCheck ? model.findOutline(opened.lab) : undefined;
}

/** Tasks at exam level. An incident with one fault is at that level, and tests only a troubleshooting skill. */
function* listCandidates(model: StudyModel, search: TestSearch): Generator<TaskOutline> {
  const { skill, family, seed, accepts, syllabus } = search;
  const families = generatedTasksOf(model.sources).families.filter(
    ({ id, skills }) => id === family || skills.some((own) => own === skill),
  );
  const hasIncidents =
    (!syllabus || search.isAfterCourse) &&
    model.skills.get(skill ?? '')?.domain === 'troubleshooting' &&
    model.sources.incidents().faults.some(({ skills }) => skills.some((own) => own === skill));

  const first = seed ?? findWeeklySeed(model);
  const open = findOpenTest(model, search)?.id ?? '';
  const resumesOpen = parseIncidentId(open)
    ? hasIncidents
    : families.some(({ id }) => id === parseGeneratedId(open)?.family);
  for (let i = 0; i < searchLength.test; i++) {
    const next = (first + i) % (maxIncidentSeed + 1);
    const ids = [
      ...(resumesOpen && i === 0 ? [open] : []),
      ...families.map(({ id }) => formatGeneratedId({ family: id, level: 2, seed: next })),
      // An ID with a layer would be found sooner, but would tell the user where to look.
      ...(hasIncidents ? [formatIncidentId({ level: 1, seed: next })] : []),
    ];
    for (const task of ids.map((id) => model.findOutline(id)))
      if (task && (skill === undefined || listTopics(task, search).includes(skill)) && (accepts?.(task) ?? true))
        yield task;
  }
}

/** Building a task takes milliseconds, so only the first few shapes are compared with the syllabus. */
function* listTaughtCandidates(model: StudyModel, search: TestSearch, syllabus: Syllabus): Generator<TaskOutline> {
  const isTested = (id: string): boolean => model.skills.get(id)?.tasks.some(({ kind }) => kind === 'test') === true;
  const shapes = new Set<string | undefined>();
  for (const task of listCandidates(model, search)) {
    const { skills = [], faults, shape = faults?.join() } = task;
    if (search.isAfterCourse && skills.every(isTested)) {
      yield task;
      continue;
    }
    if (shapes.has(shape) || skills.some((skill) => model.progressOf(skill).state === 'not-started')) continue;

    // A lab of the last days would teach exactly its own test.
    if (search.isAfterCourse && model.history.isRecent(task, model.dayStart)) continue;

    if (isTaught(model, task, syllabus)) yield task;
    if (shapes.add(shape).size === searchLength.built) return;
  }
}

const isCoreSkill = ({ sources }: StudyModel, skill: string): boolean =>
  Object.values(generatedTasksOf(sources).core?.goals ?? {}).includes(skill);

/**
 * Prefers a new task, then one whose main skill it is, then the goal that the user has met least, and then a core goal or
 * fault. If no task is new, it is the one that was met longest ago.
 */
export function findTest(model: StudyModel, search: TestSearch): TaskOutline | undefined {
  const { history } = model;
  let best: { task: TaskOutline; ranks: number[] } | undefined;
  const { skill, syllabus, isPlacement } = search;
  const { core } = generatedTasksOf(model.sources);
  const prefersCore = !isPlacement && (skill === undefined || isCoreSkill(model, skill));
  const open = findOpenTest(model, search);
  for (const task of syllabus ? listTaughtCandidates(model, search, syllabus) : listCandidates(model, search)) {
    if (task.id === open?.id) return task;

    const main = isPlacement ? listTopics(task, search)[0] : (task.topic ?? task.skills?.[0]);
    const position = Number(skill !== undefined && main !== skill);
    // An incident can be repaired without the skill.
    const isIncident = Number(search.prefersGenerated === true && parseIncidentId(task.id) !== undefined);
    const rarity = Number(
      (prefersCore || (!isPlacement && task.faults !== undefined)) && core?.hasTask(task) === false,
    );
    const ranks =
      search.seed === undefined
        ? [
            Math.max(0, history.lastMet(task)),
            position,
            isIncident,
            history.countGoal(task),
            rarity,
            Number(history.hasMet(task.id)),
          ]
        : [position];
    if (!best || compareRanks(ranks, best.ranks) < 0) best = { task, ranks };
    if (ranks.every((rank) => rank === 0)) break;
  }
  return best?.task;
}

/** A test follows practice on a later day. A solved test lasts as long as a proof, even if the skill has an open loss. */
export function isTestDue(model: StudyModel, skill: SkillStanding): boolean {
  const { nextStep, lastTest, lastSolve, failedTests } = model.progressOf(skill.id);
  if (nextStep !== 'test' || !lastSolve) return false;

  const pause = failedTests > 0 ? retestDays : retentionDays;
  return model.daysSince(lastSolve.at) >= 1 && (!lastTest || model.daysSince(lastTest.at) >= pause);
}

/** Why this task is the due test of the skill. It tests the user's practice only if that had the task's subject. */
export function explainTest(model: StudyModel, skill: SkillStanding, task: TaskOutline): PlanExplanation {
  const { state, lastTest } = model.progressOf(skill.id);
  if (state === 'due' && lastTest)
    return explain({ kind: 'due-skill', daysAgo: model.daysSince(lastTest.at), ...nameSkill(skill) });

  const practice = model.tasks.findLast((one) => one.kind === 'lab' && sharesSubject(one.lab, task));
  if (!practice) return explain({ kind: 'new-subject', ...nameSkill(skill) });
  return explain({ kind: 'practiced-skill', daysAgo: model.daysSince(practice.at), ...nameSkill(skill) });
}

/**
 * The skills that are due for a test come first, and the proven ones last. Then come the untested skills of core goals,
 * and then the one with the most to gain.
 */
export function rankSkillsForTest(model: StudyModel): SkillStanding[] {
  const rankOf = (skill: SkillStanding): number => {
    const { state, lastTest } = model.progressOf(skill.id);
    const isCore = isCoreSkill(model, skill.id) && !lastTest;
    const group = isTestDue(model, skill) ? Number(state === 'due') : state === 'proven' ? 3 : 2;
    return group * 100 - (isCore ? 50 : 0) - skill.points * (1 - model.estimate.strengthOf(skill.id));
  };
  const ranked = [...model.skills.values()].map((skill) => ({ skill, rank: rankOf(skill) }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ skill }) => skill);
}

/** A new task on the first of these skills that has one, or else the task that was met longest ago. */
export function findTestAmong(
  model: StudyModel,
  skills: readonly SkillStanding[],
  search: TestSearch = {},
): TaskOutline | undefined {
  let oldest: { task: TaskOutline; at: number } | undefined;
  for (const skill of skills) {
    const task = findTest(model, { ...search, skill: skill.id });
    if (!task) continue;
    const at = search.seed === undefined ? model.history.lastMet(task) : never;
    if (at === never) return task;
    if (!oldest || at < oldest.at) oldest = { task, at };
  }
  return oldest?.task;
}

/** A task that is evidence for the domain. Without `skills`, they are ranked by need, or else by the seed. */
export function findTestInDomain(
  model: StudyModel,
  domain: ExamDomain,
  search: TestSearch = {},
  skills: readonly SkillStanding[] = search.seed === undefined
    ? rankSkillsForTest(model)
    : shuffleSkills(model, search.seed),
): TaskOutline | undefined {
  const accepts = (task: TaskOutline): boolean => task.domain === domain && (search.accepts?.(task) ?? true);
  const openSkills = findOpenTest(model, search)?.skills ?? [];
  const isOpen = ({ id }: SkillStanding): number => Number(openSkills.includes(id));
  const own = skills.filter((skill) => skill.domain === domain).sort((a, b) => isOpen(b) - isOpen(a));
  return findTestAmong(model, own, { ...search, accepts });
}

export const shuffleSkills = (model: StudyModel, seed: number): SkillStanding[] =>
  [...model.skills.values()].sort((a, b) => seededInt(2 ** 30, seed, a.id) - seededInt(2 ** 30, seed, b.id));
