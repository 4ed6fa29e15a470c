// Pod requests and node capacities as numbers: CPU in millicores, everything else in whole units.

import { memoizeFrozen } from '#lib/json.ts';
import { parseQuantity } from '../apimachinery/quantity.ts';
import { podResources } from '../apis/quota.ts';
import type { Pod, PodSpec } from '../apis/types.ts';

export type ResourceAmounts = Readonly<Record<string, number>>;

/** The requests assumed during scoring for a container that specifies none (upstream: util.DefaultMilliCPURequest). */
const nonZero = { cpu: '100m', memory: '200Mi' };

/** Converts a quantity to whole units of `1 / scale`, rounding up as the API does. */
export const quantityToNumber = (quantity: string | number, scale: 1 | 1000 = 1): number =>
  scale === 1000 ? parseQuantity(quantity).milliValue() : parseQuantity(quantity).value();

export function parseResourceAmounts(list: Readonly<Record<string, string>> | undefined): ResourceAmounts {
  const out: Record<string, number> = {};
  for (const name in list ?? {}) out[name] = quantityToNumber(list![name]!, name === 'cpu' ? 1000 : 1);
  return out;
}

function computePodRequests(spec: PodSpec, defaults?: Record<string, string>): ResourceAmounts {
  const requests = [...podResources({ spec }, 'requests', defaults)];
  return Object.fromEntries(
    requests.map(([name, amount]) => [name, name === 'cpu' ? amount.milliValue() : amount.value()]),
  );
}

export const requestsOf = memoizeFrozen((spec: PodSpec) => computePodRequests(spec));
export const nonZeroRequestsOf = memoizeFrozen((spec: PodSpec) => computePodRequests(spec, nonZero));

/** Adds up the requests of Pods. */
export function sumRequests(pods: readonly Pod[], requestsOfSpec: (spec: PodSpec) => ResourceAmounts): ResourceAmounts {
  const sum: Record<string, number> = {};
  for (const { spec } of pods) {
    const requests = requestsOfSpec(spec);
    for (const name in requests) sum[name] = (sum[name] ?? 0) + (requests[name] ?? 0);
  }
  return sum;
}
