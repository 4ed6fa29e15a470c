// Computes a packet's round-trip path: the hosts and interfaces that it crosses, and its addresses at each one.
import { isLoopbackAddress } from '#lib/formats/ip.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { IpEndpoint, NetworkFlow } from '#lib/wire/flow.ts';
import {
  deriveMacAddress,
  interfaceAddressOf,
  macAddressOf,
  primaryInterface,
  subnetPrefixOf,
  vethOf,
} from './links.ts';
import type { InterfaceCrossing, PacketAddresses, PacketPath } from './packetTypes.ts';
import type { HostState } from './state.ts';

type Step = Omit<InterfaceCrossing, 'after' | 'hops'>;

interface Link {
  name: string;
  own: string;
  other: string;
  tunnel?: { own: string; other: string; inner: readonly [own: string, other: string] };
}

/**
 * One side of a host on the path: the interfaces that lead to the neighbor, outermost first, and the host's source
 * address there.
 */
interface Side {
  links: readonly Link[];
  address: string;
}

/** One host on the path. A side is undefined if a process on the host is the endpoint. */
interface Leg {
  host: HostState;
  in?: Side | undefined;
  out?: Side | undefined;
  before: PacketAddresses;
  after: PacketAddresses;
}

const bridge = 'cni0';
/** flannel's VXLAN. */
const tunnel = { link: 'flannel.1', port: 8472 } as const;
const zeroMacAddress = '00:00:00:00:00:00';

const isPodOn = ({ pods, facts }: HostState, ip: string): boolean =>
  ip !== facts.address && Object.values(pods).some(({ sandbox }) => sandbox?.ip === ip);

/** Whether packets for a Pod IP are routed to this host, even if no Pod currently has that IP. */
const routesPodIp = (host: HostState, ip: string): boolean =>
  isPodOn(host, ip) ||
  (ip !== host.facts.address &&
    [tunnel.link, bridge].some((link) => subnetPrefixOf(interfaceAddressOf(host, link) ?? '') === subnetPrefixOf(ip)));

function podSide(host: HostState, ip: string): Side {
  const link = { own: macAddressOf(host, bridge), other: macAddressOf(host, ip) };
  return {
    links: [
      { name: vethOf(host, ip), ...link },
      ...(interfaceAddressOf(host, bridge) ? [{ name: bridge, ...link }] : []),
    ],
    address: interfaceAddressOf(host, bridge) ?? host.facts.address,
  };
}

const externalSide = (host: HostState): Side => ({
  links: [
    {
      name: primaryInterface,
      own: macAddressOf(host, primaryInterface),
      other: deriveMacAddress('gateway', host.facts.address),
    },
  ],
  address: host.facts.address,
});

function peerSide(host: HostState, other: HostState, isEncapsulated: boolean): Side {
  const outer: Link = {
    name: primaryInterface,
    own: macAddressOf(host, primaryInterface),
    other: macAddressOf(other, primaryInterface),
  };
  const { address } = host.facts;
  if (!isEncapsulated) return { links: [outer], address };
  const inner: Link = {
    name: tunnel.link,
    own: macAddressOf(host, tunnel.link),
    other: macAddressOf(other, tunnel.link),
  };
  return {
    links: [{ ...outer, tunnel: { own: address, other: other.facts.address, inner: [inner.own, inner.other] } }, inner],
    address: interfaceAddressOf(host, tunnel.link) ?? address,
  };
}

/** Rewrites the packet's source to the host's address. Forwarded (masqueraded) packets also get a new source port. */
const rewriteSource = ({ source, target }: PacketAddresses, address: string, isNew: boolean): PacketAddresses => ({
  source: {
    ip: address,
    port: isNew ? 1024 + seededInt(64_512, 'masquerade', address, source.ip, source.port, target.ip) : source.port,
  },
  target,
});

