// Formatting shared by the printers of the etcd tools: byte strings, 64-bit IDs, sizes and Go-style JSON.
import { goQuote } from '#lib/go/goFormat.ts';
import type { EtcdId, EtcdKeyValue, EtcdResponseHeader } from '#lib/wire/etcd.ts';
import { fromBytes } from '#linux/shell/index.ts';

/** Decodes a byte string (one character per byte) for output to a file or terminal. */
export const fromByteString = (bytes: string): string => fromBytes(Buffer.from(bytes, 'latin1'));

/** Escapes every byte in hex, such as `\x6b`. */
const escapeAsHex = (bytes: string): string =>
  Array.from(bytes, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`).join('');

export const idToDecimal = (id: EtcdId | undefined): string => (id === undefined ? '0' : BigInt(`0x${id}`).toString());

const units = ['B', 'kB', 'MB', 'GB', 'TB'];

/** Formats a size in powers of 1000, with one decimal place below ten, like go-humanize. */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.floor(Math.log(bytes) / Math.log(1000));
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : value.toFixed(0)} ${units[power]}`;
}

export interface EtcdOutputOptions {
  /** One of simple, fields, json or table. */
  format: string;
  isHex: boolean;
  clientVersion: string;
  isValueOnly?: boolean;
}

export const kvLines = (
  { key, value }: Pick<EtcdKeyValue, 'key' | 'value'>,
  { isHex, isValueOnly }: EtcdOutputOptions,
): string => {
  const displayed = isHex ? escapeAsHex : fromByteString;
  return `${isValueOnly ? '' : `${displayed(key)}\n`}${displayed(value)}\n`;
};

/** Formats one line of the `fields` output, such as `"Key" : "a"`. */
export const field = (name: string, value: string | number | boolean | undefined): string =>
  `"${name}" : ${value ?? ''}\n`;
export const quotedField = (name: string, text: string): string => field(name, goQuote(text));

export const idField = (name: string, id: EtcdId | undefined, isHex: boolean): string =>
  field(name, isHex ? id : idToDecimal(id));

export const headerFields = (
  { cluster_id: cluster, member_id: member, revision, raft_term: term }: EtcdResponseHeader,
  isHex: boolean,
): string =>
  `${idField('ClusterID', cluster, isHex)}${idField('MemberID', member, isHex)}${revision ? field('Revision', revision) : ''}${field('RaftTerm', term)}`;

export const kvFields = (prefix: string, kv: Partial<EtcdKeyValue> & { key: string }, isHex: boolean): string =>
  [
    quotedField(`${prefix}Key`, fromByteString(kv.key)),
    field(`${prefix}CreateRevision`, kv.create_revision ?? 0),
    field(`${prefix}ModRevision`, kv.mod_revision ?? 0),
    field(`${prefix}Version`, kv.version ?? 0),
    quotedField(`${prefix}Value`, fromByteString(kv.value ?? '')),
    field(`${prefix}Lease`, isHex ? (kv.lease ?? '').padStart(16, '0') : idToDecimal(kv.lease)),
  ].join('');

const ids = new Set(['cluster_id', 'member_id', 'ID', 'id', 'memberID', 'leader', 'lease']);
const bytes = new Set(['key', 'value', 'range_end']);

/**
 * Serializes like Go does for protobuf messages: empty fields are omitted, bytes are base64-encoded, and 64-bit IDs
 * keep full precision.
 */
export function toProtoJson(value: unknown, name = ''): string {
  if (typeof value === 'string')
    return ids.has(name)
      ? idToDecimal(value)
      : JSON.stringify(bytes.has(name) ? Buffer.from(value, 'latin1').toString('base64') : value).replace(
          /[<>&]/g,
          (char) => `\\u00${char.charCodeAt(0).toString(16)}`,
        );
  if (Array.isArray(value))
    return `[${value.map((item) => toProtoJson(item, name === 'keys' ? 'key' : '')).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  return `{${Object.entries(value)
    .filter(([, each]) => each !== undefined && each !== '')
    .map(([key, each]) => `${JSON.stringify(key)}:${toProtoJson(each, key)}`)
    .join(',')}}`;
}

export const formatJsonLine = (value: unknown): string => `${toProtoJson(value)}\n`;
