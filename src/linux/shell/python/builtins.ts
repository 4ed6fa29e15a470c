// Python's built-in functions and types.
import type { ShellProgram } from '../program.ts';
import { readLine } from '../streams.ts';
import { updateDict } from './containerMethods.ts';
import { openFile } from './files.ts';
import { applyFormatSpec, formatFixed, lengthOfText, repr, str } from './format.ts';
import {
  bindMember,
  callSpecial,
  callValue,
  collect,
  consumingFunction,
  findAttribute,
  getAttribute,
  iterate,
  iterateOver,
  setAttribute,
  sortItems,
  toText,
} from './objects.ts';
import { applyBinaryOperator, comparePyValues } from './operators.ts';
import type { PythonProcess } from './process.ts';
import {
  createModule,
  getExceptionClass,
  isNumeric,
  isTruthy,
  itemsOf,
  listExceptionNames,
  nativeFunction,
  type PyArguments,
  PyBytes,
  type PyCall,
  PyClass,
  PyDict,
  PyFunction,
  PyInstance,
  PyIterator,
  type PyModule,
  PySet,
  type PySyncCall,
  PyTuple,
  type PyValue,
  raise,
  textOf,
  toNumber,
  typeName,
} from './values.ts';

function toInt([value = 0n, base = 10n]: PyArguments): PyValue {
  if (typeof value === 'number' && !Number.isFinite(value))
    return raise('OverflowError', `cannot convert float ${str(value)} to integer`);
  if (isNumeric(value)) return BigInt(typeof value === 'number' ? Math.trunc(value) : value);
  if (typeof value !== 'string' && !(value instanceof PyBytes))
    raise(
      'TypeError',
      `int() argument must be a string, a bytes-like object or a real number, not '${typeName(value)}'`,
    );
  const [, sign, text = ''] = /^\s*([-+]?)([\da-z]+(?:_[\da-z]+)*)\s*$/i.exec(textOf(value)) ?? [];
  const digits = [...(base === 10n ? text : text.replace(/^0[xo]/i, '')).replaceAll('_', '')].map((digit) =>
    Number.parseInt(digit, Number(base)),
  );
  if (digits.length === 0 || digits.some(Number.isNaN))
    raise('ValueError', `invalid literal for int() with base ${base}: ${repr(value)}`);
  return digits.reduce((sum, digit) => sum * BigInt(Number(base)) + BigInt(digit), 0n) * (sign === '-' ? -1n : 1n);
}

function toFloat([value = 0]: PyArguments): PyValue {
  if (isNumeric(value)) return Number(value);
  if (typeof value !== 'string')
    raise('TypeError', `float() argument must be a string or a real number, not '${typeName(value)}'`);
  return /^\s*[-+]?((\d+\.?\d*|\.\d+)(e[-+]?\d+)?|inf(inity)?|nan)\s*$/i.test(value)
    ? Number(value.replace(/inf(inity)?/i, 'Infinity'))
    : raise('ValueError', `could not convert string to float: ${repr(value)}`);
}

/** A short range is a list. A long one is an iterator, so that it takes no memory. */
function range(args: PyArguments): PyValue {
  const wrong = args.find((each) => typeof each !== 'bigint');
  if (wrong !== undefined) raise('TypeError', `'${typeName(wrong)}' object cannot be interpreted as an integer`);

  const [from = 0, to = 0, step = 1] = args.length === 1 ? [0, Number(args[0])] : args.map(Number);
  if (step === 0) raise('ValueError', 'range() arg 3 must not be zero');

  const length = Math.max(0, Math.ceil((to - from) / step));
  if (length <= 100_000) return Array.from({ length }, (_, i) => BigInt(from + i * step));

  let next = 0;
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  return new PyIterator(function* () {
    return next < length ? BigInt(from + next++ * step) : undefined;
  });
}

const createExtreme = (name: string, direction: 1 | -1): PyCall =>
  function* (args, named) {
    const key = named.get('key');
    let best: { item: PyValue; rank: PyValue } | undefined;
    for (const item of args.length === 1 ? yield* collect(args[0] ?? null) : args) {
      const rank = key ? yield* callValue(key, [item]) : item;
      if (!best || comparePyValues(rank, best.rank) * direction > 0) best = { item, rank };
    }
    if (best) return best.item;
    return named.has('default')
      ? (named.get('default') ?? null)
      : raise('ValueError', `${name}() arg is an empty sequence`);
  };

