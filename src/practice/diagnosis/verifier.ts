// Tests every claim of a diagnosis on a copy of the cluster. The searches only propose. A sentence that calls something
// wrong takes a `Necessary`, and a displayed repair is a `TypedRepair` or a `TypedUndoing`. Only this file can create them.
import type { Cluster, ClusterState } from '#cluster/index.ts';
import type { CommandEffects } from '#lib/effects.ts';
import { deepEqual } from '#lib/json.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import type { CheckSpec } from '../labs/checks/kind.ts';
import { type CheckResult, isQuickCheck } from '../labs/index.ts';
import type { SavedShell } from '../terminal/index.ts';
import {
  type Difference,
  isExtra,
  isRestart,
  isSameSubject,
  isSwap,
  type Restart,
  signatureOf,
} from './compare/difference.ts';
import { listStateDifferences } from './compare/index.ts';
import { subtract } from './compare/values.ts';
import { addsFinding, corruptsFile, displacesClaim, losesStorage } from './damage.ts';
import { forkCluster, type RepeatedLine, repeatLines } from './scripts.ts';
import { listImpliedRestarts } from './search/restarts.ts';
import { applyEdits, countPoints, forceEdits, lacksFinding, listFailures, sharesFinding, type Trial } from './trial.ts';
import type { DiagnosedTask, RepairStep } from './types.ts';
import { type Draft, RepairTerminal, waitFor } from './typing.ts';

const proof = Symbol('proof');

/** A repair passes with this edit, and `check` fails if the user's value is put back. */
export interface Necessary {
  readonly [proof]: true;
  readonly edit: Difference;
  readonly check: CheckResult;
}

/** After the edits and then the lines, the verifier's checks pass, no other one gets worse, and no file is corrupted. */
export interface ProvenRepair {
  readonly [proof]: true;
  readonly edits: readonly Difference[];
  readonly lines: readonly string[];
  /** Lacks some of the edits if the budget ran out. */
  readonly necessary: readonly Necessary[];
  readonly trial: Trial;
  /** The number of checks that still fail. */
  readonly remaining: number;
}

/** Every step has succeeded, a failed check has passed, and none has got worse. */
export interface TypedRepair {
  readonly [proof]: true;
  readonly steps: readonly RepairStep[];
  /** The failed checks that pass afterward. */
  readonly gained: readonly CheckSpec[];
  /** The number of checks that still fail. */
  readonly remaining: number;
  readonly state: ClusterState;
  /** What each command did. */
  readonly effects: readonly CommandEffects[];
}

/** Every step has succeeded, some differences from an incident's solution are gone, and no storage is. No check has been graded. */
export interface TypedUndoing {
  readonly [proof]: true;
  readonly undoing: readonly RepairStep[];
  /** The steps complete the repair of a fault, instead of undoing needless changes. */
  readonly isRepair?: boolean;
}

export interface Gain {
  points: number;
  /** The number of checks that still fail. */
  remaining: number;
}

class BudgetSpent extends Error {
  override name = 'BudgetSpent';
}

/** Returns undefined if the budget of a verifier runs out. */
export function tryWithinBudget<Result>(search: () => Result): Result | undefined {
  try {
    return search();
  } catch (error) {
    if (error instanceof BudgetSpent) return undefined;
    throw error;
  }
}

/** In seconds: the time for a repair to take effect, a wait that is worth a step, and the limit for one command. */
export const waits = { short: 10, long: 60, command: 200 };

const maxIncidentProofWork = 300_000;

/** How long a hurried check polls, in seconds. */
const hurriedWaits: Readonly<Record<string, number>> = { probe: 0, dns: 5, converge: 15 };

function hurry(spec: CheckSpec): CheckSpec {
  const within = hurriedWaits[spec.kind];
  const given = 'within' in spec ? Number(spec.within) : Number.POSITIVE_INFINITY;
  return within !== undefined && within < given ? Object.assign({}, spec, { within }) : spec;
}

