// Finds the failed checks that read something which the user has changed.
import type { ClusterState } from '#cluster/index.ts';
import { type CheckResult, isQuickCheck } from '../labs/index.ts';
import type { Difference } from './compare/difference.ts';
import { listUserChanges } from './compare/index.ts';
import type { UserChanges } from './concealment.ts';
import { readsField, readsSubject } from './inputs.ts';
import { forkCluster } from './scripts.ts';
import { listFailures, withInputs } from './trial.ts';
import type { DiagnosedTask } from './types.ts';

const summarizeFindings = (result: CheckResult | undefined): string =>
  JSON.stringify(result?.findings.map(({ expected, found }) => [expected, found]) ?? []).replace(
    /\d{4}-\d\d-\d\dT[\d:.]+Z/g,
    '',
  );

export function findUserChanges(task: DiagnosedTask, state: ClusterState): UserChanges {
  // A unit that crashes and restarts changes its state by itself.
  const changes = listUserChanges(task, state).filter(({ type }) => type !== 'unit');
  const affects = (result: CheckResult): boolean => {
    const spec = task.lab.checks.find(({ id }) => id === result.id);
    if (!spec || changes.length === 0) return false;

    const results = withInputs(task, state, [result]);
    const isRead = (change: Difference): boolean =>
      readsSubject({ task, state, results }, change) &&
      (change.type !== 'field' || !!change.host || !results[0]?.inputs?.fields.length || readsField(results, change));
    if (changes.some(isRead)) return true;

    // A check can also read what follows from a change, such as the endpoints of a Service or the flags of a process.
    if (!(isQuickCheck(spec) || spec.kind === 'host')) return false;
    const [atStart] = listFailures(task, forkCluster(task.start), [Object.assign({}, spec, { within: 0 })]);
    return summarizeFindings(atStart) !== summarizeFindings(result);
  };
  return { hasAny: () => changes.length > 0, affects };
}
