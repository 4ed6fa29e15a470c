// Builds the message that explains why a Pod could not be scheduled.

import type { Release } from '#releases/index.ts';
import type { Diagnosis } from './cycle.ts';
import type { FilterRejection } from './framework.ts';

/** Formats a summary such as `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.` */
export function formatUnavailableNodes(total: number, rejections: Iterable<FilterRejection>): string {
  const counts = new Map<string, number>();
  for (const { reasons } of rejections) for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const parts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
  return `0/${total} nodes are available: ${parts.join(', ')}.`;
}

/** Appended by the DynamicResources plugin when it has no ResourceClaim to deallocate. It runs before preemption. */
const noClaims = 'no new claims to deallocate';
/** Appended by the same plugin when the cycle ended before it processed the Pod. */
const notPrepared = 'not found';

/** The outcome of preemption: the node and the Pods to evict from it, or else the reason that there are none. */
interface PreemptionOutcome {
  message: string;
  node?: string | undefined;
  victims: readonly unknown[];
}

export function formatSchedulingFailure(
  total: number,
  diagnosis: Diagnosis,
  { message, node, victims }: PreemptionOutcome,
  features: Release['features'],
): string {
  if (total === 0) return 'no nodes available to schedule pods';
  if (diagnosis.reject) return `0/${total} nodes are available: ${diagnosis.reject.reasons.join(', ')}. ${notPrepared}`;
  const reason = formatUnavailableNodes(total, diagnosis.nodes.values());
  if (message) return `${reason} ${features.omitsDeallocationNote ? '' : `${noClaims}, `}preemption: ${message}`;
  if (!node || !features.reportsPreemptionPlacement) return reason;
  return `${reason} preemption: found a potential placement for pod on node ${node}, preempting ${victims.length} victims`;
}
