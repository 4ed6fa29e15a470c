// Draws an exam from generated tasks and incidents, with the curriculum's weights. Until the user has met them
// twice, at least half of the generated tasks have a core goal. Without a seed, every second incident has a core fault.

import type { ExamPlan, PlannedTask } from '../labs/exams/plan.ts';
import { examMinutes, toPercentages, totalMinutes } from '../labs/exams/random.ts';
import { listSymptoms, nominalMinutesOf, outlineIncident } from '../labs/incidents/generate.ts';
import type { IncidentCatalog } from '../labs/incidents/types.ts';
import { domainWeights, type ExamDomain, examDomains, type LabOutline } from '../labs/lab.ts';
import { coreGoals, hasCoreFault, isCoreGoal } from './core.ts';
import { TaskDraw } from './draw.ts';
import { type ExamDesign, generatedExamDesign } from './examDesigns.ts';
import { listTaskFamilies } from './families.ts';
import { type TaskFamily, type TaskGoal, type TaskLevel, taskLevels } from './family.ts';
import { findGoal } from './goalSeeds.ts';
import type { GeneratedOptions } from './id.ts';
import { outlineGeneratedTask } from './index.ts';
import { locateSkill } from './skills.ts';

/** The proportions of the domains, as their numbers of tasks in an exam of 20. */
const fullTaskCounts: Readonly<Record<ExamDomain, number>> = {
  troubleshooting: 5,
  'cluster-architecture': 5,
  'services-networking': 4,
  'workloads-scheduling': 4,
  storage: 2,
};
/** The number of tasks to choose from, for each level of a goal and of incidents. Core goals need new shapes more often. */
const candidateCounts = { core: 5, other: 2, incident: 16 };
/** The number of further easy incidents among which those with a core fault are found. */
const coreIncidentSearch = 200;

/** The place of one task in an exam. */
interface Slot {
  domain: ExamDomain;
  kind: keyof typeof candidateCounts;
  /** An incident with a core fault, in an exam that prefers those. */
  isCoreIncident?: boolean;
}

interface Candidate extends LabOutline, Slot {
  /** Undefined for an incident. */
  family: TaskFamily | undefined;
  /** As `FAMILY/GOAL`. */
  goal?: string;
  /**
   * No two tasks of an exam share one. A task has its goal, title and main skill, and an incident its first symptom, first
   * skill and faults.
   */
  topics: readonly string[];
  familiarity: number;
  /** The target time. `minutes` is the nominal time, with which the tasks are chosen. */
  target: number;
}

/** A task that the user has seen is no evidence for the estimate, so it is the last choice. */
export const seenFamiliarity = Number.MAX_SAFE_INTEGER;

interface GeneratedExamOptions {
  seed: number;
  minutes: number;
  /** How well the user knows a task, from 0 for a new goal. Lower is preferred. */
  rateFamiliarity(id: string): number;
}

const kindOfGoal = (family: TaskFamily, goal: string): Slot['kind'] => (isCoreGoal(family.id, goal) ? 'core' : 'other');

/** Draws seeds until every goal of the level has its number of candidates. */
function drawTasksOfGoals(
  family: TaskFamily,
  level: TaskLevel,
  draw: TaskDraw,
  design: ExamDesign,
): GeneratedOptions[] {
  const goals = family.goals.filter((goal) => design.allowsLevel(level, goal));
  const wanted: TaskGoal[] = goals.flatMap((goal) => Array(candidateCounts[kindOfGoal(family, goal.id)]).fill(goal));
  const tasks: GeneratedOptions[] = [];
  for (let seed = draw.int(0, 999_999); wanted.length > 0; seed = (seed + 1) % 1_000_000) {
    const options = { family: family.id, level, seed };
    const index = wanted.indexOf(findGoal(options));
    if (index < 0) continue;
    wanted.splice(index, 1);
    tasks.push(options);
  }
  return tasks;
}

