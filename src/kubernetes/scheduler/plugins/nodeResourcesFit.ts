// Rejects nodes that cannot fit the Pod's requests, and favors less allocated nodes (LeastAllocated).
import { nonZeroRequestsOf, type ResourceAmounts, requestsOf } from '../amounts.ts';
import { type FilterRejection, maxNodeScore, type NodeInfo, type SchedulerPlugin } from '../framework.ts';

const basic = ['cpu', 'memory', 'ephemeral-storage'];

/** A resource that a node lacks. CPU is in millicores, everything else in whole units. */
export interface InsufficientResource {
  resource: string;
  requested: number;
  used: number;
  capacity: number;
}

export function findInsufficientResources(
  required: ResourceAmounts,
  { pods, allocatable, requested }: NodeInfo,
): InsufficientResource[] {
  const others = Object.keys(required).filter((name) => !basic.includes(name) && name !== 'pods');
  const all = [
    { resource: 'pods', requested: 1, used: pods.length, capacity: allocatable.pods ?? 0 },
    ...[...basic, ...others.sort()].map((name) => ({
      resource: name,
      requested: required[name] ?? 0,
      used: requested[name] ?? 0,
      capacity: allocatable[name] ?? 0,
    })),
  ];
  return all.filter((each) => each.requested > 0 && each.requested > each.capacity - each.used);
}

function checkFit(required: ResourceAmounts, info: NodeInfo): FilterRejection | undefined {
  const short = findInsufficientResources(required, info);
  if (short.length === 0) return undefined;
  const reasons = short.map(({ resource }) => (resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`));
  return {
    reasons,
    final: short.some(({ resource, requested, capacity }) => resource !== 'pods' && requested > capacity),
  };
}

function leastAllocated(requested: ResourceAmounts, info: NodeInfo): number {
  const shares = ['cpu', 'memory']
    .filter((name) => (info.allocatable[name] ?? 0) > 0)
    .map((name) => {
      const has = info.allocatable[name] ?? 0;
      const used = (info.requestedNonZero[name] ?? 0) + (requested[name] ?? 0);
      return used > has ? 0 : Math.floor(((has - used) * maxNodeScore) / has);
    });
  return shares.length ? Math.floor(shares.reduce((a, b) => a + b, 0) / shares.length) : 0;
}

export const nodeResourcesFit: SchedulerPlugin = {
  name: 'NodeResourcesFit',
  weight: 1,
  prepare: ({ spec }) => {
    const requested = requestsOf(spec);
    const counted = nonZeroRequestsOf(spec);
    return {
      filter: (info) => checkFit(requested, info),
      score: (nodes) => nodes.map((info) => leastAllocated(counted, info)),
    };
  },
};
