// Decodes JSON into typed values as Go does: errors name the Go types, field names are case-insensitive, and null leaves
// a zero value.
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn, isObject, mapValues } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { CommandError } from '../errors.ts';

export interface DecodeOptions {
  /** What precedes `json: ` in an error. */
  errorPrefix: string;
  allowsUnknownFields?: boolean;
  /** Go's YAML library converts a number or a boolean to a string if it knows the field's type. */
  convertsScalars?: boolean;
}

/** The location of a value: the struct that owns its field, and the field path. */
interface Location extends DecodeOptions {
  owner: string;
  path: string;
}

export interface Shape<T> {
  goType: string;
  /** Returns the zero value for null. */
  decode(value: unknown, at: Location): T;
}

export type Decoded<S> = S extends Shape<infer T> ? T : never;

/** `via` names the embedded types that lead to the field. */
interface Struct<T> extends Shape<T> {
  fields: Readonly<Record<string, { shape: Shape<unknown>; via: string }>>;
}

function mismatch(value: unknown, goType: string, { errorPrefix, owner, path }: Location): CommandError {
  // Go quotes a number only if the field takes numbers, but not this one.
  const kind = typeof value === 'number' && goType.startsWith('int') ? `number ${value}` : jsonKind(value);
  const place = path ? `struct field ${owner}.${path}` : 'value';
  return new CommandError(`${errorPrefix}json: cannot unmarshal ${kind} into Go ${place} of type ${goType}`);
}

const scalar = <T>(goType: string, zero: T, accepts: (value: unknown) => value is T): Shape<T> => ({
  goType,
  decode(value, at) {
    const converted = at.convertsScalars && zero === '' && typeof value !== 'object' ? String(value) : (value ?? zero);
    if (!accepts(converted)) throw mismatch(value, goType, at);
    return converted;
  },
});

export const namedString = (goType: string): Shape<string> => scalar(goType, '', (value) => typeof value === 'string');
export const integer = (goType: string): Shape<number> =>
  scalar(goType, 0, (value): value is number => Number.isInteger(value));
export const string = namedString('string');
export const bool = scalar('bool', false, (value) => typeof value === 'boolean');
export const anything: Shape<unknown> = { goType: 'interface {}', decode: (value) => value };

export function list<T>(item: Shape<T>): Shape<T[]> {
  const goType = `[]${item.goType}`;
  return {
    goType,
    decode(value, at) {
      if (value === null) return [];
      if (!Array.isArray(value)) throw mismatch(value, goType, at);
      return value.map((each) => item.decode(each, at));
    },
  };
}

export function map<T>(item: Shape<T>): Shape<Record<string, T>> {
  const goType = `map[string]${item.goType}`;
  return {
    goType,
    decode(value, at) {
      if (value === null) return {};
      if (!isObject(value)) throw mismatch(value, goType, at);
      return mapValues(value, (each) => item.decode(each, at));
    },
  };
}

/** A field that is missing or null stays unset, so that messages can print the value as the user wrote it. */
export function struct<Own extends Record<string, Shape<unknown>>, Embedded = unknown>(
  name: string,
  own: Own,
  embedded?: Struct<Embedded>,
): Struct<{ [Name in keyof Own]?: Decoded<Own[Name]> } & Embedded> {
  const goType = name.includes('.') ? name : `types.${name}`;
  const embeddedName = textAfterLast(embedded?.goType ?? '', '.');
  const fields = {
    ...mapValues(embedded?.fields ?? {}, ({ shape, via }) => ({ shape, via: `${embeddedName}.${via}` })),
    ...mapValues<Shape<unknown>, { shape: Shape<unknown>; via: string }>(own, (shape) => ({ shape, via: '' })),
  };
  const decodeField = (key: string, value: unknown, at: Location): [string, unknown][] => {
    const isKey = (known: string): boolean => known.toLowerCase() === key.toLowerCase();
    const fieldName = Object.keys(fields).find(isKey) ?? key;
    const field = getOwn(fields, fieldName);
    if (!field && !at.allowsUnknownFields)
      throw new CommandError(`${at.errorPrefix}json: unknown field ${goQuote(key)}`);
    if (!field || value === null) return [];
    const path = `${at.path ? `${at.path}.` : ''}${field.via}${fieldName}`;
    return [[fieldName, field.shape.decode(value, { ...at, owner: textAfterLast(goType, '.'), path })]];
  };
  return {
    goType,
    fields,
    decode(value, at) {
      const object = value ?? {};
      if (!isObject(object)) throw mismatch(value, goType, at);
      // The JSON that Go reads has sorted keys, so the alphabetically first error is reported.
      const entries = Object.keys(object)
        .sort()
        .flatMap((key) => decodeField(key, object[key], at));
      return Object.fromEntries(entries) as Decoded<Struct<Embedded>> & object;
    },
  };
}

export const decode = <T>(value: unknown, shape: Shape<T>, options: DecodeOptions): T =>
  shape.decode(value, { ...options, owner: '', path: '' });

/** The options of `Unmarshal` in Go's YAML library. `context` precedes its errors. */
export const yamlUnmarshalOptions = (context = ''): DecodeOptions => ({
  errorPrefix: `${context}error unmarshaling JSON: while decoding JSON: `,
  allowsUnknownFields: true,
  convertsScalars: true,
});
