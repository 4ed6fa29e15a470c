// Commands that display raw bytes: hexdump, od, xxd, strings.
import { fromBytes, toBytes } from '../bytes.ts';
import { write } from '../streams.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineTool, readInputFiles } from './tool.ts';

const hex = (value: number, width = 2): string => value.toString(16).padStart(width, '0');
const printableChar = (byte: number): string => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.');

const units: Readonly<Record<string, number>> = { '': 1, b: 512, k: 1024, K: 1024, m: 1_048_576, M: 1_048_576 };
const parseSize = (text: string | undefined): number | undefined => {
  const [, count, suffix = ''] = /^(0x[0-9a-fA-F]+|\d+)([bkKmM]?)$/.exec(text ?? '') ?? [];
  const unit = units[suffix];
  return count && unit ? Number(count) * unit : undefined;
};

/** Formats rows of `width` bytes. Unless `all` is set, `*` replaces rows that repeat the previous one. */
function formatRows(
  bytes: Uint8Array,
  width: number,
  all: boolean,
  row: (at: number, part: Uint8Array) => string,
): string {
  const out: string[] = [];
  let before: string | undefined;
  let isRepeated = false;
  for (let at = 0; at < bytes.length; at += width) {
    const part = bytes.subarray(at, at + width);
    const key = Buffer.from(part).toString('latin1');
    if (!all && key === before && part.length === width) {
      if (!isRepeated) out.push('*');
      isRepeated = true;
      continue;
    }
    isRepeated = false;
    before = key;
    out.push(row(at, part));
  }
  return out.map((line) => `${line}\n`).join('');
}

const selectBytes = (
  all: readonly { text: string }[],
  options: ToolOptions,
  skip: string,
  count: string,
): Uint8Array => {
  const bytes = Buffer.concat(all.map(({ text }) => toBytes(text)));
  const from = parseSize(options.value(skip)) ?? 0;
  return bytes.subarray(from, from + (parseSize(options.value(count)) ?? bytes.length));
};

const twoBytes = (part: Uint8Array, i: number): number => (part[i] as number) + ((part[i + 1] ?? 0) << 8);

export const hexdump = defineTool(
  [
    'C|canonical',
    'x|two-bytes-hex',
    'd|two-bytes-decimal',
    'o|two-bytes-octal',
    'b|one-byte-octal',
    'c|one-byte-char',
    'n|length=',
    's|skip=',
    'v|no-squeezing',
    '!e=',
  ],
  function* (call, options) {
    const all = yield* readInputFiles(call, options.words);
    const bytes = selectBytes(all, options, 's', 'n');
    const from = parseSize(options.value('s')) ?? 0;
    const isCanonical = options.has('C') || call.name === 'hd';
    const row = (at: number, part: Uint8Array): string => {
      const offset = hex(at + from, isCanonical ? 8 : 7);
      if (isCanonical) {
        const cells = Array.from({ length: 16 }, (_, i) => (part[i] === undefined ? '  ' : hex(part[i])));
        return `${offset}  ${cells.slice(0, 8).join(' ')}  ${cells.slice(8).join(' ')}  |${[...part].map(printableChar).join('')}|`;
      }
      if (options.has('b') || options.has('c'))
        return (
          offset +
          [...part]
            .map((byte) => ` ${options.has('b') ? byte.toString(8).padStart(3, '0') : character(byte).padStart(3)}`)
            .join('')
        );
      const [radix, width, wide] = options.has('d')
        ? [10, 5, 8]
        : options.has('o')
          ? [8, 6, 8]
          : [16, 4, options.has('x') ? 8 : 5];
      return (
        offset +
        Array.from({ length: Math.ceil(part.length / 2) }, (_, i) =>
          twoBytes(part, i * 2)
            .toString(radix)
            .padStart(width, '0')
            .padStart(wide),
        ).join('')
      );
    };
    yield* write(
      call.out,
      formatRows(bytes, 16, options.has('v'), row) +
        (bytes.length > 0 ? `${hex(bytes.length + from, isCanonical ? 8 : 7)}\n` : ''),
    );
    return all.length < Math.max(options.words.length, 1) ? 1 : 0;
  },
);

const controlEscapes: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};
const character = (byte: number): string =>
  controlEscapes[byte] ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'));

interface Format {
  size: number;
  width: number;
  show(value: number): string;
}

/** Parses an od type string such as `x1`, `c`, `d2` or `a`. */
function parseOdFormat(text: string): Format | undefined {
  const found = /^([acdouxf])([1248CSIL]?)(z?)$/.exec(text);
  const [, kind, length = ''] = found ?? [];
  if (!kind) return undefined;
  if (kind === 'c' || kind === 'a') return { size: 1, width: 4, show: character };

  const size = { C: 1, S: 2, I: 4, L: 8 }[length] ?? Number(length || 4);
  const widths: Readonly<Record<string, readonly number[]>> = {
    x: [0, 3, 5, 0, 9, 0, 0, 0, 17],
    o: [0, 4, 7, 0, 12, 0, 0, 0, 23],
    u: [0, 4, 6, 0, 11, 0, 0, 0, 21],
    d: [0, 5, 7, 0, 12, 0, 0, 0, 21],
  };
  const radix = { x: 16, o: 8 }[kind] ?? 10;
  const width = widths[kind]?.[size] ?? 12;
  const limit = 2 ** (size * 8);
  return {
    size,
    width,
    show: (value) =>
      radix === 10
        ? String(kind === 'd' && value >= limit / 2 ? value - limit : value)
        : value.toString(radix).padStart(width - 1, '0'),
  };
}

