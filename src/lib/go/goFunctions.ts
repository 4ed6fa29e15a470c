// Declares functions for Go templates and type-checks their arguments.

import type { Json } from '../json.ts';
import { type GoFunction, GoInt, goTypeOf, isNil } from './goValues.ts';

const shortNames: Readonly<Record<string, string>> = {
  any: 'interface {}',
  value: 'reflect.Value',
  map: 'map[string]interface {}',
  list: '[]interface {}',
  strings: '[]string',
};

/**
 * Declares a function with parameter types such as `int string ...any`. An int is passed as a number, and `value`
 * distinguishes a missing value from nil.
 */
export function goFunction(takes: string, call: GoFunction['call']): GoFunction {
  const paramTypes = takes === '' ? [] : takes.split(' ');
  const isVariadic = paramTypes.at(-1)?.startsWith('...') ?? false;
  return {
    takes: paramTypes.map((word) => shortNames[word.replace('...', '')] ?? word.replace('...', '')),
    isVariadic,
    call,
  };
}

/** An argument type mismatch, with the message of text/template. */
export class GoArgumentError extends Error {}

const takesNil = (type: string): boolean => /^(interface|reflect\.Value|map\[|\[\]|\*)/.test(type);

/**
 * Converts a value to an argument of the given type. A null came from a map or slice, so its type is still interface
 * {}.
 */
export function convertArgument(value: Json, type: string): Json {
  if (type === 'reflect.Value' || type === 'interface {}') return value;
  if (value === undefined) {
    if (takesNil(type)) return undefined;
    throw new GoArgumentError(`invalid value; expected ${type}`);
  }
  const found = value === null ? 'interface {}' : goTypeOf(value);
  if (found === type) return type === 'int' ? Number(value.value) : value;
  if (type === 'map[string]interface {}' && found === 'common.Values') return value;
  throw new GoArgumentError(`wrong type for value; expected ${type}; got ${found}`);
}

const expected: Readonly<Record<string, { name: string; suits(value: Json): boolean }>> = {
  string: { name: 'string', suits: (value) => typeof value === 'string' },
  bool: { name: 'bool', suits: (value) => typeof value === 'boolean' },
  int: { name: 'integer', suits: (value) => value instanceof GoInt || Number.isInteger(value) },
  uint32: { name: 'unsigned integer', suits: (value) => value instanceof GoInt && value.value >= 0n },
  float64: { name: 'float', suits: (value) => value instanceof GoInt || typeof value === 'number' },
};

/** Like `convertArgument`, for a literal in the template. `source` is the literal's source text. */
export function convertConstant(value: Json, source: string, type: string): Json {
  if (type === 'reflect.Value' || type === 'interface {}') return value;
  if (isNil(value)) {
    if (takesNil(type)) return undefined;
    throw new GoArgumentError(`cannot assign nil to ${type}`);
  }
  const expectedType = expected[type];
  if (!expectedType) throw new GoArgumentError(`can't handle ${source} for arg of type ${type}`);
  if (!expectedType.suits(value)) throw new GoArgumentError(`expected ${expectedType.name}; found ${source}`);
  return value instanceof GoInt ? Number(value.value) : value;
}
