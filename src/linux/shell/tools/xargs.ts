// xargs: builds and runs commands from standard input.
import type { CommandCall } from '../machine.ts';
import { readAll, readLine, TextSource } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { runChildProgram } from './runner.ts';
import { defineTool, reportUsageError } from './tool.ts';

interface SplitResult {
  words: string[];
  /** The kind of an unmatched quote. The arguments before it are still used. */
  open?: 'single' | 'double';
}

/** Splits input into arguments like xargs. Quotes and backslashes escape whitespace, but quotes cannot span lines. */
export function splitXargsInput(text: string): SplitResult {
  const words: string[] = [];
  for (let rest = text.trimStart(); rest !== ''; rest = rest.trimStart()) {
    const word = /^(?:\\[\s\S]|"[^"\n]*"|'[^'\n]*'|[^\s"'\\])+/.exec(rest)?.[0] ?? '';
    const next = rest[word.length];
    if (next === '"' || next === "'") return { words, open: next === '"' ? 'double' : 'single' };
    words.push(word.replace(/\\([\s\S])|"([^"]*)"|'([^']*)'/g, (_, char, double, single) => char ?? double ?? single));
    rest = rest.slice(word.length || 1);
  }
  return { words };
}

const chunk = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));

/**
 * Builds the command lines: by input lines (-L), by argument count (-n), or by replacing a placeholder with each line
 * (-I).
 */
function buildCommands(options: ToolOptions, text: string): { lines: string[][]; open?: SplitResult['open'] } {
  const command = options.words.length > 0 ? options.words : ['echo'];
  const delimiter = options.has('0')
    ? '\0'
    : options.value('d')?.replace('\\n', '\n').replace('\\t', '\t').replace('\\0', '\0');
  const mode = options.all.findLast(([name]) => 'InLi'.includes(name))?.[0];
  const isSplit = delimiter !== undefined;
  const lines = isSplit
    ? text.split(delimiter).filter((item, i, all) => item !== '' || i < all.length - 1)
    : text.split('\n').filter((line) => line.trim() !== '');
  if (mode === 'I' || mode === 'i') {
    const mark = (mode === 'I' && options.value('I')) || '{}';
    return {
      lines: lines.map((line) => command.map((word) => word.replaceAll(mark, isSplit ? line : line.trimStart()))),
    };
  }

  if (mode === 'L' && !isSplit)
    return {
      lines: chunk(lines, Number(options.value('L'))).map((group) => [
        ...command,
        ...group.flatMap((line) => splitXargsInput(line).words),
      ]),
    };

  const { words, open }: SplitResult = isSplit ? { words: lines } : splitXargsInput(text);
  const endMarker = options.value('E');
  const end = endMarker === undefined ? -1 : words.indexOf(endMarker);
  const wanted = end < 0 ? words : words.slice(0, end);
  if (wanted.length === 0) return { lines: options.has('r') || open ? [] : [[...command]], open };

  return {
    lines: chunk(wanted, Number(options.value('n') ?? wanted.length)).map((group) => [...command, ...group]),
    open,
  };
}

/** Returns an error message that names the first option with an invalid number, if any. */
function validateNumericOptions(options: ToolOptions): string | undefined {
  for (const [name, least] of [
    ['n', 1],
    ['L', 1],
    ['P', 0],
    ['s', 1],
  ] as const) {
    const text = options.value(name);
    if (text === undefined) continue;
    if (!/^-?\d+$/.test(text)) return `invalid number "${text}" for -${name} option`;
    if (Number(text) < least) return `value ${text} for -${name} option should be >= ${least}`;
  }
  return undefined;
}

export const xargs = defineTool(
  [
    '0|null',
    'n|max-args=',
    'L|max-lines=',
    'I|replace=',
    'd|delimiter=',
    'r|no-run-if-empty',
    't|verbose',
    'p|interactive',
    'P|max-procs=',
    'a|arg-file=',
    's|max-chars=',
    'x|exit',
    'i=?',
    'E|eof=',
    'o|open-tty',
  ],
  function* (call, options) {
    const wrong = validateNumericOptions(options);
    if (wrong) return reportUsageError(call, wrong);

    if (options.has('I') && options.has('n'))
      printToolError(
        call,
        'warning: options --max-args and --replace/-I/-i are mutually exclusive, ignoring previous --max-args value',
      );

    const file = options.value('a');
    const text = file === undefined ? yield* readAll(call.input) : call.shell.readFile(file);
    const { lines, open } = buildCommands(options, text);
    const status = yield* runCommands(call, options, lines);
    return open
      ? printToolError(
          call,
          `unmatched ${open} quote; by default quotes are special to xargs unless you use the -0 option`,
        )
      : status;
  },
  { inOrder: true },
);

function* runCommands(
  call: CommandCall,
  options: ToolOptions,
  lines: readonly (readonly string[])[],
): ShellProgram<number> {
  let status = 0;
  for (const argv of lines) {
    if (options.has('p')) {
      call.err.push(`${argv.join(' ')} ?...`);
      if (!/^[yY]/.test((yield* readLine(call.input))?.line ?? '')) continue;
    } else if (options.has('t')) call.err.push(`${argv.join(' ')}\n`);
    const one = yield* runChildProgram(call, argv, {
      input: new TextSource(),
      missing: (name, reason) => `xargs: ${name}: ${reason}`,
    });
    if (one === 255) return printToolError(call, `${argv[0]}: exited with status 255; aborting`, 124);
    if (one === 126 || one === 127) return one;
    if (one !== 0) status = 123;
  }
  return status;
}
