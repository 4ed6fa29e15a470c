// ResourceQuota controller: recalculates each quota's `status.used`.
import { deepEqual, mapValues } from '#lib/json.ts';
import { type KubeObject, keyOf, splitKey } from '../../apimachinery/object.ts';
import { parseQuantity, Quantity } from '../../apimachinery/quantity.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import { computeQuotaUsage, hasQuotaUsageChanged, matchesQuotaScopes, resourceForQuotaName } from '../../apis/quota.ts';
import type { Client, Component, ComponentContext, ObjectChange } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { resourceOfKind, watchEverything } from '../shared/resources.ts';

const resource = 'resourcequotas';

export const resourceQuota: Component = {
  name: 'resourcequota-controller',
  credential: controllerCredential('resourcequota-controller'),
  watches: [{ resource }, ...watchEverything(keysOfCounted)],
  reconcile(key, context) {
    syncResourceQuota(key, context);
    return undefined;
  },
};

function keysOfCounted({ type, object, old }: ObjectChange, { client }: ComponentContext): string[] {
  const { namespace } = object.metadata;
  if (!namespace) return [];
  const counted = resourceOfKind(client, object)?.resource;
  if (!counted || (type === 'MODIFIED' && old && !hasQuotaUsageChanged(counted, old, object))) return [];
  return client.list(resource, { namespace }).map(keyOf);
}

function syncResourceQuota(key: string, { client }: ComponentContext): void {
  const { namespace, name } = splitKey(key);
  const quota = client.find(resource, name, namespace);
  if (!quota) return;

  const hard: Record<string, string> = quota.spec.hard ?? {};
  const used: Record<string, Quantity> = {};
  for (const counted of new Set(Object.keys(hard).map(resourceForQuotaName))) {
    if (!counted) continue;
    for (const each of Object.keys(hard)) if (resourceForQuotaName(each) === counted) used[each] = Quantity.of(0);
    for (const object of listIfServed(client, counted, namespace)) {
      if (!matchesQuotaScopes(quota, counted, object)) continue;
      for (const [each, amount] of Object.entries(computeQuotaUsage(counted, object)))
        if (used[each]) used[each] = used[each].add(amount);
    }
  }

  const status = {
    hard,
    used: mapValues(used, (amount) => amount.toString()),
  };
  if (sameAmounts(quota.status?.used, status.used) && sameAmounts(quota.status?.hard, hard)) return;

  client.updateStatus(resource, quota, (draft) => {
    draft.status = status;
  });
}

/** Lists a resource, treating an unknown one as empty, since a quota can name a resource that is not served. */
function listIfServed(client: Client, counted: string, namespace: string | undefined): readonly KubeObject[] {
  return ignoreNotFound(() => client.list(counted, { namespace })) ?? [];
}

function sameAmounts(a: Record<string, string> | undefined, b: Record<string, string>): boolean {
  const plain = (list: Record<string, string> | undefined): Record<string, string> =>
    mapValues(list ?? {}, (value) => String(parseQuantity(value).nanos));
  return deepEqual(plain(a), plain(b));
}
