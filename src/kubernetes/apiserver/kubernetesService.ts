// Maintains the `kubernetes` Service and its endpoints, through which in-cluster clients reach the API server. Mirrors
// upstream's kubernetesservice controller.

import { type Json, parseTime } from '#lib/json.ts';
import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import { ignoreApiError } from '../apimachinery/status.ts';
import bootstrap from '../apis/facts/bootstrap.json' with { type: 'json' };
import { parseServiceRanges } from '../apis/networking/servicecidr/ranges.ts';
import type { Client, Component, ComponentContext, ObjectChange } from '../client/index.ts';

const name = 'kubernetes';
const namespace = 'default';
const slices = 'endpointslices.discovery.k8s.io';
export const kubernetesServiceControllerName = 'kubernetes-service-controller';
export const kubernetesServiceKey = `${namespace}/${name}`;
/** The reconcile interval, in milliseconds. */
const interval = 10_000;

const isKubernetesServiceDeletion = ({ type, object }: ObjectChange): boolean =>
  type === 'DELETED' && object.metadata.name === name && object.metadata.namespace === namespace;
const keys = (change: ObjectChange): string[] => (isKubernetesServiceDeletion(change) ? [kubernetesServiceKey] : []);

/** Builds the Service as it is created at first startup, with the first address of --service-cluster-ip-range. */
function service(rangeFlag: string): Json {
  const bootstrapService = (bootstrap as Json[]).find(
    (object) => object.kind === 'Service' && object.metadata.name === name,
  );
  const [cidr = ''] = parseServiceRanges(rangeFlag);
  const [, start, last] = /^(.*\.)(\d+)\/\d+$/.exec(cidr) ?? [];
  const clusterIP = start ? `${start}${Number(last) + 1}` : bootstrapService.spec.clusterIP;
  return { ...bootstrapService, spec: { ...bootstrapService.spec, clusterIP, clusterIPs: [clusterIP] } };
}

function ensure(client: Client, resource: string, make: () => Json | undefined): void {
  if (client.find(resource, name, namespace)) return;
  const object = make();
  if (!object) return;
  ignoreApiError('AlreadyExists', () => client.create(resource, object as never));
}

/** The addresses of the live API servers. `until` is the earliest time at which one of them may expire. */
export interface LiveApiServers {
  addresses: readonly string[];
  until?: Instant;
}

const metadataWithLabel = (label: string, value: string) => ({ name, namespace, labels: { [label]: value } });

/** Takes the ports from the existing EndpointSlice or Endpoints, so that both agree. */
function getExistingPorts(client: Client): Json {
  const { ports } =
    client.find(slices, name, namespace) ?? client.find('endpoints', name, namespace)?.subsets?.[0] ?? {};
  return ports ?? [{ name: 'https', port: 6443, protocol: 'TCP' }];
}

const endpointsOf = (addresses: readonly string[], ports: Json): Json => ({
  apiVersion: 'v1',
  kind: 'Endpoints',
  metadata: metadataWithLabel('endpointslice.kubernetes.io/skip-mirror', 'true'),
  subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports }],
});

const sliceOf = (addresses: readonly string[], ports: Json): Json => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: metadataWithLabel('kubernetes.io/service-name', name),
  addressType: 'IPv4',
  endpoints: addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
  ports,
});

/** Writes the same API server addresses to the Endpoints and the EndpointSlice. */
function updateEndpoints(client: Client, addresses: readonly string[]): void {
  const ports = getExistingPorts(client);
  for (const [resource, field, desired] of [
    ['endpoints', 'subsets', endpointsOf(addresses, ports)],
    [slices, 'endpoints', sliceOf(addresses, ports)],
  ]) {
    ensure(client, resource, () => desired);
    client.update(resource, client.get(resource, name, namespace), (draft) =>
      Object.assign(draft, { [field]: desired[field] }),
    );
  }
}

/** The intervals count from the creation of the cluster, so that they move with a cluster that is shifted in time. */
function roundUpToInterval(client: Client, at: Instant): Instant {
  const since = parseTime(client.find('namespaces', namespace)?.metadata.creationTimestamp) || 0;
  return since + Math.ceil((at - since) / interval) * interval;
}

export const createKubernetesServiceController = (
  masters: () => LiveApiServers,
  readRangeFlag: () => string,
): Component => ({
  name: kubernetesServiceControllerName,
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [
    { resource: 'services', keys },
    { resource: 'endpoints', keys },
    { resource: slices, keys },
  ],
  start: () => [kubernetesServiceKey],
  reconcile(_, { client, now }: ComponentContext): RequeueAt {
    const missing = ['services', 'endpoints', slices].some((resource) => !client.find(resource, name, namespace));
    // A missing object is recreated at the next interval, not immediately.
    if (missing && roundUpToInterval(client, now) !== now) return roundUpToInterval(client, now);
    ensure(client, 'services', () => service(readRangeFlag()));
    const { addresses, until } = masters();
    if (addresses.length > 0) updateEndpoints(client, addresses);
    return until && roundUpToInterval(client, until);
  },
});
