// Python's operators on built-in types: comparisons, arithmetic, indexing and slicing.
import { formatPercent } from './format.ts';
import {
  checkLength,
  isNumeric,
  isTruthy,
  itemsOf,
  PyBytes,
  PyDict,
  PySet,
  PyTuple,
  type PyValue,
  raise,
  textOf,
  toNumber,
  typeName,
} from './values.ts';

const areSequences = (a: PyValue, b: PyValue): boolean =>
  (Array.isArray(a) && Array.isArray(b)) || (a instanceof PyTuple && b instanceof PyTuple);
const isSubset = (a: PySet, b: PySet): boolean => itemsOf(a).every((item) => b.members.has(item));

export function pyEquals(a: PyValue, b: PyValue | undefined): boolean {
  if (b === undefined) return false;
  if (isNumeric(a) && isNumeric(b)) return a >= b && a <= b;
  if (a instanceof PyBytes && b instanceof PyBytes) return a.text === b.text;
  if (areSequences(a, b)) {
    const left = itemsOf(a);
    const right = itemsOf(b);
    return left.length === right.length && left.every((each, i) => pyEquals(each, right[i]));
  }
  if (a instanceof PySet && b instanceof PySet) return isSubset(a, b) && isSubset(b, a);
  if (a instanceof PyDict && b instanceof PyDict)
    return a.size === b.size && [...a].every(([key, value]) => pyEquals(value, b.get(key)));
  return a === b;
}

/** Returns a negative number, zero or a positive number, or NaN for sets that have no order. */
export function comparePyValues(a: PyValue, b: PyValue, operator = '<'): number {
  if ((typeof a === 'string' && typeof b === 'string') || (isNumeric(a) && isNumeric(b)))
    return a < b ? -1 : a > b ? 1 : 0;
  if (a instanceof PySet && b instanceof PySet)
    return isSubset(a, b) || isSubset(b, a) ? a.members.size - b.members.size : Number.NaN;
  if (!areSequences(a, b))
    raise('TypeError', `'${operator}' not supported between instances of '${typeName(a)}' and '${typeName(b)}'`);
  const left = itemsOf(a);
  const right = itemsOf(b);
  const at = left.findIndex((each, i) => i < right.length && !pyEquals(each, right[i]));
  return at < 0 ? left.length - right.length : comparePyValues(left[at] ?? null, right[at] ?? null, operator);
}

function contains(all: PyValue, one: PyValue): boolean {
  if (typeof all === 'string' && typeof one !== 'string')
    raise('TypeError', `'in <string>' requires string as left operand, not ${typeName(one)}`);
  if (typeof all === 'string' || all instanceof PyBytes) return textOf(all).includes(textOf(one));
  if (all instanceof PyDict) return all.has(one);
  if (all instanceof PySet) return all.members.has(one);
  if (all === null || isNumeric(all)) raise('TypeError', `argument of type '${typeName(all)}' is not iterable`);
  return itemsOf(all).some((each) => pyEquals(each, one));
}

const comparisonOperators: Readonly<Record<string, (a: PyValue, b: PyValue) => boolean>> = {
  '==': pyEquals,
  '!=': (a, b) => !pyEquals(a, b),
  '<': (a, b) => comparePyValues(a, b, '<') < 0,
  '>': (a, b) => comparePyValues(a, b, '>') > 0,
  '<=': (a, b) => comparePyValues(a, b, '<=') <= 0,
  '>=': (a, b) => comparePyValues(a, b, '>=') >= 0,
  in: (a, b) => contains(b, a),
  'not in': (a, b) => !contains(b, a),
  is: (a, b) => a === b,
  'is not': (a, b) => a !== b,
};

const floorDivide = (a: bigint, b: bigint): bigint => a / b - (a % b !== 0n && a < 0n !== b < 0n ? 1n : 0n);
const bitsOf = (value: bigint): number => value.toString(16).length * 4;

/** Computes an integer unless its estimated size in bits is too large. */
function computeBounded(bits: number, compute: () => bigint): bigint {
  checkLength(bits * 16);
  return compute();
}

const intOperators: Readonly<Record<string, (a: bigint, b: bigint) => PyValue>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => computeBounded(bitsOf(a) + bitsOf(b), () => a * b),
  '/': (a, b) => Number(a) / Number(b),
  '//': floorDivide,
  '%': (a, b) => a - floorDivide(a, b) * b,
  '**': (a, b) => (b < 0n ? Number(a) ** Number(b) : computeBounded(bitsOf(a) * Number(b), () => a ** b)),
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => computeBounded(Number(b), () => a << b),
  '>>': (a, b) => a >> b,
};

const floatOperators: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '//': (a, b) => Math.floor(a / b),
  '%': (a, b) => a - Math.floor(a / b) * b,
  '**': (a, b) => a ** b,
};

/** For each operator, whether the result has an item, given which operands have it. */
const setOperators: Readonly<Record<string, (inLeft: boolean, inRight: boolean) => boolean>> = {
  '|': () => true,
  '&': (a, b) => a && b,
  '-': (a, b) => a && !b,
  '^': (a, b) => a !== b,
};

function concatenate(a: PyValue, b: PyValue): PyValue | undefined {
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (a instanceof PyBytes && b instanceof PyBytes) return new PyBytes(a.text + b.text);
  if (!areSequences(a, b)) return undefined;
  checkLength(itemsOf(a).length + itemsOf(b).length);
  const items = itemsOf(a).concat(itemsOf(b));
  return a instanceof PyTuple ? new PyTuple(items) : items;
}

