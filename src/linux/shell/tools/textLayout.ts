// Commands that combine, reformat or split lines: paste, comm, nl, fold, expand, unexpand, split, shuf.
import { getOwn } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { joinLines } from '#lib/strings.ts';
import { expandEscapes } from '../escapes.ts';
import type { CommandCall } from '../machine.ts';
import { compilePosixRegex } from '../regexp/index.ts';
import { readAll, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import {
  cannotOpen,
  defineTool,
  readInputFiles,
  reportExtraOperand,
  reportMissingOperand,
  reportUsageError,
  splitIntoLines,
  withDirectoryMessage,
} from './tool.ts';

export const paste = defineTool(['d|delimiters=', 's|serial', 'z|zero-terminated'], function* (call, options) {
  // `\0` means an empty delimiter.
  const marks = [...expandEscapes((options.value('d') ?? '\t').replaceAll('\\0', '\0')).text].map((char) =>
    char === '\0' ? '' : char,
  );
  const end = options.has('z') ? '\0' : '\n';
  const input =
    options.words.includes('-') || options.words.length === 0 ? splitIntoLines(yield* readAll(call.input), end) : [];
  const names = options.words.length > 0 ? options.words : ['-'];

  // Each `-` takes the next line of standard input.
  const dashes = names.filter((name) => name === '-').length;
  let dash = 0;
  const columns: string[][] = [];
  for (const name of names) {
    if (name === '-') {
      const serialLines = dash === 0 ? input : [];
      const own = options.has('s') ? serialLines : input.filter((_, i) => i % dashes === dash);
      dash += 1;
      columns.push(own);
      continue;
    }
    const [file] = yield* readInputFiles(call, [name]);
    if (!file) return 1;
    columns.push(splitIntoLines(file.text, end));
  }

  const joined = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => cell + (i === cells.length - 1 || marks.length === 0 ? '' : marks[i % marks.length]))
      .join('');
  const rows = options.has('s')
    ? columns.map(joined)
    : Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, i) =>
        joined(columns.map((column) => column[i] ?? '')),
      );
  yield* write(call.out, rows.map((row) => row + end).join(''));
  return 0;
});

/** Reads the lines of the two file operands of comm or join. Returns an exit status on error. */
export function* readFilePair(call: CommandCall, { words }: ToolOptions): ShellProgram<[string[], string[]] | number> {
  if (words.length < 2) return reportMissingOperand(call, words[0]);
  if (words[2] !== undefined) return reportExtraOperand(call, words[2]);
  const files: string[][] = [];
  for (const name of words) {
    const [file] = yield* readInputFiles(call, [name]);
    if (!file) return 1;
    files.push(splitIntoLines(file.text));
  }
  return files as [string[], string[]];
}

export const comm = defineTool(
  ['1', '2', '3', 'i', 'check-order', 'nocheck-order', 'output-delimiter=', 'total', 'z|zero-terminated'],
  function* (call, options) {
    const files = yield* readFilePair(call, options);
    if (typeof files === 'number') return files;

    const [a, b] = files;
    const mark = options.value('output-delimiter') ?? '\t';
    const indent = (column: number): string =>
      mark.repeat(['1', '2'].slice(0, column - 1).filter((name) => !options.has(name)).length);
    const counts = [0, 0, 0];

    // Each unsorted file is reported once, at its first out-of-order line.
    const disordered = new Set<number>();
    const check = (lines: readonly string[], at: number, file: number): void => {
      if (options.has('nocheck-order') || disordered.has(file)) return;
      const previous = lines[at - 1];
      const line = lines[at];
      if (previous === undefined || line === undefined || previous <= line) return;
      disordered.add(file);
      printToolError(call, `file ${file} is not in sorted order`);
    };
    for (let i = 0, j = 0; i < a.length || j < b.length;) {
      const left = a[i];
      const right = b[j];
      const column =
        right === undefined || (left !== undefined && left < right) ? 1 : left === undefined || right < left ? 2 : 3;
      counts[column - 1] = (counts[column - 1] as number) + 1;
      if (!options.has(String(column))) yield* write(call.out, `${indent(column)}${column === 2 ? right : left}\n`);
      if (column !== 2) check(a, ++i, 1);
      if (column !== 1) check(b, ++j, 2);
      if (disordered.size > 0 && options.has('check-order')) return 1;
    }

    if (options.has('total')) yield* write(call.out, `${counts.join(mark)}${mark}total\n`);
    return disordered.size > 0 ? printToolError(call, 'input is not in sorted order') : 0;
  },
);

