// Endpoints controller: maintains the Endpoints object of every Service that has a selector.

import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { compareText } from '#lib/strings.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { EndpointAddress, EndpointSubset, Pod, Service } from '../../apis/types.ts';
import { type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import {
  addressesOf,
  addressOfFamily,
  findServicesForPods,
  hasSelector,
  isHeadless,
  podsOfService,
  portsKey,
  type ResolvedEndpointPort,
  resolveEndpointPorts,
  shouldPodBeInEndpoints,
  sortEndpointsPorts,
  targetReference,
} from '../shared/endpointPorts.ts';
import { controllerCredential } from '../shared/identity.ts';

const managedBy = 'endpoints.kubernetes.io/managed-by';
const headless = 'service.kubernetes.io/headless';
const manager = 'endpoint-controller';

export const endpoints: Component = {
  name: manager,
  credential: controllerCredential('endpoint-controller'),
  watches: [
    { resource: 'services' },
    watchResource('pods', ({ object, old }, { client }) =>
      findServicesForPods(client.list('services', { namespace: object.metadata.namespace }), [object, old]).map(keyOf),
    ),
    { resource: 'endpoints' },
  ],
  reconcile,
};

function reconcile(key: string, { client }: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const service = client.find('services', name, namespace);
  const known = client.find('endpoints', name, namespace);
  if (!service) {
    // Only Endpoints managed by this controller are deleted with their Service; manually created ones remain.
    if (known?.metadata.labels?.[managedBy] === manager)
      ignoreNotFound(() => client.delete('endpoints', name, namespace));
    return undefined;
  }

  if (!hasSelector(service)) return undefined;
  const subsets = subsetsOf(service, podsOfService(service, client.list('pods', { namespace })));
  const labels: Record<string, string> = { ...service.metadata.labels, [managedBy]: manager };
  if (isHeadless(service)) labels[headless] = '';
  else delete labels[headless];

  const metadata = { name, namespace, labels };
  if (!known)
    client.create('endpoints', {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata,
      ...(subsets.length > 0 ? { subsets } : {}),
    });
  else if (!deepEqual(known.subsets ?? [], subsets) || !deepEqual(known.metadata.labels, labels)) {
    client.update('endpoints', known, (draft) => {
      draft.metadata.labels = labels;
      if (subsets.length > 0) draft.subsets = subsets;
      else delete draft.subsets;
    });
  }

  return undefined;
}

interface Address {
  ready: boolean;
  address: EndpointAddress;
}

/** Groups the Pods' addresses into subsets that share the same ports. */
function subsetsOf(service: Service, pods: readonly Pod[]): EndpointSubset[] {
  const publishNotReady = Boolean(service.spec.publishNotReadyAddresses);
  const family = service.spec.ipFamilies?.[0] ?? 'IPv4';
  const byPort = new Map<string, { port: ResolvedEndpointPort | undefined; addresses: Address[] }>();
  for (const pod of pods) {
    if (!shouldPodBeInEndpoints(pod, publishNotReady)) continue;
    const address = { ready: publishNotReady || isReady(pod), address: buildEndpointAddress(service, pod, family) };
    const ports: (ResolvedEndpointPort | undefined)[] =
      isHeadless(service) && !service.spec.ports?.length ? [undefined] : resolveEndpointPorts(pod, service);
    for (const port of ports) {
      const known = byPort.get(JSON.stringify(port) ?? '');
      if (known) known.addresses.push(address);
      else byPort.set(JSON.stringify(port) ?? '', { port, addresses: [address] });
    }
  }
  const byAddresses = new Map<string, { ports: ResolvedEndpointPort[]; addresses: Address[] }>();
  for (const { port, addresses } of byPort.values()) {
    const key = JSON.stringify(addresses);
    const group = byAddresses.getOrInsert(key, { ports: [], addresses });
    if (port) group.ports.push(port);
  }
  return [...byAddresses.values()]
    .map(({ ports, addresses }) => ({ ports: sortEndpointsPorts(ports), addresses }))
    .sort((a, b) => (portsKey(a.ports) < portsKey(b.ports) ? -1 : 1))
    .map(buildSubset);
}

function buildEndpointAddress(service: Service, pod: Pod, family: string): EndpointAddress {
  const named = pod.spec.hostname && pod.spec.subdomain === service.metadata.name;
  return {
    ip: addressOfFamily(pod, family) ?? addressesOf(pod)[0]!,
    ...(named ? { hostname: pod.spec.hostname } : {}),
    ...(pod.spec.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    targetRef: targetReference(pod),
  };
}

function buildSubset({ ports, addresses }: { ports: ResolvedEndpointPort[]; addresses: Address[] }): EndpointSubset {
  const of = (ready: boolean): EndpointAddress[] =>
    addresses
      .filter((a) => a.ready === ready)
      .map((a) => a.address)
      .sort((a, b) => compareText(a.ip, b.ip));
  const ready = of(true);
  const notReady = of(false);
  return {
    ...(ready.length > 0 ? { addresses: ready } : {}),
    ...(notReady.length > 0 ? { notReadyAddresses: notReady } : {}),
    ...(ports.length > 0 ? { ports: ports.map(({ name, ...rest }) => ({ ...(name ? { name } : {}), ...rest })) } : {}),
  };
}
