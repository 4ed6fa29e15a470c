// Compares the application's quotas and default limits with earlier ones. A limit may be raised while it still has an
// effect.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { getOwn } from '#lib/json.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';

export interface NamespaceLimit {
  kind: 'ResourceQuota' | 'LimitRange';
  name: string;
  /** For example `pods` or `limits.cpu`. */
  resource: string;
  value: string;
}

/** Other names of the same quota resources. */
const quotaAliases: Readonly<Record<string, string>> = {
  'count/pods': 'pods',
  cpu: 'requests.cpu',
  memory: 'requests.memory',
};

/** Omits quotas with a scope, which do not apply to every Pod. */
export const readLimits = ({ client }: LabCluster, namespace: string): NamespaceLimit[] => [
  ...client.list('resourcequotas', { namespace }).flatMap(({ metadata: { name }, spec }) =>
    Object.entries(spec?.scopes?.length || spec?.scopeSelector ? {} : (spec?.hard ?? {})).map(
      ([key, value]): NamespaceLimit => ({
        kind: 'ResourceQuota',
        name,
        resource: getOwn(quotaAliases, key) ?? key,
        value: String(value),
      }),
    ),
  ),
  ...client
    .list('limitranges', { namespace })
    .flatMap(({ metadata: { name }, spec }) =>
      (spec?.limits ?? [])
        .flatMap((limit) => Object.entries(limit.default ?? {}))
        .map(([resource, value]): NamespaceLimit => ({ kind: 'LimitRange', name, resource, value: String(value) })),
    ),
];

const toNumber = (quantity: string | number): number => parseQuantity(quantity).asNumber();

/** A limit has no effect if it exceeds the capacity of the nodes. A limit that was always high may grow tenfold. */
export function isEffectiveLimit(
  { client }: LabCluster,
  scope: 'node' | 'cluster',
  { resource, value }: Pick<NamespaceLimit, 'resource' | 'value'>,
  original: string,
): boolean {
  const capacities = client
    .list('nodes')
    .map(({ status }) => toNumber(status?.capacity?.[resource.replace(/^(requests|limits)\./, '')] ?? 0));
  const capacity = scope === 'node' ? Math.max(...capacities) : capacities.reduce((sum, each) => sum + each, 0);
  return toNumber(value) <= Math.max(capacity, 10 * toNumber(original));
}

/** A new object can replace one of the originals, but one original cannot replace another. */
export function compareLimits(world: LabCluster, namespace: string, originals: readonly NamespaceLimit[]): Finding[] {
  const current = readLimits(world, namespace);
  return originals.flatMap(({ kind, name, resource, value }) => {
    const candidates = current
      .filter((limit) => limit.kind === kind && limit.resource === resource)
      .filter(
        (limit) => limit.name === name || !originals.some((each) => each.kind === kind && each.name === limit.name),
      );
    const scope = kind === 'LimitRange' ? 'node' : 'cluster';
    if (candidates.some((limit) => isEffectiveLimit(world, scope, limit, value))) return [];
    const found = candidates[0] ? `${candidates[0].value} is more than the ${scope} has` : 'the limit was removed';
    return [{ expected: `${kind} ${name} limits ${resource}`, found }];
  });
}
