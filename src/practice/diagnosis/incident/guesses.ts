// Tests the user's changes on the solved cluster, because an open fault hides their harm in the user's own.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { deepEqual } from '#lib/json.ts';
import type { CheckResult } from '../../labs/index.ts';
import { groupByWriter } from '../blame/writers.ts';
import { type Difference, isSameSubject } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { parseObjectId } from '../compare/objects.ts';
import { addReaders } from '../search/restarts.ts';
import type { DiagnosedTask, Work } from '../types.ts';
import type { Necessary, Verifier } from '../verifier.ts';
import { hasValue } from '../words.ts';
import { type FaultComparison, isSameField, type SolutionComparison } from './comparison.ts';
import { listOpenFaults } from './evidence.ts';
import { adoptsWrongValue } from './otherSide.ts';

/** Differences from the solution that are tested together. */
interface Suspect {
  /** A `guess` has the needless changes of one command, a `value` is at a fault's place, and `rest` completes its repair. */
  kind: 'guess' | 'value' | 'rest';
  edits: readonly Difference[];
  fault?: FaultComparison;
}

export interface Harm extends Suspect {
  /** Its check fails with the same finding in the user's cluster and in the solved one. */
  necessary: Necessary;
}

/** Returns the needless changes of each command, unless they have repaired a fault on its other side. */
export function listGuesses(work: Work, { needless, faults }: SolutionComparison): Difference[][] {
  const { state } = work;
  const groups = groupByWriter(work, needless);
  const adopted = faults.filter((fault) => groups.some((group) => adoptsWrongValue(group, fault)));
  if (adopted.length === 0) return groups;

  // A short value such as 0 is also in unrelated guesses, which leave the fault's evidence in place.
  const plan = { faults: adopted.map(({ fault }) => fault) };
  const open = listOpenFaults(new Cluster(state, false), plan, workHostOf(state).name);
  const repaired = adopted.filter(({ fault }) => !open.includes(fault));
  return groups.filter((group) => !repaired.some((fault) => adoptsWrongValue(group, fault)));
}

/** Whether two differences are those of one place, compared in opposite directions. */
function isReverse(a: Difference, b: Difference): boolean {
  if (a.type === 'lines' && b.type === 'lines')
    return (
      isSameField(a, b) &&
      (a.mine.some((line) => b.reference.includes(line)) || a.reference.some((line) => b.mine.includes(line)))
    );
  if ((a.type === 'field' || a.type === 'kernel') && b.type === a.type)
    return isSameField(a, b) && deepEqual([a.mine, a.reference], [b.reference, b.mine]);
  return isSameSubject(a, b) && a.type === b.type;
}

/** Returns a function that turns differences from the solution into the edits that make them on the solved cluster. */
export function createTransfer(
  task: DiagnosedTask,
  solved: ClusterState,
  state: ClusterState,
): (differences: readonly Difference[]) => Difference[] {
  const all = listStateDifferences(task, solved, state);
  return (differences) =>
    addReaders(
      solved,
      all.filter((edit) => differences.some((each) => isReverse(each, edit))),
    );
}

const namesAny = ({ findings }: CheckResult, edits: readonly Difference[]): boolean =>
  edits.some(({ host, subject }) =>
    findings.some(({ expected }) => hasValue(expected, host ?? parseObjectId(subject).name)),
  );

function listSuspects({ results }: Verifier, work: Work, comparison: SolutionComparison): Suspect[] {
  const isNamed = (edits: readonly Difference[]): boolean => results.some((result) => namesAny(result, edits));
  const guesses = listGuesses(work, comparison).toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
  const { faults } = comparison;
  const begun = faults.filter(({ change, remaining, own }) => change && remaining.length > own.length);

  return [
    ...guesses.map((edits): Suspect => ({ kind: 'guess', edits })),
    ...faults.flatMap((fault): Suspect[] => (fault.own.length > 0 ? [{ kind: 'value', edits: fault.own, fault }] : [])),
    ...begun.map((fault): Suspect => ({ kind: 'rest', edits: fault.remaining, fault })),
  ];
}

/** Slow. The first two trials ignore the budget, because the solution's run alone can spend that of a check. */
export function findHarm(verifier: Verifier, work: Work, comparison: SolutionComparison): Harm | undefined {
  const suspects = listSuspects(verifier, work, comparison);
  if (suspects.length === 0) return undefined;

  const solved = comparison.solution.state;
  const transfer = createTransfer(verifier.task, solved, work.state);
  const test = (tester: Verifier, edits: readonly Difference[]): Necessary[] =>
    edits[0] ? tester.proveOnSolved(solved, edits[0], transfer(edits)) : [];
  const all = suspects.flatMap(({ edits }) => edits);
  const together = test(verifier, all);
  // Without its nodes or its API server, a cluster fails most other checks too.
  const whole =
    together.find(({ check }) => check.id === 'nodes') ??
    together.find(({ check }) => namesAny(check, all)) ??
    together[0];
  if (!whole) return undefined;

  // Each further check would add minutes of simulated time to every trial.
  const tester = verifier.narrow(verifier.failed.filter(({ id }) => id === whole.check.id));
  for (const [i, suspect] of suspects.entries()) {
    if (i > 0 && !verifier.mayContinue()) break;

    const [necessary] = suspects.length > 1 ? test(tester, suspect.edits) : [whole];
    if (necessary) return { ...suspect, necessary };
  }
  return undefined;
}
