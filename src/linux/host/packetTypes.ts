// Types for a packet's path across host interfaces, and for packet captures.
import type { Instant } from '#lib/sim/index.ts';
import type { IpEndpoint, NetworkFlow, PacketLoss } from '#lib/wire/flow.ts';

export interface PacketAddresses {
  source: IpEndpoint;
  target: IpEndpoint;
}

/** A packet crossing one interface of a host. */
export interface InterfaceCrossing extends PacketAddresses {
  host: string;
  link: string;
  /** `P`: the packet is addressed to another device behind the host's bridge. */
  direction: 'In' | 'Out' | 'P';
  /** The source and destination MAC addresses. */
  hardware: readonly [source: string, target: string];
  /**
   * Set if the packet is encapsulated, as flannel does between hosts: the tunnel's endpoints and the MAC addresses of
   * its devices.
   */
  tunnel?: PacketAddresses & Pick<InterfaceCrossing, 'hardware'>;
  /** The packet only crosses the bridge, so it is visible only to a capture on this specific interface. */
  isBridged?: true;
  /** Microseconds since the packet was sent. */
  after: number;
  /** The number of hosts that have forwarded the packet so far. */
  hops: number;
}

export interface PacketPath {
  /** Set if a packet filter drops or rejects the traffic. */
  lost?: PacketLoss;
  there: InterfaceCrossing[];
  back: InterfaceCrossing[];
  /** The one-way latency, in microseconds. */
  length: number;
  /** The path MTU. */
  mtu: number;
  /** The address that reports an unreachable destination to the client. */
  last: string;
}

/** A network exchange, with the interfaces that it crosses on this host. */
export interface CapturedExchange extends PacketPath {
  flow: NetworkFlow;
}

export interface PacketCapture {
  id: number;
  /** The IP of the Pod, if the capture runs inside a Pod. */
  pod?: string;
  exchanges: CapturedExchange[];
  /** The approximate size of the buffered traffic, in characters. */
  size: number;
  /** The number of exchanges dropped because the buffer was full. */
  missed: number;
  /** When the capturing program last polled. Used to expire captures whose program was killed. */
  seenAt: Instant;
}
