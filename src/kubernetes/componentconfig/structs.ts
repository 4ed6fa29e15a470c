// Unmarshals a JSON value into Go structs that are described by field names and Go types, with the errors of
// encoding/json.
import { parseGoDuration } from '#lib/go/duration.ts';
import { fromBase64 } from '#lib/go/goBase64.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn, type Json, mapValues } from '#lib/json.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import { ConfigFileError, parseWith } from './errors.ts';

/** Go types (`[]v1.PolicyRule`) by struct name and JSON field name. A named type that is not listed is a string. */
export type GoStructs = Readonly<Record<string, Readonly<Record<string, string>>>>;

export interface Unmarshaled {
  /** The input without unknown fields and null fields. */
  value: Json;
  /** The paths of the unknown fields. */
  unknownFields: string[];
}

interface FieldLocation {
  struct: string;
  /** The path without indexes, as type errors show it. */
  field: string;
  /** The path with indexes, as strict decoding errors show it. */
  path: string;
}

const bytesType = '[]uint8';
const durationType = 'v1.Duration';
const mapPrefix = 'map[string]';
const zeroValues: Readonly<Record<string, Json>> = { array: [], object: {}, bool: false, number: 0, string: '' };

const structName = (type: string): string => type.replace(/^\w+\./, '');
const childPath = (parent: string, name: string): string => (parent ? `${parent}.${name}` : name);

class Unmarshaler {
  readonly unknownFields: string[] = [];

  constructor(private readonly structs: GoStructs) {}

  readStruct(value: Json, struct: string, { field, path }: Omit<FieldLocation, 'struct'>): Json {
    const result: Json = {};
    // YAML is converted to JSON first, which sorts the keys.
    for (const name of Object.keys(value).sort()) {
      const type = getOwn(getOwn(this.structs, struct), name);
      if (type === undefined) this.unknownFields.push(childPath(path, name));
      else if (value[name] !== null)
        result[name] = this.readValue(value[name], type, {
          struct,
          field: childPath(field, name),
          path: childPath(path, name),
        });
    }
    // Keep the order of the input, because kubeadm prints configurations again.
    return Object.fromEntries(
      Object.keys(value).flatMap((name) => (Object.hasOwn(result, name) ? [[name, result[name]]] : [])),
    );
  }

  private expectedKind(type: string): string {
    if (type.startsWith('[]') && type !== bytesType) return 'array';
    if (type.startsWith(mapPrefix) || getOwn(this.structs, structName(type))) return 'object';
    if (type === 'bool') return 'bool';
    return /^(u?int|float)/.test(type) ? 'number' : 'string';
  }

  private readValue(given: Json, type: string, at: FieldLocation): Json {
    if (type === 'any') return given;
    const kind = this.expectedKind(type);
    const value = given ?? zeroValues[kind];
    const mismatch = (found: string): Error =>
      new ConfigFileError(
        `json: cannot unmarshal ${found} into Go struct field ${at.struct}.${at.field} of type ${type === durationType ? 'string' : type}`,
      );
    if (jsonKind(value) !== kind) throw mismatch(jsonKind(value));
    if (/^u?int/.test(type) && (!isIntegerValue(value) || (type === 'int32' && Math.abs(Number(value)) > 2 ** 31)))
      throw mismatch(`number ${value}`);
    if (type === durationType) parseWith(parseGoDuration, value);
    if (type === bytesType) parseWith(fromBase64, value);
    if (kind === 'array')
      return value.map((item: Json, i: number) =>
        this.readValue(item, type.slice(2), { ...at, path: `${at.path}[${i}]` }),
      );
    if (type.startsWith(mapPrefix))
      return mapValues(value, (item) => this.readValue(item, type.slice(mapPrefix.length), at));
    return kind === 'object' ? this.readStruct(value, structName(type), at) : value;
  }
}

/**
 * Reads a document, apart from its `apiVersion` and `kind`. Throws a ConfigFileError for the first value of the wrong
 * type.
 */
export function unmarshalStruct(
  { apiVersion: _, kind: __, ...fields }: Json,
  struct: string,
  structs: GoStructs,
): Unmarshaled {
  const unmarshaler = new Unmarshaler(structs);
  const value = unmarshaler.readStruct(fields, struct, { field: '', path: '' });
  return { value, unknownFields: unmarshaler.unknownFields.sort() };
}

export const strictDecodingError = (unknownFields: readonly string[]): string =>
  `strict decoding error: ${unknownFields.map((path) => `unknown field ${JSON.stringify(path)}`).join(', ')}`;
