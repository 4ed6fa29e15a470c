// Encodes and decodes packet fields in network byte order (big-endian).

export const u8 = (...values: number[]): Buffer => Buffer.from(values);

export function u16(...values: number[]): Buffer {
  const out = Buffer.alloc(2 * values.length);
  values.forEach((value, i) => out.writeUInt16BE(value & 0xffff, 2 * i));
  return out;
}

export function u32(...values: number[]): Buffer {
  const out = Buffer.alloc(4 * values.length);
  values.forEach((value, i) => out.writeUInt32BE(value >>> 0, 4 * i));
  return out;
}

export const readIPv4Address = (bytes: Buffer, at: number): string => bytes.subarray(at, at + 4).join('.');

export const encodeMacAddress = (address: string): Buffer => Buffer.from(address.replaceAll(':', ''), 'hex');

export const readMacAddress = (bytes: Buffer, at: number): string =>
  (bytes.toString('hex', at, at + 6).match(/../g) ?? []).join(':');

/** The Internet checksum: the ones' complement of the sum of all 16-bit words. */
export function internetChecksum(...parts: readonly Buffer[]): number {
  const bytes = Buffer.concat(parts);
  let sum = bytes.length % 2 === 1 ? bytes.readUInt8(bytes.length - 1) << 8 : 0;
  for (let i = 0; i + 1 < bytes.length; i += 2) sum += bytes.readUInt16BE(i);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}

/** The pseudo-header that TCP and UDP include in their checksums. */
export const pseudoHeader = (source: Buffer, target: Buffer, protocol: number, length: number): Buffer =>
  Buffer.concat([source, target, u8(0, protocol), u16(length)]);
