// The read and mapfile builtins.
import { evaluateArithmetic } from '../arithmetic.ts';
import { arithmeticVariablesOf } from '../expand.ts';
import type { CommandCall, ShellCommand } from '../machine.ts';
import type { InputSource } from '../streams.ts';
import { readLine } from '../streams.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError } from './helpers.ts';

function sourceOf({ shell, input }: CommandCall, number: string | undefined): InputSource | undefined {
  if (number === undefined || number === '0') return input;
  const found = shell.standard.more.get(Number(number));
  return found && 'read' in found ? found : undefined;
}

/** Splits a line into at most `count` fields. The last field gets the remainder, including its separators. */
function splitLine(line: string, separator: string, count: number): string[] {
  const white = [...separator].filter((char) => /\s/.test(char)).join('');
  const strip = (text: string): string => {
    let from = 0;
    let to = text.length;
    while (from < to && white.includes(text.charAt(from))) from += 1;
    while (to > from && white.includes(text.charAt(to - 1))) to -= 1;
    return text.slice(from, to);
  };
  let rest = strip(line);
  const out: string[] = [];
  while (out.length < count - 1 && rest !== '') {
    let end = 0;
    while (end < rest.length && !separator.includes(rest.charAt(end))) end += 1;
    out.push(rest.slice(0, end));
    while (end < rest.length && white.includes(rest.charAt(end))) end += 1;
    if (end < rest.length && separator.includes(rest.charAt(end)) && !white.includes(rest.charAt(end))) end += 1;
    while (end < rest.length && white.includes(rest.charAt(end))) end += 1;
    rest = rest.slice(end);
  }
  // A single trailing separator only terminates the last field and is dropped.
  if (out.length < count)
    out.push(
      rest.length > 0 &&
        separator.includes(rest.slice(-1)) &&
        [...rest].filter((char) => separator.includes(char)).length === 1
        ? rest.slice(0, -1)
        : rest,
    );
  return out;
}

export const read: ShellCommand = function* (call) {
  const { shell } = call;
  const { flags, rest, unknown } = parseShortOptions(call.args, 'rse', 'dpantiuN');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);

  const wrong = rest.find((name) => !/^[A-Za-z_]\w*(\[.*\])?$/.test(name));
  if (wrong !== undefined) return reportBuiltinError(call, `\`${wrong}': not a valid identifier`);

  const source = sourceOf(call, flags.get('u'));
  if (!source) return reportBuiltinError(call, `${flags.get('u')}: invalid file descriptor: Bad file descriptor`);

  const prompt = flags.get('p');
  if (prompt !== undefined && source.terminal) shell.standard.err.push(prompt);

  const count = flags.get('n') ?? flags.get('N');
  source.isSilent = flags.has('s');

  let typed =
    count === undefined
      ? yield* readLine(source, flags.get('d') === '' ? '\0' : (flags.get('d') ?? '\n'))
      : yield* readCharacters(source, Number(count));
  while (typed?.ended && !flags.has('r') && /(^|[^\\])(\\\\)*\\$/.test(typed.line)) {
    const more = yield* readLine(source);
    typed = { line: typed.line.slice(0, -1) + (more?.line ?? ''), ended: more?.ended ?? false };
  }

  source.isSilent = false;
  const line = flags.has('r') ? (typed?.line ?? '') : (typed?.line ?? '').replace(/\\(.)/g, '$1');
  const list = flags.get('a');
  if (list !== undefined)
    shell.variables.set(
      list,
      line === ''
        ? []
        : splitLine(line, shell.separator, Number.POSITIVE_INFINITY).filter(
            (word, i, all) => word !== '' || i < all.length - 1,
          ),
    );
  else if (rest.length === 0) shell.variables.set('REPLY', line);
  else {
    const words = splitLine(line, shell.separator, rest.length);
    rest.forEach((name, i) => {
      shell.variables.set(name, words[i] ?? '');
    });
  }

  return typed?.ended ? 0 : 1;
};

function* readCharacters(source: InputSource, count: number): ReturnType<typeof readLine> {
  let text = '';
  while (text.length < count) {
    const more = yield* source.read();
    if (more === undefined) return text === '' ? undefined : { line: text, ended: false };
    text += more;
  }
  source.unread(text.slice(count));
  return { line: text.slice(0, count), ended: true };
}

export const mapfile: ShellCommand = function* (call) {
  const { shell, input } = call;
  const { flags, rest } = parseShortOptions(call.args, 't', 'dnOsucC');
  const name = rest[0] ?? 'MAPFILE';
  const lines: string[] = [];
  for (let typed = yield* readLine(input); typed; typed = yield* readLine(input))
    lines.push(flags.has('t') || !typed.ended ? typed.line : `${typed.line}\n`);

  const from = Number(evaluateArithmetic(flags.get('s') || '0', arithmeticVariablesOf(shell)));
  const count = Number(flags.get('n') || 0) || lines.length;
  shell.variables.set(name, lines.slice(from, from + count));
  return 0;
};