const letters: Readonly<Record<string, string>> = { a: 'a', b: 'o1', c: 'c', d: 'u2', o: 'o2', s: 'd2', x: 'x2' };

export const od = defineTool(
  [
    'A|address-radix=',
    't|format=',
    'N|read-bytes=',
    'j|skip-bytes=',
    'v|output-duplicates',
    'w|width=?',
    'a',
    'b',
    'c',
    'd',
    'o',
    's',
    'x',
  ],
  function* (call, options) {
    const given = options.all.flatMap(([name, value]) =>
      name === 't' ? (value.match(/[acdouxf][1248CSIL]?z?/g) ?? [value]) : (letters[name] ?? []),
    );
    const formats = (given.length > 0 ? given : ['o2']).map(parseOdFormat);
    if (!formats.every((format) => format !== undefined))
      return printToolError(call, `invalid type string ‘${given[formats.indexOf(undefined)]}’`);

    const all = yield* readInputFiles(call, options.words);
    const bytes = selectBytes(all, options, 'j', 'N');
    const from = parseSize(options.value('j')) ?? 0;
    const radix = options.value('A') ?? 'o';
    const address = (at: number): string => {
      if (radix === 'n') return '';
      if (radix === 'x') return hex(at, 6);
      return radix === 'd' ? String(at).padStart(7, '0') : at.toString(8).padStart(7, '0');
    };
    const width = Number(options.value('w') || (options.has('w') ? 32 : 16));

    // Columns per byte, so that formats of different sizes line up.
    const least = Math.max(...formats.map(({ size, width: cell }) => cell / size));
    const row = (at: number, part: Uint8Array): string =>
      formats
        .map(({ size, width: cell, show }, line) => {
          const cells = Array.from({ length: Math.ceil(part.length / size) }, (_, i) => {
            const value = [...part.subarray(i * size, (i + 1) * size)].reduceRight((sum, byte) => sum * 256 + byte, 0);
            return show(value).padStart(formats.length > 1 ? Math.max(cell, least * size) : cell);
          });
          return (line === 0 ? address(at + from) : address(0).replace(/./g, ' ')) + cells.join('');
        })
        .join('\n');
    yield* write(
      call.out,
      formatRows(bytes, width, options.has('v'), row) + (radix === 'n' ? '' : `${address(bytes.length + from)}\n`),
    );

    return all.length < Math.max(options.words.length, 1) ? 1 : 0;
  },
);

export const xxd = defineTool(
  ['p|ps|plain', 'r|revert', 'l|len=', 's|seek=', 'c|cols=', 'g|groupsize=', 'u', '!i', 'b'],
  function* (call, options) {
    const all = yield* readInputFiles(call, options.words.slice(0, 1));
    if (all.length === 0) return 2;
    if (options.has('r')) {
      const lines = (all[0]?.text ?? '')
        .split('\n')
        .map((line) =>
          options.has('p') ? line : (/^[0-9a-fA-F]+: ((?:[0-9a-fA-F]{2,} )+)/.exec(`${line} `)?.[1] ?? ''),
        );
      const digits = lines.join('').replace(/[^0-9a-fA-F]/g, '');
      yield* write(call.out, fromBytes(Buffer.from(digits, 'hex')));
      return 0;
    }

    const bytes = selectBytes(all, options, 's', 'l');
    const width = Number(options.value('c') ?? (options.has('p') ? 30 : 16));
    const group = Number(options.value('g') ?? 2) || width;
    const text = options.has('p')
      ? (
          Buffer.from(bytes)
            .toString('hex')
            .match(new RegExp(`.{1,${width * 2}}`, 'g')) ?? []
        )
          .map((line) => `${line}\n`)
          .join('')
      : formatRows(bytes, width, true, (at, part) => {
          const cells = [...part].map((byte, i) => hex(byte) + (i % group === group - 1 ? ' ' : '')).join('');
          return `${hex(at, 8)}: ${cells.padEnd(width * 2 + Math.ceil(width / group))} ${[...part].map(printableChar).join('')}`;
        });
    yield* write(call.out, options.has('u') ? text.toUpperCase() : text);
    return 0;
  },
);

export const strings = defineTool(['n|bytes=', 'a|all', 't|radix=', '!f', 'NUMBER='], function* (call, options) {
  const all = yield* readInputFiles(call, options.words);
  const least = Number(options.value('n') ?? options.value('NUMBER') ?? 4);
  for (const { text } of all)
    for (const [found] of text.matchAll(new RegExp(`[\\t -~]{${least},}`, 'g'))) yield* write(call.out, `${found}\n`);
  return all.length < Math.max(options.words.length, 1) ? 1 : 0;
});