function drawIncidents(catalog: IncidentCatalog, draw: TaskDraw, level: 1 | 2, count: number) {
  const seeds = new Set(Array.from({ length: count }, () => draw.int(0, 999_999)));
  return [...seeds].flatMap((seed) => outlineIncident(catalog, { level, seed }) ?? []);
}

/** The one in the incident's title. */
const findFirstSymptom = ({ faults }: IncidentCatalog, ids: readonly string[]): string | undefined =>
  listSymptoms(faults.filter(({ id }) => ids.includes(id)))[0];

function listCandidates(incidents: IncidentCatalog, options: GeneratedExamOptions, design: ExamDesign): Candidate[] {
  const { seed, minutes, rateFamiliarity } = options;
  const draw = new TaskDraw(`${design.id}/${seed}`);
  const troubles = [
    ...drawIncidents(incidents, draw, 1, candidateCounts.incident),
    ...drawIncidents(incidents, draw, 2, candidateCounts.incident),
    ...drawIncidents(incidents, draw, 1, coreIncidentSearch).filter(({ faults }) => hasCoreFault(faults)),
  ].map((outline) => ({
    ...outline,
    kind: 'incident' as const,
    isCoreIncident: hasCoreFault(outline.faults),
    family: undefined,
    // Some symptoms have the name of a skill.
    topics: [
      `symptom/${findFirstSymptom(incidents, outline.faults)}`,
      ...(outline.skills ?? []).slice(0, 1),
      ...outline.faults.map((id) => `fault/${id}`),
    ],
  }));
  const tasks = listTaskFamilies().flatMap((family) =>
    taskLevels
      .flatMap((level) => drawTasksOfGoals(family, level, draw, design).map(outlineGeneratedTask))
      .map((outline) => {
        const goal = `${family.id}/${outline.goal}`;
        const topics = [goal, outline.title, ...(outline.skills ?? []).slice(0, 1)];
        return { ...outline, kind: kindOfGoal(family, outline.goal), family, goal, topics };
      }),
  );
  return draw
    .shuffle([...troubles, ...tasks])
    .map((outline) => ({ ...outline, minutes: nominalMinutesOf(outline), target: outline.minutes }))
    .filter((outline) => outline.minutes <= minutes)
    .map((outline) => ({ ...outline, familiarity: rateFamiliarity(outline.id) }));
}

/**
 * Every next task goes to the domain that is furthest below its share. The second troubleshooting task is a generated
 * one, and the others are incidents, of which every second has a core fault. In the other domains, every second task has a
 * core goal.
 */
function allocateSlots(domains: readonly ExamDomain[], count: number): Slot[] {
  const slots: Slot[] = [];
  const countIn = (domain: ExamDomain): number => slots.filter((slot) => slot.domain === domain).length;
  const load = (domain: ExamDomain): number => (countIn(domain) + 0.5) / fullTaskCounts[domain];
  while (slots.length < count) {
    const domain = findLowest(domains, (each) => [load(each), -domainWeights[each]]);
    if (!domain) break;
    const index = countIn(domain);
    const isCoreIncident = slots.filter(({ kind }) => kind === 'incident').length % 2 === 0;
    if (domain === 'troubleshooting')
      slots.push(index === 1 ? { domain, kind: 'other' } : { domain, kind: 'incident', isCoreIncident });
    else slots.push({ domain, kind: index % 2 === 0 ? 'core' : 'other' });
  }

  const countOf = (kind: Slot['kind']): number => slots.filter((slot) => slot.kind === kind).length;
  const last = slots.findLast(({ domain, kind }) => kind === 'other' && domain !== 'troubleshooting');
  if (last && countOf('core') < countOf('other')) last.kind = 'core';
  return slots;
}

/** The share of the exams in which a troubleshooting goal of the cluster family replaces another task of that family. */
const guestShare = 1 / 8;

