// Estimates the exam score from the strength of the skills and the user's pace. docs/readiness.md explains the method.
import { domains, domainWeights, type ExamDomain, targetTimeShare } from '../labs/index.ts';
import { countEffectiveTasks, type WeightedResult } from './estimate.ts';
import { findLabForSkill } from './labPicker.ts';
import { StudyModel } from './model.ts';
import {
  countDifferentTasks,
  listMissingEvidence,
  listMissingExams,
  passMark,
  type ReadinessGap,
  requiredTasks,
} from './requirements.ts';
import type { PracticeResult } from './results.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import { findEndOfDay, type StudySources } from './sources.ts';
import { examDomains } from '../labs/lab.ts';

/** The typical number of tasks in the exam. */
const tasksPerExam = 17;

/** In exam points. All three are null if there is too little evidence. */
type ScoreEstimate = Record<'expected' | 'low' | 'high', number | null>;

export interface DomainReadiness extends ScoreEstimate {
  domain: ExamDomain;
  title: string;
  weight: number;
  /** The number of different labs, incidents and exam tasks with a result. */
  tasks: number;
}

interface SkillReadiness {
  id: string;
  title: string;
  domain: ExamDomain;
  /** From 0 to 100. */
  strength: number;
  tested: boolean;
}

export interface Readiness extends ScoreEstimate {
  pass: number;
  /** `not-ready` means that the whole range is below the pass mark. `ready` means that nothing is `missing`. */
  verdict: 'unknown' | 'not-ready' | 'borderline' | 'ready';
  /** The estimate has not been compared with the results of real exams. */
  calibrated: false;
  tasks: number;
  /** The unseen tasks with a result, and their average in points of 100 after help is deducted. */
  unseen: { tasks: number; average: number | null };
  /** What the verdict `ready` still needs. */
  missing: readonly ReadinessGap[];
  /** The time used divided by the target time. */
  pace: number;
  /** The percentage of the exam's tasks that fit in its time limit at this pace. */
  reached: number;
  domains: readonly DomainReadiness[];
  skills: readonly SkillReadiness[];
  /** The IDs of the skills that no lab, incident or exam task has tested. */
  untested: readonly string[];
  /** The three skills that would add the most points, each with a lab that trains it. */
  gains: readonly { skill: string; title: string; points: number; lab: string | null }[];
}

const noEstimate: ScoreEstimate = { expected: null, low: null, high: null };

/** The range is one binomial standard deviation, from the few tasks in an exam and the `tasks` observed so far. */
function estimateScore(points: number, weight: number, tasks: number): ScoreEstimate {
  const share = points / weight;
  // The variance is kept above zero for shares near 0 and 1.
  const variance = Math.max(0.05, share * (1 - share));
  const spread = weight * Math.sqrt(variance * (100 / (tasksPerExam * weight) + 1 / Math.max(1, tasks)));
  return {
    expected: Math.round(points),
    low: Math.round(Math.max(0, points - spread)),
    high: Math.round(Math.min(weight, points + spread)),
  };
}

function judgeEstimate({ high }: ScoreEstimate, missing: readonly ReadinessGap[]): Readiness['verdict'] {
  if (high === null) return 'unknown';
  return missing.length === 0 ? 'ready' : high < passMark ? 'not-ready' : 'borderline';
}

const isPast = ({ futureAt }: PracticeResult): boolean => futureAt === undefined;

/** A result that is dated in the future never fades, so the verdict `ready` must hold without it. */
export function computeReadiness(model: StudyModel): Readiness {
  const readiness = estimateReadiness(model);
  const results = [...model.tasks, ...model.drillResults, ...model.tutorialResults];
  if (readiness.verdict !== 'ready' || results.every(isPast)) return readiness;
  const { verdict, missing } = estimateReadiness(new StudyModel(model.sources, isPast));
  return verdict === 'ready' ? readiness : { ...readiness, verdict: 'borderline', missing };
}

/** The estimate at the end of an earlier day, from the results up to then. For 0 days, it is the current one. */
export function computeEarlierReadiness(sources: StudySources, daysAgo: number): Readiness {
  if (daysAgo <= 0) return computeReadiness(new StudyModel(sources));
  const end = findEndOfDay(sources, daysAgo);
  return estimateReadiness(new StudyModel({ ...sources, now: () => end }, isPast));
}

function summarizeUnseen(results: readonly WeightedResult[]): Readiness['unseen'] {
  const total = sumOf(results, ({ examScore }) => examScore * 100);
  return { tasks: results.length, average: results.length === 0 ? null : Math.round(total / results.length) };
}

function estimateReadiness(model: StudyModel): Readiness {
  const skills = [...model.skills.values()].map((skill) => ({ ...skill, strength: model.strengthOf(skill.id) }));
  const reached = Math.min(1, 1 / (targetTimeShare.aim * model.pace));
  const pointsOf = (some: typeof skills): number =>
    reached * sumOf(some, ({ id, points }) => points * model.expectedShareOf(id));
  const gainOf = ({ id, points }: SkillStanding): number => reached * points * (1 - model.strengthOf(id));
  const byDomain = examDomains.map((domain): DomainReadiness => {
    const weight = domainWeights[domain];
    const unseen = model.unseen.filter(({ lab }) => lab.domain === domain);
    const points = pointsOf(skills.filter((skill) => skill.domain === domain));
    const isKnown = unseen.length >= requiredTasks.domain && unseen.some(({ isExamLevel }) => isExamLevel);
    const estimate = isKnown ? estimateScore(points, weight, countEffectiveTasks(unseen)) : noEstimate;
    return { domain, title: domains[domain], weight, ...estimate, tasks: countDifferentTasks(model.tasksIn(domain)) };
  });
  const tasks = countDifferentTasks(model.tasks);
  const missing = listMissingEvidence(model);
  const total =
    missing.length === 0 ? estimateScore(pointsOf(skills), 100, countEffectiveTasks(model.unseen)) : noEstimate;
  if (total.low !== null && total.low < passMark) missing.push({ kind: 'score', low: total.low, needed: passMark });
  missing.push(...listMissingExams(model));
  return {
    ...total,
    pass: passMark,
    verdict: judgeEstimate(total, missing),
    calibrated: false,
    tasks,
    unseen: summarizeUnseen(model.unseen),
    missing,
    pace: Math.round(model.pace * 100) / 100,
    reached: Math.round(reached * 100),
    domains: byDomain,
    gains: skills
      .toSorted((a, b) => gainOf(b) - gainOf(a))
      .slice(0, 3)
      .map((skill) => ({
        skill: skill.id,
        title: skill.title,
        points: Math.round(gainOf(skill) * 10) / 10,
        lab: findLabForSkill(model, skill.id)?.id ?? null,
      })),
    untested: skills.filter(({ id }) => !model.isTested(id)).map(({ id }) => id),
    skills: skills.map(({ id, title, domain, strength }) => ({
      id,
      title,
      domain,
      strength: Math.round(strength * 100),
      tested: model.isTested(id),
    })),
  };
}
