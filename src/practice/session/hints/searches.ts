// The slow searches behind the hints. Another process can run them ahead, so their results are plain JSON.
import type { ClusterState } from '#cluster/index.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { type FailureChain, findFailureChain } from '../../diagnosis/why/failure.ts';
import type { PlannedFault } from '../../labs/index.ts';
import type { Step } from '../../why/types.ts';
import type { TaskContext } from './types.ts';

/** Runs the search unless its result for this state is known. */
export function recall<Result>({ searches = {} }: TaskContext, name: string, search: () => Result): Result {
  searches[name] ??= { found: search() };
  return searches[name].found as Result;
}

export const searchState = <Result>(
  context: TaskContext,
  name: string,
  search: (state: ClusterState) => Result,
): Result => recall(context, name, () => context.withState((state) => runCancelable(() => search(state))));

/** A saved chain has no evidence. */
export type HintLink = Omit<Step, 'evidence'> & { evidence?: { source: string } | undefined };

export type HintChain = Omit<FailureChain, 'steps'> & { steps: readonly HintLink[] };

/** In an incident, the chain starts at the symptom of `fault`. */
export const searchChain = (context: TaskContext, fault?: PlannedFault): HintChain | undefined =>
  searchState(context, 'chain', (state) => {
    if (context.lab.incident && context.budget.isSpent) return undefined;

    const chain = findFailureChain(state, context.lab, context.results, { fault });
    const toLink = ({ evidence, ...link }: Step): HintLink => ({
      ...link,
      evidence: evidence && { source: evidence.source },
    });
    return chain && { ...chain, steps: chain.steps.map(toLink) };
  });
