// Finds by experiment the smallest set of differences that makes the failed checks pass.
import type { ClusterState } from '#cluster/index.ts';
import { deepEqual } from '#lib/json.ts';
import type { WorkBudget } from '#lib/sim/index.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { CheckResult } from '../../labs/index.ts';
import {
  isRescale,
  isRestart,
  listPodRenewals,
  listRescales,
  listStateDifferences,
  objectsOf,
  signatureOf,
} from './differences.ts';
import { isAnswerFile, isFileCheck } from './files.ts';
import { parseObjectId } from './objects.ts';
import { baseNameOf, findWritingLine } from './origins.ts';
import { isSameSection } from './places.ts';
import type { ScriptRun } from './scripts.ts';
import { applyDifferences, passesChecks, type Trial } from './trial.ts';
import type { DiagnosedTask, Difference } from './types.ts';

export class BudgetSpent extends Error {
  override name = 'BudgetSpent';
}

/** An optional search. The result so far remains valid if the budget runs out. */
export function tryWithinBudget<Result>(search: () => Result): Result | undefined {
  try {
    return search();
  } catch (error) {
    if (error instanceof BudgetSpent) return undefined;
    throw error;
  }
}

export interface SearchGoal {
  task: DiagnosedTask;
  state: ClusterState;
  /** The checks to repair, with their results, and those that must keep passing. */
  failed: readonly CheckSpec[];
  results: readonly CheckResult[];
  passing: readonly CheckSpec[];
  budget: WorkBudget;
  /** The edits that were applied to `state`, which the searches of one diagnosis share. */
  trials: Map<string, Trial>;
}

/** The user's state compared with the end of a correct script. */
export interface Comparison {
  reference: ScriptRun;
  /** The most likely first. */
  differences: readonly Difference[];
  /** Those that the failed checks read or name. */
  read: readonly Difference[];
  /** Whether the script itself has this difference at some point, so that it is work that remains, and no mistake. */
  isPending(difference: Difference): boolean;
}

const kindsReadBy: Readonly<Record<string, RegExp>> = {
  authz: /Role|ServiceAccount/,
  permissions: /Role|ServiceAccount/,
  probe: /^(NetworkPolicy|Service|Ingress|HTTPRoute|Gateway|EndpointSlice|ReferenceGrant)/,
  traffic: /^NetworkPolicy/,
  dns: /^(Service|ConfigMap|NetworkPolicy)/,
};

function isReadBy(checks: readonly CheckSpec[], text: string, { type, host, subject }: Difference): boolean {
  if (host !== undefined)
    return (
      text.includes(baseNameOf(subject).toLowerCase()) ||
      checks.some((spec) => 'host' in spec && spec.host === host && spec.kind !== 'file')
    );
  const { kind, name } = parseObjectId(subject);
  if (type === 'release' || checks.some((spec) => kindsReadBy[spec.kind]?.test(kind))) return true;
  return text.includes(`"${kind.toLowerCase().replace(/y$/, '')}`) || text.includes(name);
}

/** If so many objects are gone, etcd has other data. */
const minLostObjects = 30;

/** Leaves out the objects that follow from work on a host, such as those of a restored snapshot. */
function listOwnDifferences(task: DiagnosedTask, state: ClusterState, reference: ScriptRun): Difference[] {
  const lost = [...objectsOf(task.start).keys()].filter(
    (id) => !objectsOf(state).has(id) && objectsOf(reference.state).has(id),
  );
  return listStateDifferences(task, state, reference.state).filter((difference) => {
    if (difference.host !== undefined) return true;
    if (lost.length >= minLostObjects) return false;
    const line = findWritingLine(reference, difference);
    return !line.startsWith('ssh ') || /\b(kubectl|helm|kubeadm)\b/.test(line);
  });
}

const pendingSignatures = new WeakMap<ScriptRun, ReadonlySet<string>>();

/** Returns the signatures of the differences between each state of a script and its last one. */
function listPending(task: DiagnosedTask, reference: ScriptRun): ReadonlySet<string> {
  const earlier = new Set([task.start, ...reference.steps.map(({ after }) => after)]);
  earlier.delete(reference.state);
  const pending =
    pendingSignatures.get(reference) ??
    new Set([...earlier].flatMap((each) => listStateDifferences(task, each, reference.state).map(signatureOf)));
  pendingSignatures.set(reference, pending);
  return pending;
}

/** Generators add labels and port names, which rarely matter unless a failed check mentions them. */
function isCosmetic({ path, reference }: Difference, text: string): boolean {
  if (path[0] === 'metadata') return !text.includes(`metadata.${path[1]}`);
  return path.at(-1) === 'name' && reference === undefined;
}

