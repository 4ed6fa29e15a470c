// Estimates the exam score from the strength of the skills and the user's pace. docs/readiness.md explains the method.
import { domains, domainWeights, type ExamDomain, targetTimeShare } from '../labs/index.ts';
import { findLabForSkill } from './labPicker.ts';
import { StudyModel, type TaskResult } from './model.ts';
import type { PracticeResult } from './results.ts';
import { type SkillStanding, sumOf } from './strength.ts';
import { examDomains } from '../labs/lab.ts';

const passMark = 66;
/** The typical number of tasks in the exam. */
const tasksPerExam = 17;
/** The number of different tasks that an estimate needs. The total also needs one in every domain. */
export const requiredTasks = { total: 10, domain: 2 };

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
  /** `ready` and `not-ready` mean that the whole range is above or below the pass mark. */
  verdict: 'unknown' | 'not-ready' | 'borderline' | 'ready';
  /** The estimate has not been compared with the results of real exams. */
  calibrated: false;
  tasks: number;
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

export const countDifferentTasks = (tasks: readonly TaskResult[]): number => new Set(tasks.map(({ id }) => id)).size;

const noEstimate: ScoreEstimate = { expected: null, low: null, high: null };

/** The range is one binomial standard deviation, from the few tasks in an exam and the `tasks` observed so far. */
function estimateScore(points: number, weight: number, tasks: number): ScoreEstimate {
  const share = points / weight;
  // The variance is kept above zero for shares near 0 and 1.
  const variance = Math.max(0.05, share * (1 - share));
  const spread = weight * Math.sqrt(variance * (100 / (tasksPerExam * weight) + 1 / tasks));
  return {
    expected: Math.round(points),
    low: Math.round(Math.max(0, points - spread)),
    high: Math.round(Math.min(weight, points + spread)),
  };
}

function judgeEstimate({ low, high }: ScoreEstimate): Readiness['verdict'] {
  if (low === null || high === null) return 'unknown';
  return low >= passMark ? 'ready' : high < passMark ? 'not-ready' : 'borderline';
}

/** A result that is dated in the future never fades, so the verdict `ready` must hold without it. */
export function computeReadiness(model: StudyModel): Readiness {
  const readiness = estimateReadiness(model);
  const isPast = ({ futureAt }: PracticeResult): boolean => futureAt === undefined;
  const results = [...model.tasks, ...model.drillResults, ...model.tutorialResults];
  if (readiness.verdict !== 'ready' || results.every(isPast)) return readiness;
  const { verdict } = estimateReadiness(new StudyModel(model.sources, isPast));
  return verdict === 'ready' ? readiness : { ...readiness, verdict: 'borderline' };
}

function estimateReadiness(model: StudyModel): Readiness {
  const skills = [...model.skills.values()];
  const reached = Math.min(1, 1 / (targetTimeShare.aim * model.pace));
  const pointsOf = (some: readonly SkillStanding[]): number =>
    reached * sumOf(some, (one) => one.points * one.strength);
  const gainOf = ({ points, strength }: SkillStanding): number => reached * points * (1 - strength);
  const byDomain = examDomains.map((domain): DomainReadiness => {
    const [weight, tasks] = [domainWeights[domain], countDifferentTasks(model.tasksIn(domain))];
    const points = pointsOf(skills.filter((skill) => skill.domain === domain));
    const estimate = tasks < requiredTasks.domain ? noEstimate : estimateScore(points, weight, tasks);
    return { domain, title: domains[domain], weight, ...estimate, tasks };
  });
  const tasks = countDifferentTasks(model.tasks);
  const isKnown = tasks >= requiredTasks.total && byDomain.every((domain) => domain.tasks > 0);
  const total = isKnown ? estimateScore(pointsOf(skills), 100, tasks) : noEstimate;
  return {
    ...total,
    pass: passMark,
    verdict: judgeEstimate(total),
    calibrated: false,
    tasks,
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
    untested: skills.filter((skill) => skill.tasks.length === 0).map(({ id }) => id),
    skills: skills.map(({ id, title, domain, strength, tasks: own }) => ({
      id,
      title,
      domain,
      strength: Math.round(strength * 100),
      tested: own.length > 0,
    })),
  };
}