function moveGuestSlot(slots: readonly Slot[], draw: TaskDraw): readonly Slot[] {
  const index = slots.findLastIndex(({ domain, kind }) => domain === 'cluster-architecture' && kind === 'other');
  return index >= 0 && draw.chance(guestShare)
    ? slots.with(index, { domain: 'troubleshooting', kind: 'other' })
    : slots;
}

/**
 * The core goals of each domain, in the order in which this exam takes them. Consecutive seeds take turns through one
 * shuffled list, so that a series of exams has all of them equally often.
 */
function orderCoreGoals(seed: number, slots: readonly Slot[], design: ExamDesign): string[] {
  return examDomains.flatMap((domain) => {
    const own = Object.entries(coreGoals).flatMap(([goal, skill]) =>
      locateSkill(skill).domain === domain ? goal : [],
    );
    const goals = new TaskDraw(`${design.id}/core/${domain}/${Math.floor(seed / own.length)}`).shuffle(own);
    const count = slots.filter((slot) => slot.domain === domain && slot.kind === 'core').length;
    const first = (seed * count) % own.length;
    return [...goals.slice(first), ...goals.slice(0, first)];
  });
}

/** Returns the first item with the lowest ranks. An earlier rank takes precedence. */
function findLowest<Item>(items: readonly Item[], rank: (item: Item) => readonly number[]): Item | undefined {
  const ranked = items.map((item) => ({ item, ranks: rank(item) }));
  return ranked.sort((a, b) => a.ranks.map((value, i) => value - (b.ranks[i] ?? 0)).find(Boolean) ?? 0)[0]?.item;
}

function canJoin(candidate: Candidate, others: readonly Candidate[], { maxIncidents }: ExamDesign): boolean {
  const alike = others.filter(({ kind, difficulty }) => kind === 'incident' && difficulty === candidate.difficulty);
  const isTooMany = candidate.kind === 'incident' && alike.length >= (maxIncidents[candidate.difficulty] ?? Infinity);
  return !isTooMany && !others.some(({ topics }) => topics.some((topic) => candidate.topics.includes(topic)));
}

/** How often the user may have met a core goal before a new goal of its domain takes its slot. */
const maxCoreMeetings = 2;

/** A domain can have so few core goals that every exam would repeat them. */
function rankKind({ kind, familiarity }: Candidate, wanted: Slot['kind']): number {
  if (kind === wanted) return kind === 'core' && familiarity >= maxCoreMeetings ? 2 : 0;
  return wanted === 'core' && kind === 'other' && familiarity === 0 ? 1 : 3;
}

/** The core goals are chosen first. The other tasks then come from the families that their domain has used least. */
function chooseTasks(
  candidates: readonly Candidate[],
  slots: readonly Slot[],
  core: readonly string[],
  design: ExamDesign,
): Candidate[] {
  const chosen: Candidate[] = [];
  const { levelShares } = design;
  const levelSurplus = ({ difficulty }: Candidate): number =>
    levelShares
      ? chosen.filter((other) => other.difficulty === difficulty).length - levelShares[difficulty] * (chosen.length + 1)
      : 0;
  const countUses = ({ family, domain }: Candidate): number =>
    chosen.filter((other) => other.family === family && other.domain === domain).length;
  for (const { domain, kind, isCoreIncident } of slots.toSorted(
    (a, b) => Number(b.kind === 'core') - Number(a.kind === 'core'),
  )) {
    const free = candidates.filter((candidate) => candidate.domain === domain && canJoin(candidate, chosen, design));
    const next = findLowest(free, (one) => [
      rankKind(one, kind),
      isCoreIncident && one.isCoreIncident && one.familiarity < seenFamiliarity ? 0 : 1,
      kind === 'core' ? 0 : 2 * countUses(one) + Number(one.family?.domain !== domain),
      one.familiarity,
      core.indexOf(one.goal ?? ''),
      levelSurplus(one),
    ]);
    if (next) chosen.push(next);
  }
  return chosen;
}