/** The hosts that a flow crosses, and the one that drops it, if any. Undefined if it stays inside a Pod. */
function routeOf(
  hosts: readonly HostState[],
  { destination, server = destination, gate: entry = destination.ip, outcome, stoppedBy }: NetworkFlow,
  client: IpEndpoint,
): { pathHosts: HostState[]; gate: HostState; end: HostState | undefined; stopsAt: HostState | undefined } | undefined {
  const homeOf = (ip: string): HostState | undefined =>
    hosts.find((host) => host.facts.address === ip || routesPodIp(host, ip));
  const home = homeOf(client.ip);
  if (!home || (isPodOn(home, client.ip) && isLoopbackAddress(destination.ip))) return undefined;

  // The host where the Service address is translated to an endpoint (DNAT).
  const gate = hosts.find(({ facts }) => facts.address === entry) ?? home;
  const end = isLoopbackAddress(destination.ip) && server === destination ? home : homeOf(server.ip);
  const pathHosts = [home, gate, ...(end ? [end] : [])].filter((host, i, all) => host !== all[i - 1]);
  const isNowhere = !end && outcome === 'unreachable';
  const stopsAt = isNowhere ? home : stoppedBy && { Egress: home, Service: gate, Ingress: end }[stoppedBy];
  return { pathHosts, gate, end, stopsAt };
}

function legsOf(hosts: readonly HostState[], flow: NetworkFlow, client: IpEndpoint): Leg[] {
  const route = routeOf(hosts, flow, client);
  if (!route) return [];

  const { pathHosts, gate, end, stopsAt } = route;
  const { destination, server = destination, keepsClient } = flow;
  const podSideIfOn = (host: HostState, ip: string): Side | undefined =>
    isPodOn(host, ip) ? podSide(host, ip) : undefined;
  const lastSide = (host: HostState): Side | undefined => (end ? podSideIfOn(host, server.ip) : externalSide(host));
  const legs: Leg[] = [];
  let packet: PacketAddresses = { source: client, target: destination };
  let isEncapsulated = false;
  for (const [i, host] of pathHosts.entries()) {
    const previous = pathHosts[i - 1];
    const next = pathHosts[i + 1];
    const before = packet;
    const into = previous ? peerSide(host, previous, isEncapsulated) : podSideIfOn(host, client.ip);
    if (host === gate) packet = { ...packet, target: server };
    isEncapsulated =
      next !== undefined && routesPodIp(next, packet.target.ip) && interfaceAddressOf(host, tunnel.link) !== undefined;
    const out = next ? peerSide(host, next, isEncapsulated) : lastSide(host);
    const isForwarded = into !== undefined;
    const isMasked =
      (previous ? host === gate && !keepsClient : !isEncapsulated && out?.links[0]?.name === primaryInterface) ||
      client.ip === server.ip;
    if (out && (!isForwarded || isMasked)) packet = rewriteSource(packet, out.address, isForwarded);
    if (host === stopsAt) return into ? [...legs, { host, in: into, before, after: before }] : legs;
    legs.push({ host, in: into, out, before, after: packet });
  }
  return legs;
}

const reverseAddresses = ({ source, target }: PacketAddresses): PacketAddresses => ({ source: target, target: source });

const encapsulationOf = (
  { tunnel: ends }: Link,
  { source, target }: PacketAddresses,
  isOut: boolean,
): Pick<InterfaceCrossing, 'tunnel'> => {
  if (!ends) return {};
  const [from, to] = isOut ? [ends.own, ends.other] : [ends.other, ends.own];
  const [own, other] = ends.inner;
  // Each flow gets a different tunnel source port, so that NICs can spread the load.
  const port = 32_768 + seededInt(28_232, 'tunnel', ...[source, target].flatMap(({ ip, port: each }) => [ip, each]));
  return {
    tunnel: {
      source: { ip: from, port },
      target: { ip: to, port: tunnel.port },
      hardware: isOut ? [own, other] : [other, own],
    },
  };
};

const incoming = (host: string, links: readonly Link[], packet: PacketAddresses): Step[] =>
  links.map((link) => ({
    host,
    link: link.name,
    direction: link.name.startsWith('veth') ? 'P' : 'In',
    hardware: [link.other, link.own],
    ...packet,
    ...encapsulationOf(link, packet, false),
  }));

