// yq's arithmetic, merges and comparisons of two nodes.
import { goFloat } from '#lib/go/goFormat.ts';
import { compareStrings } from '../jq/values.ts';
import { checkValueCount, YqError, YqLimitError } from './errors.ts';
import {
  adopt,
  appendCopy,
  areEqual,
  assignValue,
  copyNode,
  createNull,
  createSequence,
  createString,
  findValue,
  formatPath,
  inPlaceOf,
  integerOf,
  isMergeEntry,
  isNull,
  isNumber,
  isTruthy,
  numberOf,
  typeOf,
  type YqNode,
} from './nodes.ts';

const describe = (node: YqNode): string => `${node.tag} (${formatPath(node)})`;
const isString = (node: YqNode): boolean => typeOf(node) === '!!str';

/** A result keeps the style, the comments and a custom tag of the left operand. */
const withText = (node: YqNode, tag: string, text: string): YqNode => ({
  ...node,
  tag: node.tag.startsWith('!!') ? tag : node.tag,
  text,
});

/** An integer keeps the base of the left operand. Returns undefined unless both are numbers. */
function calculate(
  left: YqNode,
  right: YqNode,
  onFloats: (a: number, b: number) => number,
  onIntegers?: (a: bigint, b: bigint) => bigint,
): YqNode | undefined {
  if (typeOf(left) === '!!timestamp') throw new YqLimitError('calculating with dates in yq');
  if (!isNumber(left) || !isNumber(right)) return undefined;
  const [a, b] = [left, right].map(integerOf);
  if (!onIntegers || a === undefined || b === undefined)
    return withText(left, '!!float', goFloat(onFloats(numberOf(left), numberOf(right))));

  const result = BigInt.asIntN(64, onIntegers(a, b));
  if (/^0x/i.test(left.text)) return withText(left, '!!int', `0x${result.toString(16).toUpperCase()}`);
  return withText(left, '!!int', left.text.startsWith('0o') ? `0o${result.toString(8)}` : String(result));
}

function fail(message: string): never {
  throw new YqError(message);
}

function addToCollection(left: YqNode, right: YqNode): YqNode {
  const sum = copyNode(left);
  const [first] = left.children;
  if (!first) sum.style = '';
  if (left.kind === 'seq' && right.kind !== 'seq') {
    if (!isNull(right)) appendCopy(sum, { ...right, style: first?.style ?? right.style });
    return sum;
  }

  for (const value of right.children) {
    const old = value.key && findValue(sum, value.key.text);
    if (old) sum.children[sum.children.indexOf(old)] = inPlaceOf(old, copyNode(value));
    else appendCopy(sum, value);
  }
  return sum;
}

export function add(left: YqNode, right: YqNode): YqNode {
  if (isNull(left)) return inPlaceOf(left, copyNode(right));
  if (left.kind === 'alias') throw new YqLimitError('adding to an alias in yq');
  if (left.kind !== 'seq' && left.kind !== right.kind)
    fail(`${describe(right)} cannot be added to a ${describe(left)}`);
  if (left.kind !== 'scalar') return addToCollection(left, right);
  if (isString(left) || (isString(right) && typeOf(left) !== '!!timestamp'))
    return withText(left, '!!str', left.text + (isNull(right) ? '' : right.text));

  const sum = calculate(
    left,
    right,
    (a, b) => a + b,
    (a, b) => a + b,
  );
  return sum ?? fail(`${typeOf(left)} cannot be added to ${typeOf(right)}`);
}

export function subtract(left: YqNode, right: YqNode): YqNode {
  if (isNull(left)) return inPlaceOf(left, copyNode(right));
  if (left.kind === 'map') fail('maps not yet supported for subtraction');
  if (left.kind !== right.kind) fail(`${describe(right)} cannot be subtracted from ${left.tag}`);
  if (left.kind === 'seq')
    return copyNode(
      left,
      left.children.filter((item) => !right.children.some((other) => areEqual(item, other))),
    );
  if (isString(left)) fail('strings cannot be subtracted');

  const difference = calculate(
    left,
    right,
    (a, b) => a - b,
    (a, b) => a - b,
  );
  return difference ?? fail(`${left.tag} cannot be added to ${right.tag}`);
}

