// Encodes objects in the protobuf format that the API server stores in etcd: a magic number, the object's kind, and its
// numbered fields. Like Go, it writes every non-nullable field even if it is empty. The result is a binary string with
// one character per byte.
import { encodeVarint } from '#lib/formats/varint.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import messages from './facts/protobuf.json' with { type: 'json' };
import { withTypeChanges } from './typeChanges.ts';

const recorded = messages as unknown as Record<string, string>;

const definitionOf = (message: string): string | undefined =>
  withTypeChanges(
    recorded[message],
    `io.k8s.${message.startsWith('meta.') ? 'apimachinery.pkg.apis' : 'api'}.${message}`,
    'protobuf',
  );

interface Field {
  number: number;
  /** Undefined for an embedded Go struct, whose fields are inlined in JSON. */
  name: string | undefined;
  type: string;
  isList: boolean;
  isMap: boolean;
  isPointer: boolean;
  /** Added to a recorded message by a later release, so an object that an earlier release wrote does not have it. */
  isAdded: boolean;
}

const fieldCache = new Map<string, Field[]>();

function parseFieldDefinition(text: string, message: string): Field {
  const [number = '', name, type = ''] = text.split(' ');
  const [, sign = '', bare = ''] = /^(map:|\*|\[\](?!byte))?(.*)$/.exec(type) ?? [];
  return {
    number: Number(number),
    name: name === '^' ? undefined : name,
    type: bare,
    isList: sign === '[]',
    isMap: sign === 'map:',
    isPointer: sign === '*',
    isAdded: recorded[message]?.includes(text) === false,
  };
}

function fieldsOf(message: string): Field[] {
  const fields =
    fieldCache.get(message) ??
    definitionOf(message)
      ?.split(', ')
      .map((text) => parseFieldDefinition(text, message)) ??
    [];
  fieldCache.set(message, fields);
  return fields;
}

/** Whether a field of a message is a pointer in Go. Returns undefined for unknown messages. */
export function mayBeNil(message: string, name: string): boolean | undefined {
  if (fieldsOf(message).length === 0) return undefined;
  return fieldsOf(message).some((field) =>
    field.name === undefined ? mayBeNil(field.type, name) : field.name === name && field.isPointer,
  );
}

export const encodeVarintField = (number: number, value: number): string =>
  encodeVarint(number * 8) + encodeVarint(value);
export const encodeBytesField = (number: number, value: string): string =>
  encodeVarint(number * 8 + 2) + encodeVarint(value.length) + value;
const utf8 = (text: string): string => (/^[ -~]*$/.test(text) ? text : Buffer.from(text).toString('latin1'));
const json = (value: Json): string => utf8(JSON.stringify(value));

function encodeTimestamp(text: string | undefined): string {
  if (!text) return '';
  const millis = Date.parse(text);
  const fraction = /\.(\d+)/.exec(text)?.[1] ?? '';
  return (
    encodeVarintField(1, Math.floor(millis / 1000)) + encodeVarintField(2, Number(fraction.padEnd(9, '0').slice(0, 9)))
  );
}

/** Encoders for types whose protobuf form does not follow their JSON structure. */
const customEncoders: Record<string, (value: Json) => string> = {
  string: (value: string | undefined) => utf8(value ?? ''),
  '[]byte': (value: string) => Buffer.from(value, 'base64').toString('latin1'),
  '[]string': (values: string[]) => values.map((value) => encodeBytesField(1, utf8(value))).join(''),
  Time: encodeTimestamp,
  MicroTime: encodeTimestamp,
  Duration: (value: number | undefined) => encodeVarintField(1, value ?? 0),
  Quantity: (value: string | number | undefined) => encodeBytesField(1, String(value ?? '0')),
  IntOrString: (value: string | number | undefined) =>
    typeof value === 'string'
      ? encodeVarintField(1, 1) + encodeVarintField(2, 0) + encodeBytesField(3, utf8(value))
      : encodeVarintField(1, 0) + encodeVarintField(2, value ?? 0) + encodeBytesField(3, ''),
  RawExtension: (value: Json) => (value === undefined ? '' : encodeBytesField(1, json(value))),
  FieldsV1: (value: Json) => encodeBytesField(1, json(value)),
};

const isNumber = (type: string): boolean => type === 'int32' || type === 'int64' || type === 'bool';

function encodeValue(number: number, type: string, value: Json): string {
  if (isNumber(type)) return encodeVarintField(number, Number(value ?? 0));
  return encodeBytesField(number, customEncoders[type]?.(value) ?? message(type, value ?? {}));
}

function field({ number, name, type, isList, isMap, isPointer, isAdded }: Field, object: Json): string {
  if (name === undefined) return encodeValue(number, type, object);
  const value: Json = object[name] ?? undefined;
  if (value === undefined && (isList || isMap || isPointer || isAdded || type === '[]byte')) return '';
  if (isList) return value.map((item: Json) => encodeValue(number, type, item)).join('');
  if (!isMap) return encodeValue(number, type, value);
  const keys = Object.keys(value).sort(byCodePoint);
  return keys
    .map((key) => encodeBytesField(number, encodeBytesField(1, utf8(key)) + encodeValue(2, type, value[key])))
    .join('');
}

function message(type: string, object: Json): string {
  let bytes = '';
  for (const each of fieldsOf(type)) bytes += field(each, object);
  return bytes;
}

/** Encodes the object as the API server stores it. Returns undefined for kinds that are stored as JSON. */
export function encodeStorageProtobuf(object: Json): string | undefined {
  const { apiVersion = '', kind = '' } = object ?? {};
  const [version = '', group = 'core'] = apiVersion.split('/').reverse();
  const type = `${group.split('.')[0]}.${version}.${kind}`;
  if (!definitionOf(type) || (group.includes('.') && !group.endsWith('.k8s.io'))) return undefined;
  return `k8s\0${encodeBytesField(1, encodeBytesField(1, apiVersion) + encodeBytesField(2, kind))}${encodeBytesField(2, message(type, object))}${encodeBytesField(3, '')}${encodeBytesField(4, '')}`;
}