const outgoing = (host: string, links: readonly Link[], packet: PacketAddresses): Step[] =>
  [...links].reverse().map((link) => ({
    host,
    link: link.name,
    direction: 'Out',
    hardware: [link.own, link.other],
    ...packet,
    ...encapsulationOf(link, packet, true),
  }));

/** Traffic between two Pods on the same host is bridged, unless the host has to rewrite an address first. */
function bridgedSteps(
  { host: { name: host }, in: from, out: to }: Leg,
  [first, last]: readonly [PacketAddresses, PacketAddresses],
): Step[] | undefined {
  const near = from?.links[0];
  const far = to?.links[0];
  if (!near?.name.startsWith('veth') || !far?.name.startsWith('veth')) return undefined;
  const hardware = [near.other, far.other] as const;
  return [
    { host, link: near.name, direction: 'P', hardware, ...first },
    { host, link: bridge, direction: 'P', hardware, isBridged: true, ...first },
    { host, link: far.name, direction: 'Out', hardware, ...last },
  ];
}

function stepsOf(leg: Leg): { there: Step[]; back: Step[] } {
  const { host, in: from, out: to, before, after } = leg;
  const { name } = host;
  if (!from && !to) {
    const own = { host: name, link: 'lo', direction: 'In', hardware: [zeroMacAddress, zeroMacAddress] } as const;
    const packet = { source: { ...before.source, ip: after.target.ip }, target: after.target };
    return { there: [{ ...own, ...packet }], back: [{ ...own, ...reverseAddresses(packet) }] };
  }
  const isPlain = before.source === after.source;
  return {
    there: (isPlain && before.target === after.target && bridgedSteps(leg, [before, after])) || [
      ...incoming(name, from?.links ?? [], before),
      ...outgoing(name, to?.links ?? [], after),
    ],
    back: (isPlain &&
      bridgedSteps({ ...leg, in: to, out: from }, [reverseAddresses(after), reverseAddresses(before)])) || [
      ...incoming(name, to?.links ?? [], reverseAddresses(after)),
      ...outgoing(name, from?.links ?? [], reverseAddresses(before)),
    ],
  };
}

/** Latencies in microseconds: between two interfaces of a host, and between two hosts. */
const latencies = { link: 4, wire: 280 } as const;

function addTiming(steps: readonly Step[]): InterfaceCrossing[] {
  let after: number = latencies.link;
  let hops = 0;
  return steps.map((step, i) => {
    const before = steps[i - 1];
    if (before) after += before.host === step.host ? latencies.link : latencies.wire;
    if (before && before.direction !== 'Out' && step.direction === 'Out' && !before.isBridged) hops += 1;
    return { ...step, after, hops };
  });
}

/** Computes the path from the client to the server and back. */
export function computePacketPath(hosts: readonly HostState[], exchange: NetworkFlow, client: IpEndpoint): PacketPath {
  const legs = legsOf(hosts, exchange, client);
  const sides = legs.map(stepsOf);
  const there = addTiming(sides.flatMap((each) => each.there));
  const links = new Set(there.map(({ link }) => link));
  const isLocal = links.has('lo');
  const usesFlannel =
    links.size > (links.has(primaryInterface) ? 1 : 0) &&
    hosts.some((host) => interfaceAddressOf(host, tunnel.link) !== undefined);
  const last = legs.at(-1);
  const back = addTiming(sides.reverse().flatMap((each) => each.back));
  return {
    there,
    back,
    length: (there.at(-1)?.after ?? 0) + latencies.link,
    mtu: isLocal ? 65_536 : usesFlannel ? 1450 : 1500,
    last: last?.in?.address ?? client.ip,
  };
}

/** The client IP that the server sees, after any SNAT along the path. */
export const observedClientIp = (hosts: readonly HostState[], exchange: NetworkFlow): string | undefined =>
  legsOf(hosts, exchange, { ip: exchange.client, port: exchange.port ?? 0 }).at(-1)?.after.source.ip;
