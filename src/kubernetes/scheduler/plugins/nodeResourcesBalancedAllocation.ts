// Favors nodes whose CPU and memory allocation would be more balanced with the Pod than without it.
import { type ResourceAmounts, requestsOf } from '../amounts.ts';
import { maxNodeScore, type NodeInfo, type SchedulerPlugin } from '../framework.ts';

/** Ranges from half the maximum score, when one resource is full and the other unused, to the maximum. */
function balance(used: (name: string) => number, { allocatable }: NodeInfo): number {
  const shares = ['cpu', 'memory'].flatMap((name) =>
    allocatable[name] ? [Math.min(1, used(name) / allocatable[name])] : [],
  );
  const [cpu = 0, memory = cpu] = shares;
  return Math.trunc((1 - Math.abs(cpu - memory) / 2) * maxNodeScore);
}

function scoreOn(requested: ResourceAmounts, info: NodeInfo): number {
  const before = (name: string): number => info.requested[name] ?? 0;
  const gain = balance((name) => before(name) + (requested[name] ?? 0), info) - balance(before, info);
  return maxNodeScore / 2 + Math.trunc((maxNodeScore / 2 + gain) / 2);
}

export const nodeResourcesBalancedAllocation: SchedulerPlugin = {
  name: 'NodeResourcesBalancedAllocation',
  weight: 1,
  prepare: ({ spec }) => {
    const requested = requestsOf(spec);
    // Skip Pods without requests, which would otherwise all go to the same node.
    return requested.cpu || requested.memory
      ? { score: (nodes) => nodes.map((info) => scoreOn(requested, info)) }
      : undefined;
  },
};