/** A trial's cluster no longer changes once it is graded, and several searches grade the same one. */
const verdicts = new WeakMap<Cluster, Map<CheckSpec, CheckResult | undefined>>();

/** Such as a name and its references, or the same request in two containers. Neither may pass without the other. */
export const isSameChange = (a: Difference, b: Difference): boolean =>
  a === b ||
  (a.type === 'field' &&
    b.type === 'field' &&
    a.mine !== undefined &&
    deepEqual([a.mine, a.reference], [b.mine, b.reference]));

export const isOneChange = (a: Difference, b: Difference): boolean => isSameChange(a, b) || isSwap(a, b);

/** What the verifiers of one state share. */
interface Experiments {
  /** Those of the user's state. */
  results: readonly CheckResult[];
  /** The checks that must not break. */
  passing: readonly CheckSpec[];
  trials: Map<string, Trial>;
  /** The budgets that have cut a search short. */
  exhausted: Set<WorkBudget>;
}

export class Verifier {
  private hurriedCopy: Verifier | undefined;

  /** `results` are those of the failed checks. Without them, all checks are to be repaired. */
  static of(
    task: DiagnosedTask,
    state: ClusterState,
    budget: WorkBudget,
    results: readonly CheckResult[] = [],
  ): Verifier {
    const { checks } = task.lab;
    const failed = results.length === 0 ? checks : results.flatMap(({ id }) => checks.filter((spec) => spec.id === id));
    const shared = { results, passing: subtract(checks, failed), trials: new Map(), exhausted: new Set<WorkBudget>() };
    return new Verifier(task, state, budget, failed, shared);
  }

  /** `failed` are the checks to repair. */
  private constructor(
    readonly task: DiagnosedTask,
    readonly state: ClusterState,
    readonly budget: WorkBudget,
    readonly failed: readonly CheckSpec[],
    private readonly shared: Experiments,
  ) {}

  get results(): readonly CheckResult[] {
    return this.shared.results;
  }

  /** Whether a search has left something untried for lack of budget. */
  get hasStoppedEarly(): boolean {
    return this.shared.exhausted.has(this.budget);
  }

  /** Call before a further search. If it returns false, the caller must leave that search out. */
  mayContinue(): boolean {
    if (this.budget.isSpent) this.shared.exhausted.add(this.budget);
    return !this.budget.isSpent;
  }

  /** Returns a verifier that has to repair only these checks. */
  narrow(failed: readonly CheckSpec[], budget = this.budget): Verifier {
    return new Verifier(this.task, this.state, budget, failed, this.shared);
  }

  /** A trial that fails waits as long as its checks allow, although most repairs take effect within seconds. */
  get hurried(): Verifier {
    this.hurriedCopy ??= this.narrow(this.failed.map(hurry));
    return this.hurriedCopy;
  }

  private checkBudget(): void {
    if (!this.mayContinue()) throw new BudgetSpent();
  }

  /** The grader of an incident waits for minutes by itself, so the user's results are those of a trial that waits. */
  private adoptResults(key: string): Trial {
    const { results, trials } = this.shared;
    const trial = { cluster: forkCluster(this.state), recreated: [] };
    const entries = this.task.lab.checks.map((spec) => [spec, results.find(({ id }) => id === spec.id)] as const);
    verdicts.set(trial.cluster, new Map(entries));
    trials.set(key, trial);
    return trial;
  }

  /** Returns the lines that have had an error. */
  private runLines(cluster: Cluster, lines: readonly RepeatedLine[]): RepeatedLine[] {
    const runLine = repeatLines(cluster, waits.command * 1000);
    const failed = lines.filter((line) => {
      this.checkBudget();
      return runLine(line).effects?.error;
    });
    cluster.advance(cluster.now + waits.short * 1000);
    return failed;
  }

