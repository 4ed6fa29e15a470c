// Divides a lab's checks into those that a real cluster can grade, and those that need the simulator.

import { getCheckKind } from './checks/index.ts';
import type { CheckSpec } from './checks/kind.ts';
import { isSafeguardsCheck } from './checks/safeguards/spec.ts';
import type { Lab } from './lab.ts';
import type { LabScore } from './score.ts';

/** Whether a check can also be graded on a real cluster: it only reads from the API and changes no state. */
export const canGradeOnRealCluster = (spec: CheckSpec): boolean => getCheckKind(spec.kind).anywhere?.(spec) ?? false;

/**
 * The check that `onRealCluster` describes. It has half of the points, because right objects do not prove that
 * they work.
 */
export function getSubstituteCheck(spec: CheckSpec): CheckSpec | undefined {
  const { id, why, weight, items, after, maxPoints, slight, onRealCluster } = spec;
  if (!onRealCluster) return undefined;
  const kept = getCheckKind(spec.kind).protects?.(spec) ?? false;
  return {
    id,
    ...(why && { why }),
    ...(items && { items }),
    ...(after && { after }),
    ...(maxPoints !== undefined && { maxPoints }),
    ...(slight && { slight }),
    ...(kept && { kept }),
    ...onRealCluster,
    kind: onRealCluster.within === undefined ? 'object' : 'converge',
    weight: Math.floor(weight / 2),
  };
}

interface RealClusterChecks {
  graded: CheckSpec[];
  left: NonNullable<LabScore['left']>;
}

export function selectRealClusterChecks({ checks }: Pick<Lab, 'checks'>): RealClusterChecks {
  return {
    graded: checks.flatMap((spec) => (canGradeOnRealCluster(spec) ? spec : (getSubstituteCheck(spec) ?? []))),
    left: checks
      .filter((spec) => !canGradeOnRealCluster(spec) && !isSafeguardsCheck(spec))
      .map((spec) => ({ title: spec.title, weight: spec.weight - (getSubstituteCheck(spec)?.weight ?? 0) })),
  };
}
