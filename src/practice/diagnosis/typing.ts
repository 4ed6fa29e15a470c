// Types the steps of a repair on a copy of the cluster, exactly as they are displayed.
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { type CommandEffects, EffectLog } from '#lib/effects.ts';
import { removeFile } from '#linux/host/index.ts';
import type { SavedShell, UserTerminal } from '../terminal/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import { createTerminal } from '../terminal/scripts/userScript.ts';
import { applyEditStrictly, diffEdit, EditMismatch } from '../walkthrough/editDiff.ts';
import { formatCopiedValue } from '../walkthrough/types.ts';
import { lastLineOf, startingTerminalOf, typeLine } from '../walkthrough/typing.ts';
import { findOriginalFile } from './files.ts';
import { phrase } from './phrases.ts';
import { forkCluster } from './scripts.ts';
import type { RepairStep } from './types.ts';

/** A step whose diff is not known yet, because it depends on the text that the editor opens. */
export interface DraftStep extends RepairStep {
  change?(text: string): string;
}

/** A function computes its steps from the state that the earlier ones have left, or returns undefined if it cannot. */
export type Draft = readonly (DraftStep | ((state: ClusterState) => DraftStep[] | undefined))[];

export const waitFor = (seconds: number): RepairStep => ({ text: phrase('repair.wait', { seconds }), wait: seconds });

interface TypedStep {
  step: RepairStep;
  outcome: 'succeeded' | 'failed' | 'mismatch';
  effects?: CommandEffects;
}

export class RepairTerminal {
  readonly cluster: Cluster;
  /** Those of the commands that `typeDraft` has typed. */
  readonly effects: CommandEffects[] = [];
  private readonly terminal: UserTerminal;
  private readonly copies = new Map<string, string>();

  /** `pause` is the number of seconds that pass before each command. */
  constructor(
    state: ClusterState,
    private readonly pause: number,
    shell?: SavedShell,
  ) {
    this.cluster = forkCluster(state);
    // The user does not have these copies, and the grader would prefer them to what a step writes on the task's host.
    const base = workHostOf(this.cluster.state);
    for (const subject of Object.keys(base.files))
      if (findOriginalFile(state, { host: base.name, subject })) removeFile(base, subject);
    this.terminal = createTerminal(this.cluster, shell ? { shells: [shell] } : startingTerminalOf(state));
  }

  type({ change, ...step }: DraftStep): TypedStep {
    const { cluster, terminal, copies } = this;
    cluster.advance(cluster.now + 1000 * (step.wait ?? (step.command ? this.pause : 0)));
    if (!step.command) return { step, outcome: 'succeeded' };
    const line = [...copies].reduce((text, [name, value]) => text.replaceAll(name, () => value), step.command);
    const edit = (text: string): string => {
      step.edit ??= diffEdit(text, change?.(text) ?? text);
      return applyEditStrictly(text, step.edit);
    };
    try {
      const log = new EffectLog();
      const { status, output } = typeLine(cluster, terminal, line, change || step.edit ? edit : undefined, log);
      if (step.copied) copies.set(formatCopiedValue(step.copied), lastLineOf(output));
      return { step, effects: log.summarize(status), outcome: status === 0 ? 'succeeded' : 'failed' };
    } catch (error) {
      if (error instanceof EditMismatch) return { step, outcome: 'mismatch' };
      if (error instanceof EndlessWait) return { step, outcome: 'failed' };
      throw error;
    }
  }

  /** Returns the steps with their diffs, or undefined if one of them fails. */
  typeDraft(draft: Draft): RepairStep[] | undefined {
    const typed: RepairStep[] = [];
    for (const part of draft) {
      const steps = typeof part === 'function' ? part(this.cluster.state) : [part];
      if (!steps) return undefined;
      for (const each of steps) {
        const { step, outcome, effects } = this.type(each);
        if (outcome !== 'succeeded') return undefined;
        if (effects) this.effects.push(effects);
        if (step.edit?.length !== 0) typed.push(step);
      }
    }
    return typed;
  }
}
