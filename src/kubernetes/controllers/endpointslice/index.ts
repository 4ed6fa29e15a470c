// EndpointSlice controller: maintains the EndpointSlices of every Service that has a selector.

import type { RequeueAt } from '#lib/sim/index.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import type { Endpoint, EndpointHints, EndpointSlice, Node, Pod, Service } from '../../apis/types.ts';
import {
  type Client,
  type Component,
  type ComponentContext,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';
import {
  addressOfFamily,
  findServicesForPods,
  hasSelector,
  isHeadless,
  podsOfService,
  type ResolvedEndpointPort,
  resolveEndpointPorts,
  shouldPodBeInEndpoints,
  sortSlicePorts,
  targetReference,
} from '../shared/endpointPorts.ts';
import { type EndpointPortGroup, managedByLabel, serviceNameLabel, syncSlices } from '../shared/endpointSlices.ts';
import { controllerCredential } from '../shared/identity.ts';

const manager = 'endpointslice-controller.k8s.io';
const headlessLabel = 'service.kubernetes.io/headless';
const maxEndpointsPerSlice = 100;
const resource = 'endpointslices.discovery.k8s.io';

export const endpointSlice: Component = {
  name: 'endpoint-slice-controller',
  credential: controllerCredential('endpointslice-controller'),
  watches: [
    { resource: 'services' },
    watchResource('pods', ({ object, old }, { client }) =>
      findServicesForPods(client.list('services', { namespace: object.metadata.namespace }), [object, old]).map(keyOf),
    ),
    watchResource(resource, keysOfSlice),
    watchResource('nodes', keysOfNode),
  ],
  reconcile,
};

function keysOfSlice({ object }: ObjectChange<EndpointSlice>): string[] {
  const service = object.metadata.labels?.[serviceNameLabel];
  return service && object.metadata.labels?.[managedByLabel] === manager
    ? [`${object.metadata.namespace}/${service}`]
    : [];
}

const zoneLabel = 'topology.kubernetes.io/zone';

/** Each endpoint carries its node's zone, so a zone change requeues all Services with a selector. */
function keysOfNode({ object, old }: ObjectChange<Node>, { client }: ComponentContext): string[] {
  return object.metadata.labels?.[zoneLabel] === old?.metadata.labels?.[zoneLabel]
    ? []
    : client.list('services').filter(hasSelector).map(keyOf);
}

function reconcile(key: string, { client }: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const service = client.find('services', name, namespace);
  if (!service || service.metadata.deletionTimestamp || !hasSelector(service)) return undefined;
  const existing = client.list(resource, {
    namespace,
    labelSelector: `${serviceNameLabel}=${name},${managedByLabel}=${manager}`,
  });
  const pods = podsOfService(service, client.list('pods', { namespace })).filter((pod) =>
    shouldPodBeInEndpoints(pod, true),
  );
  for (const addressType of service.spec.ipFamilies ?? ['IPv4']) {
    syncSlices(client, existing, {
      owner: service,
      addressType,
      labels: labelsOf(service),
      groups: groupsOf(service, pods, addressType, client),
      perSlice: maxEndpointsPerSlice,
      placeholder: true,
    });
  }
  return undefined;
}

function labelsOf(service: Service): Record<string, string> {
  const labels: Record<string, string> = {
    ...service.metadata.labels,
    [serviceNameLabel]: service.metadata.name,
    [managedByLabel]: manager,
  };
  if (isHeadless(service)) labels[headlessLabel] = '';
  else delete labels[headlessLabel];
  return labels;
}

function groupsOf(service: Service, pods: readonly Pod[], family: string, client: Client): EndpointPortGroup[] {
  const groups = new Map<string, { ports: ResolvedEndpointPort[]; endpoints: Endpoint[] }>();
  for (const pod of pods) {
    const address = addressOfFamily(pod, family);
    if (!address) continue;
    const ports = sortSlicePorts(resolveEndpointPorts(pod, service));
    const group = groups.getOrInsert(JSON.stringify(ports), { ports, endpoints: [] });
    group.endpoints.push(endpointOf(service, pod, address, client));
  }
  return [...groups.values()];
}

function endpointOf(service: Service, pod: Pod, address: string, client: Client): Endpoint {
  const serving = isReady(pod);
  const terminating = Boolean(pod.metadata.deletionTimestamp);
  const node = pod.spec.nodeName ? client.find('nodes', pod.spec.nodeName) : undefined;
  const zone = node?.metadata.labels?.[zoneLabel];
  const hostname = pod.spec.hostname && pod.spec.subdomain === service.metadata.name ? pod.spec.hostname : undefined;
  const ready = Boolean(service.spec.publishNotReadyAddresses) || (serving && !terminating);
  const hints = ready ? hintsOf(service, pod, zone) : undefined;
  return {
    addresses: [address],
    conditions: { ready, serving, terminating },
    ...(hints ? { hints } : {}),
    ...(hostname ? { hostname } : {}),
    ...(pod.spec.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    targetRef: targetReference(pod),
    ...(zone ? { zone } : {}),
  };
}

/** Returns an endpoint's topology hints if the Service sets trafficDistribution. */
function hintsOf(service: Service, pod: Pod, zone: string | undefined): EndpointHints | undefined {
  const preference = service.spec.trafficDistribution;
  if (!preference) return undefined;
  const forZones = zone ? { forZones: [{ name: zone }] } : {};
  const forNodes =
    preference === 'PreferSameNode' && pod.spec.nodeName ? { forNodes: [{ name: pod.spec.nodeName }] } : {};
  const hints = { ...forNodes, ...forZones };
  return Object.keys(hints).length > 0 ? hints : undefined;
}
