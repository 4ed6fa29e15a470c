// Mirrors the manually managed Endpoints of Services without a selector into EndpointSlices.
import { parseIpAddress } from '#lib/formats/ip.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Endpoint, EndpointAddress, EndpointSlice, EndpointSubset, Endpoints } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { type EndpointPortGroup, managedByLabel, serviceNameLabel, syncSlices } from '../shared/endpointSlices.ts';
import { controllerCredential } from '../shared/identity.ts';

const manager = 'endpointslicemirroring-controller.k8s.io';
const skipLabel = 'endpointslice.kubernetes.io/skip-mirror';
/** Marks Endpoints that serve as leader election locks, which are not mirrored. */
const leaderAnnotation = 'control-plane.alpha.kubernetes.io/leader';
const notCopied = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  'endpoints.kubernetes.io/last-change-trigger-time',
]);
const resource = 'endpointslices.discovery.k8s.io';
const maxEndpointsPerSlice = 1000;

export const endpointSliceMirroring: Component = {
  name: 'endpoint-slice-mirroring-controller',
  credential: controllerCredential('endpointslicemirroring-controller'),
  watches: [{ resource: 'endpoints' }, { resource: 'services' }, watchResource(resource, keysOfSlice)],
  reconcile,
};

function keysOfSlice({ object }: ObjectChange<EndpointSlice>): string[] {
  const service = object.metadata.labels?.[serviceNameLabel];
  return service && object.metadata.labels?.[managedByLabel] === manager
    ? [keyOf({ metadata: { ...object.metadata, name: service } })]
    : [];
}

function reconcile(key: string, { client }: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const endpoints = client.find('endpoints', name, namespace);
  const service = client.find('services', name, namespace);
  const existing = client.list(resource, {
    namespace,
    labelSelector: `${serviceNameLabel}=${name},${managedByLabel}=${manager}`,
  });
  if (!endpoints || !service || service.spec.selector || !isMirrored(endpoints)) {
    for (const slice of existing) ignoreNotFound(() => client.delete(resource, slice.metadata.name, namespace));
    return undefined;
  }

  const labels = { ...endpoints.metadata.labels, [serviceNameLabel]: name, [managedByLabel]: manager };
  const annotations = Object.fromEntries(
    Object.entries(endpoints.metadata.annotations ?? {}).filter(([annotation]) => !notCopied.has(annotation)),
  );
  for (const addressType of ['IPv4', 'IPv6']) {
    const groups = (endpoints.subsets ?? []).map((subset) => groupOf(subset, addressType));
    const more = Object.keys(annotations).length > 0 ? { annotations } : {};
    syncSlices(client, existing, {
      owner: endpoints,
      addressType,
      labels,
      ...more,
      groups,
      perSlice: maxEndpointsPerSlice,
      placeholder: false,
    });
  }

  return undefined;
}

const isMirrored = ({ metadata }: Endpoints): boolean =>
  metadata.labels?.[skipLabel] !== 'true' && !metadata.annotations?.[leaderAnnotation];

function groupOf(subset: EndpointSubset, addressType: string): EndpointPortGroup {
  const of = (addresses: EndpointAddress[] | undefined, ready: boolean): Endpoint[] =>
    (addresses ?? [])
      .filter(({ ip }) => (parseIpAddress(ip)?.family === 6 ? 'IPv6' : 'IPv4') === addressType)
      .map(({ ip, hostname, nodeName, targetRef }) => ({
        addresses: [ip],
        conditions: { ready },
        ...(hostname ? { hostname } : {}),
        ...(nodeName ? { nodeName } : {}),
        ...(targetRef ? { targetRef } : {}),
      }));
  const ports = (subset.ports ?? []).map((port) => ({
    name: port.name ?? '',
    port: port.port,
    protocol: port.protocol ?? 'TCP',
    ...(port.appProtocol ? { appProtocol: port.appProtocol } : {}),
  }));
  return { ports, endpoints: [...of(subset.addresses, true), ...of(subset.notReadyAddresses, false)] };
}
