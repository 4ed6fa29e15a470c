// Encodes DNS queries and responses in wire format.
import { encodeIPv4Address, encodeIPv6Address } from '#lib/formats/ip.ts';
import { type DnsMessage, dnsResponseCodes, type ResourceRecord } from '#lib/wire/dns.ts';
import { u8, u16, u32 } from './bytes.ts';

export const dnsRecordTypes: Readonly<Record<string, number>> = {
  A: 1,
  NS: 2,
  CNAME: 5,
  SOA: 6,
  PTR: 12,
  HINFO: 13,
  MX: 15,
  TXT: 16,
  AAAA: 28,
  SRV: 33,
  ANY: 255,
};

const classIN = 1;
export const optRecordType = 41;
const flags = { answer: 0x8000, authoritative: 0x0400, wantsMore: 0x0100, recursive: 0x0080 } as const;

const encodeName = (name: string): Buffer =>
  Buffer.concat([
    ...name
      .split('.')
      .filter((label) => label !== '')
      .flatMap((label) => [u8(label.length), Buffer.from(label)]),
    u8(0),
  ]);

function encodeRecordData({ type, data }: ResourceRecord): Buffer {
  const words = data.split(' ');
  const name = (at: number): Buffer => encodeName(words.at(at) ?? '');
  switch (type) {
    case 'A':
      return encodeIPv4Address(data);
    case 'AAAA':
      return encodeIPv6Address(data);
    case 'SOA':
      return Buffer.concat([name(0), name(1), u32(...words.slice(2, 7).map(Number))]);
    case 'SRV':
      return Buffer.concat([u16(...words.slice(0, 3).map(Number)), name(-1)]);
    case 'MX':
      return Buffer.concat([u16(Number(words[0])), name(-1)]);
    case 'TXT':
      return Buffer.concat(
        [...data.matchAll(/"((?:[^"\\]|\\.)*)"/g)].flatMap(([, text = '']) => [u8(text.length), Buffer.from(text)]),
      );
    default:
      return encodeName(data);
  }
}

function encodeRecord(record: ResourceRecord): Buffer {
  const data = encodeRecordData(record);
  return Buffer.concat([
    encodeName(record.name),
    u16(dnsRecordTypes[record.type] ?? 0, classIN),
    u32(record.ttl),
    u16(data.length),
    data,
  ]);
}

export interface DnsWireQuestion {
  id: number;
  name: string;
  type: string;
  /** The maximum response size, if the client advertises one with EDNS. */
  size?: number | undefined;
}

const encodeQuestion = ({ name, type }: DnsWireQuestion): Buffer =>
  Buffer.concat([encodeName(name), u16(dnsRecordTypes[type] ?? 0, classIN)]);

/** Encodes the EDNS OPT record, with a cookie that the server echoes. */
function encodeOptRecord({ id, size }: DnsWireQuestion): Buffer {
  const cookie = Buffer.concat([u16(10, 8), u32(id * 65_537, id * 40_503)]);
  return size === undefined
    ? Buffer.alloc(0)
    : Buffer.concat([u8(0), u16(optRecordType, size), u32(0), u16(cookie.length), cookie]);
}

export const encodeDnsQuery = (question: DnsWireQuestion): Buffer =>
  Buffer.concat([
    u16(question.id, flags.wantsMore, 1, 0, 0, Number(question.size !== undefined)),
    encodeQuestion(question),
    encodeOptRecord(question),
  ]);

export function encodeDnsResponse(
  question: DnsWireQuestion,
  { status, authoritative, recursive, answers, authority = [], additional = [] }: DnsMessage,
): Buffer {
  const headerFlags =
    flags.answer |
    flags.wantsMore |
    (authoritative ? flags.authoritative : 0) |
    (recursive ? flags.recursive : 0) |
    dnsResponseCodes.indexOf(status);
  return Buffer.concat([
    u16(
      question.id,
      headerFlags,
      1,
      answers.length,
      authority.length,
      additional.length + Number(question.size !== undefined),
    ),
    encodeQuestion(question),
    ...[...answers, ...authority, ...additional].map(encodeRecord),
    encodeOptRecord(question),
  ]);
}
