// Simulates connectivity from one client's point of view: names, Services, node ports and NetworkPolicies.
import { isIPv4Address, isLoopbackAddress } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import type { IcmpEcho, NetworkFlow, NetworkPath } from '#lib/wire/flow.ts';
import type {
  Connection,
  NetworkClient,
  PortListener,
  ServiceCatalog,
  WebRequest,
  WebResponse,
} from '#lib/wire/index.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { ConnectionDecision, ConnectionTracer, ServiceDecision } from './decision.ts';
import { type ExternalPageLookup, findExternalListener, isPublicAddress } from './internet.ts';
import { NetworkObjectCache, type NetworkObjectSource } from './objectCache.ts';
import { type ConnectionPeer, findBlockingDirection, listEnforcedPolicies } from './policies.ts';
import { buildProxyRules, findProxyRule, findServiceName, type ServiceProxyRule } from './proxyRules.ts';
import { createServiceCatalog } from './serviceCatalog.ts';
import { transmitConnection } from './transmit.ts';

export { withTrafficCapture } from './apiTrafficCapture.ts';
export { findSelectingPolicies } from './policies.ts';
export type { ServiceProxyRule } from './proxyRules.ts';
export { transmitConnection } from './transmit.ts';

export interface ClusterNetwork {
  /** A client that tests only the route to a host. It assumes a listener there, because finding one is slow. */
  routeFrom(pod: KubeObject, ip: string, node: string): NetworkClient;
  from(pod: KubeObject | undefined, ip: string, node: string | undefined): NetworkClient;
  /** The rule for every Service port, as kube-proxy has programmed it on a node. */
  serviceRules(node: string, at: number): readonly ServiceProxyRule[];
  /** Resolves a host and port to backend IPs: the endpoints of a Service, or the address itself. */
  resolveBackends(host: string, port: number, namespace: string, at: number): string[];
  /** The packet filtering and capture layer between hosts, if one is needed. */
  wires(): NetworkPath | undefined;
  readonly tracer: ConnectionTracer | undefined;
}

export interface ClusterNetworkDeps extends NetworkObjectSource {
  /** Returns the listener on a port of a Pod (`inPod`) or of a node's host network (`onNode`). */
  inPod(pod: KubeObject, port: number, at: number): PortListener | undefined;
  onNode(node: string, port: number, at: number, isLoopback?: boolean): PortListener | undefined;
  /** Returns the name of the host with this IP, including hosts that are not nodes. */
  hostNameAt?(ip: string): string | undefined;
  /** The stale rules on a node where kube-proxy is not running; undefined where it keeps them up to date. */
  staleRulesOn(node: string): readonly ServiceProxyRule[] | undefined;
  /** Whether an agent on the node enforces NetworkPolicies. */
  enforces(node: string): boolean;
  /** The content of external websites, by URL. */
  pages?: ExternalPageLookup;
  /** The packet filtering and capture layer between hosts, if one is needed. */
  wires?(): NetworkPath | undefined;
  tracer?: ConnectionTracer;
  /** The client IP that the server sees, after any source NAT along the route. */
  observedSourceIp?(flow: Omit<NetworkFlow, 'outcome' | 'exchanges'>): string | undefined;
}

/** The outcome of a connection attempt and how far it was routed. */
type RouteResult = Pick<NetworkFlow, 'server' | 'keepsClient' | 'gate' | 'stoppedBy'> & {
  found: Connection;
  rule?: ServiceProxyRule;
};

const hashOf = (text: string): number =>
  [...text].reduce((hash, c) => Math.imul(hash ^ c.charCodeAt(0), 16777619) >>> 0, 2166136261);

const nodeAddressOf = ({ status }: KubeObject): string => status?.addresses?.[0]?.address ?? '';

class ClusterNetworkClient implements NetworkClient {
  constructor(
    private readonly view: NetworkObjectCache,
    private readonly deps: ClusterNetworkDeps,
    private readonly own: ConnectionPeer,
    private readonly node: string | undefined,
    private readonly mode: 'seen' | 'unseen' | 'traced' = 'seen',
  ) {}

  get unseen(): NetworkClient {
    return new ClusterNetworkClient(this.view, this.deps, this.own, this.node, 'unseen');
  }

  get traced(): NetworkClient {
    return new ClusterNetworkClient(this.view, this.deps, this.own, this.node, 'traced');
  }

  private get wires(): NetworkPath | undefined {
    const wires = this.deps.wires?.();
    return wires && this.mode === 'unseen' ? { lost: wires.lost, record: () => {} } : wires;
  }

