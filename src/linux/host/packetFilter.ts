// Evaluates the hosts' iptables rules and kernel settings to determine how far a packet gets along its path.

import { inNetwork } from '#lib/formats/ip.ts';
import type { IpEndpoint, NetworkFlow } from '#lib/wire/flow.ts';
import type { FilterRule, PacketCounter, PacketFilter } from './filterRules.ts';
import { interfaceAddressOf } from './links.ts';
import type { InterfaceCrossing, PacketAddresses, PacketPath } from './packetTypes.ts';
import type { HostState } from './state.ts';

/** A packet as seen by one of the built-in iptables chains. */
interface ChainPacket extends PacketAddresses {
  chain: 'INPUT' | 'FORWARD' | 'OUTPUT';
  in?: string;
  out?: string;
  protocol: string;
  isReply: boolean;
  /** Set if the packet is really sent, so that it counts. */
  size?: number;
}

type Verdict = 'ACCEPT' | 'DROP' | 'REJECT';

export const matchesPort = ({ port }: Pick<IpEndpoint, 'port'>, text: string): boolean =>
  text.split(',').some((part) => {
    const [first = 0, last = first] = part.split(':').map(Number);
    return port >= first && port <= last;
  });

/** A trailing `+` is a wildcard: `cali+` matches every interface whose name starts with `cali`. */
const matchesInterface = (name: string | undefined, wanted: string): boolean =>
  name !== undefined && (wanted.endsWith('+') ? name.startsWith(wanted.slice(0, -1)) : name === wanted);

function matchesRule(rule: FilterRule, packet: ChainPacket): boolean {
  const tests: readonly [wanted: string | undefined, test: (wanted: string) => boolean][] = [
    [rule.source, (wanted) => inNetwork(packet.source.ip, wanted)],
    [rule.destination, (wanted) => inNetwork(packet.target.ip, wanted)],
    [rule.in, (wanted) => matchesInterface(packet.in, wanted)],
    [rule.out, (wanted) => matchesInterface(packet.out, wanted)],
    [rule.protocol, (wanted) => wanted === 'all' || wanted === packet.protocol],
    [rule.port, (wanted) => matchesPort(packet.target, wanted)],
    [rule.sourcePort, (wanted) => matchesPort(packet.source, wanted)],
    [rule.states, (wanted) => wanted.split(',').includes(packet.isReply ? 'ESTABLISHED' : 'NEW')],
  ];
  return tests.every(
    ([wanted, test]) => wanted === undefined || (wanted.startsWith('! ') ? !test(wanted.slice(2)) : test(wanted)),
  );
}

const plus = ({ packets, bytes }: PacketCounter = { packets: 0, bytes: 0 }, size: number): PacketCounter => ({
  packets: packets + 1,
  bytes: bytes + size,
});

/** Returns the verdict of a chain's rules, or undefined if no rule decides the packet. */
function evaluateChain(
  filter: PacketFilter,
  rules: readonly FilterRule[],
  chain: string,
  packet: ChainPacket,
  depth = 0,
): Verdict | 'RETURN' | undefined {
  for (const rule of rules) {
    if (rule.chain !== chain || !matchesRule(rule, packet)) continue;
    if (packet.size) rule.counter = plus(rule.counter, packet.size);
    const { target = '' } = rule;
    if (target === 'ACCEPT' || target === 'DROP' || target === 'REJECT' || target === 'RETURN') return target;
    const verdict =
      depth < 16 && filter.chains.includes(target)
        ? evaluateChain(filter, [...filter.first, ...filter.last], target, packet, depth + 1)
        : undefined;
    if (verdict && verdict !== 'RETURN') return verdict;
  }
  return undefined;
}

/** kube-proxy's rules sit between the user's `first` and `last` rules, and accept forwarded replies. */
function evaluateFilter(filter: PacketFilter, packet: ChainPacket): Verdict {
  const early = evaluateChain(filter, filter.first, packet.chain, packet);
  if (early && early !== 'RETURN') return early;
  if (!early && packet.chain === 'FORWARD' && packet.isReply) return 'ACCEPT';
  const late = early ? undefined : evaluateChain(filter, filter.last, packet.chain, packet);
  if (late && late !== 'RETURN') return late;
  if (packet.size)
    filter.counters = { ...filter.counters, [packet.chain]: plus(filter.counters?.[packet.chain], packet.size) };
  return filter.policies[packet.chain] ?? 'ACCEPT';
}

/** iptables attributes traffic on a bridge port to the bridge itself. */
const filterInterfaceOf = ({ link }: InterfaceCrossing): string => (link.startsWith('veth') ? 'cni0' : link);

/** The UDP packet that encapsulates the traffic of a crossing, if the crossing uses a tunnel. */
const tunnelPacketOf = (
  { tunnel }: InterfaceCrossing,
  hook: Pick<ChainPacket, 'chain' | 'in' | 'out'>,
): ChainPacket | undefined => tunnel && { ...hook, protocol: 'udp', isReply: false, ...tunnel };