export function compareWith({ task, state, failed, results }: SearchGoal, reference: ScriptRun): Comparison {
  const pending = listPending(task, reference);
  const isPending = (difference: Difference): boolean => isRestart(difference) || pending.has(signatureOf(difference));
  const conditions = failed.map((spec) => ({ ...spec, why: '', title: '' }));
  const text = JSON.stringify([conditions, results.map(({ findings }) => findings)]).toLowerCase();
  const firstText = JSON.stringify([conditions[0], results[0]?.findings]).toLowerCase();
  const ranked = listOwnDifferences(task, state, reference).map((difference) => {
    const isNamedFile =
      difference.host !== undefined && !isPending(difference) && task.lab.task.includes(difference.subject);
    const isRead = isNamedFile || isReadBy(failed, text, difference);
    const key = difference.path.findLast((each) => typeof each === 'string');
    const signs = [
      isRead,
      isNamedFile || isReadBy(failed.slice(0, 1), firstText, difference),
      !isCosmetic(difference, text),
      key !== undefined && key !== 'name' && text.includes(key.toLowerCase()),
      !isPending(difference),
      ['field', 'lines'].includes(difference.type),
    ];
    return { difference, isRead, rank: signs.reduce((rank, sign) => 2 * rank + Number(sign), 0) };
  });
  ranked.sort((a, b) => b.rank - a.rank);
  const differences = ranked.map(({ difference }) => difference);
  return { reference, differences, read: differences.filter((_, i) => ranked[i]?.isRead), isPending };
}

export function applyOnce({ state, trials }: SearchGoal, reference: ClusterState, edits: readonly Difference[]): Trial {
  const key = edits
    .map((each) => JSON.stringify(each))
    .sort()
    .join();
  const trial = trials.get(key) ?? applyDifferences(state, reference, edits);
  trials.set(key, trial);
  return trial;
}

/** Runs each subset of some items at most once. */
export class Experiment<Item> {
  private readonly trials = new Map<string, Trial & { repairs: boolean; isHarmless?: boolean }>();

  constructor(
    private readonly goal: SearchGoal,
    private readonly items: readonly Item[],
    private readonly apply: (subset: readonly Item[]) => Trial,
  ) {}

  run(subset: readonly Item[]): Trial & { repairs: boolean; isHarmless?: boolean } {
    const { task, failed, budget } = this.goal;
    const key = this.items.map((item) => Number(subset.includes(item))).join('');
    const known = this.trials.get(key);
    if (known) return known;
    if (budget.isSpent) throw new BudgetSpent();
    const trial = this.apply(subset);
    const result = { ...trial, repairs: passesChecks(task, trial.cluster, failed) };
    this.trials.set(key, result);
    return result;
  }

  readonly repairs = (subset: readonly Item[]): boolean => this.run(subset).repairs;

  /** Also requires that no other check breaks. */
  readonly solves = (subset: readonly Item[]): boolean => {
    const trial = this.run(subset);
    if (trial.repairs) trial.isHarmless ??= passesChecks(this.goal.task, trial.cluster, this.goal.passing, true);
    return trial.isHarmless ?? false;
  };
}

/** Returns a minimal subset that passes, and prefers early items. All items together must pass. `kept` is filled with the result. */
function minimize<Item>(
  items: readonly Item[],
  passes: (subset: readonly Item[]) => boolean,
  kept: Item[] = [],
): Item[] {
  for (let count = items.length; count > 0 && !(kept.length > 0 && passes(kept)); ) {
    const passesWith = (length: number): boolean => passes([...items.slice(0, length), ...kept]);
    // The likely items are first, so the steps start small.
    let [low, high] = [0, count];
    for (let probe = 1; probe < high; probe *= 2)
      if (passesWith(probe)) high = probe;
      else low = probe;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (passesWith(middle)) high = middle;
      else low = middle;
    }
    kept.unshift(...items.slice(high - 1, high));
    count = high - 1;
  }
  return kept;
}

export interface EditRepair {
  differences: readonly Difference[];
  recreated: readonly string[];
  /** Set if the budget ran out before the rest of the repair was found. */
  proof?: 'partial';
}

const maxSingleTrials = 8;

/** In seconds, after the time that a trial gives its changes to settle. */
const shortWaits: Readonly<Record<string, number>> = { probe: 0, dns: 5, converge: 15 };

/** A trial that fails waits as long as its checks allow, although most repairs take effect within seconds. */
function withShortWaits(goal: SearchGoal): SearchGoal {
  const failed = goal.failed.map((spec) => {
    const [within, given] = [shortWaits[spec.kind], 'within' in spec ? Number(spec.within) : Number.POSITIVE_INFINITY];
    return within !== undefined && within < given ? { ...spec, within } : spec;
  });
  return failed.some((spec) => !goal.failed.includes(spec)) ? { ...goal, failed } : goal;
}

/** The result has no differences if the checks pass after a short wait. */
export function searchEdits(goal: SearchGoal, comparison: Comparison): EditRepair | undefined {
  const quick = withShortWaits(goal);
  return (quick === goal ? undefined : findEdits(quick, comparison, 3)) ?? findEdits(goal, comparison);
}

