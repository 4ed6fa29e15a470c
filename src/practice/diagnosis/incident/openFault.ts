// Selects the fault that the hints of an incident follow. Neither of its two signs suffices: another fault can hide its
// evidence, and another right repair leaves a difference from the solution.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { WorkBudget } from '#lib/sim/index.ts';
import type { CheckResult, PlannedFault } from '../../labs/index.ts';
import { groupByWriter } from '../blame/writers.ts';
import { forkCluster } from '../scripts.ts';
import { addReaders } from '../search/restarts.ts';
import { applyEdits, lacksFinding, listFailures } from '../trial.ts';
import type { DiagnosedTask, RecordedWork } from '../types.ts';
import { compareWithSolution, type FaultComparison } from './comparison.ts';
import { openEvidence, repairFault, sortFaults } from './evidence.ts';
import { adoptsWrongValue } from './otherSide.ts';

export interface FaultSearch extends Omit<DiagnosedTask, 'start'> {
  state: ClusterState;
  /** Empty if the work has not been graded. */
  results: readonly CheckResult[];
  /** Undefined if the work has not begun, or has no record. Any fault may then differ from the solution. */
  recorded: RecordedWork | undefined;
  budget: WorkBudget;
}

type FaultSigns = Pick<FaultComparison, 'fault'> & Partial<FaultComparison>;

/** Whether the comparison sees what the repair changes. */
const isComparable = ({ values = [] }: FaultSigns): boolean => values.length > 0;

const differs = ({ remaining = [], restarts = [] }: FaultSigns): boolean => remaining.length + restarts.length > 0;

/** The commands of the solution may rely on the faulty value, so a fault that the user has touched gets edits. */
function repairRest(state: ClusterState, { fault, change, remaining = [], restarts = [] }: FaultSigns): ClusterState {
  const edits = addReaders(state, [...remaining, ...restarts]);
  if (change && edits.length > 0) return applyEdits(state, edits).cluster.state;

  const copy = forkCluster(state).state;
  return repairFault(copy, fault) ? copy : state;
}

function removesFinding(search: FaultSearch, faults: readonly FaultSigns[]): boolean {
  const { lab, state, results } = search;
  const repaired = faults.reduce(repairRest, state);
  const failed = results.filter(({ findings }) => findings.length > 0);
  const checks = lab.checks.filter(({ id }) => failed.some((result) => result.id === id));
  return repaired !== state && lacksFinding(failed, listFailures(search, forkCluster(repaired), checks));
}

/** Slow. Once the budget is spent, one sign has to suffice. */
export function selectOpenFault(search: FaultSearch): PlannedFault | undefined {
  const { lab, state, results, recorded, budget } = search;
  const comparison = recorded && compareWithSolution(recorded.task, recorded.work);
  const faults: readonly FaultSigns[] =
    comparison?.faults ?? sortFaults(lab.incident?.faults ?? []).map((fault) => ({ fault }));
  const showsEvidence = openEvidence(new Cluster(state, false), workHostOf(state).name);

  const certain = faults.find((each) => (differs(each) || !isComparable(each)) && showsEvidence(each.fault));
  if (certain || results.length === 0) return certain?.fault;

  const groups = comparison ? groupByWriter(recorded.work, comparison.needless) : [];
  const adopted = comparison?.faults.filter((each) => groups.some((group) => adoptsWrongValue(group, each))) ?? [];
  const doubtful = faults.filter(
    (each) => !comparison || (differs(each) ? !adopted.some((one) => one === each) : showsEvidence(each.fault)),
  );
  // Only a needless change can have repaired a fault that the user has not touched.
  const isUntouched = (each: FaultSigns): boolean => differs(each) && !each.change && groups.length === 0;
  const open = doubtful.find(
    (each) => isUntouched(each) || (budget.isSpent ? differs(each) && !each.change : removesFinding(search, [each])),
  );
  if (open || !comparison || doubtful.length < 2) return open?.fault;

  // Two faults can cause the same finding.
  return removesFinding(search, doubtful) ? doubtful[0]?.fault : undefined;
}
