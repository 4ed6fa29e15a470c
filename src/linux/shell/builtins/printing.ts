// echo and printf.

import { expandEscapes } from '../escapes.ts';
import type { ShellCommand } from '../machine.ts';
import { formatPrintfFloat, formatPrintfInteger, type PrintfSpec, padToFieldWidth } from '../numberFormat.ts';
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

/** Like bash, uses the nearest limit for a number that is out of range. */
const toInt64 = (value: number): bigint => (value >= 2 ** 63 ? 2n ** 63n - 1n : BigInt(Math.max(value, -(2 ** 63))));

/** Applies the printf format once. `words` is in reverse order, and arguments are popped from its end as needed. */
function applyFormat(
  format: string,
  words: string[],
  problems: string[],
  now: number,
): { text: string; used: boolean; stop: boolean } {
  let used = false;
  let stop = false;
  const take = (): string | undefined => {
    used = true;
    return words.pop();
  };
  const number = (text: string | undefined): number => parseInteger(text, problems);
  const convert = (spec: PrintfSpec): string => {
    const { kind, precision } = spec;
    if (kind === 's') return (take() ?? '').slice(0, precision);
    if (kind === 'q') return quoteWord(take() ?? '');
    if (kind === 'b') {
      const shown = expandEscapes(take() ?? '', /^0?[0-7]{1,3}/);
      stop = shown.stop;
      return shown.text;
    }
    if (kind === 'c') return (take() ?? '').slice(0, 1);
    if ('eEfFgG'.includes(kind)) return formatPrintfFloat(Number(take() ?? 0) || 0, spec);
    return formatPrintfInteger(toInt64(number(take())), spec);
  };
  const formatTime = (time: string): string => {
    const at = take();
    return dateText(time || '%X', at === undefined || at === '-1' || at === '-2' ? now : Number(at) * 1000);
  };
  const readAmount = (text: string): number => (text === '*' ? number(take()) : Number(text));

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
      const spec = {
        kind,
        flags: marks ?? '',
        precision: digits !== undefined && digits < 0 ? undefined : digits,
        width: given,
      };
      return padToFieldWidth(convert(spec), spec);
    },
  );
  return { text, used, stop };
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
