// The ResourceQuota admission plugin: checks that a request fits every matching quota in its namespace and charges the
// usage immediately.

import { deepCopy } from '#lib/json.ts';
import { hasAtLeast } from '#lib/tuples.ts';
import { parseQuantity, Quantity } from '../../apimachinery/quantity.ts';
import { forbidden } from '../../apimachinery/status.ts';
import { computeQuotaUsage, matchesQuotaScopes, type QuotaUsage, resourceForQuotaName } from '../../apis/quota.ts';
import type { Container, Pod, ResourceQuota } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

/** Resources that every container must specify if a quota limits them. */
const compute = /^(cpu|memory|(requests|limits)\.(cpu|memory))$/;

function specifiesResource(container: Container, name: string): boolean {
  const parts = name.split('.');
  const [list, resource] = hasAtLeast(parts, 2) ? parts : ['requests', name];
  return container.resources?.[list === 'limits' ? 'limits' : 'requests']?.[resource] !== undefined;
}

/**
 * Lists the containers that do not specify a resource that the quota limits: `limits.memory for: a,b; requests.cpu for:
 * a`.
 */
export function formatMissingResources(pod: Pick<Pod, 'spec'>, names: readonly string[]): string {
  const containers = [...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? [])];
  return names
    .filter((name) => compute.test(name))
    .map((name) => ({ name, missing: containers.filter((c) => !specifiesResource(c, name)).map((c) => c.name) }))
    .filter(({ missing }) => missing.length > 0)
    .map(({ name, missing }) => `${name} for: ${[...missing].sort().join(',')}`)
    .join('; ');
}

/** Returns the additional usage that the request causes. */
function computeUsageDelta(request: AdmissionRequest): QuotaUsage {
  const after = computeQuotaUsage(request.resourceText, request.object);
  if (!request.old) return after;
  const before = computeQuotaUsage(request.resourceText, request.old);
  const delta: QuotaUsage = {};
  for (const [name, amount] of Object.entries(after)) {
    const more = amount.sub(before[name] ?? Quantity.of(0));
    if (more.sign > 0) delta[name] = more;
  }
  return delta;
}

const pairs = (names: readonly string[], value: (name: string) => Quantity): string =>
  names.map((name) => `${name}=${value(name)}`).join(',');

function checkQuota(request: AdmissionRequest, quota: ResourceQuota, delta: QuotaUsage): ResourceQuota | undefined {
  const hard: Record<string, string> = quota.status?.hard ?? {};
  const names = Object.keys(delta)
    .filter((name) => quota.spec.hard?.[name] !== undefined)
    .sort();
  const refuse = (reason: string) => forbidden(request.resource, request.name, reason);
  if (isRequestFor(request, 'pods') && !request.old) {
    const counted = Object.keys(quota.spec.hard ?? {})
      .filter((name) => resourceForQuotaName(name) === 'pods')
      .sort();
    const missing = formatMissingResources(request.object, counted);
    if (missing)
      throw refuse(`failed quota: ${quota.metadata.name}: must specify ${missing}`).because({
        type: 'quota',
        name: quota.metadata.name,
        resources: counted.filter((name) => formatMissingResources(request.object, [name])),
      });
  }

  if (names.length === 0) return undefined;
  const unknown = names.filter((name) => hard[name] === undefined);
  if (unknown.length > 0)
    throw refuse(`status unknown for quota: ${quota.metadata.name}, resources: ${unknown.join(',')}`);

  const used = (name: string): Quantity => parseQuantity(quota.status?.used?.[name] ?? '0');
  const limit = (name: string): Quantity => parseQuantity(hard[name] as string);
  const requested = (name: string): Quantity => delta[name] as Quantity;
  const exceeded = names.filter((name) => used(name).add(requested(name)).compare(limit(name)) > 0);
  if (exceeded.length > 0) {
    const amounts = {
      requested: pairs(exceeded, requested),
      used: pairs(exceeded, used),
      limited: pairs(exceeded, limit),
    };
    throw refuse(
      `exceeded quota: ${quota.metadata.name}, requested: ${amounts.requested}, used: ${amounts.used}, limited: ${amounts.limited}`,
    ).because({ type: 'quota', name: quota.metadata.name, resources: exceeded, amounts });
  }

  const draft = deepCopy(quota);
  draft.status!.used = {
    ...draft.status!.used,
    ...Object.fromEntries(names.map((name) => [name, used(name).add(requested(name)).toString()])),
  };

  return draft;
}

export const resourceQuota: AdmissionPlugin = {
  name: 'ResourceQuota',
  validate(request) {
    const { operation, namespace, subresource, context, resource } = request;
    if (
      (subresource && !(subresource === 'resize' && request.resourceText === 'pods')) ||
      !resource.namespaced ||
      (operation !== 'CREATE' && operation !== 'UPDATE')
    )
      return;

    const quotas = createAdmissionReader(request)
      .list('resourcequotas', namespace)
      .filter((quota) => matchesQuotaScopes(quota, request.resourceText, request.object));
    if (quotas.length === 0) return;

    const delta = computeUsageDelta(request);
    const info = context.server.resourceNamed('resourcequotas');

    // Check all quotas before charging any of them.
    const charged = quotas.flatMap((quota) => {
      const draft = checkQuota(request, quota, delta);
      return draft ? [{ quota, draft }] : [];
    });
    if (!info || context.dryRun) return;

    for (const { quota, draft } of charged) context.server.storage.replace(info, draft, quota);
  },
};
