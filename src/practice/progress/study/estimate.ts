// Estimates the exam score from the evidence alone, so that practice cannot move it.
import type { Instant } from '#lib/sim/index.ts';
import { domainWeights, type ExamDomain, targetTimeShare } from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import type { Evidence } from './history.ts';
import { dayLength } from './memory.ts';
import { type SkillStanding, secondaryShare, sumOf } from './practiceLevel.ts';
import { isFailure, type PracticeResult, weights } from './results.ts';

export interface SkillEvidence extends Evidence {
  /** Main skill first. */
  skills: readonly string[];
}

type WeightedSkill = Pick<SkillStanding, 'id' | 'domain' | 'points'>;

/** Later results of this total weight halve the weight of a result. */
const halvingWeight = 100;
/** The user learns in between, so this many days add the same rate again. */
const learningDays = 14;

/** Scores fade after the grace period, toward `floor`. */
const fading = { graceDays: 14, halfLifeDays: 30, floor: 0.6 };

/** The weight that the overall level has in a domain's level, and the domain's level in a skill's strength. */
const priorWeights = { domain: 4, skill: 2 };
/** The overall level starts with a score of 0 that has this weight. */
const cautionWeight = 0.5;
/** A skill without a result at exam level is assumed to be at this share of its domain's level. */
const untestedShare = 0.85;
const easyTaskShare = 0.5;
/** The typical number of tasks in the exam. */
const tasksPerExam = 17;

/** Lets later results outweigh earlier ones. `results` must be sorted by time. */
function weighByRecency(results: readonly SkillEvidence[]): SkillEvidence[] {
  const latest = results.at(-1)?.at ?? 0;
  let next = 0;
  let laterWeight = sumOf(results, ({ weight }) => weight);
  return results.map((result) => {
    for (let one = results[next]; one && one.at <= result.at; one = results[++next]) laterWeight -= one.weight;
    const rate = 1 + (latest - result.at) / dayLength / learningDays;
    return { ...result, weight: result.weight * 0.5 ** ((rate * laterWeight) / halvingWeight) };
  });
}

function fadeScore({ examScore, at }: Evidence, now: Instant): number {
  const days = Math.max(0, (now - at) / dayLength - fading.graceDays);
  return examScore * (fading.floor + (1 - fading.floor) * 0.5 ** (days / fading.halfLifeDays));
}

/** The results at exam level. Those of one main skill together weigh at most as much as one exam task. */
function limitSkillWeights(results: readonly SkillEvidence[]): SkillEvidence[] {
  const atExamLevel = results.filter(({ isExamLevel }) => isExamLevel);
  return [...Map.groupBy(atExamLevel, ({ skills }) => skills[0]).values()].flatMap((own) => {
    const total = sumOf(own, ({ weight }) => weight);
    return total > weights.exam ? own.map((one) => ({ ...one, weight: (one.weight * weights.exam) / total })) : own;
  });
}

/** Each domain's mean at exam level, drawn toward the overall level. Many results in one domain do not dominate that. */
function estimateDomainLevels(results: readonly SkillEvidence[], now: Instant): Map<ExamDomain, number> {
  const limited = limitSkillWeights(results);
  const sums = examDomains.map((domain) => {
    const own = limited.filter(({ lab }) => lab.domain === domain);
    const weight = sumOf(own, (result) => result.weight);
    const total = sumOf(own, (result) => result.weight * fadeScore(result, now));
    return { domain, weight, total, scale: domainWeights[domain] / (weight + priorWeights.domain) };
  });
  const weight = sumOf(sums, (sum) => sum.weight);
  const mean =
    weight === 0 ? 0 : sumOf(sums, (sum) => sum.scale * sum.total) / sumOf(sums, (sum) => sum.scale * sum.weight);
  const overall = (mean * weight) / (weight + cautionWeight);
  return new Map(
    sums.map((sum) => [sum.domain, (sum.total + priorWeights.domain * overall) / (sum.weight + priorWeights.domain)]),
  );
}

