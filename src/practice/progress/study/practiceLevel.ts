// How well each skill has been practiced, from all results. It decides what to practice, and is not the estimate.
import type { Instant } from '#lib/sim/index.ts';
import { domainWeights, type Skill } from '../../labs/index.ts';
import { attributeResult } from './losses.ts';
import { grades, type Memory, recallOf, reviewMemory } from './memory.ts';
import type { PracticeResult } from './results.ts';

export interface SkillResult extends PracticeResult {
  /** Main skill first. */
  skills: readonly string[];
}

export interface SkillStanding extends Skill {
  /** The exam points that depend on the skill. The skills of a domain share its weight equally. */
  points: number;
  /** From 0 to 1. Repeats and drills raise it. */
  level: number;
  /** The labs, incidents and exam tasks that involved the skill, oldest first. */
  tasks: readonly SkillResult[];
  /** The results of any kind, oldest first. */
  results: readonly SkillResult[];
}

/** The share of a result's weight that goes to each skill other than the main one. */
export const secondaryShare = 0.5;
/** A result of weight 1 multiplies the weight of all earlier results by this. */
const olderResultDecay = 0.6;
/** The largest total weight of drills and tutorials, which are much easier than exam tasks. */
const maxExerciseWeight = 0.3;
/** The weight of the assumed level, which is what remains for a skill without results. */
const assumptionWeight = 0.35;
/** The assumed level is this share of the domain's average, because users do the easier labs first. */
const assumptionShare = 0.6;
/** The domain's average starts with a score of 0 that has this weight. */
const domainCautionWeight = 1;

/** In days. FSRS is fitted to flashcards, which last for years, whereas speed at the keyboard fades within weeks. */
const maxStability = 21;

export const sumOf = <Item>(items: readonly Item[], measure: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + measure(item), 0);

const isTask = ({ kind }: PracticeResult): boolean => kind !== 'drill' && kind !== 'tutorial';

/** A weighted sum of scores, and the sum of the weights. */
interface ScoreSum {
  total: number;
  weight: number;
}

function accumulateScores(results: readonly PracticeResult[], maxWeight = Number.POSITIVE_INFINITY): ScoreSum {
  let total = 0;
  let weight = 0;
  for (const result of results) {
    const decay = olderResultDecay ** result.weight;
    total = total * decay + result.score * result.weight;
    weight = weight * decay + result.weight;
  }
  return weight > maxWeight ? { total: (total * maxWeight) / weight, weight: maxWeight } : { total, weight };
}

function weighScores(results: readonly PracticeResult[], now: Instant): ScoreSum {
  let memory: Memory | undefined;
  for (const { at, grade, weight } of results) {
    // One task covers only part of a skill, so even a perfect one is not graded as easy.
    memory = reviewMemory(memory, at, grade === grades.easy ? grades.good : grade, Math.min(1, weight));
    memory.stability = Math.min(memory.stability, maxStability);
  }
  const tasks = accumulateScores(results.filter(isTask));
  const exercises = accumulateScores(
    results.filter((result) => !isTask(result)),
    maxExerciseWeight,
  );
  const recall = memory ? recallOf(memory, now) : 0;
  return { total: (tasks.total + exercises.total) * recall, weight: tasks.weight + exercises.weight };
}

/** `results` must be sorted by time. */
export function computeSkillStandings(
  skills: readonly Skill[],
  results: readonly SkillResult[],
  now: Instant,
): SkillStanding[] {
  const bySkill = new Map(skills.map(({ id }): [string, SkillResult[]] => [id, []]));
  for (const result of results)
    for (const [i, id] of result.skills.entries()) {
      const own = attributeResult(result, id);
      if (own) bySkill.get(id)?.push(i === 0 ? own : { ...own, weight: own.weight * secondaryShare });
    }
  const weighed = skills.map((skill) => {
    const own = bySkill.get(skill.id) ?? [];
    return { skill, own, ...weighScores(own, now) };
  });
  return weighed.map(({ skill, own, total, weight }) => {
    const peers = weighed.filter((other) => other.skill.domain === skill.domain);
    const average = sumOf(peers, (peer) => peer.total) / (sumOf(peers, (peer) => peer.weight) + domainCautionWeight);
    return {
      ...skill,
      points: domainWeights[skill.domain] / peers.length,
      level: (total + assumptionWeight * assumptionShare * average) / (weight + assumptionWeight),
      tasks: own.filter(isTask),
      results: own,
    };
  });
}