/** Creates `any` or `all`, which stop at the first item whose truth value is `decisive`. */
const createSearch = (decisive: boolean): PyCall =>
  function* ([items = null]) {
    const iterator = yield* iterate(items);
    for (let item = yield* iterator.next(); item !== undefined; item = yield* iterator.next())
      if (isTruthy(item) === decisive) return decisive;
    return !decisive;
  };

const createMapOrFilter = (isFilter: boolean): PyCall =>
  function* ([run = null, items = null]) {
    const results: PyValue[] = [];
    for (const item of yield* collect(items)) {
      const result = run === null ? item : yield* callValue(run, [item]);
      if (!isFilter || isTruthy(result)) results.push(isFilter ? item : result);
    }
    return iterateOver(results);
  };

function isInstanceOf(value: PyValue, type: PyValue): boolean {
  if (type instanceof PyTuple) return type.items.some((each) => isInstanceOf(value, each));
  if (!(type instanceof PyClass))
    return raise('TypeError', 'isinstance() arg 2 must be a type, a tuple of types, or a union');
  if (value instanceof PyInstance && value.type.isA(type)) return true;
  const base = value instanceof PyDict ? 'dict' : typeof value === 'boolean' ? 'int' : 'object';
  return ['object', base, typeName(value)].includes(type.name);
}

/** Returns an object whose attributes are those of the base class, bound to the instance. */
function createSuper([type, self]: PyArguments): PyValue {
  const proxy = new PyInstance(new PyClass('super', undefined));
  proxy.fields.set(
    '__init__',
    nativeFunction('__init__', () => null),
  );
  const bases: PyClass[] = [];
  for (let base = type instanceof PyClass ? type.base : undefined; base; base = base.base) bases.unshift(base);
  if (self instanceof PyInstance)
    for (const [name, member] of bases.flatMap(({ members }) => [...members]))
      proxy.fields.set(name, bindMember(member, self) ?? null);
  return proxy;
}

const createDecorator =
  (binding: PyFunction['binding']): PySyncCall =>
  ([target]) =>
    target instanceof PyFunction ? Object.assign(new PyFunction(target.name, target.call), { binding }) : target;

const createRadixFormat =
  (type: string): PySyncCall =>
  ([value = null]) =>
    applyFormatSpec(value, type).replace(/^-?/, `$&0${type}`);

const plainFunctions: Readonly<Record<string, PySyncCall>> = {
  range,
  repr: ([value = null]) => repr(value),
  format: ([value = null, spec = '']) => applyFormatSpec(value, textOf(spec)),
  abs: ([value = null]) => {
    if (typeof value !== 'bigint') return Math.abs(toNumber(value));
    return value < 0n ? -value : value;
  },
  round: ([value = null, digits = null]) => {
    if (typeof value === 'bigint') return value;
    const rounded = Number(formatFixed(toNumber(value), Math.max(0, Number(digits))));
    return digits === null ? toInt([rounded]) : rounded;
  },
  pow: ([a = null, b = null]) => applyBinaryOperator('**', a, b),
  divmod: ([a = null, b = null]) => new PyTuple(['//', '%'].map((operator) => applyBinaryOperator(operator, a, b))),
  chr: ([value = null]) => String.fromCodePoint(toNumber(value)),
  ord: ([value]) => BigInt(textOf(value).codePointAt(0) ?? 0),
  hex: createRadixFormat('x'),
  oct: createRadixFormat('o'),
  bin: createRadixFormat('b'),
  isinstance: ([value = null, type = null]) => isInstanceOf(value, type),
  callable: ([value]) => value instanceof PyFunction || value instanceof PyClass,
  hasattr: ([of = null, name]) => findAttribute(of, textOf(name)) !== undefined,
  setattr: ([of = null, name, value = null]) => void setAttribute(of, textOf(name), value),
  super: createSuper,
  staticmethod: createDecorator('staticmethod'),
  classmethod: createDecorator('classmethod'),
  property: createDecorator('property'),
};

/** These receive lists in place of iterators. */
const consumingFunctions: Readonly<Record<string, PySyncCall>> = {
  sum: ([items = null, start = 0n]) => itemsOf(items).reduce((a, b) => applyBinaryOperator('+', a, b), start),
  enumerate: ([items = null, start], named) =>
    iterateOver(
      itemsOf(items).map((item, i) => new PyTuple([BigInt(i + Number(start ?? named.get('start') ?? 0)), item])),
    ),
  zip: (args) => {
    const lists = args.map(itemsOf);
    const length = lists.length > 0 ? Math.min(...lists.map((list) => list.length)) : 0;
    return iterateOver(Array.from({ length }, (_, i) => new PyTuple(lists.map((list) => list[i] ?? null))));
  },
  reversed: ([items = null]) => iterateOver(itemsOf(items).toReversed()),
};