/** Such as the same request in two containers. The task may require them to be equal, so neither passes alone. */
const isSameChange = (a: Difference, b: Difference): boolean =>
  a === b ||
  (a.type === 'field' &&
    a.mine !== undefined &&
    a.subject === b.subject &&
    deepEqual([a.mine, a.reference], [b.mine, b.reference]));

/** Differences that depend on each other, such as a renamed port and its users, survive the bisection. */
function dropDependent(found: Difference[], repairs: (subset: readonly Difference[]) => boolean): Difference[] {
  if (found.length < 2 || found.length > maxSingleTrials) return found;
  const edits = found.filter((each) => !isRestart(each));
  const subsets = [
    ...edits.map((each) => [each]),
    ...edits.map((each) => found.filter((other) => isSameChange(each, other) || isRescale(other))),
  ];
  return tryWithinBudget(() => subsets.find(repairs)) ?? found;
}

/** Adds to a repair what keeps the other checks passing, from the first of the larger repairs that does so. */
function completeRepair(
  found: readonly Difference[],
  larger: readonly (readonly Difference[])[],
  solves: (subset: readonly Difference[]) => boolean,
): Difference[] | undefined {
  const harmless = larger.find(solves);
  if (!harmless) return undefined;
  const kept = found.filter((each) => harmless.includes(each));
  return minimize(
    harmless.filter((each) => !kept.includes(each)),
    solves,
    kept,
  );
}

function findEdits(
  goal: SearchGoal,
  { reference, differences, read, isPending }: Comparison,
  maxCandidates?: number,
): EditRepair | undefined {
  const { task, state } = goal;
  const all = [...differences, ...listPodRenewals(task, state, reference.state)];
  const rescaled = [...differences, ...listRescales(differences)];
  const experiment = new Experiment(goal, [...all, ...rescaled], (subset) => applyOnce(goal, reference.state, subset));
  const { repairs, solves } = experiment;
  // Removing the user's own additions can do harm that a smaller repair would not.
  const additions = all.filter((each) => each.reference !== undefined || isPending(each));
  const section = read.filter((each) => isSameSection(each, read[0] ?? each));
  const twins = read.filter((each) => isSameChange(each, read[0] ?? each));
  const base = [twins, section, read, differences, all, additions, read.filter(isPending), rescaled]
    .slice(0, maxCandidates)
    .find((each) => each.length > 0 && repairs(each));
  if (!base) return undefined;
  const needed: Difference[] = [];
  const minimal = tryWithinBudget(() => minimize(base, repairs, needed));
  // Part of a repair still shows a mistake.
  if (!minimal && needed.some((each) => !isPending(each)))
    return { proof: 'partial', differences: needed, recreated: [] };
  if (!minimal) throw new BudgetSpent();
  const found = dropDependent(minimal, repairs);
  // No program reads an answer, so it can affect only the checks of files.
  if (
    goal.failed.every(isFileCheck) &&
    found.every(({ host, subject }) => isAnswerFile(task, host, subject)) &&
    passesChecks(task, experiment.run(found).cluster, goal.passing.filter(isFileCheck))
  )
    return { differences: found, recreated: [] };
  // The other checks have already waited.
  const mayNeedTime = goal.failed.every(({ kind }) => ['absent', 'file', 'object', 'unchanged', 'host'].includes(kind));
  if (found.length === 1 && mayNeedTime && repairs([])) return { differences: [], recreated: [] };
  // The solution's own state keeps everything working, unless it takes a rollout to get there.
  const isSolution =
    found.length === differences.length &&
    found.every(({ type, host, path }) => type === 'field' && host === undefined && path[1] !== 'template');
  const { cluster, recreated } = experiment.run(found);
  const others = goal.passing.filter(({ kind }) => !Object.hasOwn(shortWaits, kind));
  if (isSolution && recreated.length === 0 && passesChecks(task, cluster, others, true))
    return { differences: found, recreated };
  if (solves(found)) return { differences: found, recreated };
  const completed = tryWithinBudget(() => completeRepair(found, [base, differences, all, rescaled], solves));
  if (completed) return { differences: completed, recreated: experiment.run(completed).recreated };
  // The first mistake is already known if the budget runs out.
  return goal.budget.isSpent ? { proof: 'partial', differences: found, recreated } : undefined;
}

/** Returns the first of these alternative edits that solves the task, alone or together with `others`. */
export function tryEdits(
  goal: SearchGoal,
  edits: readonly Difference[],
  others: readonly Difference[],
  needsOthers = false,
): EditRepair | undefined {
  const experiment = new Experiment(withShortWaits(goal), [...edits, ...others], (subset) =>
    applyOnce(goal, goal.state, subset),
  );
  const subsets = edits.flatMap((edit) => [...(needsOthers ? [] : [[edit]]), [edit, ...others]]);
  const differences = subsets.find(experiment.solves);
  return differences && { differences, recreated: experiment.run(differences).recreated };
}
