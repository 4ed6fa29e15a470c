// Finds the failed checks that read something which the user has changed.
import type { ClusterState } from '#cluster/index.ts';
import { type CheckResult, isQuickCheck } from '../labs/index.ts';
import { type Difference, isRestart, keyOf, pathOf } from './compare/difference.ts';
import { listStateDifferences, readDocument } from './compare/index.ts';
import { valueAt } from './compare/values.ts';
import type { UserChanges } from './concealment.ts';
import { isScratchFile } from './files.ts';
import { forkCluster } from './scripts.ts';
import { CheckInputs } from './search/comparison.ts';
import { listFailures } from './trial.ts';
import type { DiagnosedTask } from './types.ts';

/** Two checks can read the same field of different entries, such as the values of two environment variables. */
function nameField(state: ClusterState, change: Difference): string {
  const path = pathOf(change);
  const entry = path.findLastIndex((key, i) => typeof key === 'number' && !/ontainers$/.test(String(path[i - 1])));
  const name = entry >= 0 && valueAt(readDocument(state, change), [...path.slice(0, entry + 1), 'name']);
  return typeof name === 'string' ? name : keyOf(change);
}

const summarizeFindings = (result: CheckResult | undefined): string =>
  JSON.stringify(result?.findings.map(({ expected, found }) => [expected, found]) ?? []).replace(
    /\d{4}-\d\d-\d\dT[\d:.]+Z/g,
    '',
  );

export function findUserChanges(task: DiagnosedTask, state: ClusterState): UserChanges {
  // A unit that crashes and restarts changes its state by itself.
  const changes = listStateDifferences(task, state, task.start).filter(
    (each) => !isRestart(each) && each.type !== 'unit' && !(each.host && isScratchFile(task, each.host, each.subject)),
  );
  const affects = (result: CheckResult): boolean => {
    const spec = task.lab.checks.find(({ id }) => id === result.id);
    if (!spec || changes.length === 0) return false;
    const inputs = new CheckInputs(task, [result]);
    const isRead = (change: Difference): boolean =>
      inputs.reads(change) &&
      (change.type !== 'field' || !('conditions' in spec) || inputs.mentions(nameField(state, change)));
    if (changes.some(isRead)) return true;
    // A check can also read what follows from a change, such as the endpoints of a Service or the flags of a process.
    if (result.symptom || !(isQuickCheck(spec) || spec.kind === 'host')) return false;
    const [atStart] = listFailures(task, forkCluster(task.start), [Object.assign({}, spec, { within: 0 })]);
    return summarizeFindings(atStart) !== summarizeFindings(result);
  };
  return { hasAny: () => changes.length > 0, affects };
}