/** These can call back into the program. */
const waitingFunctions: Readonly<Record<string, PyCall>> = {
  *len([value = null]) {
    if (typeof value === 'string' || value instanceof PyBytes) return BigInt(lengthOfText(value));
    if (Array.isArray(value) || value instanceof PyTuple || value instanceof PyDict || value instanceof PySet)
      return BigInt(itemsOf(value).length);
    return (
      (yield* callSpecial(value, '__len__')) ?? raise('TypeError', `object of type '${typeName(value)}' has no len()`)
    );
  },
  *sorted([items = null], named) {
    return yield* sortItems(yield* collect(items), named);
  },
  *next([iterator = null, fallback]) {
    if (!(iterator instanceof PyIterator || iterator instanceof PyInstance))
      raise('TypeError', `'${typeName(iterator)}' object is not an iterator`);
    const item = yield* (yield* iterate(iterator)).next();
    return item !== undefined ? item : fallback !== undefined ? fallback : raise('StopIteration');
  },
  *getattr([of = null, name, fallback]) {
    const isMissing = fallback !== undefined && findAttribute(of, textOf(name)) === undefined;
    return isMissing ? fallback : yield* getAttribute(of, textOf(name));
  },
  iter: ([items = null]) => iterate(items),
  max: createExtreme('max', 1),
  min: createExtreme('min', -1),
  any: createSearch(true),
  all: createSearch(false),
  map: createMapOrFilter(false),
  filter: createMapOrFilter(true),
};

const constructors: Readonly<Record<string, PySyncCall>> = {
  int: toInt,
  float: toFloat,
  bool: ([value]) => isTruthy(value),
  list: ([items = []]) => [...itemsOf(items)],
  tuple: ([items = []]) => new PyTuple([...itemsOf(items)]),
  set: ([items = []]) => new PySet(itemsOf(items)),
  frozenset: ([items = []]) => new PySet(itemsOf(items)),
  dict: (args, named) => updateDict(new PyDict(), args, named),
  bytes: ([value = '']) => new PyBytes(textOf(value)),
};

function createTypes(): Map<string, PyValue> {
  const types = new Map<string, PyValue>();
  const define = (name: string, construct?: PyCall): PyValue =>
    types.set(name, new PyClass(name, undefined, new Map(), construct)).get(name) ?? null;
  for (const [name, run] of Object.entries(constructors)) define(name, consumingFunction(name, run).call);
  define('object');
  define('str', function* ([value = '', encoding]) {
    return encoding === undefined ? yield* toText(value) : textOf(value);
  });

  const typeOf: PySyncCall = ([value = null]) =>
    value instanceof PyInstance ? value.type : (types.get(typeName(value)) ?? define(typeName(value)));
  define('type', nativeFunction('type', typeOf).call);
  return types;
}

function* print(sys: PyModule, ...[args, named]: Parameters<PyCall>): ShellProgram<PyValue> {
  const parts: string[] = [];
  for (const each of args) parts.push(yield* toText(each));
  const file = named.get('file') ?? sys.members.get('stdout') ?? null;
  const text = parts.join(textOf(named.get('sep') ?? ' ')) + textOf(named.get('end') ?? '\n');
  yield* callValue(yield* getAttribute(file, 'write'), [text]);
  if (isTruthy(named.get('flush'))) yield* callSpecial(file, 'flush');
  return null;
}

export function createPythonBuiltins(process: PythonProcess, sys: PyModule): Map<string, PyValue> {
  const exit = sys.members.get('exit') ?? null;
  const { members } = createModule('builtins', {
    ...plainFunctions,
    exit,
    quit: exit,
    IOError: getExceptionClass('OSError'),
    print: new PyFunction('print', (args, named) => print(sys, args, named)),
    open: ([path = null, mode], named) => openFile(process, path, textOf(mode ?? named.get('mode') ?? 'r')),
    input: new PyFunction('input', function* ([prompt = '']) {
      process.print(str(prompt), 'stdout');
      process.flush();
      return (yield* readLine(process.call.input))?.line ?? raise('EOFError', 'EOF when reading a line');
    }),
  });
  for (const [name, run] of Object.entries(consumingFunctions)) members.set(name, consumingFunction(name, run));
  for (const [name, run] of Object.entries(waitingFunctions)) members.set(name, new PyFunction(name, run));
  for (const name of listExceptionNames()) members.set(name, getExceptionClass(name));
  return new Map([...members, ...createTypes()]);
}