  /** Without edits and lines, the trial only waits. */
  private run(edits: readonly Difference[], lines: readonly string[] = []): Trial {
    const key = JSON.stringify([edits.map((each) => JSON.stringify(each)).sort(), lines]);
    const known = this.shared.trials.get(key);
    if (known) return known;
    if (this.task.lab.incident && edits.length + lines.length === 0) return this.adoptResults(key);

    this.checkBudget();
    const edited = lines.length > 0 && edits.length > 0 && this.run(edits);
    const trial = edited ? { ...edited, cluster: forkCluster(edited.cluster.state) } : applyEdits(this.state, edits);
    const { cluster } = trial;
    if (lines.length > 0)
      this.runLines(
        cluster,
        lines.map((line) => ({ line })),
      );
    else if (edits.length === 0) cluster.advance(cluster.now + waits.long * 1000);

    this.shared.trials.set(key, trial);
    return trial;
  }

  private listFailed(cluster: Cluster, checks: readonly CheckSpec[]): CheckResult[] {
    const known = verdicts.getOrInsert(cluster, new Map<CheckSpec, CheckResult | undefined>());
    const open = checks.filter((spec) => !known.has(spec));
    const failures = open.length > 0 ? listFailures(this.task, cluster, open) : [];
    const byId = new Map(failures.map((result) => [result.id, result]));
    for (const spec of open) known.set(spec, byId.get(spec.id));
    return checks.flatMap((spec) => known.get(spec) ?? []);
  }

  /** Returns the checks that the user's state and this cluster both fail, or undefined if one of them has got worse. */
  private listRemaining(cluster: Cluster): CheckResult[] | undefined {
    if (displacesClaim(this.state, cluster.state)) return undefined;
    const { results, passing } = this.shared;
    const remaining = this.listFailed(cluster, subtract(this.task.lab.checks, passing));
    const findEarlier = ({ id }: CheckResult): CheckResult | undefined => results.find((each) => each.id === id);
    return remaining.some((after) => addsFinding(findEarlier(after), after)) ? undefined : remaining;
  }

  /** Grades the quick checks first, and stops at the first failure. Checks that are likely to pass share their copies. */
  private findFailed(cluster: Cluster, checks: readonly CheckSpec[]): CheckResult | undefined {
    const slow = checks.filter((spec) => !isQuickCheck(spec));
    const doubtful = checks === this.shared.passing ? 0 : 1;
    for (const group of [checks.filter(isQuickCheck), slow.slice(0, doubtful), slow.slice(doubtful)]) {
      const [failed] = this.listFailed(cluster, group);
      if (failed) return failed;
    }
    return undefined;
  }

  private findObjection({ cluster }: Trial): CheckResult | undefined {
    return this.findFailed(cluster, this.failed) ?? this.findFailed(cluster, this.shared.passing);
  }

  /** Whether the failed checks pass. Others may break. */
  repairs(edits: readonly Difference[]): boolean {
    return !this.findFailed(this.run(edits).cluster, this.failed);
  }

  solves(edits: readonly Difference[], lines: readonly string[] = []): boolean {
    if (corruptsFile(this.state, edits)) return false;
    const trial = this.run(edits, lines);
    return !this.findObjection(trial) && !displacesClaim(this.state, trial.cluster.state);
  }

  /** Returns the repairs that leave the user's value in this place. */
  private listAlternatives(edits: readonly Difference[], edit: Difference, lines: readonly string[]): Difference[][] {
    const rests = [
      edits.filter((other) => !isSameSubject(edit, other)),
      edits.filter((other) => !isSameChange(edit, other)),
      subtract(edits, [edit]),
    ];
    const restarts = listImpliedRestarts(edit);
    const isRestarted = (rest: Difference[]): boolean =>
      rest.some((other) => isSameSubject(other, edit) && (isRestart(other) || listImpliedRestarts(other).length > 0));
    // Removing an immutable field recreates its object, which may be all that it achieves.
    const mayOnlyRecreate = isExtra(edit) && this.run(edits, lines).recreated.includes(edit.subject);
    const recreation: Restart = { type: 'restart', method: 'recreate', subject: edit.subject };
    return [
      ...rests.flatMap((rest) => (isRestarted(rest) ? [rest] : [rest, [...rest, ...restarts]])),
      ...(mayOnlyRecreate ? [[...subtract(edits, [edit]), recreation]] : []),
    ];
  }

