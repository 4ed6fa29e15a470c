// Computes a node's load, from metrics-server or from its Pods' resource requests.

import { parseQuantity, type Quantity } from '#kubernetes/apimachinery/quantity.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { podResources } from '#kubernetes/apis/quota.ts';
import type { Json } from '#lib/json.ts';
import type { ApiGetter } from './table.ts';

/** Fractions of the node's allocatable resources: 0.5 is half. */
export interface NodeLoad {
  cpu: number;
  memory: number;
  by: 'measured' | 'requested';
}

const share = (used: Quantity | undefined, all: string | undefined): number =>
  used && all ? used.milliValue() / Math.max(1, parseQuantity(all).milliValue()) : 0;

function sumRequests(name: string, pods: readonly Json[]): Quantity | undefined {
  const requests = pods.flatMap((pod) => podResources(pod, 'requests').get(name) ?? []);
  return requests.length === 0 ? undefined : requests.reduce((sum, one) => sum.add(one));
}

export function computeRequestedLoad({ status }: Json, pods: readonly Json[]): NodeLoad {
  const counted = pods.filter((pod) => !isPodTerminal(pod));
  const { cpu, memory } = status?.allocatable ?? {};
  return {
    cpu: share(sumRequests('cpu', counted), cpu),
    memory: share(sumRequests('memory', counted), memory),
    by: 'requested',
  };
}

/** Returns undefined if metrics-server is unavailable or has not scraped the node yet. */
export function fetchMeasuredLoad(apiGet: ApiGetter, { metadata, status }: Json): NodeLoad | undefined {
  try {
    const { usage } = apiGet(`/apis/metrics.k8s.io/v1beta1/nodes/${metadata.name}`);
    const { cpu, memory } = status?.allocatable ?? {};
    return {
      cpu: share(parseQuantity(usage.cpu), cpu),
      memory: share(parseQuantity(usage.memory), memory),
      by: 'measured',
    };
  } catch {
    return undefined;
  }
}