const numberFormats: Readonly<Record<string, (digits: string, width: number) => string>> = {
  ln: (digits, width) => digits.padEnd(width),
  rn: (digits, width) => digits.padStart(width),
  rz: (digits, width) => digits.padStart(width, '0'),
};

export const nl = defineTool(
  [
    'b|body-numbering=',
    'w|number-width=',
    's|number-separator=',
    'v|starting-line-number=',
    'i|line-increment=',
    'n|number-format=',
    'h=',
    'f=',
    'p',
    'l=',
  ],
  function* (call, options) {
    const style = options.value('b') ?? 't';
    const mark = options.value('s') ?? '\t';
    const format = options.value('n') ?? 'rn';
    const first = Number(options.value('v') ?? 1);
    const step = Number(options.value('i') ?? 1);
    const width = Number(options.value('w') ?? 6);
    if (!/^(?:[atn]$|p)/.test(style)) return reportUsageError(call, `invalid body numbering style: ‘${style}’`);
    if (!Number.isInteger(first)) return printToolError(call, `invalid starting line number: ‘${options.value('v')}’`);
    if (!Number.isInteger(step)) return printToolError(call, `invalid line number increment: ‘${options.value('i')}’`);

    const reason = width <= 0 ? ': Numerical result out of range' : '';
    if (!(width > 0)) return printToolError(call, `invalid line number field width: ‘${options.value('w')}’${reason}`);

    const pad = getOwn(numberFormats, format);
    if (!pad) return reportUsageError(call, `invalid line numbering format: ‘${format}’`);

    const fits = style.startsWith('p') ? compilePosixRegex(style.slice(1), { extended: false }) : undefined;
    let number = first;
    const all = yield* readInputFiles(call, options.words);
    for (const line of all.flatMap(({ text }) => splitIntoLines(text))) {
      const counts = style === 'a' || (style === 't' && line !== '') || fits?.test(line) === true;
      const margin = counts ? pad(String(number), width) + mark : ' '.repeat(width + mark.length);
      yield* write(call.out, `${margin}${line}\n`);
      if (counts) number += step;
    }

    return all.length < Math.max(options.words.length, 1) ? 1 : 0;
  },
);

export const fold = defineTool(['w|width=', 's|spaces', 'b|bytes', 'NUMBER='], function* (call, options) {
  const given = options.value('w') ?? options.value('NUMBER') ?? '80';
  const width = Number(given);
  if (!/^\d+$/.test(given) || width === 0)
    return printToolError(
      call,
      `invalid number of columns: ‘${given}’${width === 0 ? ': Numerical result out of range' : ''}`,
    );
  const all = yield* readInputFiles(call, options.words);
  const folded = (line: string): string => {
    const out: string[] = [];
    let rest = line;
    while (rest.length > width) {
      const blank = options.has('s') ? rest.slice(0, width).lastIndexOf(' ') : -1;
      const cut = blank >= 0 ? blank + 1 : width;
      out.push(rest.slice(0, cut));
      rest = rest.slice(cut);
    }
    return [...out, rest].join('\n');
  };
  for (const { text } of all) yield* write(call.out, text.split('\n').map(folded).join('\n'));
  return all.length < Math.max(options.words.length, 1) ? 1 : 0;
});

export const expand = defineTool(['t|tabs=', 'i|initial', 'NUMBER='], function* (call, options) {
  const size = Number(options.value('t') ?? options.value('NUMBER') ?? 8);
  const all = yield* readInputFiles(call, options.words);
  const wide = (line: string): string => {
    let out = '';
    for (const char of line)
      out += char === '\t' && !(options.has('i') && /\S/.test(out)) ? ' '.repeat(size - (out.length % size)) : char;
    return out;
  };
  for (const { text } of all) yield* write(call.out, text.split('\n').map(wide).join('\n'));
  return all.length < Math.max(options.words.length, 1) ? 1 : 0;
});

export const unexpand = defineTool(['t|tabs=', 'a|all', 'first-only'], function* (call, options) {
  const size = Number(options.value('t') ?? 8);
  const everywhere = (options.has('a') || options.has('t')) && !options.has('first-only');
  const all = yield* readInputFiles(call, options.words);
  const narrow = (line: string): string => {
    const head = everywhere ? line : (/^[ \t]*/.exec(line)?.[0] ?? '');
    const columns =
      head.replace(/\t/g, (_, at: number) => ' '.repeat(size - (at % size))).match(new RegExp(`[^]{1,${size}}`, 'g')) ??
      [];
    return (
      columns.map((part) => (part.length === size ? part.replace(/ {2,}$/, '\t') : part)).join('') +
      line.slice(head.length)
    );
  };
  for (const { text } of all) yield* write(call.out, text.split('\n').map(narrow).join('\n'));
  return all.length < Math.max(options.words.length, 1) ? 1 : 0;
});