  /** Drops every edit that the repair does not need. Returns undefined if the proposal is no repair. */
  prove(proposed: readonly Difference[], lines: readonly string[] = []): ProvenRepair | undefined {
    if (!this.solves(proposed, lines)) return undefined;
    let edits = proposed;
    const necessary: Necessary[] = [];
    const tested: Difference[] = [];
    const findUntested = (): Difference | undefined => subtract(edits, tested)[0];
    tryWithinBudget(() => {
      for (let edit = findUntested(); edit; edit = findUntested()) {
        // Two edits can only offset each other, as `command` and `args` do in a check that already passes.
        const partners = necessary.filter(({ check }) => this.shared.passing.some(({ id }) => id === check.id));
        const pairs = partners.map((partner) => edits.filter((each) => each !== edit && each !== partner.edit));
        const smaller = [...this.listAlternatives(edits, edit, lines), ...pairs].find((one) => this.solves(one, lines));
        // An edit may have been necessary only because of one that is now gone.
        if (smaller) [edits, necessary.length, tested.length] = [smaller, 0, 0];
        else tested.push(edit);
        const check = !smaller && this.findObjection(this.run(subtract(edits, [edit]), lines));
        if (check) necessary.push({ [proof]: true, edit, check });
      }
    });
    return { [proof]: true, edits, lines, necessary, trial: this.run(edits, lines), remaining: 0 };
  }

  /** A necessary edit may only suit the rest of its repair. Tests whether it removes a finding by itself, and adds none. */
  helpsAlone({ edits }: ProvenRepair, { edit, check }: Necessary): boolean {
    const before = this.results.find(({ id }) => id === check.id)?.findings.map(({ expected }) => expected);
    if (!before) return false;

    const alone = [...new Set([edit, ...edits.filter((other) => isOneChange(edit, other) || isRestart(other))])];
    const specs = this.hurried.failed.filter(({ id }) => id === check.id);
    const after = this.listFailed(this.run(alone).cluster, specs)[0]?.findings ?? [];
    return after.length < before.length && after.every(({ expected }) => before.includes(expected));
  }

  /** Whether a finding is gone after these edits, although its check may still fail. */
  removesFinding(edits: readonly Difference[]): boolean {
    return lacksFinding(this.results, this.listFailed(this.run(edits).cluster, this.failed));
  }

  /**
   * The solution is the repair here. `restored` puts the user's values back into the solved cluster, and `edit` stands for
   * all of them. Returns a proof for each check that then has one of its present findings. It ignores the budget.
   */
  proveOnSolved(solved: ClusterState, edit: Difference, restored: readonly Difference[]): Necessary[] {
    // While a symptom remains, this check only repeats the others.
    const isRebooted = this.results.some(({ findings }) => findings.some(({ slip }) => slip === 'reboot'));
    const checks = this.failed.filter(({ id }) => id !== 'reboot' || isRebooted);
    const failures = restored.length > 0 ? this.listFailed(forceEdits(solved, restored), checks) : [];
    return failures.flatMap((check) => (sharesFinding(check, this.results) ? { [proof]: true, edit, check } : []));
  }

  /** Returns the points that a part of a proven repair gains by itself. */
  measureGain(whole: ProvenRepair, edits = whole.edits, lines = whole.lines): number {
    const { cluster } = this.run(edits, lines);
    const isWhole = cluster === whole.trial.cluster;
    const remaining =
      isWhole && whole.remaining === 0 ? [] : this.listFailed(cluster, (isWhole ? this : this.hurried).failed);
    return countPoints(this.task, cluster.state, remaining) - countPoints(this.task, this.state, this.results);
  }

