// Small line-oriented commands: uniq, seq, yes.
import { bulkBytes } from '../fileAppender.ts';
import { BufferedWriter, Pipe, write } from '../streams.ts';
import { formatAwkPrintf } from './awk/values.ts';
import { printToolError, type ToolOptions } from './options.ts';
import {
  defineTool,
  readInputFiles,
  reportExtraOperand,
  reportMissingOperand,
  reportUsageError,
  splitIntoLines,
  withDirectoryMessage,
} from './tool.ts';

/**
 * The valid methods of `--group` and `--all-repeated`, which control where empty lines delimit groups. The first is the
 * default.
 */
const delimitMethods = {
  group: ['separate', 'prepend', 'append', 'both'],
  'all-repeated': ['none', 'prepend', 'separate'],
} as const;

interface Group {
  lines: [string, ...string[]];
}

function joinGroups(groups: readonly Group[], method: string): string {
  const blocks = groups.map(({ lines }) => lines.map((line) => `${line}\n`).join(''));
  if (method === 'none') return blocks.join('');
  const both = method === 'both';
  return `${both || method === 'prepend' ? '\n' : ''}${blocks.join('\n')}${blocks.length > 0 && (both || method === 'append') ? '\n' : ''}`;
}

const uniqOptions = [
  'c|count',
  'd|repeated',
  'u|unique',
  'i|ignore-case',
  'D',
  'all-repeated=?',
  'group=?',
  'f|skip-fields=',
  's|skip-chars=',
  'w|check-chars=',
  'z|zero-terminated',
];

/** Returns a function that extracts the part of a line that uniq compares. */
function createKeyExtractor(options: ToolOptions): (line: string) => string {
  const fields = new RegExp(`^(?:\\s*\\S+){0,${Number(options.value('f') ?? 0)}}`);
  return (line) => {
    const rest = line.replace(fields, '').slice(Number(options.value('s') ?? 0));
    const key = options.has('w') ? rest.slice(0, Number(options.value('w'))) : rest;
    return options.has('i') ? key.toLowerCase() : key;
  };
}

export const uniq = defineTool(uniqOptions, function* (call, options) {
  const [source, target, extra] = options.words;
  if (extra !== undefined) return reportExtraOperand(call, extra);

  for (const [name, what] of [
    ['f', 'fields to skip'],
    ['s', 'bytes to skip'],
    ['w', 'bytes to compare'],
  ] as const) {
    const value = options.value(name);
    if (value !== undefined && !/^\d+$/.test(value)) return printToolError(call, `${value}: invalid number of ${what}`);
  }

  const listed = options.has('group')
    ? 'group'
    : options.has('D') || options.has('all-repeated')
      ? 'all-repeated'
      : undefined;
  const method = listed && (options.value(listed) || delimitMethods[listed][0]);
  if (listed && !delimitMethods[listed].some((each) => each === method))
    return reportUsageError(call, `invalid argument ‘${method}’ for ‘--${listed}’`);
  if (listed === 'group' && ['c', 'd', 'u', 'D'].some((name) => options.has(name)))
    return reportUsageError(call, '--group is mutually exclusive with -c/-d/-D/-u');
  if (listed && options.has('c'))
    return reportUsageError(call, 'printing all duplicated lines and repeat counts is meaningless');

  const [first] = yield* readInputFiles(
    call,
    source === undefined ? [] : [source],
    withDirectoryMessage((name) => `error reading '${name}'`),
  );
  if (!first) return 1;

  const key = createKeyExtractor(options);
  const end = options.has('z') ? '\0' : '\n';
  const groups: Group[] = [];
  for (const line of splitIntoLines(first.text, end)) {
    const last = groups.at(-1);
    if (last && key(last.lines[0]) === key(line)) last.lines.push(line);
    else groups.push({ lines: [line] });
  }

  const shown = groups.filter(
    ({ lines }) =>
      ((!options.has('d') && listed !== 'all-repeated') || lines.length > 1) &&
      (!options.has('u') || lines.length === 1),
  );
  const text = method
    ? joinGroups(shown, method)
    : shown
        .map(({ lines }) => `${options.has('c') ? `${String(lines.length).padStart(7)} ` : ''}${lines[0]}${end}`)
        .join('');
  if (target === undefined) yield* write(call.out, text);
  else call.shell.machine.files.write(call.shell.resolve(target), text);
  return 0;
});

