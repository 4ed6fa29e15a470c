// Services as kube-proxy programs them on a node: one rule per port, with its addresses and endpoints.
import type { Json } from '#lib/json.ts';
import type { StoredObject } from '../apimachinery/object.ts';
import type { NetworkObjectCache } from './objectCache.ts';

export interface ProxyEndpoint {
  ip: string;
  port: number;
  node: string | undefined;
}

/** A Service port without its endpoints. */
interface ServicePortInfo {
  /** The Service's UID. */
  uid: string;
  /** For example, `kube-system/kube-dns:dns`. */
  name: string;
  protocol: 'tcp' | 'udp' | 'sctp';
  clusterIP: string;
  port: number;
  nodePort?: number;
  externalIPs: readonly string[];
  ingressIPs: readonly string[];
  internalLocal: boolean;
  externalLocal: boolean;
  /** The ClientIP session affinity timeout, in seconds. */
  affinity?: number;
}

export interface ServiceProxyRule extends ServicePortInfo {
  endpoints: readonly ProxyEndpoint[];
}

interface ServicePortEntry {
  head: ServicePortInfo;
  service: StoredObject;
  port: Json;
}

const toServicePortInfo = ({ metadata, spec, status }: StoredObject, port: Json): ServicePortInfo => ({
  uid: metadata.uid,
  name: `${metadata.namespace}/${metadata.name}${port.name ? `:${port.name}` : ''}`,
  protocol: (port.protocol ?? 'TCP').toLowerCase(),
  clusterIP: spec.clusterIP,
  port: port.port,
  ...(port.nodePort ? { nodePort: port.nodePort } : {}),
  externalIPs: spec.externalIPs ?? [],
  ingressIPs: ((status?.loadBalancer?.ingress ?? []) as Json[]).flatMap(({ ip }) => (ip ? [ip] : [])),
  internalLocal: spec.internalTrafficPolicy === 'Local',
  externalLocal: spec.externalTrafficPolicy === 'Local',
  ...(spec.sessionAffinity === 'ClientIP'
    ? { affinity: spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800 }
    : {}),
});

const listServicePorts = (view: NetworkObjectCache): readonly ServicePortEntry[] =>
  view.once('serviceRules', () =>
    view.services().flatMap((service) => {
      const hasAddress = service.spec.clusterIP && service.spec.clusterIP !== 'None';
      return hasAddress
        ? ((service.spec.ports ?? []) as Json[]).map(
            (port): ServicePortEntry => ({ head: toServicePortInfo(service, port), service, port }),
          )
        : [];
    }),
  );

/** Service ports are matched to EndpointSlice ports by name and protocol. */
function endpointsOf(
  view: NetworkObjectCache,
  { service, port: { name = '', protocol = 'TCP' } }: ServicePortEntry,
  at: number,
): ProxyEndpoint[] {
  return view.slicesOf(service).flatMap((slice) => {
    const port = (slice.ports ?? []).find(
      (each: Json) => (each.name ?? '') === name && (each.protocol ?? 'TCP') === protocol,
    )?.port;
    return port === undefined
      ? []
      : view
          .endpointsIn(slice, service, at)
          .map(({ addresses, nodeName }): ProxyEndpoint => ({ ip: addresses[0], port, node: nodeName }));
  });
}

/** Returns the rules that kube-proxy derives from the API at time `at`. */
export const buildProxyRules = (view: NetworkObjectCache, at: number): ServiceProxyRule[] =>
  listServicePorts(view).map((each) => ({ ...each.head, endpoints: endpointsOf(view, each, at) }));

/** The destination of a connection. */
export interface ConnectionDestination {
  ip: string;
  port: number;
  protocol: string;
  /** Whether `ip` is a node's address. */
  isNode: boolean;
}

const isAddressOf = ({ clusterIP, externalIPs, ingressIPs }: ServicePortInfo, ip: string): boolean =>
  clusterIP === ip || externalIPs.includes(ip) || ingressIPs.includes(ip);

const matchesDestination = (head: ServicePortInfo, { ip, port, protocol, isNode }: ConnectionDestination): boolean =>
  head.protocol === protocol.toLowerCase() &&
  ((head.port === port && isAddressOf(head, ip)) || (isNode && head.nodePort === port));

/**
 * Finds the rule that matches a connection: among a node's stale rules (`left`) if given, otherwise among those derived
 * from the API.
 */
export function findProxyRule(
  view: NetworkObjectCache,
  left: readonly ServiceProxyRule[] | undefined,
  destination: ConnectionDestination,
  at: number,
): ServiceProxyRule | undefined {
  if (left) return left.find((rule) => matchesDestination(rule, destination));
  const found = listServicePorts(view).find(({ head }) => matchesDestination(head, destination));
  return found && { ...found.head, endpoints: endpointsOf(view, found, at) };
}

/** Returns the name of the Service to which an IP belongs, on any port. */
export const findServiceName = (view: NetworkObjectCache, ip: string): string | undefined =>
  listServicePorts(view).find(({ head }) => isAddressOf(head, ip))?.service.metadata.name;
