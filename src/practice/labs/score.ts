// Scoring: each check earns its points independently, except that protective checks count only if a goal check passes.
// A finding can limit the total, or leave its check a share of the points.

import type { CheckInputs } from './checks/inputs.ts';
import type { AwaitedState, Finding } from './checks/kind.ts';

export interface CheckResult {
  id: string;
  kind: string;
  title: string;
  /** Why the check matters. */
  why?: string;
  /** What makes the check fail, and what to edit. Set only for a user's check, and only if it is certain. */
  cause?: { text: string; where: string };
  /** The numbers of the items that it grades, or none for a constraint. Undefined if the task does not link them. */
  items?: readonly number[];
  /** Set on a failed check that cannot pass before these items, which fail too. */
  after?: readonly number[];
  weight: number;
  points: number;
  passed: boolean;
  /** Set on a protective check that holds, but earns no points until another check passes. */
  notScored?: true;
  /** The reasons that the check failed. Empty if it passed. */
  findings: readonly Finding[];
  /** Set if a finding of this check has lowered the total to this limit. */
  limit?: number;
  /** What has to work for the check to pass. Not set if only values are wrong. */
  awaited?: readonly AwaitedState[];
  /** The first finding that a user of the cluster would see, without the objects or the rules that are responsible. */
  symptom?: Pick<Finding, 'expected' | 'found'>;
  /** What the check's script printed, without control characters. */
  output?: string;
  /** What the check has read. Not saved with a result, and not recorded on a real cluster. */
  inputs?: CheckInputs;
  /** In an exam's report: `points` and `weight` in the points of the exam. */
  inExam?: { points: number; weight: number };
}

export type CheckStatus = 'passed' | 'failed' | 'not scored';

export function checkStatusOf({ passed, notScored }: CheckResult): CheckStatus {
  if (passed) return 'passed';
  return notScored ? 'not scored' : 'failed';
}

/** Whether a check has failed without waiting for another item. */
export const isCrossed = (result: CheckResult): boolean => checkStatusOf(result) === 'failed' && !result.after;

/** The IDs of the failed checks, including those that wait for another item. */
export const listFailedChecks = (results: readonly CheckResult[]): string[] =>
  results.filter((result) => checkStatusOf(result) === 'failed').map(({ id }) => id);

/** Sorts failed checks as the user works on them: the crossed items in order, the constraints, and those that wait. */
export function sortFailures(failed: readonly CheckResult[]): CheckResult[] {
  const positionOf = ({ items }: CheckResult): number => items?.[0] ?? Number.MAX_SAFE_INTEGER;
  return failed.toSorted((a, b) => Number(isCrossed(b)) - Number(isCrossed(a)) || positionOf(a) - positionOf(b));
}

/** How much of a failed check may be displayed: its title and its symptom, only its title, or only that it exists. */
export type Concealment = 'symptom' | 'title' | 'count';

export interface LabScore {
  /** Out of 100, or out of the points that could be graded. */
  points: number;
  passed: boolean;
  results: readonly CheckResult[];
  /** Set if the task hides a fault, so that a failed check does not show its cause. */
  suggestsWhy?: true;
  /** By ID: the failed checks whose details would reveal the fault. Set for as long as the task keeps it secret. */
  concealed?: Readonly<Record<string, Concealment>>;
  /** The checks that could not be graded on this cluster. Undefined if all were graded. */
  left?: readonly Pick<CheckResult, 'title' | 'weight'>[];
}

/** The maximum achievable points. */
export const maxPointsOf = ({ left = [] }: Pick<LabScore, 'left'>): number =>
  left.reduce((most, { weight }) => most - weight, 100);

/** A score that omits checks can pass, but does not show that the lab is solved. */
export const isSolvingScore = ({ passed, left }: LabScore): boolean => passed && left === undefined;

/** The limit for a broken constraint or forbidden access, which is below the exam's passing score. */
export const limitedPoints = 60;

/** For display: the finding that has lowered the score says so. An exam has its own points, so its unit is `%`. */
export function withLimitNote({ limit, ...result }: CheckResult, unit = ''): CheckResult {
  const { findings } = result;
  if (limit === undefined) return result;

  const cause = findings.find(({ maxPoints }) => maxPoints === limit) ?? findings[0];
  const note = ` (this limits the score to ${limit}${unit})`;
  return {
    ...result,
    findings: findings.map((finding) => (finding === cause ? { ...finding, found: finding.found + note } : finding)),
  };
}

export function computeScore(checked: readonly CheckResult[], left: NonNullable<LabScore['left']> = []): LabScore {
  const limitOf = ({ findings }: CheckResult): number => Math.min(...findings.flatMap((each) => each.maxPoints ?? []));
  // A step without checks always passes.
  const earned = checked.length + left.length === 0 ? 100 : checked.reduce((sum, result) => sum + result.points, 0);
  const points = Math.min(earned, ...checked.map(limitOf));

  const results = checked.map((result) =>
    points < earned && limitOf(result) === points ? { ...result, limit: points } : result,
  );
  return { points, passed: points === maxPointsOf({ left }), results, ...(left.length > 0 ? { left } : {}) };
}
