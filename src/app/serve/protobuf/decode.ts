// Decodes Kubernetes protobuf objects, which kubectl sends when it creates resources, to their JSON form. fields.json
// lists the number, name and type of every field, from the generated.proto files of k8s.io/api and k8s.io/apimachinery
// v0.36. A type ending in `[]` is a list, one ending in `{}` is a map, and the name `*` marks a message whose fields
// are inlined in the enclosing object.

import { formatMicroTime, formatTime } from '#kubernetes/apimachinery/object.ts';
import { getSchemaByName } from '#kubernetes/apis/schema.ts';
import type { Json } from '#lib/json.ts';
import fields from './fields.json' with { type: 'json' };
import { type ProtobufField, parseProtobufFieldType, readProtobufFields } from './wire.ts';

type Fields = Readonly<Record<string, string>>;
const types: Readonly<Record<string, Fields>> = fields;

/** The prefix of every object: `k8s` and a zero byte. */
const magic = Buffer.from([0x6b, 0x38, 0x73, 0x00]);

const asBytes = (value: ProtobufField['value']): Buffer => {
  if (typeof value === 'bigint') throw new Error('proto: wrong wireType = 0');
  return value;
};

const asInteger = (value: ProtobufField['value']): number => {
  if (typeof value !== 'bigint') throw new Error('proto: wrong wireType = 2');
  return Number(BigInt.asIntN(64, value));
};

const scalars: Readonly<Record<string, (value: ProtobufField['value']) => Json>> = {
  string: (value) => asBytes(value).toString('utf8'),
  bytes: (value) => asBytes(value).toString('base64'),
  bool: (value) => asInteger(value) !== 0,
  int32: asInteger,
  int64: asInteger,
  double: (value) => asBytes(value).readDoubleLE(),
};

const fieldsByNumber = (bytes: Buffer): Record<number, ProtobufField['value']> =>
  Object.fromEntries([...readProtobufFields(bytes)].map(({ number, value }) => [number, value]));

function decodeTimestamp(bytes: Buffer): number | undefined {
  if (bytes.length === 0) return undefined;
  const { 1: seconds = 0n, 2: nanos = 0n } = fieldsByNumber(bytes) as Record<number, bigint>;
  return Number(BigInt.asIntN(64, seconds)) * 1000 + Math.floor(Number(nanos) / 1e6);
}

/**
 * Decodes a message that wraps raw JSON. Like the other types in `special`, its JSON form does not mirror its fields.
 */
const rawJson = (bytes: Buffer): Json => {
  const { 1: raw } = fieldsByNumber(bytes);
  return raw === undefined ? null : JSON.parse(asBytes(raw).toString('utf8'));
};

const decodeStringList = (bytes: Buffer): Json =>
  [...readProtobufFields(bytes)].map(({ value }) => asBytes(value).toString('utf8'));
const apimachinery = 'io.k8s.apimachinery.pkg';

const special: Readonly<Record<string, (bytes: Buffer) => Json>> = {
  [`${apimachinery}.apis.meta.v1.Time`]: (bytes) => {
    const at = decodeTimestamp(bytes);
    return at === undefined ? null : formatTime(at);
  },
  [`${apimachinery}.apis.meta.v1.MicroTime`]: (bytes) => {
    const at = decodeTimestamp(bytes);
    return at === undefined ? null : formatMicroTime(at);
  },
  [`${apimachinery}.api.resource.Quantity`]: (bytes) => {
    const { 1: text } = fieldsByNumber(bytes);
    return text === undefined ? '0' : asBytes(text).toString('utf8');
  },
  [`${apimachinery}.util.intstr.IntOrString`]: (bytes) => {
    const { 1: type = 0n, 2: number = 0n, 3: text } = fieldsByNumber(bytes);
    return type === 0n ? asInteger(number) : text === undefined ? '' : asBytes(text).toString('utf8');
  },
  [`${apimachinery}.apis.meta.v1.FieldsV1`]: rawJson,
  [`${apimachinery}.runtime.RawExtension`]: rawJson,
  [`${apimachinery}.apis.meta.v1.Verbs`]: decodeStringList,
  'io.k8s.api.authentication.v1.ExtraValue': decodeStringList,
  'io.k8s.api.authorization.v1.ExtraValue': decodeStringList,
  'io.k8s.api.certificates.v1.ExtraValue': decodeStringList,
};

