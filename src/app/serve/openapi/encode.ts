// Encodes the OpenAPI v2 document as gnostic protobuf, the only format that client-go requests. fields.json lists the
// number, name and type of each message field that the API server's document uses, from gnostic's
// openapiv2/OpenAPIv2.proto. A type ending in `[]` is a list, and one ending in `{}` is a list of name-value pairs.
// Field names are JSON keys or one of these patterns: `x-*` (all keys with that prefix), `*` (all keys), `.` (the value
// itself), `.in=body` (the value itself if its `in` is `body`).
import type { Json } from '#lib/json.ts';
import { encodeBytesField, encodeDoubleField, encodeIntegerField, parseProtobufFieldType } from '../protobuf/wire.ts';
import fields from './fields.json' with { type: 'json' };

const fieldsByType: Readonly<Record<string, Record<string, string>>> = fields;

type FieldEncoder = (number: number, value: Json) => Buffer;

const textField = (number: number, value: string): Buffer => encodeBytesField(number, Buffer.from(value));

const scalars: Readonly<Record<string, FieldEncoder>> = {
  string: textField,
  bool: (number, value) => encodeIntegerField(number, value ? 1 : 0),
  int64: encodeIntegerField,
  double: encodeDoubleField,
  /** An arbitrary value is stored as YAML, of which JSON is a subset. */
  Any: (number, value) => encodeBytesField(number, textField(2, `${JSON.stringify(value)}\n`)),
};

interface FieldType {
  number: number;
  name: string;
  of: string;
  many: '[]' | '{}' | undefined;
}

const types = new Map<string, readonly FieldType[]>();

function fieldsOf(type: string): readonly FieldType[] {
  return types.getOrInsertComputed(type, () =>
    Object.entries(fieldsByType[type] ?? {}).map(([number, text]) => {
      const [name = '', typeText = ''] = text.split(' ');
      return { number: Number(number), name, ...parseProtobufFieldType(typeText) };
    }),
  );
}

/** Returns the part of a value that a field holds, or undefined if it is absent. */
function selectFieldValue({ name, of }: FieldType, value: Json): Json {
  if (name.endsWith('*')) return Object.entries(value).filter(([key]) => key.startsWith(name.slice(0, -1)));
  if (!name.startsWith('.')) return value[name];
  const [key = '', text] = name.slice(1).split('=');
  const isThis = key ? value[key] === text : (typeof value === 'boolean') === (of === 'bool');
  return isThis ? value : undefined;
}

function encodeValue(of: string, number: number, value: Json): Buffer {
  const scalar = scalars[of];
  return scalar ? scalar(number, value) : encodeBytesField(number, encodeMessage(of, value));
}

const encodeNamedValue = (of: string, number: number, [name, value]: [string, Json]): Buffer =>
  encodeBytesField(number, Buffer.concat([textField(1, name), encodeValue(of, 2, value)]));

function encodeField(field: FieldType, value: Json): Buffer[] {
  const { number, of, many } = field;
  const given = selectFieldValue(field, value);
  if (given === undefined || (given === null && of !== 'Any')) return [];
  if (many === '{}') return given.map((entry: [string, Json]) => encodeNamedValue(of, number, entry));
  if (many === '[]') return [given].flat().map((each: Json) => encodeValue(of, number, each));
  return [encodeValue(of, number, given)];
}

/** A oneof message encodes only the first field that matches the value. */
function encodeMessage(type: string, value: Json): Buffer {
  const all = fieldsOf(type);
  if (!all[0]?.name.startsWith('.')) return Buffer.concat(all.flatMap((field) => encodeField(field, value)));
  return Buffer.concat(all.map((field) => encodeField(field, value)).find((parts) => parts.length > 0) ?? []);
}

const encoded = new WeakMap<object, Buffer>();

/** The result is cached, since the API server builds the document for built-in types only once. */
export function encodeOpenapi(document: Json): Buffer {
  return encoded.getOrInsertComputed(document, () => encodeMessage('Document', document));
}
