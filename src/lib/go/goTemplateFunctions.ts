// The built-in Go template functions: those of text/template, plus kubectl's exists and base64decode.
import { withErrorPrefix } from '../errors.ts';
import type { Json } from '../json.ts';
import { fromBase64 } from './goBase64.ts';
import { byCodePoint, goQueryEscape } from './goFormat.ts';
import { goFunction } from './goFunctions.ts';
import { goSprint, goSprintf, goSprintln, goText } from './goPrintf.ts';
import {
  type GoFunction,
  GoInt,
  goIntegerOf,
  goTypeOf,
  isList,
  isMap,
  isNil,
  isTrue,
  taggedGoTypeOf,
} from './goValues.ts';

function positionIn(length: number, key: Json, isBound = false): number {
  if (isNil(key)) throw new Error('cannot index slice/array with nil');
  const position = goIntegerOf(key);
  if (position === undefined) throw new Error(`cannot index slice/array with type ${goTypeOf(key)}`);
  if (position < 0n || position > length || (position === BigInt(length) && !isBound))
    throw new Error(`index out of range: ${position}`);
  return Number(position);
}

function indexOnce(item: Json, key: Json): Json {
  if (isNil(item)) throw new Error('index of nil pointer');
  if (typeof item === 'string') {
    const bytes = Buffer.from(item);
    return new GoInt(bytes.readUInt8(positionIn(bytes.length, key)), 'uint8');
  }
  if (isList(item)) return item[positionIn(item.length, key)];
  if (!isMap(item)) throw new Error(`can't index item of type ${goTypeOf(item)}`);
  if (isNil(key)) throw new Error('value is nil; should be of type string');
  if (typeof key !== 'string') throw new Error(`value has type ${goTypeOf(key)}; should be string`);
  return Object.hasOwn(item, key) ? item[key] : (taggedGoTypeOf(item)?.zero ?? null);
}

function indexByKeys(item: Json, ...keys: Json[]): Json {
  if (isNil(item)) throw new Error('index of untyped nil');
  return keys.reduce(indexOnce, item);
}

function sliceOf(item: Json, ...bounds: Json[]): Json {
  if (isNil(item)) throw new Error('slice of untyped nil');
  if (typeof item !== 'string' && !isList(item)) throw new Error(`can't slice item of type ${goTypeOf(item)}`);
  if (bounds.length > 3) throw new Error(`too many slice indexes: ${bounds.length}`);
  const [from = 0, to = item.length] = bounds.map((given) => positionIn(item.length, given, true));
  if (from > to) throw new Error(`invalid slice index: ${from} > ${to}`);
  return item.slice(from, to);
}

function lengthOf(value: Json): GoInt {
  if (value === undefined) throw new Error('reflect: call of reflect.Value.Type on zero Value');
  if (value === null) throw new Error('len of nil pointer');
  if (typeof value === 'string') return new GoInt(Buffer.byteLength(value));
  if (isList(value)) return new GoInt(value.length);
  if (!isMap(value)) throw new Error(`len of type ${goTypeOf(value)}`);
  return new GoInt(Object.keys(value).length);
}

type Basic = boolean | string | bigint | number;

/** Normalizes two values for comparison. Their kinds must match, and all integer types count as one kind. */
function comparable(left: Json, right: Json): [Basic, Basic] {
  const [a, b] = [left, right].map((value) => goIntegerOf(value) ?? value);
  if (typeof a !== typeof b)
    throw new Error(`incompatible types for comparison: ${goTypeOf(left)} and ${goTypeOf(right)}`);
  return [a, b];
}

function equals(left: Json, right: Json): boolean {
  if (isNil(left) || isNil(right)) return isNil(left) && isNil(right);
  const [a, b] = comparable(left, right);
  if (typeof a !== 'object') return a === b;
  if (goTypeOf(left) === goTypeOf(right))
    throw new Error(`non-comparable type ${goSprintf('%s', [left])}: ${goTypeOf(left)}`);
  throw new Error(
    `non-comparable types ${goSprintf('%s', [left])}: ${goTypeOf(left)}, ${goTypeOf(right)}: ${goText(right)}`,
  );
}

function compare(left: Json, right: Json): number {
  for (const value of [left, right])
    if (isNil(value) || typeof value === 'boolean' || (typeof value === 'object' && !(value instanceof GoInt)))
      throw new Error('invalid type for comparison');
  const [a, b] = comparable(left, right);
  if (typeof a === 'string' && typeof b === 'string') return byCodePoint(a, b);
  if (a < b) return -1;
  return a === b ? 0 : 1;
}

function equalsAny(first: Json, ...others: Json[]): boolean {
  if (others.length === 0) throw new Error('missing argument for comparison');
  return others.some((other) => equals(first, other));
}

const htmlCodes: Record<string, string> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  '"': '&#34;',
  "'": '&#39;',
  '\0': '\ufffd',
};
const html = (text: string): string => text.replace(/[<>&"'\0]/g, (char) => htmlCodes[char] ?? char);

const jsCodes: Record<string, string> = {
  '\\': '\\\\',
  "'": "\\'",
  '"': '\\"',
  '<': '\\u003C',
  '>': '\\u003E',
  '&': '\\u0026',
  '=': '\\u003D',
};
const js = (text: string): string =>
  text.replace(
    /[\\'"<>&=\0-\x1f]/g,
    (char) => jsCodes[char] ?? `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
  );

/** Whether the path of keys and indexes leads to a non-nil value. */
function exists(item: Json, ...keys: Json[]): boolean {
  let value = item;
  for (const key of keys) {
    if (Array.isArray(value) && goIntegerOf(key) !== undefined) value = value[Number(goIntegerOf(key))];
    else if (isMap(value) && typeof key === 'string') value = value[key];
    else return false;
    if (isNil(value)) return false;
  }
  return !isNil(value);
}

function base64decode(text: string): string {
  return withErrorPrefix('base64 decode failed: ', () => fromBase64(text).toString());
}

const last = (...args: Json[]): Json => args[args.length - 1];

function uncallable(value: Json): never {
  throw new Error(isNil(value) ? 'call of nil' : `non-function ${goText(value)} of type ${goTypeOf(value)}`);
}

export const builtinTemplateFunctions: Readonly<Record<string, GoFunction>> = {
  and: { ...goFunction('value ...value', last), seeks: false },
  or: { ...goFunction('value ...value', last), seeks: true },
  not: goFunction('value', (value) => !isTrue(value)),
  len: goFunction('value', lengthOf),
  index: goFunction('value ...value', indexByKeys),
  slice: goFunction('value ...value', sliceOf),
  call: goFunction('value ...value', uncallable),
  print: goFunction('...any', (...args) => goSprint(args)),
  printf: goFunction('string ...any', (format, ...args) => goSprintf(format, args)),
  println: goFunction('...any', (...args) => goSprintln(args)),
  html: goFunction('...any', (...args) => html(goSprint(args))),
  js: goFunction('...any', (...args) => js(goSprint(args))),
  urlquery: goFunction('...any', (...args) => goQueryEscape(goSprint(args))),
  eq: goFunction('value ...value', equalsAny),
  ne: goFunction('value value', (a, b) => !equals(a, b)),
  lt: goFunction('value value', (a, b) => compare(a, b) < 0),
  le: goFunction('value value', (a, b) => compare(a, b) <= 0),
  gt: goFunction('value value', (a, b) => compare(a, b) > 0),
  ge: goFunction('value value', (a, b) => compare(a, b) >= 0),
  exists: goFunction('any ...any', exists),
  base64decode: goFunction('string', base64decode),
};
