// The methods of Python's str and bytes.
import { toBytes } from '../bytes.ts';
import { formatTemplate, lengthOfText } from './format.ts';
import {
  checkLength,
  isTruthy,
  itemsOf,
  type PyArguments,
  PyBytes,
  type PyKeywords,
  PyTuple,
  type PyValue,
  raise,
  textOf,
  typeName,
} from './values.ts';

type StringMethod = (self: string, args: PyArguments, named: PyKeywords) => PyValue;

const createStrip =
  (sides: 'l' | 'r' | 'lr'): StringMethod =>
  (self, [chars = null]) => {
    const strips = (char = ''): boolean => (chars === null ? /\s/.test(char) : textOf(chars).includes(char));
    let start = 0;
    let end = self.length;
    while (sides.includes('l') && start < end && strips(self[start])) start++;
    while (sides.includes('r') && start < end && strips(self[end - 1])) end--;
    return self.slice(start, end);
  };

function split(self: string, separator: PyValue, limit: number): string[] {
  if (separator === '') raise('ValueError', 'empty separator');
  const parts = separator === null ? (self.match(/\S+\s*/g) ?? []) : self.split(textOf(separator));
  const count = limit < 0 ? parts.length : limit;
  const rest = parts.length > count ? [parts.slice(count).join(separator === null ? '' : textOf(separator))] : [];
  return [...parts.slice(0, count).map((part) => (separator === null ? part.trimEnd() : part)), ...rest];
}

const reverse = (text: string): string => [...text].reverse().join('');
const limitOf = (args: PyArguments, named: PyKeywords): number => Number(args[1] ?? named.get('maxsplit') ?? -1);
const alternatives = (value: PyValue = null): string[] =>
  (value instanceof PyTuple ? value.items : [value]).map(textOf);

const partitionAt = (self: string, at: number, separator: string): PyTuple =>
  new PyTuple([self.slice(0, at), separator, self.slice(at + separator.length)]);

const createPad =
  (leftShare: number): StringMethod =>
  (self, [width, fill = ' ']) => {
    const padding = checkLength(Math.max(0, Number(width) - lengthOfText(self)));
    const left = Math.floor(padding * leftShare);
    return textOf(fill).repeat(left) + self + textOf(fill).repeat(padding - left);
  };

const stringMethods: Readonly<Record<string, StringMethod>> = {
  upper: (self) => self.toUpperCase(),
  lower: (self) => self.toLowerCase(),
  casefold: (self) => self.toLowerCase(),
  title: (self) => self.toLowerCase().replace(/(?<!\p{L})\p{L}/gu, (letter) => letter.toUpperCase()),
  capitalize: (self) => self.charAt(0).toUpperCase() + self.slice(1).toLowerCase(),
  strip: createStrip('lr'),
  lstrip: createStrip('l'),
  rstrip: createStrip('r'),
  split: (self, args, named) => split(self, args[0] ?? named.get('sep') ?? null, limitOf(args, named)),
  rsplit: (self, [separator = null, ...rest], named) =>
    split(reverse(self), separator && reverse(textOf(separator)), limitOf([separator, ...rest], named))
      .map(reverse)
      .reverse(),
  splitlines: (self, [keeps], named) =>
    (self.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? []).map((line) =>
      isTruthy(keeps ?? named.get('keepends')) ? line : line.replace(/[\r\n]+$/, ''),
    ),
  partition: (self, [by]) =>
    self.includes(textOf(by)) ? partitionAt(self, self.indexOf(textOf(by)), textOf(by)) : new PyTuple([self, '', '']),
  rpartition: (self, [by]) =>
    self.includes(textOf(by))
      ? partitionAt(self, self.lastIndexOf(textOf(by)), textOf(by))
      : new PyTuple(['', '', self]),
  join: (self, [items = []]) =>
    itemsOf(items)
      .map((item, i) =>
        typeof item === 'string' || item instanceof PyBytes
          ? textOf(item)
          : raise('TypeError', `sequence item ${i}: expected str instance, ${typeName(item)} found`),
      )
      .join(self),
  replace: (self, [from, to, count = -1]) => {
    let left = Number(count);
    return self.replaceAll(textOf(from), (found) => (Number(count) < 0 || left-- > 0 ? textOf(to) : found));
  },
  startswith: (self, [start]) => alternatives(start).some((each) => self.startsWith(each)),
  endswith: (self, [end]) => alternatives(end).some((each) => self.endsWith(each)),
  removeprefix: (self, [start]) => (self.startsWith(textOf(start)) ? self.slice(textOf(start).length) : self),
  removesuffix: (self, [end]) => (self.endsWith(textOf(end)) ? self.slice(0, self.length - textOf(end).length) : self),
  find: (self, [what, from = 0]) => BigInt(self.indexOf(textOf(what), Number(from))),
  rfind: (self, [what]) => BigInt(self.lastIndexOf(textOf(what))),
  index: (self, [what, from = 0]) => {
    const at = self.indexOf(textOf(what), Number(from));
    return at < 0 ? raise('ValueError', 'substring not found') : BigInt(at);
  },
  count: (self, [what]) => BigInt(self.split(textOf(what)).length - 1),
  isdigit: (self) => /^\d+$/.test(self),
  isnumeric: (self) => /^\p{N}+$/u.test(self),
  isalpha: (self) => /^\p{L}+$/u.test(self),
  isalnum: (self) => /^[\p{L}\p{N}]+$/u.test(self),
  isspace: (self) => /^\s+$/.test(self),
  islower: (self) => self === self.toLowerCase() && self !== self.toUpperCase(),
  isupper: (self) => self === self.toUpperCase() && self !== self.toLowerCase(),
  zfill: (self, [width]) => self.padStart(checkLength(Number(width)), '0'),
  ljust: createPad(0),
  rjust: createPad(1),
  center: createPad(0.5),
  format: formatTemplate,
  encode: (self) => new PyBytes(self),
};

function toBytesResult(value: PyValue): PyValue {
  if (typeof value === 'string') return new PyBytes(value);
  return Array.isArray(value) ? value.map(toBytesResult) : value;
}

export function findStringMethod(
  self: string | PyBytes,
  name: string,
): ((args: PyArguments, named: PyKeywords) => PyValue) | undefined {
  if (self instanceof PyBytes && name === 'decode') return () => self.text;
  if (self instanceof PyBytes && name === 'hex') return () => Buffer.from(toBytes(self.text)).toString('hex');
  const method = Object.hasOwn(stringMethods, name) ? stringMethods[name] : undefined;
  if (!method) return undefined;
  if (typeof self === 'string') return (args, named) => method(self, args, named);
  return (args, named) => toBytesResult(method(self.text, args, named));
}
