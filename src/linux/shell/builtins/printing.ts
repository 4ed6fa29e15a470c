// echo and printf.

import { expandEscapes } from '../escapes.ts';
import type { ShellCommand } from '../machine.ts';
import { signOf } from '../numberFormat.ts';
import { write } from '../streams.ts';
import { dateText } from '../tools/dates.ts';
import { reportBuiltinError, reportBuiltinUsageError } from './helpers.ts';

export const echo: ShellCommand = function* ({ name, args, out, shell }) {
  // The echo of dash always expands escapes, and its only option is a leading -n.
  const isDash = shell.options.has('dash') && name === 'echo';
  let newline = true;
  let backslashes = isDash || shell.options.has('xpg_echo');
  let i = 0;
  for (let arg = args[0]; arg && (isDash ? i === 0 && arg === '-n' : /^-[neE]+$/.test(arg)); arg = args[++i]) {
    for (const letter of arg.slice(1)) {
      if (letter === 'n') newline = false;
      else backslashes = letter === 'e';
    }
  }

  const text = args.slice(i).join(' ');
  const shown = backslashes ? expandEscapes(text, isDash ? /^0?[0-7]{1,3}/ : /^0[0-7]{1,3}/) : { text, stop: false };
  yield* write(out, shown.text + (newline && !shown.stop ? '\n' : ''));
  return 0;
};

