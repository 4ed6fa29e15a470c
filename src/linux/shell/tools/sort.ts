// sort: orders lines by keys, numbers, sizes or versions, with byte order as the last resort.
import { compareText } from '#lib/strings.ts';
import { write } from '../streams.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { shuffleWithSeed } from './textLayout.ts';
import { defineTool, readInputFiles, splitIntoLines, withDirectoryMessage } from './tool.ts';

interface Key {
  from: { field: number; char: number };
  to: { field: number; char: number } | undefined;
  flags: string;
}

type Compare = (a: string, b: string) => number;

const parseGeneralNumber = (text: string): number =>
  Number.parseFloat(/^\s*([-+]?\d*\.?\d*(?:[eE][-+]?\d+)?)/.exec(text)?.[1] || '0') || 0;
const parseLeadingNumber = (text: string): number => Number.parseFloat(/^\s*(-?\d*\.?\d*)/.exec(text)?.[1] || '0') || 0;
const units = ' KMGTPEZY';
const parseHumanSize = (text: string): number =>
  parseLeadingNumber(text) *
  1024 ** Math.max(0, units.indexOf((/^\s*-?\d*\.?\d*([a-zA-Z])/.exec(text)?.[1] ?? ' ').toUpperCase()));

/** The sort weight of a character in a version: a tilde sorts first, and letters sort before other symbols. */
const weight = (char: string | undefined): number => {
  if (char === undefined || /\d/.test(char)) return 0;
  if (char === '~') return -1;
  return /[A-Za-z]/.test(char) ? char.charCodeAt(0) : char.charCodeAt(0) + 256;
};

/** Compares runs of digits numerically and other characters by their weight. */
export const compareVersionStrings: Compare = (a, b) => {
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    while ((i < a.length && !/\d/.test(a.charAt(i))) || (j < b.length && !/\d/.test(b.charAt(j)))) {
      const order = weight(a[i]) - weight(b[j]);
      if (order !== 0) return order;
      i += 1;
      j += 1;
    }
    const left = /^\d*/.exec(a.slice(i))?.[0] ?? '';
    const right = /^\d*/.exec(b.slice(j))?.[0] ?? '';
    const order = Number(left) - Number(right);
    if (order !== 0) return order;
    i += left.length;
    j += right.length;
  }
  return 0;
};

const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];
const parseMonth = (text: string): number => months.indexOf(text.trimStart().slice(0, 3).toUpperCase());

function createComparator(flags: string): Compare {
  const has = (flag: string): boolean => flags.includes(flag);
  const foldCase = (text: string): string => (has('f') ? text.toUpperCase() : text);
  const kept = (text: string): string => (has('d') ? text.replace(/[^\w\s]/g, '') : has('b') ? text.trimStart() : text);
  const chooseOrder = (): Compare => {
    if (has('h')) return (a, b) => parseHumanSize(a) - parseHumanSize(b);
    if (has('n') || has('g'))
      return (a, b) =>
        has('g') ? parseGeneralNumber(a) - parseGeneralNumber(b) : parseLeadingNumber(a) - parseLeadingNumber(b);
    if (has('V')) return compareVersionStrings;
    if (has('M')) return (a, b) => parseMonth(a) - parseMonth(b);
    return (a, b) => compareText(foldCase(kept(a)), foldCase(kept(b)));
  };
  const order: Compare = chooseOrder();
  return has('r') ? (a, b) => -order(a, b) : order;
}

/** Parses a -k argument such as `2`, `2,3n` or `1.3,1.5`. Returns an error message if it is invalid. */
function parseKey(text: string, flags: string): Key | string {
  const found = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text);
  if (!/^\d/.test(text)) return `invalid number at field start: invalid count at start of ‘${text}’`;
  if (!found || /[^bdfghiMnRrV]/.test(`${found[3]}${found[6] ?? ''}`))
    return `stray character in field spec: invalid field specification ‘${text}’`;
  if (Number(found[1]) === 0) return `field number is zero: invalid field specification ‘${text}’`;
  const own = `${found[3]}${found[6] ?? ''}`;
  return {
    from: { field: Number(found[1]), char: Number(found[2] ?? 1) },
    to: found[4] === undefined ? undefined : { field: Number(found[4]), char: Number(found[5] ?? 0) },
    flags: own === '' ? flags : own,
  };
}

/** Returns the start and end offset of each field. Without a separator, leading whitespace belongs to the field. */
function fieldsOf(line: string, separator: string | undefined): { from: number; to: number }[] {
  const fields: { from: number; to: number }[] = [];
  if (separator === undefined)
    for (const found of line.matchAll(/\s*\S+/g)) fields.push({ from: found.index, to: found.index + found[0].length });
  else
    for (let from = 0; from <= line.length;) {
      const end = line.indexOf(separator, from);
      fields.push({ from, to: end < 0 ? line.length : end });
      from = end < 0 ? line.length + 1 : end + separator.length;
    }
  return fields;
}