  catalogue(): ServiceCatalog | undefined {
    return this.own.pod && createServiceCatalog(this.view);
  }

  connect(ip: string, port: number, at: number, protocol: 'TCP' | 'UDP' = 'TCP', sequence = 0): Connection {
    const { found, rule, ...route } = this.lead(ip, port, at, protocol, sequence);
    const flow = { at, protocol, client: this.own.ip, destination: { ip, port }, ...route };
    const connection = transmitConnection(
      this.wires,
      flow,
      found.outcome === 'open'
        ? { ...found, listener: withSourceAddress(found.listener, () => this.deps.observedSourceIp?.(flow)) }
        : found,
    );
    return this.tracer?.trace(this.describe({ ...flow, outcome: found.outcome }, rule), connection) ?? connection;
  }

  /** Undefined unless the connection is the user's, or one that a server makes for it. */
  private get tracer(): ConnectionTracer | undefined {
    const { tracer } = this.deps;
    return this.mode === 'traced' || (this.mode === 'seen' && tracer?.isServing(this.own.ip)) ? tracer : undefined;
  }

  /** `rule` is the one that the connection has matched. */
  private describe(flow: ConnectionDecision['flow'], rule?: ServiceProxyRule): ConnectionDecision {
    const { view, own } = this;
    const { destination, server = destination } = flow;
    const service = this.describeService(flow, rule);
    const serverPod = view.podAt(server.ip);
    const isLocal = isLoopbackAddress(server.ip) || server.ip === own.ip || (service !== undefined && !flow.server);
    const list = (direction: 'Egress' | 'Ingress', pod: KubeObject | undefined): string[] =>
      isLocal
        ? []
        : listEnforcedPolicies({ view, enforces: this.deps.enforces }, direction, pod).map(
            ({ metadata }) => metadata.name,
          );
    return {
      flow,
      clientPod: own.pod,
      serverPod,
      service,
      isUnroutable: this.isGuest && this.isInside(destination.ip),
      policies: { Egress: list('Egress', own.pod), Ingress: list('Ingress', serverPod) },
    };
  }

  private describeService(
    { destination, server, protocol, outcome, at }: ConnectionDecision['flow'],
    rule: ServiceProxyRule | undefined,
  ): ServiceDecision | undefined {
    const { view } = this;
    // Without a rule, the connection to a node port goes to the host itself, which refuses it.
    const isNode = rule ? rule.nodePort === destination.port : outcome === 'refused' && this.isNode(destination.ip);
    const current = findProxyRule(view, undefined, { ...destination, protocol, isNode }, at);
    const name = (rule ?? current)?.name ?? findServiceName(view, destination.ip);
    if (name === undefined) return undefined;

    const endpoints = current?.endpoints ?? [];
    const isOutdated = server
      ? !endpoints.some(({ ip, port }) => ip === server.ip && port === server.port)
      : outcome === 'refused' && endpoints.length > 0;
    const service = view.services().find(({ metadata }) => metadata.uid === rule?.uid);
    const listed = service ? view.slicesOf(service).flatMap((slice) => slice.endpoints ?? []) : [];
    return {
      name: name.replace(/^.*\/|:.*$/g, ''),
      hasRule: Boolean(rule),
      isStale: rule ? isOutdated : current !== undefined,
      hasUnready: listed.some(({ conditions }) => conditions?.ready === false && !conditions.terminating),
      trafficPolicy: rule?.clusterIP === destination.ip ? 'internalTrafficPolicy' : 'externalTrafficPolicy',
    };
  }

  private lead(ip: string, port: number, at: number, protocol: 'TCP' | 'UDP', sequence: number): RouteResult {
    if (isLoopbackAddress(ip)) return this.onLoopback(ip, port, at, protocol, sequence);
    if (this.isGuest && this.isInside(ip)) return { found: { outcome: 'timeout' } };

    const rule = this.findServiceRule(ip, port, protocol, at);
    if (!rule)
      return findServiceName(this.view, ip) ? { found: { outcome: 'timeout' } } : this.direct(ip, port, at, protocol);
    if (rule.endpoints.length === 0) return { found: { outcome: 'refused' }, stoppedBy: 'Service', rule };

    const isLocal = rule.clusterIP === ip ? rule.internalLocal : rule.externalLocal;
    const gate = this.gate(rule, ip, isLocal);

    // `externalTrafficPolicy` does not restrict Pods, or the node at which the traffic enters.
    const isFromInside = (this.own.pod && !this.own.pod.spec.hostNetwork) || gate?.metadata.name === this.node;
    const isRestricted = isLocal && gate && (rule.clusterIP === ip || !isFromInside);
    const all = isRestricted ? rule.endpoints.filter(({ node }) => node === gate.metadata.name) : rule.endpoints;
    const chosen = all[this.choice(rule, at, sequence, all.length)];
    if (!chosen) return { found: { outcome: 'timeout' }, stoppedBy: 'Service', rule };

    const route = {
      server: { ip: chosen.ip, port: chosen.port },
      ...(isLocal ? { keepsClient: true as const } : {}),
      ...(gate ? { gate: nodeAddressOf(gate) } : {}),
    };
    return { ...route, rule, ...this.direct(chosen.ip, chosen.port, at, protocol) };
  }