/** Returns the suffix of a `split` output file: `aa`, `ab`, … or `00`, `01`, … */
const suffixOf = (number: number, length: number, digits: boolean): string => {
  if (digits) return String(number).padStart(length, '0');
  return Array.from({ length }, (_, i) =>
    String.fromCharCode(97 + (Math.floor(number / 26 ** (length - 1 - i)) % 26)),
  ).join('');
};

export const split = defineTool(
  [
    'l|lines=',
    'b|bytes=',
    'n|number=',
    'd|numeric-suffixes=?',
    'a|suffix-length=',
    'additional-suffix=',
    'verbose',
    'NUMBER=',
  ],
  function* (call, options) {
    const [name = '-', prefix = 'x'] = options.words;
    const [file] = yield* readInputFiles(
      call,
      [name],
      withDirectoryMessage((path) => `${path}: Is a directory`, cannotOpen),
    );
    if (!file) return 1;

    const bytes = /^(\d+)([kKmM]?)$/.exec(options.value('b') ?? '');
    const lines = file.text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
    const parts = Number(options.value('n') ?? 0);
    const size =
      parts > 0
        ? Math.ceil(file.text.length / parts)
        : bytes
          ? Number(bytes[1]) * ({ k: 1024, m: 1_048_576 }[(bytes[2] as string).toLowerCase()] ?? 1)
          : 0;
    const count = Number(options.value('l') ?? options.value('NUMBER') ?? 1000);
    if (count < 1) return printToolError(call, `invalid number of lines: ‘${options.value('l')}’`);

    const pieces =
      size > 0
        ? (file.text.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? [])
        : Array.from({ length: Math.ceil(lines.length / count) }, (_, i) =>
            lines.slice(i * count, (i + 1) * count).join(''),
          );
    const length = Number(options.value('a') ?? 2);
    pieces.forEach((piece, i) => {
      const path = `${prefix}${suffixOf(i, length, options.has('d'))}${options.value('additional-suffix') ?? ''}`;
      if (options.has('verbose')) call.out.push(`creating file '${path}'\n`);
      call.shell.machine.files.write(call.shell.resolve(path), piece);
    });

    return 0;
  },
);

/** Returns a copy shuffled with a seeded Fisher-Yates algorithm. */
export function shuffleWithSeed<T>(items: readonly T[], seed: number): T[] {
  const out = [...items];
  for (let i = out.length - 1; i > 0; i -= 1) {
    const j = seededInt(i + 1, seed, i);
    [out[i], out[j]] = [out[j] as T, out[i] as T];
  }
  return out;
}

export const shuf = defineTool(
  ['n|head-count=', 'i|input-range=', 'e|echo', 'r|repeat', 'o|output=', 'z|zero-terminated', 'random-source='],
  function* (call, options) {
    const range = /^(\d+)-(\d+)$/.exec(options.value('i') ?? '');
    if (options.has('i') && !range) return printToolError(call, `invalid input range: ‘${options.value('i')}’`);

    const files =
      range || options.has('e')
        ? []
        : yield* readInputFiles(
            call,
            options.words,
            withDirectoryMessage(() => 'read error: Is a directory'),
          );
    if (!range && !options.has('e') && files.length === 0) return 1;

    const lines = range
      ? Array.from({ length: Number(range[2]) - Number(range[1]) + 1 }, (_, i) => String(Number(range[1]) + i))
      : options.has('e')
        ? [...options.words]
        : files.flatMap(({ text }) => splitIntoLines(text));
    const count = Number(options.value('n') ?? lines.length);
    const mixed = shuffleWithSeed(lines, call.shell.nextRandom());
    const chosen = options.has('r')
      ? Array.from({ length: count }, () => lines[call.shell.nextRandom() % lines.length] as string)
      : mixed.slice(0, count);
    const output = options.value('o');
    if (output !== undefined) call.shell.machine.files.write(call.shell.resolve(output), joinLines(chosen));
    else yield* write(call.out, joinLines(chosen));
    return 0;
  },
);
