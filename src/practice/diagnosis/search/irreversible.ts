// Finds a check that no repair can restore, and the command since which it has failed.
import type { ClusterState } from '#cluster/index.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { CheckResult } from '../../labs/index.ts';
import { isMissing } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { forkCluster } from '../scripts.ts';
import { applyEdits, listFailures } from '../trial.ts';
import type { DiagnosedTask, Work, WorkStep } from '../types.ts';
import { waits } from '../verifier.ts';

const forbidsRecreation = ({ findings }: CheckResult): boolean => findings.some(({ slip }) => slip === 'anew');

/** Returns the part of a failed check that is about the past: a condition for all times, or the identity of an object. */
export function findIrreversibleCheck(
  task: DiagnosedTask,
  state: ClusterState,
  results: readonly CheckResult[],
): CheckSpec | undefined {
  for (const result of results) {
    const spec = task.lab.checks.find(({ id }) => id === result.id);
    if (!spec || forbidsRecreation(result)) return spec;
    if (spec.kind === 'history') {
      const always = { ...spec, ever: [] };
      if (listFailures(task, forkCluster(state), [always]).length > 0) return always;
    }
    if (!result.findings.some(({ slip }) => slip === 'changed')) continue;
    const deleted = listStateDifferences(task, state, task.start).filter(
      (each) => each.type === 'object' && isMissing(each),
    );
    if (deleted.length > 0 && listFailures(task, applyEdits(state, deleted).cluster, [spec]).some(forbidsRecreation))
      return spec;
  }
  return undefined;
}

/** Returns the step before which a check passed, and after which it fails even if the user only waits. */
export function findBreakingStep(task: DiagnosedTask, work: Work, check: CheckSpec): WorkStep | undefined {
  const changes = work.steps.filter((step) => step.loadBefore());
  const passesBefore = (index: number): boolean => {
    const cluster = forkCluster(changes[index]?.loadBefore() ?? work.state);
    cluster.advance(cluster.now + waits.long * 1000);
    return listFailures(task, cluster, [check]).length === 0;
  };
  if (!passesBefore(0)) return undefined;
  let low = 0;
  let high = changes.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (passesBefore(middle)) low = middle;
    else high = middle;
  }
  return changes[low];
}
