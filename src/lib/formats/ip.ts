// IP addresses and prefixes as integers: parsing, canonical formatting and containment checks.
import { textAfterLast } from '../strings.ts';

export interface IpAddress {
  family: 4 | 6;
  bits: bigint;
}

export interface IpPrefix extends IpAddress {
  length: number;
}

const ipv4Pattern = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/;

export const isIPv4Address = (text: string): boolean => ipv4Pattern.test(text);

/** Whether the text is an address of 127.0.0.0/8 or ::1, also with an interface or in brackets. A name is none. */
export const isLoopbackAddress = (text: string): boolean =>
  text.startsWith('127.') ? isIPv4Address(text.replace(/%\w+$/, '')) : /^(::1|\[::1\])(%\w+)?$/.test(text);

const ipv4Bits = (text: string): bigint | undefined =>
  isIPv4Address(text) ? text.split('.').reduce((bits, part) => bits * 256n + BigInt(part), 0n) : undefined;

function hexGroups(text: string): bigint[] | undefined {
  if (text === '') return [];
  const parts = text.split(':');
  const last = textAfterLast(text, ':');
  let tail: bigint[] = [];
  if (last.includes('.')) {
    const bits = ipv4Bits(last);
    if (bits === undefined) return undefined;
    tail = [bits >> 16n, bits & 0xffffn];
    parts.pop();
  }
  if (!parts.every((part) => /^[0-9a-fA-F]{1,4}$/.test(part))) return undefined;
  return [...parts.map((part) => BigInt(`0x${part}`)), ...tail];
}

function ipv6Bits(text: string): bigint | undefined {
  const halves = text.split('::');
  const [before = '', after = ''] = halves;
  if (halves.length > 2) return undefined;

  const head = hexGroups(before);
  const tail = hexGroups(after);
  if (!head || !tail) return undefined;

  const missing = 8 - head.length - tail.length;
  if (halves.length === 1 ? missing !== 0 : missing < 1) return undefined;

  return [...head, ...Array<bigint>(missing).fill(0n), ...tail].reduce((bits, group) => bits * 65536n + group, 0n);
}

export function parseIpAddress(text: string): IpAddress | undefined {
  const family = text.includes(':') ? 6 : 4;
  const bits = family === 6 ? ipv6Bits(text) : ipv4Bits(text);
  if (bits === undefined) return undefined;
  // An IPv4-mapped address (::ffff:a.b.c.d) counts as IPv4, as in net.ParseIP.
  if (family === 6 && bits >> 32n === 0xffffn) return { family: 4, bits: bits & 0xffffffffn };
  return { family, bits };
}

export function parseIpPrefix(text: string): IpPrefix | undefined {
  const slash = text.indexOf('/');
  if (slash < 0) return undefined;
  const address = parseIpAddress(text.slice(0, slash));
  const length = text.slice(slash + 1);
  if (!address || !/^\d{1,3}$/.test(length) || Number(length) > (address.family === 4 ? 32 : 128)) return undefined;
  return { ...address, length: Number(length) };
}

type Size = Pick<IpPrefix, 'family' | 'length'>;

const hostBits = ({ family, length }: Size): bigint => BigInt((family === 4 ? 32 : 128) - length);

/** Returns the number of addresses in a network. */
export const countAddresses = (size: Size): bigint => 1n << hostBits(size);

/** Returns the prefix with its host bits cleared. */
export const networkOf = (prefix: IpPrefix): IpPrefix => ({
  ...prefix,
  bits: (prefix.bits >> hostBits(prefix)) << hostBits(prefix),
});

export const prefixContains = (prefix: IpPrefix, address: IpAddress): boolean =>
  prefix.family === address.family && prefix.bits >> hostBits(prefix) === address.bits >> hostBits(prefix);

export function isInPrefix(address: IpAddress, text: string): boolean {
  const prefix = parseIpPrefix(text);
  return prefix !== undefined && prefixContains(prefix, address);
}

/**
 * Whether an address such as `10.244.1.5` is in a network such as `10.244.0.0/16`. A network without a prefix length is
 * a single address.
 */
export function inNetwork(ip: string, network: string): boolean {
  const address = parseIpAddress(ip);
  const one = parseIpAddress(network);
  const prefix = one ? { ...one, length: one.family === 4 ? 32 : 128 } : parseIpPrefix(network);
  return address !== undefined && prefix !== undefined && prefixContains(prefix, address);
}

/** Finds the longest run of at least two zero groups, which `::` abbreviates. */
function longestZeros(groups: bigint[]): { start: number; length: number } {
  let best = { start: -1, length: 1 };
  for (let start = 0; start < groups.length; start++) {
    let end = start;
    while (groups[end] === 0n) end++;
    if (end - start > best.length) best = { start, length: end - start };
  }
  return best;
}

export function formatIpAddress({ family, bits }: IpAddress): string {
  if (family === 4) return [24n, 16n, 8n, 0n].map((shift) => (bits >> shift) & 255n).join('.');
  const groups = Array.from({ length: 8 }, (_, i) => (bits >> BigInt(112 - 16 * i)) & 0xffffn);
  const { start, length } = longestZeros(groups);
  const hex = groups.map((group) => group.toString(16));
  return start < 0 ? hex.join(':') : `${hex.slice(0, start).join(':')}::${hex.slice(start + length).join(':')}`;
}

export const formatIpPrefix = (prefix: IpPrefix): string => `${formatIpAddress(prefix)}/${prefix.length}`;

const toNetworkBytes = (bits: bigint | undefined, length: number): Buffer =>
  Buffer.from((bits ?? 0n).toString(16).padStart(2 * length, '0'), 'hex');

/** Returns 4 bytes, which are zero for an invalid address. */
export const encodeIPv4Address = (text: string): Buffer => toNetworkBytes(ipv4Bits(text), 4);

/** Returns 16 bytes, which are zero for an invalid address. */
export const encodeIPv6Address = (text: string): Buffer => toNetworkBytes(ipv6Bits(text), 16);

/** Formats an address of 4 or 16 bytes. */
export const formatIpBytes = (bytes: Buffer): string =>
  formatIpAddress({ family: bytes.length === 4 ? 4 : 6, bits: BigInt(`0x${bytes.toString('hex')}`) });