function extractKey({ from, to, flags }: Key, line: string, separator: string | undefined): string {
  const fields = fieldsOf(line, separator);
  const begin = fields[from.field - 1];
  if (!begin) return '';
  const end = to && fields[to.field - 1];
  const blanks = flags.includes('b') ? (/^\s*/.exec(line.slice(begin.from))?.[0].length ?? 0) : 0;
  const endAt = end && (to.char === 0 ? end.to : end.from + to.char);
  return line.slice(begin.from + blanks + from.char - 1, endAt);
}

const optionSpec = [
  'n|numeric-sort',
  'g|general-numeric-sort',
  'h|human-numeric-sort',
  'V|version-sort',
  'M|month-sort',
  'r|reverse',
  'f|ignore-case',
  'b|ignore-leading-blanks',
  'd|dictionary-order',
  'u|unique',
  's|stable',
  'c|check',
  'C',
  'm|merge',
  'i|ignore-nonprinting',
  'R|random-sort',
  'random-source=',
  'S|buffer-size=',
  'T|temporary-directory=',
  'parallel=',
  'sort=',
  '!debug',
  'k|key=',
  't|field-separator=',
  'o|output=',
  'z|zero-terminated',
];

const flagsOf = (options: ToolOptions): string =>
  ['n', 'g', 'h', 'V', 'M', 'r', 'f', 'b', 'd'].filter((flag) => options.has(flag)).join('');

/** Returns the index of the first line that sorts before its predecessor, or -1. */
const findUnsortedLine = (lines: readonly string[], compare: Compare): number =>
  lines.findIndex((line, i) => {
    const previous = lines[i - 1];
    return previous !== undefined && compare(previous, line) > 0;
  });

const withoutRepeats = (lines: readonly string[], compare: Compare): string[] =>
  lines.filter((line, i) => {
    const previous = lines[i - 1];
    return previous === undefined || compare(previous, line) !== 0;
  });

export const sort = defineTool(
  optionSpec,
  function* (call, options) {
    const flags = flagsOf(options);
    const given = options.values('k');
    const keys = given.map((text) => parseKey(text, flags));
    const separator = options.value('t')?.replace(/^\\0$/, '\0');
    const orders = ['g', 'h', 'n', 'M', 'V', 'R', 'd'].filter((name) => options.has(name));
    const findConflict = (): string | undefined => {
      if (separator === '') return 'empty tab';
      if (separator && separator.length > 1) return `multi-character tab ‘${separator}’`;
      return orders.length > 1 ? `options '-${orders.join('')}' are incompatible` : undefined;
    };
    const wrong = keys.find((key) => typeof key === 'string') ?? findConflict();
    if (wrong !== undefined) return printToolError(call, `${wrong}`, 2);

    const ordered = keys
      .filter((key) => typeof key !== 'string')
      .map((key) => ({ key, compare: createComparator(key.flags) }));
    const whole = createComparator(flags);
    const byKeys: Compare = (a, b) => {
      for (const { key, compare } of ordered) {
        const order = compare(extractKey(key, a, separator), extractKey(key, b, separator));
        if (order !== 0) return order;
      }
      return ordered.length > 0 ? 0 : whole(a, b);
    };
    const last: Compare = options.has('r') ? (a, b) => compareText(b, a) : compareText;
    const compare: Compare = (a, b) => byKeys(a, b) || (options.has('s') || options.has('u') ? 0 : last(a, b));
    const all = yield* readInputFiles(
      call,
      options.words,
      withDirectoryMessage(
        (name) => `read failed: ${name}: Is a directory`,
        (name, reason) => `cannot read: ${name}: ${reason}`,
      ),
    );
    if (all.length < options.words.length) return 2;

    const end = options.has('z') ? '\0' : '\n';
    const lines = all.flatMap(({ text }) =>
      end === '\n' ? splitIntoLines(text) : text.split(end).filter((line) => line !== ''),
    );
    if (options.has('c') || options.has('C')) {
      const at = findUnsortedLine(lines, compare);
      return at < 0
        ? 0
        : options.has('C')
          ? 1
          : printToolError(call, `${options.words[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
    }

    const mixed = options.has('R') || options.value('sort') === 'random';
    if (mixed) lines.splice(0, lines.length, ...shuffleWithSeed(lines, call.shell.nextRandom()));
    else lines.sort(compare);

    const shown = options.has('u') ? withoutRepeats(lines, byKeys) : lines;
    const text = shown.map((line) => line + end).join('');
    const target = options.value('o');
    if (target === undefined) yield* write(call.out, text);
    else call.shell.machine.files.write(call.shell.resolve(target), text);
    return 0;
  },
  { usageStatus: 2 },
);