/**
 * Exchanges tasks until their times add up to the design's range. It takes another task of the same goal if it can, and
 * then one of the same level, because a free exchange would favor long goals. A core goal is given up last.
 */
function fitTargetTime(
  initial: readonly Candidate[],
  candidates: readonly Candidate[],
  limit: number,
  design: ExamDesign,
): readonly Candidate[] {
  const { aim, least, most } = design.timeRange(limit);
  for (let chosen = initial; ;) {
    const total = totalMinutes(chosen);
    if (total >= least && total <= most) return chosen;

    const excess = total - aim;
    const swaps = chosen.flatMap((old, index) => {
      const others = chosen.toSpliced(index, 1);
      return candidates
        .filter((next) => next.family === old.family && next.domain === old.domain && next.kind === old.kind)
        .filter((next) => next.isCoreIncident || !old.isCoreIncident)
        .filter((next) => next !== old && canJoin(next, others, design))
        .map((next) => ({ index, old, next, rest: Math.abs(excess - old.minutes + next.minutes) }))
        .filter(({ next, rest }) => rest < Math.abs(excess) && next.familiarity <= old.familiarity);
    });
    const best = findLowest(swaps, ({ old, next, rest }) => [
      old.goal === next.goal ? 0 : old.kind === 'core' ? 2 : 1,
      Math.abs(old.difficulty - next.difficulty),
      rest,
    ]);
    if (!best) return chosen;
    chosen = chosen.with(best.index, best.next);
  }
}

/** Divides points by target time. What a task would get above `most` goes to the others. */
function dividePoints(minutes: readonly number[], total: number, most: number): number[] {
  const points = toPercentages(minutes, total);
  const index = points.findIndex((each) => each > most);
  if (index < 0 || minutes.length === 1) return points;
  return dividePoints(minutes.toSpliced(index, 1), total - most, most).toSpliced(index, 0, most);
}

/** Each domain gets its weight in the curriculum, which its tasks share by target time. */
function weighTasks(chosen: readonly Candidate[], most: number): PlannedTask[] {
  const groups = examDomains
    .map((domain) => ({ domain, own: chosen.filter((task) => task.domain === domain) }))
    .filter(({ own }) => own.length > 0);
  const totals = toPercentages(groups.map(({ domain }) => domainWeights[domain]));
  return groups
    .flatMap(({ domain, own }, i) => {
      const weights = dividePoints(
        own.map(({ target }) => target),
        totals[i] ?? 0,
        most,
      );
      return own.map(({ id, target }, j) => ({
        lab: id,
        weight: Math.max(1, weights[j] ?? 0),
        minutes: target,
        domain,
      }));
    })
    .map((task, i) => ({ n: i + 1, ...task }));
}

/** A domain for which there is neither a family nor an incident is left out. */
export function drawGeneratedExam(
  incidents: IncidentCatalog,
  options: GeneratedExamOptions,
  design = generatedExamDesign,
): ExamPlan {
  const { seed, minutes } = options;
  const candidates = listCandidates(incidents, options, design);
  const domains = examDomains.filter((domain) => candidates.some((candidate) => candidate.domain === domain));
  const slots = allocateSlots(domains, Math.max(1, Math.floor((design.taskCount * minutes) / examMinutes)));

  // The levels take turns, so a fixed order would always give a domain the same levels.
  const draw = new TaskDraw(`${design.id}/${seed}/order`);
  const order = draw.shuffle(moveGuestSlot(slots, draw));
  const initial = chooseTasks(candidates, order, orderCoreGoals(seed, slots, design), design);
  const chosen = fitTargetTime(initial, candidates, minutes, design);
  const tasks = weighTasks(chosen, minutes < examMinutes ? 100 : design.maxTaskPoints);
  return { id: design.id, title: `${design.title} (seed ${seed})`, minutes, pass: 66, tasks };
}
