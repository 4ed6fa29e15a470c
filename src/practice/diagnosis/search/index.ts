// The order in which repairs are proposed: waiting and restarting, the user's own route, the solution's values, and its commands.

import { deepEqual } from '#lib/json.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { type CheckResult, isCrossed } from '../../labs/index.ts';
import type { BlameContext } from '../blame/index.ts';
import { type Difference, isPart, isRestart, isSameSubject } from '../compare/difference.ts';
import { isCandidate } from '../inputs.ts';
import { recordReference } from '../scripts.ts';
import { type ProvenRepair, tryWithinBudget, type Verifier } from '../verifier.ts';
import { isWrittenByTool, listLines, listUndoings, type Repair, searchCommands } from './commands.ts';
import { type Comparison, compareWith } from './comparison.ts';
import { listSlipCorrections, listSwaps, listTaskCorrections, tryCorrections } from './corrections.ts';
import { searchEdits } from './edits.ts';
import { listPatchCorrections } from './patches.ts';
import { listActions } from './preparation.ts';
import { listStaleReaders } from './restarts.ts';

export interface FoundRepair extends Repair {
  /** The correct script from which the repair is taken. */
  comparison: Comparison;
}

const maxOtherRoutes = 3;
const maxSwapWork = 400_000;
const maxGainWork = 60_000;

/** The fields of one entry of a list, such as the kind and the namespace of a subject, are corrected together. */
const entryOf = (edit: Difference): unknown =>
  edit.type === 'field' && typeof edit.path.at(-2) === 'number' ? [edit.subject, edit.path.slice(0, -1)].join() : edit;

const itemOf = (check: Pick<CheckResult, 'id' | 'items'> | undefined): unknown => check?.items?.[0] ?? check?.id;

export class RepairSearch {
  /** The differences that the user has caused, and that a failed check may read. */
  private readonly written: Difference[];

  constructor(
    private readonly verifier: Verifier,
    private readonly context: BlameContext,
    private readonly results: readonly CheckResult[],
  ) {
    const { differences, read, isPending } = context.comparison;
    this.written = differences.filter(
      (each) => (read.includes(each) || isPart(each)) && !isPending(each) && !isWrittenByTool(context, each),
    );
  }

  private withEdits(proof: ProvenRepair | undefined, comparison = this.context.comparison): FoundRepair | undefined {
    return proof && { proof, comparison, commands: [] };
  }

  /** A correction that the solution makes too is left to the search that also finds the rest of the work. */
  private correct(list: typeof listSlipCorrections): FoundRepair | undefined {
    const { verifier, written } = this;
    // The wrong one of several given files is replaced, and not edited.
    const editable = written.filter(({ subject }) => !isCandidate(verifier.task, subject));
    const corrections = list(verifier, editable).filter(
      ([edit]) =>
        edit &&
        !written.some(
          (each) =>
            isPart(each) &&
            isSameSubject(each, edit) &&
            deepEqual([each.mine, each.reference], [edit.mine, edit.reference]),
        ),
    );
    return this.withEdits(tryCorrections(verifier, corrections, written));
  }

  /** Two swapped values are almost certainly the mistake, so their proof may outlast the budget of a check. */
  private swapValues(): FoundRepair | undefined {
    const verifier = this.verifier.narrow(this.verifier.failed, new WorkBudget(maxSwapWork));
    const swaps = listSwaps(this.written, this.context.comparison.differences);
    return this.withEdits(tryWithinBudget(() => tryCorrections(verifier, swaps)));
  }

  /** Tries the other correct scripts that are closer to the user's work than the solution is. */
  private followOtherRoute(maxEdits: number): FoundRepair | undefined {
    const { task, work, comparison } = this.context;
    const scripts = Object.values(task.lab.also).filter((text) => !text.includes('# Proof only:'));
    for (const script of scripts.slice(0, maxOtherRoutes)) {
      if (!this.verifier.mayContinue()) break;
      const other = compareWith(task, work.state, this.results, recordReference(task, script));
      const proof = other.differences.length < comparison.differences.length && searchEdits(this.verifier, other);
      if (proof && proof.edits.length <= maxEdits) return this.withEdits(proof, other);
    }
    return undefined;
  }

  withCommands(): FoundRepair | undefined {
    const { verifier, context } = this;
    for (const edits of listUndoings(context)) {
      const found = searchCommands(verifier, context, edits);
      if (found) return { ...found, comparison: context.comparison };
    }
    return undefined;
  }