function repeat(value: PyValue, count: PyValue): PyValue | undefined {
  if (typeof count !== 'bigint') return undefined;
  const times = Math.max(0, Number(count));
  if (typeof value === 'string') return value.repeat(times);
  if (value instanceof PyBytes) return new PyBytes(value.text.repeat(times));
  if (!Array.isArray(value)) return undefined;
  return Array.from({ length: checkLength(value.length * times) }, (_, i) => value[i % value.length] ?? null);
}

function combineContainers(operator: string, a: PyValue, b: PyValue): PyValue | undefined {
  const keeps = setOperators[operator];
  if (keeps && a instanceof PySet && b instanceof PySet)
    return new PySet([...itemsOf(a), ...itemsOf(b)].filter((item) => keeps(a.members.has(item), b.members.has(item))));
  if (operator === '|' && a instanceof PyDict && b instanceof PyDict) return new PyDict([...a, ...b]);
  if (operator === '%' && typeof a === 'string') return formatPercent(a, b);
  if (operator === '*') return repeat(a, b) ?? repeat(b, a);
  return operator === '+' ? concatenate(a, b) : undefined;
}

function combineNumbers(operator: string, a: bigint | number | boolean, b: typeof a): PyValue | undefined {
  if (['/', '//', '%'].includes(operator) && !b)
    raise(
      'ZeroDivisionError',
      { '/': 'division by zero', '%': 'integer modulo by zero' }[operator] ?? 'integer division or modulo by zero',
    );
  if (typeof a === 'number' || typeof b === 'number') return floatOperators[operator]?.(Number(a), Number(b));
  const result = intOperators[operator]?.(BigInt(a), BigInt(b));
  return typeof a === 'boolean' && typeof b === 'boolean' && '&|^'.includes(operator) ? Boolean(result) : result;
}

export function applyBinaryOperator(operator: string, a: PyValue, b: PyValue): PyValue {
  const result =
    comparisonOperators[operator]?.(a, b) ??
    (isNumeric(a) && isNumeric(b) ? combineNumbers(operator, a, b) : combineContainers(operator, a, b));
  if (result !== undefined) return result;
  const left = typeName(a);
  const right = typeName(b);
  if (operator === '+' && (left === 'str' || left === 'list'))
    return raise('TypeError', `can only concatenate ${left} (not "${right}") to ${left}`);
  return raise('TypeError', `unsupported operand type(s) for ${operator}: '${left}' and '${right}'`);
}

/** Returns the size in bytes of a repeated string or list (`a * n`). Other operations count as 0. */
export function estimateRepetitionSize(operator: string, a: PyValue, b: PyValue): number {
  if (operator !== '*' || typeof b !== 'bigint') return 0;
  const each = typeof a === 'string' || a instanceof PyBytes ? textOf(a).length : Array.isArray(a) ? 8 * a.length : 0;
  return each * Number(b);
}

export function applyUnaryOperator(operator: string, value: PyValue): PyValue {
  if (operator === 'not') return !isTruthy(value);
  if (operator === '-') return typeof value === 'bigint' ? -value : -toNumber(value);
  return operator === '~' && typeof value === 'bigint' ? ~value : value;
}

function sequenceOf(value: PyValue): readonly PyValue[] {
  const isSequence =
    typeof value === 'string' || Array.isArray(value) || value instanceof PyTuple || value instanceof PyBytes;
  return isSequence ? itemsOf(value) : raise('TypeError', `'${typeName(value)}' object is not subscriptable`);
}

/** Converts a Python index, which may be negative, to an offset. */
export function resolveIndex(of: PyValue, key: PyValue, length: number): number {
  const name = typeof of === 'string' ? 'string' : typeName(of);
  if (typeof key !== 'bigint' && typeof key !== 'boolean')
    raise(
      'TypeError',
      name === 'string'
        ? `string indices must be integers, not '${typeName(key)}'`
        : `${name} indices must be integers or slices, not ${typeName(key)}`,
    );
  const index = Number(key) < 0 ? Number(key) + length : Number(key);
  return index >= 0 && index < length ? index : raise('IndexError', `${name} index out of range`);
}

export function getSequenceItem(of: PyValue, key: PyValue): PyValue {
  const items = sequenceOf(of);
  return items[resolveIndex(of, key, items.length)] ?? null;
}

export function getSlice(of: PyValue, [from = null, to = null, stride = null]: readonly PyValue[]): PyValue {
  const items = of instanceof PyBytes ? [...of.text] : sequenceOf(of);
  const step = Number(stride ?? 1) || raise('ValueError', 'slice step cannot be zero');
  const [low, high] = step > 0 ? [0, items.length] : [-1, items.length - 1];
  const clamp = (bound: PyValue, fallback: number): number =>
    bound === null ? fallback : Math.max(low, Math.min(high, toNumber(bound) + (Number(bound) < 0 ? items.length : 0)));
  const start = clamp(from, step > 0 ? low : high);
  const end = clamp(to, step > 0 ? high : low);
  const length = Math.max(0, Math.ceil((end - start) / step));
  const slice = Array.from({ length }, (_, i) => items[start + i * step] ?? null);
  if (typeof of === 'string') return slice.join('');

  return of instanceof PyBytes ? new PyBytes(slice.join('')) : of instanceof PyTuple ? new PyTuple(slice) : slice;
}