const decodeValue = (type: string, value: ProtobufField['value']): Json => {
  const scalar = scalars[type];
  if (scalar) return scalar(value);
  return special[type]?.(asBytes(value)) ?? (special[type] ? null : decodeMessage(type, asBytes(value)));
};

function decodeMapEntry(type: string, bytes: Buffer): [string, Json] {
  const { 1: key, 2: value } = fieldsByNumber(bytes);
  return [
    key === undefined ? '' : asBytes(key).toString('utf8'),
    decodeValue(type, value ?? (['bool', 'int32', 'int64'].includes(type) ? 0n : Buffer.alloc(0))),
  ];
}

/**
 * An empty string counts as unset if the field has a default, because this encoding cannot otherwise omit a nonpointer
 * field.
 */
const isUnset = (type: string, name: string, value: ProtobufField['value']): boolean =>
  typeof value !== 'bigint' &&
  value.length === 0 &&
  typeof getSchemaByName(type)?.properties?.[name]?.default === 'string';

/** Decodes a message of a known type, skipping unknown fields. */
function decodeMessage(type: string, bytes: Buffer): Json {
  const known = types[type] ?? {};
  const out: Record<string, Json> = {};
  for (const { number, value } of readProtobufFields(bytes)) {
    const [name = '', typeText = ''] = (known[number] ?? '').split(' ');
    const { of, many } = parseProtobufFieldType(typeText);
    if (name === '') continue;
    if (name === '*') Object.assign(out, decodeValue(of, value));
    else if (many === '[]') {
      out[name] ??= [];
      out[name].push(decodeValue(of, value));
    } else if (many === '{}') {
      out[name] ??= {};
      const [key, of_] = decodeMapEntry(of, asBytes(value));
      out[name][key] = of_;
    } else if (!isUnset(type, name, value)) out[name] = decodeValue(of, value);
  }
  return out;
}

/** Returns the fully qualified protobuf type name for an apiVersion and kind, such as `apps/v1` and `Deployment`. */
function typeNameOf(apiVersion: string, kind: string): string | undefined {
  const [group = '', version = ''] = apiVersion.includes('/') ? apiVersion.split('/') : ['core', apiVersion];
  const candidates = [`io.k8s.api.${group.split('.')[0]}.${version}.${kind}`, `${apimachinery}.apis.meta.v1.${kind}`];
  return candidates.find((name) => types[name] !== undefined);
}

/** Throws a descriptive Error if the bytes are not an object of a kind that supports protobuf. */
export function decodeProtobuf(bytes: Buffer): Json {
  if (!bytes.subarray(0, 4).equals(magic))
    throw new Error('provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]');
  const { 1: typeMeta = Buffer.alloc(0), 2: raw = Buffer.alloc(0) } = fieldsByNumber(bytes.subarray(4));
  const { 1: apiVersion = Buffer.alloc(0), 2: kind = Buffer.alloc(0) } = fieldsByNumber(asBytes(typeMeta));
  const named = { apiVersion: asBytes(apiVersion).toString('utf8'), kind: asBytes(kind).toString('utf8') };
  const type = typeNameOf(named.apiVersion, named.kind);
  if (!type)
    throw new Error(
      `no kind ${JSON.stringify(named.kind)} is registered for version ${JSON.stringify(named.apiVersion)}`,
    );
  return { ...named, ...decodeMessage(type, asBytes(raw)) };
}