const pattern = /%([-+ #0']*)(\*|\d+)?(?:\.(\*|\d+)?)?(?:[hlLjzt]*)([a-zA-Z%])|%\(([^)]*)\)T/g;

const quoteWord = (text: string): string => {
  if (text === '') return "''";
  if (/^[\w@%+=:,./-]+$/.test(text)) return text;
  if (/[\n\t]/.test(text))
    return `$'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'").replaceAll('\n', '\\n').replaceAll('\t', '\\t')}'`;
  return text.replace(/[^\w@%+=:,./-]/g, '\\$&');
};

interface Formatted {
  text: string;
  problems: string[];
}

/** A leading zero means octal. Returns NaN if the text is not an integer. */
function readIntegerLiteral(text: string): number {
  if (/^\s*[-+]?0\d+$/.test(text)) return Number.parseInt(text, 8);
  return /^\s*[-+]?(0[xX][0-9a-fA-F]+|\d+)\s*$/.test(text) ? Number(text) : Number.NaN;
}

/** Parses an integer argument. An invalid one is added to `problems`. */
function parseInteger(text: string | undefined, problems: string[]): number {
  if (text === undefined || text === '') return 0;
  if (/^["']/.test(text)) return text.codePointAt(1) ?? 0;
  const value = readIntegerLiteral(text);
  if (Number.isNaN(value)) problems.push(`${text}: invalid number`);
  return Number.isNaN(value) ? Number.parseInt(text, 10) || 0 : value;
}

function formatFloat(value: number, kind: string, flags: string, digits: number | undefined): string {
  const sign = value >= 0 && flags.includes('+') ? '+' : value >= 0 && flags.includes(' ') ? ' ' : '';
  return (
    sign +
    (kind === 'g' || kind === 'G'
      ? String(Number(value.toPrecision(digits || 6)))
      : kind === 'e' || kind === 'E'
        ? value.toExponential(digits ?? 6).replace(/e([-+])(\d)$/, 'e$10$2')
        : value.toFixed(digits ?? 6))
  );
}

function formatInteger(value: number, kind: string, flags: string, digits: number | undefined, width: number): string {
  const radix = { x: 16, X: 16, o: 8 }[kind] ?? 10;
  const magnitude = (
    value < 0 && radix !== 10 ? BigInt.asUintN(64, BigInt(value)).toString(radix) : Math.abs(value).toString(radix)
  ).padStart(digits ?? 0, '0');
  const radixPrefix = radix === 16 ? `0${kind}` : radix === 8 ? '0' : '';
  const prefix = flags.includes('#') ? radixPrefix : '';
  const sign = radix === 10 ? signOf(value < 0, flags) : '';
  const shown = sign + prefix + (kind === 'X' ? magnitude.toUpperCase() : magnitude);
  return flags.includes('0') && !flags.includes('-') && digits === undefined
    ? sign + prefix + shown.slice((sign + prefix).length).padStart(width - (sign + prefix).length, '0')
    : shown;
}

/** Applies the printf format once. `words` is in reverse order, and arguments are popped from its end as needed. */
function applyFormat(
  format: string,
  words: string[],
  problems: string[],
  now: number,
): Formatted & { used: boolean; stop: boolean } {
  let used = false;
  let stop = false;
  const take = (): string | undefined => {
    used = true;
    return words.pop();
  };
  const number = (text: string | undefined): number => parseInteger(text, problems);
  const convert = (kind: string, flags: string, digits: number | undefined, width: number): string => {
    if (kind === 's') return (take() ?? '').slice(0, digits);
    if (kind === 'q') return quoteWord(take() ?? '');
    if (kind === 'b') {
      const shown = expandEscapes(take() ?? '', /^0?[0-7]{1,3}/);
      stop = shown.stop;
      return shown.text;
    }
    if (kind === 'c') return (take() ?? '').slice(0, 1);
    if ('eEfFgG'.includes(kind)) return formatFloat(Number(take() ?? 0) || 0, kind, flags, digits);
    return formatInteger(number(take()), kind, flags, digits, width);
  };
  const formatTime = (time: string): string => {
    const at = take();
    return dateText(time || '%X', at === undefined || at === '-1' || at === '-2' ? now : Number(at) * 1000);
  };
  const readAmount = (text: string): number => (text === '*' ? number(take()) : Number(text));

  /** A negative width aligns to the left. Integers are already padded with zeros. */
  function padField(body: string, kind: string, flags: string, width: number): string {
    if (flags.includes('-') || width < 0) return body.padEnd(Math.abs(width));
    return body.padStart(width, flags.includes('0') && 'eEfFgG'.includes(kind) ? '0' : ' ');
  }

  const text = format.replace(
    pattern,
    (
      whole,
      marks: string | undefined,
      width: string | undefined,
      precision: string | undefined,
      kind: string | undefined,
      time: string | undefined,
    ) => {
      if (stop) return '';
      if (time !== undefined) return formatTime(time);
      if (kind === undefined) return '';
      if (kind === '%') return '%';

      const given = readAmount(width ?? '0');
      const implied = /\.(?=[a-zA-Z])/.test(whole) ? 0 : undefined;
      const digits = precision === undefined ? implied : readAmount(precision);
      const flags = marks ?? '';
      return padField(convert(kind, flags, digits, given), kind, flags, given);
    },
  );
  return { text, problems, used, stop };
}

/** Finds the first invalid conversion specification. printf ignores the format from that point on. */
function findFormatError(format: string): { at: number; problem: string } | undefined {
  for (const { 0: whole, 1: char, index: at } of format.matchAll(
    /%(?:%|\([^)]*\)T|[-+ #0']*(?:\*|\d+)?(?:\.(?:\*|\d+)?)?[hlLjzt]*(?:[diouxXeEfFgGaAcsbq]|([^%]|$)))/g,
  ))
    if (char !== undefined)
      return {
        at,
        problem: char === '' ? `\`${whole}': missing format character` : `\`${char}': invalid format character`,
      };
  return undefined;
}

export const printf: ShellCommand = function* (call) {
  const { args, out, shell } = call;
  const variable = args[0] === '-v' ? args[1] : undefined;
  const [format, ...words] = (variable === undefined ? args : args.slice(2)).filter((arg, i) => i > 0 || arg !== '--');
  if (format === undefined) return reportBuiltinUsageError(call, '');

  words.reverse();
  const formatError = findFormatError(format);
  const shape = expandEscapes(format.slice(0, formatError?.at)).text;
  let text = '';
  const problems: string[] = [];
  for (;;) {
    const part = applyFormat(shape, words, problems, shell.machine.now());
    text += part.text;
    if (words.length === 0 || !part.used || part.stop || formatError) break;
  }

  if (variable !== undefined) shell.variables.set(variable, text);
  else yield* write(out, text);
  if (formatError) problems.push(formatError.problem);
  for (const problem of problems) reportBuiltinError(call, problem);
  return problems.length > 0 ? 1 : 0;
};
