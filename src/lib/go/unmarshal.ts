// Decodes JSON into typed values as Go does: errors name the Go types, field names are case-insensitive, and null leaves
// a zero value.

import { getOwn, isObject, mapValues } from '../json.ts';
import { textAfterLast } from '../strings.ts';
import { goQuote } from './goFormat.ts';
import { jsonKind } from './goJson.ts';

/** The message is that of encoding/json. */
export class UnmarshalError extends Error {}

export interface DecodeOptions {
  /** What precedes `json: ` in an error. */
  errorPrefix: string;
  allowsUnknownFields?: boolean;
  /** Receives the name of each unknown field that is allowed, and its path with indexes. */
  onUnknownField?(name: string, path: string): void;
  /** Kubernetes has its own fork of encoding/json, in which the case of a field name matters. */
  isCaseSensitive?: boolean;
  /** Fields keep the order of the input, for a value that is printed again. Otherwise, they are sorted. */
  keepsOrder?: boolean;
  /** Go's YAML library converts a number or a boolean to a string if it knows the field's type. */
  convertsScalars?: boolean;
}

/** The location of a value: the struct that owns its field, and the field path. */
interface Location extends DecodeOptions {
  owner: string;
  path: string;
  indexedPath: string;
}

export interface Shape<T> {
  goType: string;
  /** The element of a list or a map. */
  item?: Shape<unknown>;
  /** The fields of a struct. `via` names the embedded types that lead to a field. */
  fields?: Readonly<Record<string, { shape: Shape<unknown>; via: string }>>;
  /** Returns the zero value for null. */
  decode(value: unknown, at: Location): T;
}

export type Decoded<S> = S extends Shape<infer T> ? T : never;

type Struct<T> = Shape<T> & Required<Pick<Shape<T>, 'fields'>>;

const joinPath = (parent: string, name: string): string => (parent ? `${parent}.${name}` : name);

function mismatch(value: unknown, goType: string, { errorPrefix, owner, path }: Location): UnmarshalError {
  // Go quotes a number only if the field takes numbers, but not this one.
  const kind = jsonKind(value) === 'number' && /^u?int/.test(goType) ? `number ${value}` : jsonKind(value);
  const place = path ? `struct field ${owner}.${path}` : 'value';
  return new UnmarshalError(`${errorPrefix}json: cannot unmarshal ${kind} into Go ${place} of type ${goType}`);
}

export const scalar = <T>(goType: string, zero: T, accepts: (value: unknown) => value is T): Shape<T> => ({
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
    item,
    decode(value, at) {
      if (value === null) return [];
      if (!Array.isArray(value)) throw mismatch(value, goType, at);
      return value.map((each, i) => item.decode(each, { ...at, indexedPath: `${at.indexedPath}[${i}]` }));
    },
  };
}

export function map<T>(item: Shape<T>): Shape<Record<string, T>> {
  const goType = `map[string]${item.goType}`;
  return {
    goType,
    item,
    decode(value, at) {
      if (value === null) return {};
      if (!isObject(value)) throw mismatch(value, goType, at);
      return mapValues(value, (each) => item.decode(each, at));
    },
  };
}

export const pointer = <T>(target: Shape<T>): Shape<T | undefined> => ({
  ...target,
  goType: `*${target.goType}`,
  decode: (value, at) => (value === null ? undefined : target.decode(value, at)),
});

/** Sets the fields that Go prints even if they are empty. */
export const withDefaults = <T, Defaults>(shape: Shape<T>, defaults: Defaults): Shape<T & Defaults> => ({
  ...shape,
  decode: (value, at) => ({ ...defaults, ...shape.decode(value, at) }),
});

/** A field that is missing or null stays unset, so that messages can print the value as the user wrote it. */
export function struct<Own extends Record<string, Shape<unknown>>, Embedded = unknown>(
  goType: string,
  own: Own,
  embedded?: Struct<Embedded>,
): Struct<{ [Name in keyof Own]?: Decoded<Own[Name]> } & Embedded> {
  const embeddedName = textAfterLast(embedded?.goType ?? '', '.');
  const fields = {
    ...mapValues(embedded?.fields ?? {}, ({ shape, via }) => ({ shape, via: `${embeddedName}.${via}` })),
    ...mapValues<Shape<unknown>, { shape: Shape<unknown>; via: string }>(own, (shape) => ({ shape, via: '' })),
  };
  const resolveName = (key: string, { isCaseSensitive }: Location): string =>
    isCaseSensitive || Object.hasOwn(fields, key)
      ? key
      : (Object.keys(fields).find((known) => known.toLowerCase() === key.toLowerCase()) ?? key);
  const decodeField = (key: string, value: unknown, at: Location): [string, unknown][] => {
    const fieldName = resolveName(key, at);
    const indexedPath = joinPath(at.indexedPath, key);
    const field = getOwn(fields, fieldName);
    if (!field && !at.allowsUnknownFields)
      throw new UnmarshalError(`${at.errorPrefix}json: unknown field ${goQuote(key)}`);

    if (!field) at.onUnknownField?.(key, indexedPath);
    if (!field || value === null) return [];

    const path = joinPath(at.path, field.via + fieldName);
    return [[fieldName, field.shape.decode(value, { ...at, owner: textAfterLast(goType, '.'), path, indexedPath })]];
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
      if (at.keepsOrder) {
        const names = Object.keys(object).map((key) => resolveName(key, at));
        entries.sort(([a], [b]) => names.indexOf(a) - names.indexOf(b));
      }
      return Object.fromEntries(entries) as Decoded<Struct<Embedded>> & object;
    },
  };
}

export const decode = <T>(value: unknown, shape: Shape<T>, options: DecodeOptions): T =>
  shape.decode(value, { ...options, owner: '', path: '', indexedPath: '' });

/** The options of `Unmarshal` in Go's YAML library. `context` precedes its errors. */
export const yamlUnmarshalOptions = (context = ''): DecodeOptions => ({
  errorPrefix: `${context}error unmarshaling JSON: while decoding JSON: `,
  allowsUnknownFields: true,
  convertsScalars: true,
});
