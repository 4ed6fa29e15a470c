// The estimate with its verdict and its advice. README.md explains the rules.
import type { Instant } from '#lib/sim/index.ts';
import { domains, domainWeights, type ExamDomain } from '../../labs/index.ts';
import { examDomains } from '../../labs/lab.ts';
import { isTimed, type ScoreRange, type SkillEvidence } from './estimate.ts';
import { findLabForSkill } from './labPicker.ts';
import { countsAgainst, isUntested } from './losses.ts';
import type { StudyModel } from './model.ts';
import { type SkillStanding, sumOf } from './practiceLevel.ts';
import {
  countDifferentTasks,
  listMissingEvidence,
  listMissingExams,
  passMark,
  type ReadinessGap,
} from './requirements.ts';
import { isProven, type SkillState } from './skillStates.ts';

/** All three are null if there is too little evidence. */
type ScoreEstimate = Record<keyof ScoreRange, number | null>;

/** The evidence that is not a result of the user's work, as numbers of tasks. */
interface EvidenceNotes {
  /** Exam tasks that were never opened, and count as 0. */
  skipped: number;
  /** Exam tasks that were never opened or only read. The text output calls all of them "skipped". */
  untouched: number;
  /** Results that do not count. */
  withdrawn: number;
}

export interface DomainReadiness extends ScoreEstimate, EvidenceNotes {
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
  state: SkillState;
  /** As in `SkillProgress`. */
  hasLostPoints?: true;
}

export interface Readiness extends ScoreEstimate, EvidenceNotes {
  pass: number;
  /** `not-ready` means that the whole range is below the pass mark. `ready` means that nothing is `missing`. */
  verdict: 'unknown' | 'not-ready' | 'borderline' | 'ready';
  /** The estimate has not been compared with the results of real exams. */
  calibrated: false;
  tasks: number;
  /** The expected score if the withdrawn results counted. Null without any, or without an estimate. */
  expectedWithWithdrawn: number | null;
  /** The tasks that count besides the skipped ones. The average, in points of 100, also has those, as 0. */
  unseen: { tasks: number; average: number | null };
  /** What the verdict `ready` still needs. */
  missing: readonly ReadinessGap[];
  /** The time used divided by the target time, in the `timed` results. */
  pace: number;
  timed: number;
  /** The percentage of the exam's tasks that fit in its time limit at this pace, and the points that the rest costs. */
  reached: number;
  lostToPace: number;
  domains: readonly DomainReadiness[];
  skills: readonly SkillReadiness[];
  /** The IDs of the skills without evidence. */
  untested: readonly string[];
  /** The ID of the tested, unproven skill with the lowest strength. Null unless the latest evidence of one lost points. */
  weakest: string | null;
  /** The three skills to work on, each with the points that it can add and a lab that trains it. */
  gains: readonly { skill: string; title: string; points: number; lab: string | null }[];
}

const noEstimate: ScoreEstimate = { expected: null, low: null, high: null };

const isPast = ({ futureAt }: SkillEvidence): boolean => futureAt === undefined;

/** The estimate at an earlier time, from the results up to then. Undefined if there was none. */
export function estimateScoreAt(model: StudyModel, at: Instant): ScoreRange | undefined {
  const estimate = model.estimateWith((one) => !one.withdrawn && isPast(one) && one.at <= at, at);
  return listMissingEvidence(model, estimate, at).length === 0 ? estimate.scoreOf() : undefined;
}

/**
 * The verdict `ready` must also hold without the results that are dated in the future, which never fade, and with those
 * that the user has withdrawn.
 */
function listDoubts(model: StudyModel): ReadinessGap[] {
  const past = model.estimateWith((one) => !one.withdrawn && isPast(one));
  const missing = listMissingEvidence(model, past);
  if (missing.length > 0) return missing;
  const lows = { score: past.scoreOf().low, withdrawn: model.estimateWith(isPast).scoreOf().low };
  const kind = lows.score < passMark ? 'score' : 'withdrawn';
  return lows[kind] < passMark ? [{ kind, low: lows[kind], needed: passMark }] : [];
}

function judgeEstimate(model: StudyModel): ScoreEstimate & Pick<Readiness, 'verdict' | 'missing'> {
  const evidence = listMissingEvidence(model);
  const exams = listMissingExams(model);
  if (evidence.length > 0) return { ...noEstimate, verdict: 'unknown', missing: [...evidence, ...exams] };

  const total = model.estimate.scoreOf();
  const score: ReadinessGap[] = total.low < passMark ? [{ kind: 'score', low: total.low, needed: passMark }] : [];
  const missing = [...(score.length > 0 ? score : listDoubts(model)), ...exams];
  const verdict = missing.length === 0 ? 'ready' : total.high < passMark ? 'not-ready' : 'borderline';
  return { ...total, verdict, missing };
}