const decimals = (text: string): number => (text.split('.')[1] ?? '').length;

function findSeqFormatProblem(format: string): string | undefined {
  if (/^(?:[^%]|%%)*%[-+ #0']*\d*(?:\.\d*)?[aefgAEFG](?:[^%]|%%)*$/.test(format)) return undefined;
  if (!format.replaceAll('%%', '').includes('%')) return 'no % directive';
  return `unknown %${/%[^%a-zA-Z]*([a-zA-Z])/.exec(format)?.[1] ?? ''} directive`;
}

function padWithZeros(text: string, width: number): string {
  return text.startsWith('-') ? `-${text.slice(1).padStart(width - 1, '0')}` : text.padStart(width, '0');
}

export const seq = defineTool(
  ['s|separator=', 'w|equal-width', 'f|format=', 'NEGATIVE'],
  function* (call, options) {
    const { words } = options;
    if (words.length === 0) return reportMissingOperand(call);
    if (words[3] !== undefined) return reportExtraOperand(call, words[3]);
    const wrong = words.find((word) => !/^[-+]?\d*\.?\d+(?:[eE][-+]?\d+)?$/.test(word));
    if (wrong !== undefined) return reportUsageError(call, `invalid floating point argument: ‘${wrong}’`);
    const format = options.value('f');
    const problem = format === undefined ? undefined : findSeqFormatProblem(format);
    if (problem) return printToolError(call, `format ‘${format}’ has ${problem}`);

    const from = (words.length > 1 && words[0]) || '1';
    const step = (words.length > 2 && words[1]) || '1';
    const to = words.at(-1);
    const first = Number(from);
    const by = Number(step);
    const last = Number(to);
    if (by === 0) return reportUsageError(call, `invalid Zero increment value: ‘${step}’`);
    const digits = Math.max(decimals(from), decimals(step));
    const width = options.has('w') ? Math.max(first.toFixed(digits).length, last.toFixed(digits).length) : 0;
    const separator = options.value('s') ?? '\n';
    const printer = new BufferedWriter(call.out);
    const formatNumber = (number: number): string => {
      if (format !== undefined) return formatAwkPrintf(format, [number], '%g');
      return digits === 0 ? String(number) : number.toFixed(digits);
    };
    const isInRange = (number: number): boolean => (by > 0 ? number <= last + 1e-9 : number >= last - 1e-9);

    for (let i = 0; isInRange(first + i * by); i += 1) {
      const padded = padWithZeros(formatNumber(first + i * by), width);
      if (printer.add(i > 0 ? separator + padded : padded)) yield* printer.flush();
    }
    if (by > 0 ? first <= last : first >= last) printer.add('\n');
    yield* printer.flush();
    return 0;
  },
  { inOrder: false },
);

/** Each write of `yes` is followed by a wait, whose cost does not depend on the size of the write. */
const maxYesChunk = 128 * 1024;

export const yes = defineTool([], function* (call, { words }) {
  const line = `${words.length > 0 ? words.join(' ') : 'y'}\n`;
  const isBulk = call.out instanceof Pipe || call.out.path !== undefined;
  let chunk = line.repeat(1000);
  for (let produced = 0; ;) {
    produced += chunk.length;
    if (produced > bulkBytes) call.shell.tasks.countBulkChunk();
    yield* write(call.out, chunk);
    if (isBulk && 2 * chunk.length <= maxYesChunk) chunk += chunk;
    // Writing to a file never blocks, so yield to the shell's scheduler explicitly.
    yield { for: 'instant', at: call.shell.machine.now() };
  }
});
