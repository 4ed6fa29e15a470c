// Packet capture on a host's interfaces, for programs such as tcpdump. Traffic is buffered only while a capture is
// running, until the program reads it.
import { type Instant, seededInt } from '#lib/sim/index.ts';
import type { IpEndpoint, NetworkFlow, PacketLoss } from '#lib/wire/flow.ts';
import { primaryInterface, vethOf } from './links.ts';
import { applyPacketFilters, canDropPackets } from './packetFilter.ts';
import { computePacketPath } from './packetPath.ts';
import type { CapturedExchange, InterfaceCrossing, PacketCapture, PacketPath } from './packetTypes.ts';
import type { HostState } from './state.ts';

const maxBufferSize = 2_000_000;
const idleTimeoutMs = 600_000;
const firstPort = 32_768;

const sizeOf = (exchanges: CapturedExchange | undefined): number => (exchanges ? JSON.stringify(exchanges).length : 0);

/** Whether a capture is running on any of the hosts. */
export const isCapturing = (hosts: readonly HostState[]): boolean =>
  hosts.some(({ captures }) => captures !== undefined);

function appendToCapture(capture: PacketCapture, exchanges: CapturedExchange): void {
  // The previous exchange is counted only now, because its payload was not yet known when it was buffered.
  capture.size += sizeOf(capture.exchanges.at(-1));
  if (capture.size > maxBufferSize) capture.missed += 1;
  else capture.exchanges.push(exchanges);
}

/**
 * Converts an exchange to the view from the Pod's end of the veth pair, where the directions are the reverse of the
 * host's.
 */
const toPodView = (host: HostState, pod: string, { there, back, ...heard }: CapturedExchange): CapturedExchange[] => {
  const own = (crossings: readonly InterfaceCrossing[]): InterfaceCrossing[] =>
    crossings.flatMap((passing) =>
      passing.link === vethOf(host, pod)
        ? [{ ...passing, link: primaryInterface, direction: passing.direction === 'Out' ? 'In' : 'Out' }]
        : [],
    );
  return own(there).length > 0 ? [{ ...heard, there: own(there), back: own(back) }] : [];
};

/** The part of an exchange that is visible on one host's interfaces; empty if it does not pass through the host. */
function trafficOnHost(
  { name }: HostState,
  exchange: NetworkFlow,
  { there, back, ...way }: PacketPath,
): CapturedExchange[] {
  const isHere = ({ host }: { host: string }): boolean => host === name;
  const own = there.filter(isHere);
  const others = back.filter(isHere);
  return own.length > 0 ? [{ flow: exchange, ...way, there: own, back: others }] : [];
}

/**
 * Routes an exchange and assigns the client's ephemeral port. `count` distinguishes exchanges that start at the same
 * instant.
 */
function routeExchange(hosts: readonly HostState[], exchange: NetworkFlow, count: number, counts = false): PacketPath {
  const { client, destination, at } = exchange;
  exchange.port ??= firstPort + seededInt(28_232, 'port', client, destination.ip, destination.port, at, count);
  return applyPacketFilters(
    hosts,
    computePacketPath(hosts, exchange, { ip: client, port: exchange.port }),
    exchange,
    counts,
  );
}

/** Returns where a packet filter drops the exchange, or undefined if none does. */
export const findPacketDrop = (hosts: readonly HostState[], exchange: NetworkFlow): PacketLoss | undefined =>
  canDropPackets(hosts) ? routeExchange(hosts, { ...exchange }, 0).lost : undefined;

/** Returns the whole path of an exchange, and the part of it that the packet filters allow. */
export function findPacketPaths(
  hosts: readonly HostState[],
  exchange: NetworkFlow,
): { whole: PacketPath; filtered: PacketPath } {
  const copy = { ...exchange };
  const filtered = routeExchange(hosts, copy, 0);
  const client = { ip: copy.client, port: copy.port ?? 0 };
  return { whole: filtered.lost ? computePacketPath(hosts, copy, client) : filtered, filtered };
}

/** Returns how a TCP connection between two addresses fails on the way, or undefined if its packets get through. */
export function findConnectionFailure(
  hosts: readonly HostState[],
  client: string,
  server: IpEndpoint,
  at: Instant,
): 'refused' | 'timeout' | undefined {
  const loss = findPacketDrop(hosts, {
    at,
    protocol: 'TCP',
    client,
    destination: server,
    outcome: 'open',
    exchanges: [],
  });
  return loss && (loss === 'refused' ? 'refused' : 'timeout');
}

export function captureExchange(hosts: readonly HostState[], exchange: NetworkFlow): void {
  if (canDropPackets(hosts)) routeExchange(hosts, { ...exchange }, 0, true);
  const captures = hosts.flatMap((host) => host.captures ?? []);
  if (captures.length === 0) return;
  const way = routeExchange(
    hosts,
    exchange,
    captures.reduce((sum, { exchanges: heard }) => sum + heard.length, 0),
  );
  for (const host of hosts) {
    for (const capture of host.captures ?? []) {
      if (exchange.at - capture.seenAt > idleTimeoutMs) endCapture(host, capture.id);
      else
        for (const heard of trafficOnHost(host, exchange, way))
          for (const own of capture.pod === undefined || capture.pod === host.facts.address
            ? [heard]
            : toPodView(host, capture.pod, heard))
            appendToCapture(capture, own);
    }
  }
}

/**
 * Returns the given exchanges as seen on the host's interfaces, for a caller that obtained them without a running
 * capture.
 */
export const traceExchangesOnHost = (
  hosts: readonly HostState[],
  host: HostState,
  exchanges: readonly NetworkFlow[],
): CapturedExchange[] =>
  exchanges.flatMap((exchange, i) => trafficOnHost(host, exchange, routeExchange(hosts, exchange, i)));

/**
 * Returns the traffic on a Pod's interface since its capture started, starting one if needed. The buffer is kept
 * because programs in containers are replayed. A Pod with the host's address sees all the host's interfaces.
 */
export function readPodCapture(host: HostState, pod: string, now: Instant): readonly CapturedExchange[] {
  const known = host.captures?.find((capture) => capture.pod === pod);
  if (known) known.seenAt = now;
  else startCapture(host, now, pod);
  return known?.exchanges ?? [];
}

export function startCapture(host: HostState, now: Instant, pod?: string): number {
  const others = (host.captures ?? []).filter(({ seenAt }) => now - seenAt < idleTimeoutMs);
  const id = Math.max(0, ...others.map((each) => each.id)) + 1;
  host.captures = [
    ...others,
    { id, exchanges: [], size: 0, missed: 0, seenAt: now, ...(pod === undefined ? {} : { pod }) },
  ];
  return id;
}

/** Returns and clears the traffic captured since the last call. */
export function drainCapture(host: HostState, id: number, now: Instant): Pick<PacketCapture, 'exchanges' | 'missed'> {
  const capture = host.captures?.find((each) => each.id === id);
  if (!capture) return { exchanges: [], missed: 0 };
  const { exchanges: heard, missed } = capture;
  if (heard.length > 0 || now - capture.seenAt > idleTimeoutMs / 2)
    Object.assign(capture, { exchanges: [], size: 0, missed: 0, seenAt: now });
  return { exchanges: heard, missed };
}

export function endCapture(host: HostState, id: number): void {
  const others = (host.captures ?? []).filter((each) => each.id !== id);
  if (others.length > 0) host.captures = others;
  else delete host.captures;
}