/** Skills that lost points come first, and proven ones last. */
function listGains(model: StudyModel, hasLostPoints: (skill: SkillStanding) => boolean): Readiness['gains'] {
  const { estimate } = model;
  const gainOf = ({ id, points }: SkillStanding): number => estimate.reached * points * (1 - estimate.strengthOf(id));
  const rankOf = (skill: SkillStanding): number =>
    hasLostPoints(skill) ? 0 : isProven(model.progressOf(skill.id)) ? 2 : 1;
  return [...model.skills.values()]
    .sort((a, b) => rankOf(a) - rankOf(b) || gainOf(b) - gainOf(a))
    .slice(0, 3)
    .map((skill) => ({
      skill: skill.id,
      title: skill.title,
      points: Math.round(gainOf(skill) * 10) / 10,
      lab: findLabForSkill(model, skill.id)?.id ?? null,
    }));
}

const countEvidenceNotes = (evidence: readonly SkillEvidence[]): EvidenceNotes => ({
  skipped: evidence.filter(({ isUnopened, withdrawn }) => isUnopened && !withdrawn).length,
  untouched: evidence.filter(({ isUntouched, withdrawn }) => isUntouched && !withdrawn).length,
  withdrawn: evidence.filter(({ withdrawn }) => withdrawn).length,
});

function describeSkill(model: StudyModel, { id, title, domain }: SkillStanding, tested: boolean): SkillReadiness {
  const { state, hasLostPoints } = model.progressOf(id);
  const strength = Math.round(model.estimate.strengthOf(id) * 100);
  return { id, title, domain, strength, tested, state, ...(hasLostPoints && { hasLostPoints }) };
}

export function computeReadiness(model: StudyModel): Readiness {
  const { estimate, evidence } = model;
  const { results, pace, reached } = estimate;
  const judged = judgeEstimate(model);
  const skills = [...model.skills.values()];
  const latest = new Map(
    estimate.attempts.flatMap((one) =>
      one.skills
        .filter((id) => !isUntested(one, id))
        .map((id) => [id, countsAgainst(one, id) ? one.examScore : 1] as const),
    ),
  );
  const hasLostPoints = ({ id }: SkillStanding): boolean => (latest.get(id) ?? 1) < 1;
  const unproven = skills.filter(({ id }) => !isProven(model.progressOf(id)));
  const tested = unproven.some(hasLostPoints) ? unproven.filter(({ id }) => latest.has(id)) : [];
  const [weakest] = tested.sort((a, b) => estimate.strengthOf(a.id) - estimate.strengthOf(b.id));
  const counted = evidence.filter(({ withdrawn }) => !withdrawn);
  const worked = counted.filter(({ isUnopened }) => !isUnopened);
  const total = sumOf(counted, ({ examScore }) => examScore * 100);
  const awaitsTutorials = judged.missing.some(({ kind }) => kind === 'tutorials');
  const hasOtherScore = judged.expected !== null && counted.length < evidence.length;
  return {
    ...judged,
    pass: passMark,
    calibrated: false,
    tasks: countDifferentTasks(model.tasks),
    unseen: { tasks: worked.length, average: counted.length === 0 ? null : Math.round(total / counted.length) },
    ...countEvidenceNotes(evidence),
    expectedWithWithdrawn: hasOtherScore ? model.estimateWith(() => true).scoreOf().expected : null,
    pace: Math.round(pace * 100) / 100,
    timed: results.filter(isTimed).length,
    reached: Math.round(reached * 100),
    lostToPace: Math.round((1 - reached) * estimate.pointsWithoutTimeLimit()),
    domains: examDomains.map((domain): DomainReadiness => {
      const isKnown =
        judged.expected !== null || (!awaitsTutorials && results.some(({ lab }) => lab.domain === domain));
      const score = isKnown ? estimate.scoreOf(domain) : noEstimate;
      const tasks = countDifferentTasks(model.tasksIn(domain));
      const notes = countEvidenceNotes(evidence.filter(({ lab }) => lab.domain === domain));
      return { domain, title: domains[domain], weight: domainWeights[domain], ...score, tasks, ...notes };
    }),
    weakest: weakest?.id ?? null,
    gains: listGains(model, hasLostPoints),
    untested: skills.filter(({ id }) => !latest.has(id)).map(({ id }) => id),
    skills: skills.map((skill) => describeSkill(model, skill, latest.has(skill.id))),
  };
}