/**
 * The packet that a host's filter sees between two consecutive interface crossings: the packet itself or its tunnel
 * encapsulation.
 */
function chainPacketBetween(
  before: InterfaceCrossing | undefined,
  after: InterfaceCrossing | undefined,
  protocol: string,
  isReply: boolean,
): ChainPacket | undefined {
  const isHere = before && after;
  const incoming = before?.direction !== 'Out' ? before : undefined;
  const outgoing = after?.direction === 'Out' ? after : undefined;
  if (isHere && incoming && !outgoing)
    return tunnelPacketOf(incoming, { chain: 'INPUT', in: filterInterfaceOf(incoming) });
  if (isHere && !incoming && outgoing)
    return tunnelPacketOf(outgoing, { chain: 'OUTPUT', out: filterInterfaceOf(outgoing) });
  if (isHere && incoming && outgoing)
    return {
      chain: 'FORWARD',
      in: filterInterfaceOf(incoming),
      out: filterInterfaceOf(outgoing),
      protocol,
      isReply,
      source: incoming.source,
      target: outgoing.target,
    };

  if (incoming)
    return {
      chain: 'INPUT',
      in: filterInterfaceOf(incoming),
      protocol,
      isReply,
      source: incoming.source,
      target: incoming.target,
    };

  return (
    outgoing && {
      chain: 'OUTPUT',
      out: filterInterfaceOf(outgoing),
      protocol,
      isReply,
      source: outgoing.source,
      target: outgoing.target,
    }
  );
}

/** The size of a typical first packet: a SYN, a DNS query or an echo request. A tunnel adds its own headers. */
const sizeOf = (protocol: string, seen: ChainPacket): number =>
  (protocol === 'tcp' ? 60 : 84) + (seen.protocol === protocol ? 0 : 50);

const isForwardingOff = ({ kernel }: HostState): boolean => kernel?.parameters['net.ipv4.ip_forward'] === '0';

/** Whether bridged packets skip iptables. The parameter exists only while br_netfilter is loaded. */
const isBridgeFilterOff = ({ kernel }: HostState): boolean =>
  kernel !== undefined && kernel.parameters['net.bridge.bridge-nf-call-iptables'] !== '1';

/** Returns the verdict of the kernel's settings on a forwarded packet, or undefined if iptables decides. */
function forwardingVerdict(host: HostState, before: InterfaceCrossing, after: InterfaceCrossing): Verdict | undefined {
  if (!before.isBridged || interfaceAddressOf(host, before.link) === undefined)
    return isForwardingOff(host) ? 'DROP' : undefined;
  if (!isBridgeFilterOff(host)) return undefined;
  // A reply that skips iptables does not get the Service's address back, so the client discards it.
  return before.source.ip === after.source.ip ? 'ACCEPT' : 'DROP';
}

/** Returns how many crossings the packet completes, and the verdict that stops it. */
function traverseFilters(
  hosts: readonly HostState[],
  crossings: readonly InterfaceCrossing[],
  protocol: string,
  isReply: boolean,
  counts: boolean,
): { count: number; verdict: Verdict } {
  for (let count = 0; count <= crossings.length; count += 1) {
    const before = crossings[count - 1];
    const after = crossings[count];
    const here = (after ?? before)?.host;
    const host = hosts.find(({ name }) => name === here);
    const seen = chainPacketBetween(before?.host === here ? before : undefined, after, protocol, isReply);
    if (!host || !seen) continue;
    const filter = host.kernel?.filter;
    const verdict =
      (seen.chain === 'FORWARD' && before && after ? forwardingVerdict(host, before, after) : undefined) ??
      (filter ? evaluateFilter(filter, counts ? { ...seen, size: sizeOf(protocol, seen) } : seen) : 'ACCEPT');
    if (verdict !== 'ACCEPT') return { count, verdict };
  }
  return { count: crossings.length, verdict: 'ACCEPT' };
}

/** Whether any host has iptables rules, or runs Pods with kernel settings that break their traffic. */
export const canDropPackets = (hosts: readonly HostState[]): boolean =>
  hosts.some(
    (host) =>
      host.kernel?.filter !== undefined ||
      ((isForwardingOff(host) || isBridgeFilterOff(host)) && Object.keys(host.pods).length > 0),
  );

/** The way as far as packets get on it. With `counts`, the rules that they match count them. */
export function applyPacketFilters(
  hosts: readonly HostState[],
  path: PacketPath,
  exchange: Pick<NetworkFlow, 'protocol'>,
  counts = false,
): PacketPath {
  if (!canDropPackets(hosts)) return path;
  const protocol = exchange.protocol.toLowerCase();
  const there = traverseFilters(hosts, path.there, protocol, false, counts);
  if (there.verdict !== 'ACCEPT')
    return {
      ...path,
      there: path.there.slice(0, there.count),
      back: [],
      lost: there.verdict === 'REJECT' ? 'refused' : 'there',
    };
  const back = traverseFilters(hosts, path.back, protocol, true, counts);
  return back.verdict === 'ACCEPT' ? path : { ...path, back: path.back.slice(0, back.count), lost: 'back' };
}
