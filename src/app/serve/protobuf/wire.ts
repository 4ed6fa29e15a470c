// Reads and writes fields in the protobuf wire format.
import { encodeVarint } from '#lib/formats/varint.ts';

class TruncatedError extends Error {
  override message = 'unexpected EOF';
}

export interface ProtobufField {
  number: number;
  value: bigint | Buffer;
}

function readVarint(bytes: Buffer, at: number): { value: bigint; end: number } {
  let value = 0n;
  for (let i = 0; i < 10; i += 1) {
    const byte = bytes[at + i];
    if (byte === undefined) throw new TruncatedError();
    value |= BigInt(byte & 0x7f) << BigInt(7 * i);
    if (byte < 0x80) return { value, end: at + i + 1 };
  }
  throw new Error('proto: integer overflow');
}

export function* readProtobufFields(bytes: Buffer): Generator<ProtobufField> {
  for (let at = 0; at < bytes.length;) {
    const tag = readVarint(bytes, at);
    const number = Number(tag.value >> 3n);
    const wire = Number(tag.value & 7n);
    if (wire === 0) {
      const { value, end } = readVarint(bytes, tag.end);
      yield { number, value };
      at = end;
      continue;
    }
    const length = wire === 2 ? readVarint(bytes, tag.end) : { value: wire === 1 ? 8n : 4n, end: tag.end };
    if (wire !== 1 && wire !== 2 && wire !== 5) throw new Error(`proto: illegal wireType ${wire}`);
    at = length.end + Number(length.value);
    if (at > bytes.length) throw new TruncatedError();
    yield { number, value: bytes.subarray(length.end, at) };
  }
}

const toVarintBytes = (integer: number): Buffer => Buffer.from(encodeVarint(integer), 'latin1');

const encodeTag = (number: number, wire: 0 | 1 | 2): Buffer => toVarintBytes(number * 8 + wire);

export const encodeIntegerField = (number: number, value: number): Buffer =>
  Buffer.concat([encodeTag(number, 0), toVarintBytes(value)]);

export function encodeDoubleField(number: number, value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeDoubleLE(value);
  return Buffer.concat([encodeTag(number, 1), bytes]);
}

export const encodeBytesField = (number: number, value: Buffer): Buffer =>
  Buffer.concat([encodeTag(number, 2), toVarintBytes(value.length), value]);

/** Parses a type from fields.json: `Pod[]` is a list of `Pod`, and `string{}` is a map with `string` values. */
export function parseProtobufFieldType(text: string): { of: string; many: '[]' | '{}' | undefined } {
  const many = text.slice(-2);
  return many === '[]' || many === '{}' ? { of: text.slice(0, -2), many } : { of: text, many: undefined };
}