function estimateStrengths(
  skills: readonly WeightedSkill[],
  results: readonly SkillEvidence[],
  now: Instant,
): Map<string, number> {
  const levels = estimateDomainLevels(results, now);
  const sums = new Map(skills.map(({ id }) => [id, { total: 0, weight: 0, isTested: false }]));
  for (const result of results)
    for (const [i, id] of result.skills.entries()) {
      const sum = sums.get(id);
      if (!sum) continue;
      const weight = result.weight * (i === 0 ? 1 : secondaryShare) * (result.isExamLevel ? 1 : easyTaskShare);
      sum.total += weight * fadeScore(result, now);
      sum.weight += weight;
      sum.isTested ||= result.isExamLevel;
    }
  return new Map(
    skills.map(({ id, domain }) => {
      const { total = 0, weight = 0, isTested = false } = sums.get(id) ?? {};
      const assumed = (levels.get(domain) ?? 0) * (isTested ? 1 : untestedShare);
      return [id, (total + priorWeights.skill * assumed) / (weight + priorWeights.skill)];
    }),
  );
}

/** Giving up early is not speed, and a time of 0 is unknown. */
export const isTimed = (task: PracticeResult): boolean => task.minutes > (isFailure(task) ? task.target : 0);

/** The time used divided by the target time. It is 1 if no result is timed. */
export function computePace(results: readonly PracticeResult[]): number {
  const timed = results.filter(isTimed);
  const target = sumOf(timed, (task) => task.weight * task.target);
  return target === 0 ? 1 : sumOf(timed, (task) => task.weight * task.minutes) / target;
}

/** In exam points. */
export type ScoreRange = Record<'expected' | 'low' | 'high', number>;

export class Estimate {
  /** The results in tasks that the user has opened, oldest first, with their weights. */
  readonly results: readonly SkillEvidence[];
  /** Those that the user has also attempted, which are the evidence for single skills. */
  readonly attempts: readonly SkillEvidence[];
  readonly pace: number;
  /** The share of the exam's tasks that fit in its time limit. */
  readonly reached: number;
  private readonly strengths: ReadonlyMap<string, number>;
  /** Counts skipped exam tasks as 0, because opening only the easy tasks of an exam would otherwise raise the score. */
  private readonly expectedShares: ReadonlyMap<string, number>;

  constructor(
    private readonly skills: readonly WeightedSkill[],
    /** Includes the exam tasks that were never opened. */
    readonly evidence: readonly SkillEvidence[],
    now: Instant,
  ) {
    this.results = weighByRecency(evidence.filter(({ isUnopened }) => !isUnopened));
    this.attempts = this.results.filter(({ isUntouched }) => !isUntouched);
    this.strengths = estimateStrengths(skills, this.attempts, now);
    this.expectedShares =
      this.attempts.length < evidence.length
        ? estimateStrengths(skills, weighByRecency(evidence), now)
        : this.strengths;
    this.pace = computePace(this.results);
    this.reached = Math.min(1, 1 / (targetTimeShare.aim * this.pace));
  }

  /** The share of the points that a new task on this skill would earn, from 0 to 1. */
  strengthOf(skill: string): number {
    return this.strengths.get(skill) ?? 0;
  }

  /** The expected points with unlimited time, in one domain or in all. */
  pointsWithoutTimeLimit(domain?: ExamDomain): number {
    const own = this.skills.filter((skill) => skill.domain === (domain ?? skill.domain));
    return sumOf(own, ({ id, points }) => points * (this.expectedShares.get(id) ?? 0));
  }

  /** The range is one binomial standard deviation, from the few tasks in an exam and the results so far. */
  scoreOf(domain?: ExamDomain): ScoreRange {
    const points = this.reached * this.pointsWithoutTimeLimit(domain);
    const weight = domain ? domainWeights[domain] : 100;
    const own = limitSkillWeights(this.results).filter(({ lab }) => lab.domain === (domain ?? lab.domain));
    // The number of equally weighted results that would be as informative.
    const tasks = sumOf(own, (one) => one.weight) ** 2 / sumOf(own, (one) => one.weight ** 2) || 1;
    // The variance is kept above zero for shares near 0 and 1.
    const variance = Math.max(0.05, (points / weight) * (1 - points / weight));
    const spread = weight * Math.sqrt(variance * (100 / (tasksPerExam * weight) + 1 / tasks));
    return {
      expected: Math.round(points),
      low: Math.round(Math.max(0, points - spread)),
      high: Math.round(Math.min(weight, points + spread)),
    };
  }
}