  /**
   * The node where Service traffic enters: the node that owns the IP, or the one that announces the load balancer IP.
   */
  private gate({ ingressIPs, endpoints }: ServiceProxyRule, ip: string, isLocal: boolean): KubeObject | undefined {
    const nodes = this.view.nodes();
    if (!ingressIPs.includes(ip)) return this.nodeAt(ip) ?? nodes.find(({ metadata }) => metadata.name === this.node);
    if (!this.isGuest) return undefined;
    const eligible = isLocal
      ? nodes.filter(({ metadata }) => endpoints.some(({ node }) => node === metadata.name))
      : nodes;
    return eligible[hashOf(ip) % eligible.length];
  }

  /** Finds the Service rule for a connection: on the destination node for a node IP, otherwise on the source node. */
  private findServiceRule(ip: string, port: number, protocol: string, at: number): ServiceProxyRule | undefined {
    const isNode = this.isNode(ip);
    const node = isNode ? this.entry(ip) : this.node;
    return findProxyRule(
      this.view,
      node === undefined ? undefined : this.deps.staleRulesOn(node),
      { ip, port, protocol, isNode },
      at,
    );
  }

  /** Connects over loopback: within the Pod, or on the host network, where node ports are open as well. */
  private onLoopback(ip: string, port: number, at: number, protocol: 'TCP' | 'UDP', sequence: number): RouteResult {
    const { pod } = this.own;
    if (pod && !pod.spec.hostNetwork)
      return { found: connectToListener(this.own.ip, port, this.deps.inPod(pod, port, at)) };
    const found = connectToListener(ip, port, this.deps.onNode(this.node ?? '', port, at, true));
    const address = this.view.nodes().find(({ metadata }) => metadata.name === this.node)?.status
      ?.addresses?.[0]?.address;
    return found.outcome === 'refused' && address && this.findServiceRule(address, port, protocol, at)
      ? this.lead(address, port, at, protocol, sequence)
      : { found };
  }

  respondsToPing(ip: string, at: number, echo?: IcmpEcho): boolean {
    const ping = {
      at,
      protocol: 'ICMP',
      client: this.own.ip,
      destination: { ip, port: 0 },
      ...(echo ? { echo } : {}),
    } as const;
    const found: Connection = this.isAddressInUse(ip, at)
      ? { outcome: 'open', ip, port: 0, listener: {} }
      : { outcome: 'timeout' };
    const connection = transmitConnection(this.wires, ping, found);
    if (this.tracer) {
      const isStopped = found.outcome !== 'open' && !findServiceName(this.view, ip);
      const stoppedBy = isStopped && this.stoppedBy({ ip, pod: this.view.podAt(ip) }, 0, 'ICMP');
      this.tracer.trace(
        this.describe({ ...ping, outcome: found.outcome, ...(stoppedBy && { stoppedBy }) }),
        connection,
      );
    }
    return connection.outcome === 'open';
  }

  private isAddressInUse(ip: string, at: number): boolean {
    if (isLoopbackAddress(ip) || ip === this.own.ip) return true;
    if (this.isGuest && this.isInside(ip)) return false;
    const pod = this.view.podAt(ip);
    if (pod) return !this.stoppedBy({ ip, pod }, 0, 'ICMP');
    if (this.hostNameAt(ip) !== undefined) return true;
    return (
      !this.view.services().some(({ spec }) => spec.clusterIP === ip) &&
      isPublicAddress(ip) &&
      !this.stoppedBy({ ip }, 0, 'ICMP') &&
      at > 0
    );
  }

  /** Whether the client is a host outside the cluster, from which Pod and Service IPs are not routable. */
  private get isGuest(): boolean {
    return this.own.pod === undefined && this.node === undefined;
  }

