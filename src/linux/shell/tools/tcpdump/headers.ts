// Locates the header of each protocol layer in a frame.
import { readIPv4Address } from './bytes.ts';
import { etherTypeIPv4, ipProtocolNumbers } from './frames.ts';
import type { PcapLinkType } from './pcapFile.ts';

export interface PacketLayers {
  bytes: Buffer;
  /** The type of the payload after the link-layer header. */
  etherType: number;
  /** The byte offset of the network layer. */
  network: number;
  ip?: IpHeader;
}

export interface IpHeader {
  protocol: number;
  source: string;
  target: string;
  /** Byte offsets of the transport layer and of the end of the packet. The end may exceed the captured bytes. */
  transport: number;
  end: number;
  /** Present only for TCP and UDP. */
  ports?: readonly [source: number, target: number];
}

const linkHeaders: Readonly<Record<PcapLinkType, { length: number; type: number }>> = {
  ethernet: { length: 14, type: 12 },
  cooked: { length: 20, type: 0 },
};

export function parseIpHeader(bytes: Buffer, at: number): IpHeader | undefined {
  if (bytes.length < at + 20) return undefined;
  const protocol = bytes.readUInt8(at + 9);
  const transport = at + (bytes.readUInt8(at) & 15) * 4;
  const hasPorts =
    (protocol === ipProtocolNumbers.tcp || protocol === ipProtocolNumbers.udp) && bytes.length >= transport + 4;
  return {
    protocol,
    source: readIPv4Address(bytes, at + 12),
    target: readIPv4Address(bytes, at + 16),
    transport,
    end: at + bytes.readUInt16BE(at + 2),
    ...(hasPorts ? { ports: [bytes.readUInt16BE(transport), bytes.readUInt16BE(transport + 2)] } : {}),
  };
}

export function parsePacketLayers(type: PcapLinkType, bytes: Buffer): PacketLayers {
  const { length: network, type: place } = linkHeaders[type];
  const etherType = bytes.length >= place + 2 ? bytes.readUInt16BE(place) : 0;
  const ip = etherType === etherTypeIPv4 ? parseIpHeader(bytes, network) : undefined;
  return { bytes, etherType, network, ...(ip ? { ip } : {}) };
}
