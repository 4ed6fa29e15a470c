// Lists the hops of one connection. It decides nothing: the network reports its decision, and the path is the one that
// the packet filters and tcpdump use.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { ConnectionDecision, ServiceDecision } from '#kubernetes/network/decision.ts';
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { findHostOfNode, findPacketPaths, type HostState, type InterfaceCrossing } from '#linux/host/index.ts';

export interface Hop {
  /** Selects the message `live.hops.KIND`. */
  kind:
    | 'pod'
    | 'host'
    | 'address'
    | 'dns'
    | 'service'
    | 'policy'
    | 'firewall'
    | 'kernel'
    | 'bridge'
    | 'route'
    | 'tunnel'
    | 'ingress'
    | 'gateway'
    | 'kubectl'
    | 'apiServer'
    | 'kubelet'
    | 'logFile'
    | 'reply';
  name?: string;
  /** The host on which the hop takes place. */
  host?: string | undefined;
  /** Selects the message `live.events.EVENT`. */
  event: string;
  params?: Readonly<Record<string, string | number>>;
  /** The hop of the connection to the DNS server that the event is about. */
  cause?: { kind: Hop['kind']; name: string | undefined };
  /** What the client sees, if the request ends here. `error` is a response that reports one. */
  failure?: Exclude<NetworkFlow['outcome'], 'open'> | 'error' | undefined;
}

/** The crossings on one host. `first` is the index of the first one in the whole path. */
interface Leg {
  host: string | undefined;
  first: number;
  crossings: InterfaceCrossing[];
}

function splitLegs(crossings: readonly InterfaceCrossing[]): Leg[] {
  const legs: Leg[] = [];
  for (const [first, crossing] of crossings.entries()) {
    if (legs.at(-1)?.host !== crossing.host) legs.push({ host: crossing.host, first, crossings: [] });
    legs.at(-1)?.crossings.push(crossing);
  }
  return legs;
}

const proxyKinds: Readonly<Record<string, Hop['kind']>> = {
  'ingress-nginx': 'ingress',
  traefik: 'ingress',
  'nginx-agent': 'gateway',
};

function describePeer(
  hosts: readonly HostState[],
  ip: string,
  pod: KubeObject | undefined,
): Pick<Hop, 'kind' | 'name' | 'host'> {
  const host = pod ? findHostOfNode(hosts, pod.spec.nodeName) : hosts.find(({ facts }) => facts.address === ip);
  if (!pod) return { kind: host ? 'host' : 'address', name: host?.name ?? ip, host: host?.name };
  const { name, labels, uid = '' } = pod.metadata;
  const containers = Object.values(host?.pods[uid]?.containers ?? {});
  const [kind = 'pod'] = containers.flatMap(({ run }) => proxyKinds[run?.component ?? ''] ?? []);
  return { kind, name: name.replace(`-${labels?.['pod-template-hash']}-`, '-…-'), host: host?.name };
}

function selectServiceEvent(
  { hasRule, isStale, hasUnready }: ServiceDecision,
  { server, outcome, protocol }: ConnectionDecision['flow'],
): string {
  if (server) return isStale ? 'staleEndpoint' : 'rewritten';
  if (isStale) return outcome === 'refused' ? 'staleRefused' : 'staleRules';
  if (!hasRule) return protocol === 'ICMP' ? 'noPing' : 'noPort';
  if (outcome !== 'refused') return 'localPolicy';
  return hasUnready ? 'notReady' : 'noEndpoints';
}

function listServiceHop({ service, flow }: ConnectionDecision, host: string | undefined): Hop[] {
  if (!service) return [];
  const { destination, server, outcome, protocol } = flow;
  const hop = { kind: 'service', name: service.name, host, event: selectServiceEvent(service, flow) } as const;
  if (server) return [{ ...hop, params: { port: destination.port, to: `${server.ip}:${server.port}` } }];
  const params = { port: destination.port, protocol, field: service.trafficPolicy };
  return [{ ...hop, params, failure: outcome === 'refused' ? outcome : 'timeout' }];
}

function listPolicyHop(
  { policies, flow }: ConnectionDecision,
  direction: 'Egress' | 'Ingress',
  host: string | undefined,
): Hop[] {
  const names = policies?.[direction] ?? [];
  if (names.length === 0) return [];
  const { ip, port } = flow.server ?? flow.destination;
  const isDenied = flow.stoppedBy === direction;
  const params = { policies: names.join(', '), to: port > 0 ? `${ip}:${port}` : ip };
  const event = `${isDenied ? 'denied' : 'allowed'}${direction}`;
  return [{ kind: 'policy', host, event, params, failure: isDenied ? 'timeout' : undefined }];
}