  /** The solution's commands would overwrite a kustomization, so this edits it, and only applies it with them. */
  private withOwnKustomization(edits: readonly Difference[]): FoundRepair | undefined {
    const { verifier, context } = this;
    const own = edits.filter((edit) => isPart(edit) && edit.subject.endsWith('/kustomization.yaml'));
    const commands = listActions(context.task, context.comparison.reference).slice(-1);
    const proof = own.length > 0 ? verifier.prove(own, listLines(context, commands)) : undefined;
    return proof && { proof, commands, comparison: context.comparison };
  }

  /** The solution has no patch file, so a comparison would blame the line of the kustomization that lists it. */
  private withOwnPatch(): FoundRepair | undefined {
    const { verifier, context } = this;
    const { reference } = context.comparison;
    for (const edits of listPatchCorrections(verifier, reference)) {
      const commands = listActions(context.task, reference).slice(-1);
      const proof = verifier.proveGain(edits, listLines(context, commands));
      const differences = [...context.comparison.differences, ...edits];
      if (proof?.necessary.length) return { proof, commands, comparison: { ...context.comparison, differences } };
    }
    return undefined;
  }

  private withSolutionValues(): FoundRepair | undefined {
    const { verifier, context } = this;
    const found = this.withEdits(searchEdits(verifier, context.comparison));
    if (!found) return undefined;

    const { edits } = found.proof;
    if (edits.some((edit) => isWrittenByTool(context, edit)))
      return tryWithinBudget(() => this.withOwnKustomization(edits) ?? this.withCommands()) ?? found;

    // Several edits may replace the user's approach, where one would correct it.
    const isSmall = new Set(edits.filter((edit) => !isRestart(edit)).map(entryOf)).size < 2;
    if (isSmall || !edits.some((edit) => this.written.includes(edit))) return found;

    return tryWithinBudget(() => this.correct(listTaskCorrections) ?? this.followOtherRoute(edits.length - 1)) ?? found;
  }

  /** Returns the edits for the first crossed item, unless it has all failed checks. */
  private searchFirstItem(): readonly Difference[] | undefined {
    const { verifier, context, results } = this;
    const checks = verifier.failed.filter((spec) => itemOf(spec) === itemOf(results[0]));
    const found = checks.length < results.length ? searchEdits(verifier.narrow(checks), context.comparison) : undefined;
    return found?.edits.some((edit) => isWrittenByTool(context, edit)) ? undefined : found?.edits;
  }

  private repairAll(): FoundRepair | undefined {
    return (
      this.withSolutionValues() ??
      this.correct(listTaskCorrections) ??
      this.withCommands() ??
      this.followOtherRoute(Number.POSITIVE_INFINITY)
    );
  }

  /** The repair has no edits and no commands if waiting is enough. */
  find(): FoundRepair | undefined {
    const { differences, isPending } = this.context.comparison;
    const { hurried, task, state } = this.verifier;
    const swapped = this.swapValues();
    if (swapped) return swapped;
    const unedited = this.withEdits(hurried.prove([]) ?? hurried.prove(listStaleReaders(task, state)));
    if (unedited) return unedited;
    // Trials with the many files and objects of a release or a package are slow, and no repair for the user.
    const isToolWork = differences.some(
      (each) => each.type === 'release' || each.type === 'bootstrap' || (each.type === 'package' && isPending(each)),
    );
    const direct =
      (isToolWork ? this.withCommands() : undefined) ?? this.withOwnPatch() ?? this.correct(listSlipCorrections);
    if (direct) return direct;

    // The first crossed item gets the budget first, so that more failures cannot hide its mistake.
    const hasSeveral = new Set(this.results.filter(isCrossed).map(itemOf)).size > 1;
    const first = hasSeveral ? this.searchFirstItem() : undefined;
    const whole = tryWithinBudget(() => this.repairAll());
    if (whole && (!first || whole.proof.necessary.length + whole.commands.length > 0)) return whole;

    const edits = hasSeveral ? first : this.searchFirstItem();
    const prover = this.verifier.narrow(this.verifier.failed, new WorkBudget(maxGainWork));
    return this.withEdits(edits && tryWithinBudget(() => prover.proveGain(edits))) ?? whole;
  }
}