  private isInside(ip: string): boolean {
    return (
      !this.isNode(ip) &&
      (this.view.podAt(ip) !== undefined || this.view.services().some(({ spec }) => spec.clusterIP === ip))
    );
  }

  /** The node where traffic for an IP enters. */
  private entry(ip: string): string | undefined {
    return this.nodeAt(ip)?.metadata.name ?? this.node;
  }

  private hostNameAt(ip: string): string | undefined {
    return this.nodeAt(ip)?.metadata.name ?? this.deps.hostNameAt?.(ip);
  }

  private isNode(ip: string): boolean {
    return this.nodeAt(ip) !== undefined;
  }

  private nodeAt(ip: string): KubeObject | undefined {
    return this.view.nodes().find(({ status }) => status?.addresses?.some((a: Json) => a.address === ip));
  }

  /** Picks an endpoint index pseudo-randomly; with ClientIP session affinity, always the same one for a client. */
  private choice({ uid, affinity }: ServiceProxyRule, at: number, sequence: number, count: number): number {
    return hashOf(`${uid}${this.own.ip}${affinity === undefined ? Math.floor(at) + sequence : 0}`) % count;
  }

  private stoppedBy(to: ConnectionPeer, port: number, protocol: string): NetworkFlow['stoppedBy'] {
    return findBlockingDirection({ view: this.view, enforces: this.deps.enforces }, this.own, to, port, protocol);
  }

  private direct(ip: string, port: number, at: number, protocol: string): RouteResult {
    const pod = this.view.podAt(ip);
    const stopped = this.stoppedBy({ ip, pod }, port, protocol);
    if (stopped) return { found: { outcome: 'timeout' }, stoppedBy: stopped };
    if (pod) return { found: connectToListener(ip, port, this.deps.inPod(pod, port, at)) };

    const host = this.hostNameAt(ip);
    if (host !== undefined) return { found: connectToListener(ip, port, this.deps.onNode(host, port, at)) };
    if (!isPublicAddress(ip)) return { found: { outcome: 'unreachable' } };

    const listener = findExternalListener(port, {
      pages: this.deps.pages ?? (() => undefined),
      isAliasTarget: (name) =>
        this.view.services().some(({ spec }) => spec.externalName?.replace(/\.?$/, '.') === name),
    });
    return { found: listener ? { outcome: 'open', ip, port, listener } : { outcome: 'timeout' } };
  }
}

/**
 * Wraps a listener so that requests carry the client IP after source NAT. The IP is computed once per connection, and
 * lazily, since few servers read it.
 */
function withSourceAddress(listener: PortListener, seen: () => string | undefined): PortListener {
  let client: { address: string | undefined } | undefined;
  const as =
    (handler: (request: WebRequest) => WebResponse) =>
    (request: WebRequest): WebResponse =>
      handler.call(listener, {
        ...request,
        get client() {
          client ??= { address: seen() };
          return client.address ?? request.client;
        },
      });
  return {
    ...(listener.respond ? { respond: as(listener.respond) } : {}),
    ...(listener.converse ? { converse: as(listener.converse) } : {}),
  };
}

const connectToListener = (ip: string, port: number, listener: PortListener | undefined): Connection =>
  listener ? { outcome: 'open', ip, port, listener } : { outcome: 'refused' };

export function createClusterNetwork(deps: ClusterNetworkDeps): ClusterNetwork {
  const view = new NetworkObjectCache(deps);
  return {
    from: (pod, ip, node) => new ClusterNetworkClient(view, deps, { ip, pod }, node),
    routeFrom: (pod, ip, node) =>
      new ClusterNetworkClient(view, { ...deps, onNode: () => ({}) }, { ip, pod }, node, 'unseen'),
    serviceRules: (node, at) => deps.staleRulesOn(node) ?? buildProxyRules(view, at),
    wires: () => deps.wires?.(),
    tracer: deps.tracer,
    resolveBackends(host, port, namespace, at) {
      const [name = '', serviceNamespace = namespace] = host.split('.');
      const service = isIPv4Address(host) ? undefined : view.service(serviceNamespace, name, at);
      if (service?.spec.clusterIP === 'None')
        return view
          .slicesOf(service)
          .flatMap((slice) => view.endpointsIn(slice, service, at).flatMap(({ addresses }) => addresses as string[]));
      const ip = isIPv4Address(host) ? host : service?.spec.clusterIP;
      if (!ip) return [];
      return (
        findProxyRule(view, undefined, { ip, port, protocol: 'TCP', isNode: false }, at)?.endpoints.map(
          (each) => each.ip,
        ) ?? [ip]
      );
    },
  };
}
