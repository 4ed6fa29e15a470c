// The dns64 plugin: synthesizes AAAA records from A records for names that have none. IPv4 clients require
// `allow_ipv4`.
import { encodeIPv6Address, formatIpBytes } from '#lib/formats/ip.ts';
import type { ResourceRecord } from '#lib/wire/dns.ts';
import type { CoreDnsPluginSetup } from '../plugin.ts';
import type { CorefileTokenReader } from '../tokens.ts';

interface Prefix {
  bytes: Buffer;
  length: number;
}

function parsePrefix(reader: CorefileTokenReader, text: string): Prefix {
  const [, address = '', bits = ''] = /^([\da-f:.]+)\/(\d+)$/i.exec(text) ?? [];
  if (address === '') throw new Error(`invalid CIDR address: ${text}`);
  if (!address.includes(':')) throw reader.error(`invalid netmask 32 IPv6 address: ${JSON.stringify(text)}`);
  const length = Number(bits) / 8;
  if (!Number.isInteger(length) || length < 4 || length > 12)
    throw reader.error(`invalid prefix length ${JSON.stringify(text)}`);
  return { bytes: encodeIPv6Address(address), length };
}

/** Embeds an IPv4 address in the prefix. Byte 8 is zero for every prefix length (RFC 6052). */
function embedIpv4Address({ bytes, length }: Prefix, address: string): string {
  const out = Buffer.alloc(16);
  bytes.copy(out, 0, 0, length);
  let at = length;
  for (const part of address.split('.').map(Number)) {
    if (at === 8) at += 1;
    out[at] = part;
    at += 1;
  }
  return formatIpBytes(out);
}

/** The TTL cap used when the negative AAAA response has no SOA record. */
const defaultTtl = 600;

export const dns64: CoreDnsPluginSetup = (reader) => {
  let prefix: Prefix = { bytes: encodeIPv6Address('64:ff9b::'), length: 12 };
  let translatesAll = false;
  let takesIpv4 = false;
  while (reader.next()) {
    const [own, more] = reader.rest();
    if (more !== undefined) throw reader.argumentError();
    if (own !== undefined) prefix = parsePrefix(reader, own);
    while (reader.nextProperty()) {
      const property = reader.word;
      if (property === 'prefix') {
        if (!reader.nextArgument()) throw reader.argumentError();
        prefix = parsePrefix(reader, reader.word);
      } else if (property === 'translate_all') translatesAll = true;
      else if (property === 'allow_ipv4') takesIpv4 = true;
      else throw reader.error(`unknown property '${property}'`);
    }
  }
  return {
    answer(request, next) {
      const reply = next(request);
      if (request.type !== 'AAAA' || !(takesIpv4 || request.client.includes(':')) || reply.status === 'NXDOMAIN')
        return reply;
      if (!translatesAll && reply.answers.some(({ type }) => type === 'AAAA')) return reply;
      const { answers, authority = [], additional = [] } = request.resolve(request.name, 'A');
      const maxTtl = reply.authority?.find(({ type }) => type === 'SOA')?.ttl ?? defaultTtl;
      const synthesize = (record: ResourceRecord): ResourceRecord =>
        record.type === 'A'
          ? { ...record, type: 'AAAA', ttl: Math.min(record.ttl, maxTtl), data: embedIpv4Address(prefix, record.data) }
          : record;
      return { status: 'NOERROR', answers: answers.map(synthesize), authority, additional };
    },
  };
};
