// Helpers shared by the Endpoints and EndpointSlice controllers: selecting a Service's Pods, and resolving and ordering
// its ports.
import { createHash } from 'node:crypto';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { ObjectReference, Pod, Service, ServicePort } from '../../apis/types.ts';

export interface ResolvedEndpointPort {
  name: string;
  port: number;
  protocol: NonNullable<ServicePort['protocol']>;
  appProtocol?: string;
}

/** Returns the Pods that match a Service's selector. An empty selector matches all Pods, so check hasSelector first. */
export function podsOfService(service: Service, pods: readonly Pod[]): Pod[] {
  const required = Object.entries(service.spec.selector ?? {});
  return pods.filter((pod) => required.every(([name, value]) => pod.metadata.labels?.[name] === value));
}

export const hasSelector = (service: Service): boolean =>
  Object.keys(service.spec.selector ?? {}).length > 0 && service.spec.type !== 'ExternalName';
export const isHeadless = (service: Service): boolean => !service.spec.clusterIP || service.spec.clusterIP === 'None';

export const addressesOf = (pod: Pod): string[] => {
  const all = (pod.status?.podIPs ?? []).map((entry) => entry.ip);
  return all.length > 0 || !pod.status?.podIP ? all : [pod.status.podIP];
};
export const addressOfFamily = (pod: Pod, family: string): string | undefined =>
  addressesOf(pod).find((ip) => (parseIpAddress(ip)?.family === 6 ? 'IPv6' : 'IPv4') === family);

/** Resolves a Service's ports for a Pod. Omits a named targetPort that no container declares. */
export function resolveEndpointPorts(pod: Pod, service: Service): ResolvedEndpointPort[] {
  const found: ResolvedEndpointPort[] = [];
  for (const port of service.spec.ports ?? []) {
    const protocol = port.protocol ?? 'TCP';
    const number =
      typeof port.targetPort === 'string' ? namedPort(pod, port.targetPort, protocol) : (port.targetPort ?? port.port);
    if (number === undefined) continue;
    found.push({
      name: port.name ?? '',
      port: number,
      protocol,
      ...(port.appProtocol ? { appProtocol: port.appProtocol } : {}),
    });
  }
  return found;
}

function namedPort(pod: Pod, name: string, protocol: string): number | undefined {
  const sidecars = (pod.spec.initContainers ?? []).filter((c) => c.restartPolicy === 'Always');
  for (const container of [...pod.spec.containers, ...sidecars]) {
    for (const port of container.ports ?? [])
      if (port.name === name && (port.protocol ?? 'TCP') === protocol) return port.containerPort;
  }
  return undefined;
}

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const pointer = (type: string, value: string | number | undefined): string => `(*${type})${value ?? '<nil>'}`;

/** Sort key for EndpointSlice ports: as upstream, the hash of the port as Go prints it. */
const sliceHash = (p: ResolvedEndpointPort): string =>
  md5(
    `(v1.EndpointPort){Name:${pointer('string', p.name)} Protocol:${pointer('v1.Protocol', p.protocol)} Port:${pointer('int32', p.port)} AppProtocol:${pointer('string', p.appProtocol)}}`,
  );
/** Sort key for Endpoints ports, which have a different Go type. */
const endpointsHash = (p: ResolvedEndpointPort): string =>
  md5(
    `(v1.EndpointPort){Name:(string)${p.name} Port:(int32)${p.port} Protocol:(v1.Protocol)${p.protocol} AppProtocol:${pointer('string', p.appProtocol)}}`,
  );

const sortedBy = (
  hash: (port: ResolvedEndpointPort) => string,
  ports: readonly ResolvedEndpointPort[],
): ResolvedEndpointPort[] =>
  ports
    .map((port) => ({ port, key: hash(port) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ port }) => port);

export const sortSlicePorts = (ports: readonly ResolvedEndpointPort[]): ResolvedEndpointPort[] =>
  sortedBy(sliceHash, ports);
export const sortEndpointsPorts = (ports: readonly ResolvedEndpointPort[]): ResolvedEndpointPort[] =>
  sortedBy(endpointsHash, ports);
/** Key that identifies and orders the subsets of an Endpoints object. */
export const portsKey = (ports: readonly ResolvedEndpointPort[]): string => md5(ports.map(endpointsHash).join());

/** Whether a Pod should be listed as an endpoint, ready or not. */
export function shouldPodBeInEndpoints(pod: Pod, includeTerminating: boolean): boolean {
  if (isPodTerminal(pod) || addressesOf(pod).length === 0) return false;
  return includeTerminating || !pod.metadata.deletionTimestamp;
}

/** Returns the Services that select any of the Pods, typically the old and new version of a changed Pod. */
export function findServicesForPods(services: readonly Service[], pods: readonly (Pod | undefined)[]): Service[] {
  return services.filter(
    (service) => hasSelector(service) && pods.some((pod) => pod && podsOfService(service, [pod]).length > 0),
  );
}

export const targetReference = (pod: Pod): ObjectReference => ({
  kind: 'Pod',
  namespace: pod.metadata.namespace,
  name: pod.metadata.name,
  uid: pod.metadata.uid,
});