/** The flags are `+` (append arrays), `d` (merge arrays by index), `?` (only existing keys), `n` (only new ones) and `c`. */
function merge(target: YqNode, source: YqNode, flags: string): void {
  const isWritable = !flags.includes('n') || isNull(target);
  if (source.kind === 'seq' && flags.includes('+')) {
    assignValue(target, add(target, source));
    return;
  }
  if (source.kind !== 'map' && !(source.kind === 'seq' && flags.includes('d'))) {
    if (isWritable) assignValue(target, source, flags.includes('c'));
    if (isWritable && source.anchor) target.anchor = source.anchor;
    return;
  }

  if (target.kind !== source.kind && !isWritable) return;
  if (target.kind !== source.kind) assignValue(target, copyNode(source, []));
  if (target.style === '' || target.children.length === 0) target.style = source.style;
  if (flags.includes('c')) target.tag = source.tag;
  target.anchor = source.anchor ?? target.anchor;

  for (const [i, value] of source.children.entries()) {
    const old = value.key ? findValue(target, value.key.text) : target.children[i];
    if (old?.key) old.key.headComment = value.key?.headComment ?? old.key.headComment;
    if (old) merge(old, value, flags);
    else if (isMergeEntry(value)) appendCopy(target, value);
    else if (!flags.includes('?')) merge(adopt(target, createNull(), value.key && copyNode(value.key)), value, flags);
  }
}

export function multiply(left: YqNode, right: YqNode, flags = ''): YqNode {
  if (isNull(right)) return copyNode(left);
  if (['map', 'seq'].includes(right.kind) && (left.kind === right.kind || isNull(left))) {
    const merged = copyNode(left);
    merged.header ||= right.header;
    merge(merged, right, flags);
    return merged;
  }

  const [text, count] = isString(left) ? [left, right] : [right, left];
  if (isString(text) && typeOf(count) === '!!int') {
    if (numberOf(count) < 0) fail(`cannot repeat string by a negative number (${count.text})`);
    checkValueCount(numberOf(count) * text.text.length);
    return withText(left, '!!str', text.text.repeat(numberOf(count)));
  }

  const product = calculate(
    left,
    right,
    (a, b) => a * b,
    (a, b) => a * b,
  );
  return product ?? fail(`cannot multiply ${left.tag} with ${right.tag}`);
}

export const splitText = (text: string, separator: string): YqNode =>
  createSequence((text === '' ? [] : separator === '' ? [...text] : text.split(separator)).map(createString));

export function divide(left: YqNode, right: YqNode): YqNode {
  if (isString(left) && isString(right)) return inPlaceOf(left, splitText(left.text, right.text));
  if (isNull(left) || left.kind !== 'scalar' || right.kind !== 'scalar')
    fail(`${describe(left)} cannot be divided by ${describe(right)}`);
  return calculate(left, right, (a, b) => a / b) ?? fail(`${typeOf(left)} cannot be divided by ${typeOf(right)}`);
}

export function modulo(left: YqNode, right: YqNode): YqNode {
  if (isNull(left) || left.kind !== 'scalar' || right.kind !== 'scalar')
    fail(`${describe(left)} cannot modulo by ${describe(right)}`);
  const remainder = calculate(
    left,
    right,
    (a, b) => a % b,
    (a, b) => (b === 0n ? fail('cannot modulo by 0') : a % b),
  );
  return remainder ?? fail(`${typeOf(left)} cannot modulo by ${typeOf(right)}`);
}

/** The order of `sort`: null, booleans, and then everything else by its value or its text. */
export function compareForSorting(a: YqNode, b: YqNode): number {
  const rank = (node: YqNode): number => (isNull(node) ? 0 : typeOf(node) !== '!!bool' ? 3 : isTruthy(node) ? 2 : 1);
  if (rank(a) < 3 || rank(b) < 3) return rank(a) - rank(b);
  if (isNumber(a) && isNumber(b)) return numberOf(a) - numberOf(b);
  if (a.tag === '!!timestamp' && b.tag === '!!timestamp') {
    const [first = 0, second = 0] = [a, b].map(({ text }) => Date.parse(text.replace(/ (.*)/, 'T$1Z')));
    return first - second;
  }
  return compareStrings(a.text, b.text);
}

/** The order of `<` and `>`. Null equals null, and is neither less nor greater than anything else, which gives NaN. */
export function compareValues(a: YqNode = createNull(), b: YqNode = createNull()): number {
  if (a.kind !== 'scalar') fail(`${a.kind === 'map' ? 'maps' : 'arrays'} not yet supported for comparison`);
  if (b.kind !== 'scalar') fail(`${describe(b)} cannot be subtracted from ${a.tag}`);
  if (isNull(a) || isNull(b)) return isNull(a) && isNull(b) ? 0 : Number.NaN;
  if (typeOf(a) === '!!timestamp') return compareForSorting(a, { ...b, tag: a.tag });
  if ((isNumber(a) && isNumber(b)) || (isString(a) && isString(b))) return compareForSorting(a, b);
  return fail(`${a.tag} not yet supported for comparison`);
}