  /** Like `prove`, for the checks that these edits repair and that waiting does not. */
  proveGain(edits: readonly Difference[], lines: readonly string[] = []): ProvenRepair | undefined {
    const remaining = corruptsFile(this.state, edits) ? undefined : this.listRemaining(this.run(edits, lines).cluster);
    const passed = this.failed.filter(({ id }) => remaining?.every((each) => each.id !== id));
    if (!remaining || passed.length === 0) return undefined;

    const unaided = this.listFailed(this.run([]).cluster, passed);
    const gained = passed.filter(({ id }) => unaided.some((each) => each.id === id));

    // Each failing check of an incident waits for minutes, and one is proof enough. Its first trial can spend the budget.
    const prover = this.task.lab.incident
      ? this.narrow(gained.slice(0, 1), new WorkBudget(maxIncidentProofWork))
      : this.narrow(gained);
    const proven = gained.length > 0 ? prover.prove(edits, lines) : undefined;
    return proven && { ...proven, remaining: remaining.length };
  }

  /** Runs edits and lines in this or an earlier state, and compares the result with the user's. `failedLines` have had an error. */
  replay(
    earlier: ClusterState,
    edits: readonly Difference[],
    lines: readonly RepeatedLine[],
  ): Gain & { failedLines: RepeatedLine[] } {
    const { task, state, results } = this;
    const { cluster } = applyEdits(earlier, edits);
    const failedLines = this.runLines(cluster, lines);
    const failures = this.listFailed(cluster, task.lab.checks);
    const points = countPoints(task, cluster.state, failures) - countPoints(task, state, results);
    return { points, remaining: failures.length, failedLines };
  }

  /** For a place that the lines of a repair have changed. `undo` puts the user's value back afterward. */
  proveByUndoing({ trial }: ProvenRepair, edit: Difference, undo: readonly Difference[]): Necessary | undefined {
    this.checkBudget();
    const check = this.findFailed(applyEdits(trial.cluster.state, undo).cluster, this.failed);
    return check && { [proof]: true, edit, check };
  }

  /** It needs no gain, because a fault can mask that. Fewer differences from `solved` remain, so hints cannot loop. */
  proveUndoing(draft: Draft, changes: readonly Difference[], solved: ClusterState): TypedUndoing | undefined {
    const terminal = new RepairTerminal(this.state, 2);
    const undoing = terminal.typeDraft(draft);
    if (!undoing?.length) return undefined;

    const { cluster } = terminal;
    cluster.advance(cluster.now + waits.long * 1000);
    const standing = listStateDifferences(this.task, cluster.state, solved).map(signatureOf);
    const isUndone = !changes.some((change) => !isRestart(change) && standing.includes(signatureOf(change)));
    if (!isUndone || losesStorage(this.state, cluster.state)) return undefined;

    return { [proof]: true, undoing };
  }

  /** Without `shell`, it types the draft in a new one. */
  proveTyped(draft: Draft, shell?: SavedShell): TypedRepair | undefined {
    this.checkBudget();
    const terminal = new RepairTerminal(this.state, 2, shell);
    const steps = terminal.typeDraft(draft);
    if (!steps) return undefined;

    const { cluster, effects } = terminal;
    let best: TypedRepair | undefined;
    for (const seconds of [waits.short, waits.long]) {
      cluster.advance(cluster.now + seconds * 1000);
      verdicts.delete(cluster);
      const failures = this.listRemaining(cluster);
      const remaining = failures?.length ?? this.failed.length;
      const gained = this.failed.filter(({ id }) => failures?.every((each) => each.id !== id));
      const shown = seconds === waits.long ? [...steps, waitFor(seconds)] : steps;
      if (remaining < (best?.remaining ?? this.failed.length) && !this.findFailed(cluster, this.shared.passing))
        best = { [proof]: true, gained, remaining, steps: shown, state: cluster.state, effects };
      if (best?.remaining === 0) break;
    }

    return best;
  }
}
