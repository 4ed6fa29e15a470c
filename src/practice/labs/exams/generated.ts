// Draws an exam from generated tasks and incidents, with the curriculum's weights, mixed levels and every family.
import { TaskDraw } from '../generated/draw.ts';
import { listTaskFamilies } from '../generated/families.ts';
import { type TaskFamily, taskLevels } from '../generated/family.ts';
import { outlineGeneratedTask } from '../generated/index.ts';
import { outlineIncident } from '../incidents/generate.ts';
import type { IncidentCatalog } from '../incidents/types.ts';
import { domainWeights, type ExamDomain, examDomains, type LabOutline } from '../lab.ts';
import type { ExamPlan, PlannedTask } from './plan.ts';
import { difficultyShares, examMinutes, targetTimeShare, toPercentages, totalMinutes } from './random.ts';

export const generatedExamId = 'generated';

const fullTaskCount = 17;
/** The number of tasks to choose from, for each family and level. */
const candidateCount = 16;

interface Candidate extends LabOutline {
  /** Undefined for an incident. */
  family: TaskFamily | undefined;
  /** No two tasks of an exam should share one: the goal of a task, or the main skills of an incident. */
  topics: readonly string[];
  isUnseen: boolean;
}

interface GeneratedExamOptions {
  seed: number;
  minutes: number;
  /** Tasks for which it is true are preferred. */
  isUnseen(id: string): boolean;
}

function listCandidates(incidents: IncidentCatalog, { seed, minutes, isUnseen }: GeneratedExamOptions): Candidate[] {
  const draw = new TaskDraw(`${generatedExamId}/${seed}`);
  const drawSeeds = (): number[] => [...new Set(Array.from({ length: candidateCount }, () => draw.int(0, 999_999)))];
  const troubles = ([1, 2] as const)
    .flatMap((level) => drawSeeds().flatMap((seed) => outlineIncident(incidents, { level, seed }) ?? []))
    .map((outline) => ({ ...outline, family: undefined, topics: outline.skills ?? [] }));
  const tasks = listTaskFamilies().flatMap((family) =>
    taskLevels
      .flatMap((level) => drawSeeds().map((seed) => outlineGeneratedTask({ family: family.id, level, seed })))
      .map((outline) => ({ ...outline, family, topics: [`${family.id}/${outline.goal}`] })),
  );
  return draw
    .shuffle([...troubles, ...tasks])
    .filter((outline) => outline.minutes <= minutes)
    .map((outline) => ({ ...outline, isUnseen: isUnseen(outline.id) }));
}

/** Lists the domain of each task. Every next task goes to the domain that is furthest below its weight. */
function allocateDomains(domains: readonly ExamDomain[], count: number): ExamDomain[] {
  const slots: ExamDomain[] = [];
  const load = (domain: ExamDomain): number =>
    (slots.filter((slot) => slot === domain).length + 0.5) / domainWeights[domain];
  while (slots.length < count && domains.length > 0)
    slots.push(...domains.toSorted((a, b) => load(a) - load(b)).slice(0, 1));
  return slots;
}

/** Returns the first item with the lowest ranks. An earlier rank takes precedence. */
function findLowest<Item>(items: readonly Item[], rank: (item: Item) => readonly number[]): Item | undefined {
  const ranked = items.map((item) => ({ item, ranks: rank(item) }));
  return ranked.sort((a, b) => a.ranks.map((value, i) => value - (b.ranks[i] ?? 0)).find(Boolean) ?? 0)[0]?.item;
}

const countRepeats = ({ topics, isUnseen }: Candidate, others: readonly Candidate[]): number =>
  (isUnseen ? 0 : 1) + 2 * others.filter((other) => other.topics.some((topic) => topics.includes(topic))).length;

/**
 * Every family gets a task in its own domain before any gets a second one, or one in another domain. Incidents cover
 * many subjects, so they count less.
 */
function rankSource({ family, domain }: Candidate, chosen: readonly Candidate[]): number {
  const uses = chosen.filter((other) => other.family === family && other.domain === domain).length;
  return family ? uses + (family.domain === domain ? 0 : 1) : uses * 0.4;
}

function chooseTasks(candidates: readonly Candidate[], slots: readonly ExamDomain[]): Candidate[] {
  const chosen: Candidate[] = [];
  const levelSurplus = ({ difficulty }: Candidate): number =>
    chosen.filter((other) => other.difficulty === difficulty).length -
    difficultyShares[difficulty] * (chosen.length + 1);
  for (const domain of slots) {
    const free = candidates.filter((candidate) => candidate.domain === domain && !chosen.includes(candidate));
    const next = findLowest(free, (one) => [rankSource(one, chosen), countRepeats(one, chosen), levelSurplus(one)]);
    if (next) chosen.push(next);
  }
  return chosen;
}

/** Exchanges tasks within their families until the target times add up to `aim`, and keeps the levels if it can. */
function fitTargetTime(
  initial: readonly Candidate[],
  candidates: readonly Candidate[],
  aim: number,
): readonly Candidate[] {
  for (let chosen = initial; ; ) {
    const excess = totalMinutes(chosen) - aim;
    const swaps = chosen.flatMap((old, index) => {
      const others = chosen.toSpliced(index, 1);
      return candidates
        .filter((next) => next.family === old.family && next.domain === old.domain && !chosen.includes(next))
        .map((next) => ({ index, old, next, rest: Math.abs(excess - old.minutes + next.minutes) }))
        .filter(({ next, rest }) => rest < Math.abs(excess) && countRepeats(next, others) <= countRepeats(old, others));
    });
    const best = findLowest(swaps, ({ old, next, rest }) => [Math.abs(old.difficulty - next.difficulty), rest]);
    if (!best) return chosen;
    chosen = chosen.with(best.index, best.next);
  }
}

/** Each domain gets its weight in the curriculum, which its tasks share by target time. */
function weighTasks(chosen: readonly Candidate[]): PlannedTask[] {
  const groups = examDomains
    .map((domain) => ({ domain, own: chosen.filter((task) => task.domain === domain) }))
    .filter(({ own }) => own.length > 0);
  const totals = toPercentages(groups.map(({ domain }) => domainWeights[domain]));
  return groups
    .flatMap(({ domain, own }, i) => {
      const weights = toPercentages(
        own.map(({ minutes }) => minutes),
        totals[i],
      );
      return own.map(({ id, minutes }, j) => ({ lab: id, weight: Math.max(1, weights[j] ?? 0), minutes, domain }));
    })
    .map((task, i) => ({ n: i + 1, ...task }));
}

/** A domain for which there is neither a family nor an incident is left out. */
export function drawGeneratedExam(incidents: IncidentCatalog, options: GeneratedExamOptions): ExamPlan {
  const { seed, minutes } = options;
  const candidates = listCandidates(incidents, options);
  const domains = examDomains.filter((domain) => candidates.some((candidate) => candidate.domain === domain));
  const slots = allocateDomains(domains, Math.max(1, Math.round((fullTaskCount * minutes) / examMinutes)));
  const chosen = fitTargetTime(chooseTasks(candidates, slots), candidates, Math.round(minutes * targetTimeShare.aim));
  return { id: generatedExamId, title: `Generated exam (seed ${seed})`, minutes, pass: 66, tasks: weighTasks(chosen) };
}
