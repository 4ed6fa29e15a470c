// Encodes a packet as an Ethernet frame, with the addresses that it has on a given interface.
import { encodeIPv4Address } from '#lib/formats/ip.ts';
import type { InterfaceCrossing } from '../../../host/index.ts';
import { encodeMacAddress, internetChecksum, pseudoHeader, u8, u16, u32 } from './bytes.ts';
import type { PacketBody, PacketSegment } from './segments.ts';

export const ipProtocolNumbers = { icmp: 1, tcp: 6, udp: 17 } as const;
export const etherTypeIPv4 = 0x0800;

const firstTtl = 64;
const dontFragment = 0x4000;
const checksumOffsets = { tcp: 16, udp: 6, icmp: 2 } as const;

type Ends = Pick<InterfaceCrossing, 'source' | 'target'>;
interface TransportPayload {
  protocol: keyof typeof ipProtocolNumbers;
  bytes: Buffer;
}

function withChecksum({ protocol, bytes }: TransportPayload, before: Buffer): TransportPayload {
  bytes.writeUInt16BE(internetChecksum(before, bytes), checksumOffsets[protocol]);
  return { protocol, bytes };
}

function encodeTransport(body: PacketBody, ends: Ends): TransportPayload {
  const { source, target } = ends;
  if (body.protocol === 'unreachable') {
    // The ICMP error quotes the start of the original packet, which traveled in the opposite direction.
    const about = packet(body.of, { source: target, target: source }, firstTtl, 0);
    return withChecksum(
      { protocol: 'icmp', bytes: Buffer.concat([u8(3, body.code), u16(0), u32(0), about.subarray(0, 548)]) },
      Buffer.alloc(0),
    );
  }
  if (body.protocol === 'icmp')
    return withChecksum(
      { protocol: 'icmp', bytes: Buffer.concat([u8(body.type, body.code), u16(0), body.rest, body.data]) },
      Buffer.alloc(0),
    );
  const { protocol, data } = body;
  const ports = u16(source.port, target.port);
  const bytes =
    protocol === 'udp'
      ? Buffer.concat([ports, u16(8 + data.length, 0), data])
      : Buffer.concat([
          ports,
          u32(body.sequence, body.acknowledged),
          u8((5 + body.options.length / 4) << 4, body.flags),
          u16(body.window, 0, 0),
          body.options,
          data,
        ]);
  return withChecksum(
    { protocol, bytes },
    pseudoHeader(encodeIPv4Address(source.ip), encodeIPv4Address(target.ip), ipProtocolNumbers[protocol], bytes.length),
  );
}

function encodeIpDatagram(
  { protocol, bytes }: TransportPayload,
  { source, target }: Ends,
  ttl: number,
  id: number,
  isWhole: boolean,
): Buffer {
  const head = Buffer.concat([
    u8(0x45, 0),
    u16(20 + bytes.length, id, isWhole ? dontFragment : 0),
    u8(ttl, ipProtocolNumbers[protocol]),
    u16(0),
    encodeIPv4Address(source.ip),
    encodeIPv4Address(target.ip),
  ]);
  head.writeUInt16BE(internetChecksum(head), 10);
  return Buffer.concat([head, bytes]);
}

const packet = (body: PacketBody, ends: Ends, ttl: number, id: number): Buffer =>
  encodeIpDatagram(encodeTransport(body, ends), ends, ttl, id, body.protocol === 'tcp');

const ethernet = ([source, target]: InterfaceCrossing['hardware'], bytes: Buffer): Buffer =>
  Buffer.concat([encodeMacAddress(target), encodeMacAddress(source), u16(etherTypeIPv4), bytes]);

/** Encapsulates a frame in a VXLAN datagram. Flannel uses VNI 1. */
function encapsulateVxlan(frame: Buffer, { source, target }: Ends, id: number): Buffer {
  const inner = Buffer.concat([u32(0x0800_0000, 1 << 8), frame]);
  return encodeIpDatagram(
    { protocol: 'udp', bytes: Buffer.concat([u16(source.port, target.port, 8 + inner.length, 0), inner]) },
    { source, target },
    firstTtl,
    id,
    false,
  );
}

export function encodeEthernetFrame({ body, id }: PacketSegment, passing: InterfaceCrossing): Buffer {
  const { target, hops, hardware, tunnel } = passing;
  const source = body.protocol === 'unreachable' ? { ip: body.from, port: 0 } : passing.source;
  const own =
    body.protocol === 'unreachable'
      ? unreachable(body, passing, source.ip, id)
      : packet(body, { source, target }, firstTtl - hops, id);
  return ethernet(hardware, tunnel ? encapsulateVxlan(ethernet(tunnel.hardware, own), tunnel, id ^ 0x5555) : own);
}

/** Encodes an ICMP unreachable packet. Its sender, `from`, may differ from the original packet's destination. */
const unreachable = (body: PacketBody, { source, target, hops }: InterfaceCrossing, from: string, id: number): Buffer =>
  encodeIpDatagram(
    encodeTransport(body, { source, target }),
    { source: { ip: from, port: 0 }, target },
    firstTtl - hops,
    id,
    false,
  );