/** The hops by which a packet leaves a host's Pod network, or stays on its bridge. */
function listLinkHops({ host, crossings }: Leg, isOnlyLeg: boolean): Hop[] {
  const inner = crossings.at(-2);
  const outer = crossings.at(-1);
  if (inner && outer?.tunnel && outer.direction === 'Out') {
    const range = inner.target.ip.replace(/\d+$/, '0/24');
    return [
      { kind: 'route', host, event: 'routed', params: { range, link: inner.link } },
      { kind: 'tunnel', event: 'tunneled', params: { to: outer.tunnel.target.ip } },
    ];
  }
  return isOnlyLeg && inner?.link === 'cni0' && outer?.link.startsWith('veth')
    ? [{ kind: 'bridge', host, event: 'bridged', params: { link: inner.link } }]
    : [];
}

function describeServer(hosts: readonly HostState[], { flow, serverPod, clientPod, service }: ConnectionDecision): Hop {
  const { ip, port } = flow.server ?? flow.destination;
  if (service && !flow.server) return { kind: 'pod', event: 'unreached' };
  const peer = isLoopbackAddress(ip) ? describePeer(hosts, flow.client, clientPod) : describePeer(hosts, ip, serverPod);
  const { outcome, protocol } = flow;
  if (outcome === 'open') return { ...peer, event: protocol === 'ICMP' ? 'echoed' : 'accepted', params: { port } };
  const event = outcome === 'unreachable' && peer.kind === 'host' ? 'timeout' : outcome;
  return { ...peer, event, params: { port }, failure: outcome };
}

/** Returns the hop at which a host drops the packet or its reply, and the number of crossings before it. */
function findDrop(hosts: readonly HostState[], flow: NetworkFlow, paths: ReturnType<typeof findPacketPaths>) {
  const { lost } = paths.filtered;
  if (!lost) return undefined;

  const way = lost === 'back' ? 'back' : 'there';
  const count = paths.filtered[way].length;
  const { host } = paths.whole[way][count] ?? paths.whole[way][count - 1] ?? {};
  const withoutRules = hosts.map((each) => {
    if (each.name !== host || !each.kernel) return each;
    const { filter: _filter, ...kernel } = each.kernel;
    return { ...each, kernel };
  });
  const other = findPacketPaths(withoutRules, flow).filtered;
  const kind = other.lost === lost && other[way].length === count ? 'kernel' : 'firewall';
  const event = lost === 'refused' ? 'rejected' : `${kind}Drop`;
  const failure = lost === 'refused' ? lost : 'timeout';
  const hop: Hop = { kind: lost === 'back' ? 'reply' : kind, host, event, params: { host: host ?? '' }, failure };
  return { hop, count };
}

/** The request ends at the first hop that has a failure. Any later ones are not reached. */
export function listHops(hosts: readonly HostState[], decision: ConnectionDecision): Hop[] {
  const flow: NetworkFlow = { ...decision.flow, exchanges: [] };
  const client: Hop = {
    ...describePeer(hosts, flow.client, decision.clientPod),
    event: 'sent',
    params: { ip: flow.client },
  };
  const server = describeServer(hosts, decision);
  const paths = findPacketPaths(hosts, flow);
  const drop = findDrop(hosts, flow, paths);
  const params = { ip: flow.destination.ip };
  if (decision.isUnroutable && drop?.hop.failure !== 'refused')
    return [client, { kind: 'route', host: client.host, event: 'unroutable', params, failure: 'timeout' }, server];

  const legs = splitLegs(paths.whole.there);
  if (legs.length === 0) legs.push({ host: client.host, first: 0, crossings: [] });

  const gateName = hosts.find(({ facts }) => facts.address === (flow.gate ?? flow.destination.ip))?.name;
  const gate = legs.find(({ host }) => host === gateName) ?? legs[0];
  const dropLeg = drop?.hop.kind === 'reply' ? undefined : legs.findLast(({ first }) => drop && first <= drop.count);
  const hops = [
    client,
    ...legs.flatMap((leg, index) => [
      ...(leg === gate ? listServiceHop(decision, leg.host) : []),
      ...(index === 0 ? listPolicyHop(decision, 'Egress', leg.host) : []),
      ...(drop && leg === dropLeg ? [drop.hop] : []),
      ...listLinkHops(leg, legs.length === 1),
    ]),
    ...listPolicyHop(decision, 'Ingress', server.host),
    server,
  ];
  return drop ? endAtDrop(hops, drop.hop) : hops;
}

/** A host's verdict overrides the network's, as in `transmitConnection`. A dropped request has no reply to lose. */
function endAtDrop(hops: readonly Hop[], drop: Hop): Hop[] {
  const others = hops.filter((hop) => hop !== drop);
  const failed = others.find(({ failure }) => failure);
  if (drop.kind !== 'reply') {
    const index = Math.min(hops.indexOf(drop), failed ? others.indexOf(failed) : others.length);
    return others.toSpliced(index, 0, drop);
  }
  if (failed?.failure === 'timeout') return others;
  const reached = failed ? others.slice(0, others.indexOf(failed) + 1) : others;
  return [...reached.map((hop) => ({ ...hop, failure: undefined })), drop];
}
