// Reads and writes capture files in libpcap's format.
export interface CapturedPacket {
  /** Microseconds since the Unix epoch. */
  at: number;
  bytes: Buffer;
  /** The original length, before truncation to the snapshot length. */
  length: number;
}

/** The link-layer header type. */
export type PcapLinkType = 'ethernet' | 'cooked';

export const linkTypes: Readonly<Record<PcapLinkType, { number: number; name: string; description: string }>> = {
  ethernet: { number: 1, name: 'EN10MB', description: 'Ethernet' },
  cooked: { number: 276, name: 'LINUX_SLL2', description: 'Linux cooked v2' },
};

const magic = 0xa1b2c3d4;
const second = 1_000_000;

function encodeUInt32LE(...values: number[]): Buffer {
  const out = Buffer.alloc(4 * values.length);
  values.forEach((value, i) => out.writeUInt32LE(value >>> 0, 4 * i));
  return out;
}

/** Encodes the file header for pcap version 2.4. */
export const encodePcapHeader = (type: PcapLinkType, longest: number): Buffer =>
  encodeUInt32LE(magic, 0x0004_0002, 0, 0, longest, linkTypes[type].number);

export const encodePcapRecord = ({ at, bytes, length }: CapturedPacket): Buffer =>
  Buffer.concat([encodeUInt32LE(Math.floor(at / second), at % second, bytes.length, length), bytes]);

/** Returns undefined if the file is not a pcap file with a supported link type. */
export function readPcap(file: Buffer): { type: PcapLinkType; longest: number; packets: CapturedPacket[] } | undefined {
  if (file.length < 24 || file.readUInt32LE(0) !== magic) return undefined;
  const number = file.readUInt32LE(20);
  const type = (Object.keys(linkTypes) as PcapLinkType[]).find((each) => linkTypes[each].number === number);
  if (!type) return undefined;
  const packets: CapturedPacket[] = [];
  for (let at = 24; at + 16 <= file.length;) {
    const [seconds = 0, rest = 0, size = 0, length = 0] = [0, 4, 8, 12].map((offset) => file.readUInt32LE(at + offset));
    packets.push({ at: seconds * second + rest, bytes: file.subarray(at + 16, at + 16 + size), length });
    at += 16 + size;
  }
  return { type, longest: file.readUInt32LE(16), packets };
}
