// Builds decoders for Go structs that are described as data, by their field names and Go types.
import { parseGoDuration } from '#lib/go/duration.ts';
import { fromBase64 } from '#lib/go/goBase64.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import {
  anything,
  bool,
  type DecodeOptions,
  decode,
  list,
  map,
  namedString,
  type Shape,
  scalar,
  string,
  struct,
  UnmarshalError,
} from '#lib/go/unmarshal.ts';
import { getOwn, type Json, mapValues } from '#lib/json.ts';
import { ConfigFileError, parseWith } from './errors.ts';

/** Go types (`[]v1.PolicyRule`) by struct name and JSON field name. A named type that is not listed is a string. */
export type GoStructs = Readonly<Record<string, Readonly<Record<string, string>>>>;

export interface Unmarshaled {
  /** The input without unknown fields and null fields. */
  value: Json;
  /** The paths of the unknown fields. */
  unknownFields: string[];
}

const mapPrefix = 'map[string]';

/** A type whose JSON form is a string that must parse. */
const parsedString = (goType: string, text: Shape<string>, parse: (text: string) => unknown): Shape<string> => ({
  goType,
  decode(value, at) {
    const decoded = text.decode(value, at);
    parseWith(parse, decoded);
    return decoded;
  },
});

function fitsNumberType(value: unknown, type: string): boolean {
  if (type.startsWith('float')) return jsonKind(value) === 'number';
  return isIntegerValue(value) && (type !== 'int32' || Math.abs(Number(value)) <= 2 ** 31);
}

function buildShape(type: string, structs: GoStructs): Shape<unknown> {
  if (type === 'any') return anything;
  if (type === 'bool') return bool;
  if (type === 'v1.Duration') return parsedString(type, string, parseGoDuration);
  if (type === '[]uint8') return parsedString(type, namedString(type), fromBase64);
  if (type.startsWith('[]')) return list(deferShape(type.slice(2), structs));
  if (type.startsWith(mapPrefix)) return map(deferShape(type.slice(mapPrefix.length), structs));

  const fields = getOwn(structs, type.replace(/^\w+\./, ''));
  if (fields)
    return struct(
      type,
      mapValues(fields, (field) => deferShape(field, structs)),
    );

  return /^(u?int|float)/.test(type)
    ? scalar(type, 0, (value): value is number | bigint => fitsNumberType(value, type))
    : namedString(type);
}

/** A file sets few of the fields, and a struct can contain itself. */
const deferShape = (goType: string, structs: GoStructs): Shape<unknown> => ({
  goType,
  decode: (value, at) => buildShape(goType, structs).decode(value, at),
});

/** Decodes like encoding/json, and returns the known fields. Throws a ConfigFileError. */
export function unmarshalValue(
  value: unknown,
  type: string,
  structs: GoStructs,
  options?: Partial<DecodeOptions>,
): Json {
  try {
    return decode(value, buildShape(type, structs), {
      errorPrefix: '',
      allowsUnknownFields: true,
      keepsOrder: true,
      ...options,
    });
  } catch (error) {
    throw error instanceof UnmarshalError ? new ConfigFileError(error.message) : error;
  }
}

/**
 * Reads a document, apart from its `apiVersion` and `kind`. Throws a ConfigFileError for the first value of the wrong
 * type.
 */
export function unmarshalStruct(
  { apiVersion: _, kind: __, ...fields }: Json,
  type: string,
  structs: GoStructs,
): Unmarshaled {
  const unknownFields: string[] = [];
  const value = unmarshalValue(fields, type, structs, {
    isCaseSensitive: true,
    onUnknownField: (_name, path) => unknownFields.push(path),
  });
  return { value, unknownFields: unknownFields.sort() };
}

export const strictDecodingError = (unknownFields: readonly string[]): string =>
  `strict decoding error: ${unknownFields.map((path) => `unknown field ${JSON.stringify(path)}`).join(', ')}`;
