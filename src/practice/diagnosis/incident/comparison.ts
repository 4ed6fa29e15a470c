// Compares the user's state of an incident with the solution's. A difference is either a part of a fault's repair, or a
// needless change: one of the user's, at a place on which the start and the solution agree. Every repair in a hint consists
// of such differences, so none brings a fault back.
import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { deepEqual } from '#lib/json.ts';
import type { PlannedFault } from '../../labs/index.ts';
import { pauseClientLoops } from '../../runner/clientLoops.ts';
import { findWriter } from '../blame/writers.ts';
import { type Difference, isModule, isRestart, isSameSubject, pathOf, signatureOf } from '../compare/difference.ts';
import { listStateDifferences, listUserChanges } from '../compare/index.ts';
import { subtract } from '../compare/values.ts';
import { recordReference, type ScriptRun, splitScript } from '../scripts.ts';
import type { DiagnosedTask, Work, WorkStep } from '../types.ts';
import { splitWords } from '../words.ts';
import { sortFaults } from './evidence.ts';
import { listMissingRestarts } from './missingRestarts.ts';

/** What the solution does about a fault. */
interface FaultRepair {
  fault: PlannedFault;
  /** What its repair changes. Empty if the comparison cannot see that, as with an approved request. */
  values: readonly Difference[];
  before: ClusterState;
  after: ClusterState;
}

export interface FaultComparison extends FaultRepair {
  /** The places of `values` that still differ from the solution. */
  remaining: readonly Difference[];
  /** Those of them to which the user has written another value. */
  own: readonly Difference[];
  /** The user's change of one of the fault's places. */
  change: Difference | undefined;
  /** The programs that the solution restarts, and that have not read that change. */
  restarts: readonly Difference[];
}

export interface SolutionComparison {
  solution: ScriptRun;
  /** The edits that undo the user's work. */
  changes: readonly Difference[];
  /** A deleted object or file is restored as the solution leaves it. */
  needless: readonly Difference[];
  /** In the order of the solution. */
  faults: readonly FaultComparison[];
}

/** Whether one field contains the other. Entries of lists may have moved. */
export function isSameField(a: Difference, b: Difference): boolean {
  const [first = [], second = []] = [a, b].map((each) => pathOf(each).filter((key) => typeof key === 'string'));
  return isSameSubject(a, b) && first.slice(0, second.length).every((key, i) => key === second[i]);
}

/** `change` undoes the user's work, and `repair` is a part of the fault's repair, so both lead from or to the start. */
function touches(change: Difference, repair: Difference): boolean {
  if (change.type !== 'lines' || repair.type !== 'lines') return isSameField(change, repair);
  const keysOf = (lines: readonly string[]): unknown[] => lines.map((line) => splitWords(line)[0]);
  const isOnLine = change.reference.some((line) => repair.mine.includes(line));
  const hasKey = keysOf(change.mine).some((key) => key && keysOf(repair.reference).includes(key));
  return isSameField(change, repair) && (isOnLine || hasKey);
}

const isBelow = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`);

/** Whether etcd, a provisioner or a Pod writes this file. */
const isDataFile = (state: ClusterState, { host, subject }: Difference): boolean =>
  host !== undefined &&
  (/\/member(\/|$)/.test(subject) ||
    listStoredObjects(state, 'PersistentVolume').some(({ spec }) =>
      isBelow(subject, (spec.hostPath ?? spec.local)?.path),
    ));

/** A unit can fail, or come up, after any change. */
function controlsUnit({ effects }: WorkStep, unit: Difference & { type: 'unit' }): boolean {
  const verbs = unit.mine ? ['start', 'restart', 'enable'] : ['stop', 'disable', 'mask'];
  const isControl = (argv: readonly string[]): boolean =>
    /^(systemctl|service)$/.test(argv[0] ?? '') &&
    argv.some((word) => verbs.includes(word)) &&
    argv.some((word) => word.replace(/\.service$/, '') === unit.subject);
  return effects?.programs.some(({ argv }) => isControl(argv)) ?? true;
}

/** Whether a command has made this difference itself, and not as a side effect. */
function isWrittenByUser(work: Work, difference: Difference): boolean {
  const step = findWriter(work, difference);
  if (!step) return false;
  if (difference.type === 'unit') return controlsUnit(step, difference);
  if (!isDataFile(work.state, difference)) return true;

  return step.effects?.filesWritten.some(({ path }) => isBelow(difference.subject, path)) ?? false;
}

function compareRepair(task: DiagnosedTask, { steps, state }: ScriptRun, fault: PlannedFault): FaultRepair {
  const lines = splitScript(fault.repair);
  // Other parts of the solution can have some of the same lines, such as a wait.
  const start = steps.findIndex((_, i) => lines.every((line, j) => steps[i + j]?.line.trim() === line.trim()));
  const own = start < 0 ? [] : steps.slice(start, start + lines.length).filter(({ effects }) => effects);
  const before = own[0]?.loadBefore() ?? state;
  const after = own.at(-1)?.after ?? state;
  const values = listStateDifferences(task, before, after).filter(
    (each) => !isRestart(each) && !isDataFile(after, each),
  );
  return { fault, values, before, after };
}

interface SolvedIncident {
  solution: ScriptRun;
  repairs: FaultRepair[];
}

/** The diagnosis and the hints of one request share the run. */
const solvedIncidents = new WeakMap<DiagnosedTask, SolvedIncident>();

const solveIncident = (task: DiagnosedTask): SolvedIncident =>
  solvedIncidents.getOrInsertComputed(task, () => {
    const solution = recordReference({ ...task, start: pauseClientLoops(task.start) }, task.lab.solution);
    const faults = sortFaults(task.lab.incident?.faults ?? []);
    return { solution, repairs: faults.map((fault) => compareRepair(task, solution, fault)) };
  });

/** The order of an object's keys depends on how it was last written. */
const readSignature = (difference: Difference): unknown => JSON.parse(signatureOf(difference));

function selectAmong(differences: readonly Difference[], others: readonly Difference[]): Difference[] {
  const signatures = others.map(readSignature);
  return differences.filter((each) => {
    const own = readSignature(each);
    return signatures.some((other) => deepEqual(own, other));
  });
}

/** Slow for the first state of a task. */
export function compareWithSolution(task: DiagnosedTask, work: Work): SolutionComparison {
  const { solution, repairs } = solveIncident(task);
  const all = listUserChanges(task, work.state);
  const changes = all.filter((each) => isWrittenByUser(work, each));
  const differences = listStateDifferences(task, work.state, solution.state).filter((each) => !isRestart(each));

  // The signature of a whole file has only the user's content, which is equal in both comparisons.
  const isRewritten = (each: Difference): boolean =>
    each.type === 'file' &&
    each.mine !== undefined &&
    repairs.some(({ values }) => values.some((value) => isSameSubject(each, value)));
  const stray = selectAmong(differences, all).filter((each) => !isRewritten(each));

  const compareFault = (repair: FaultRepair): FaultComparison => {
    const { values } = repair;
    const remaining = subtract(differences, stray).filter((each) => values.some((value) => isSameField(each, value)));
    const touching = changes.filter((each) => values.some((value) => touches(each, value)));
    return {
      ...repair,
      remaining,
      own: remaining.filter((each) => isWrittenByUser(work, each)),
      // A kernel module brings its own parameters.
      change: touching.find(isModule) ?? touching[0],
      restarts: listMissingRestarts(work, repair, touching),
    };
  };

  return {
    solution,
    changes,
    needless: selectAmong(stray, changes),
    faults: repairs.map(compareFault),
  };
}
