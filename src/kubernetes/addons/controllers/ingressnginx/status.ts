// Computes the addresses that the controller publishes in the status of its Ingresses once a minute.

import { deepEqual } from '#lib/json.ts';
import { isReady } from '../../../apimachinery/conditions.ts';
import type { Ingress, Service } from '../../../apis/types.ts';
import type { ComponentInstance } from '../../../client/index.ts';
import { internalIpOf } from '../nodeNetwork.ts';

const statusSyncIntervalMs = 60_000;

/** Returns the first status sync at or after `at`. The syncs start when the controller becomes the leader. */
export const nextStatusSyncAt = ({ since }: ComponentInstance, at: number): number =>
  since + 2_000 + Math.max(0, Math.ceil((at - since - 2_000) / statusSyncIntervalMs)) * statusSyncIntervalMs;

/**
 * Returns the addresses to publish: --publish-status-address, those of --publish-service, or those of the nodes with a
 * ready controller.
 */
export function resolvePublishedAddresses(
  { flags, client }: ComponentInstance,
  all: () => readonly ComponentInstance[],
  services: readonly Service[],
): { ip: string }[] {
  const fixed = flags.text('publish-status-address');
  if (fixed) return fixed.split(',').map((ip) => ({ ip }));
  const published = flags.text('publish-service');
  if (published) {
    const service = services.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === published);
    const { type, clusterIP, externalIPs = [] } = service?.spec ?? {};
    const own =
      type === 'LoadBalancer' ? (service?.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip) : [clusterIP];
    return [...own, ...externalIPs].flatMap((ip) => (ip ? [{ ip }] : []));
  }
  const ready = all().filter(({ pod }) => isReady(pod));
  const nodes = [...new Set(ready.map(({ pod }) => pod.spec.nodeName as string))].sort();
  return nodes.flatMap((name) => {
    const node = client.find('nodes', name);
    const ip = node && internalIpOf(node);
    return ip ? [{ ip }] : [];
  });
}

export const isStatusUpToDate = ({ status }: Ingress, addresses: readonly { ip: string }[]): boolean =>
  deepEqual(status?.loadBalancer?.ingress ?? [], addresses);
