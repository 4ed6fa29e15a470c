// watch: runs a command repeatedly and shows as much of its output as fits in the terminal.
import { runScript } from '../lookup.ts';
import { type CommandCall, deriveCall } from '../machine.ts';
import { CallbackSink, readLine, TextSource, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { procpsUsageOf } from './help/index.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { runChildProgram } from './runner.ts';
import { defineTool } from './tool.ts';

/**
 * Formats the title line. When space is short, the command is truncated or dropped in favor of the hostname and time.
 */
function layoutTitle(head: string, command: string, right: string, columns: number): string {
  const left = head + command;
  if (left.length + right.length < columns) return left.padEnd(columns - right.length) + right;
  const room = columns - right.length - 2;
  if (room < head.length) return right.slice(0, columns).padStart(columns);
  return `${(room === head.length ? head : `${left.slice(0, room - 3)}...`).padEnd(room + 2)}${right}`;
}

/** Splits text into terminal rows, wrapping or truncating long lines. */
function splitRows(text: string, columns: number, wraps: boolean): string[] {
  return text
    .replace(/\n$/, '')
    .split('\n')
    .flatMap((line) => {
      const letters = [...line];
      const count = wraps ? Math.max(1, Math.ceil(letters.length / columns)) : 1;
      return Array.from({ length: count }, (_, i) => letters.slice(i * columns, (i + 1) * columns).join(''));
    });
}

/** Shows changed characters in reverse video. `marks` holds the positions that stay highlighted permanently. */
function highlightDifferences(row: string, before: string, marks: Set<number> | undefined): string {
  const letters = [...row].map((letter, i) => {
    const isOther = letter !== (before[i] ?? ' ');
    if (isOther) marks?.add(i);
    return isOther || marks?.has(i) ? `\u001b[7m${letter}\u001b[27m` : letter;
  });
  return letters.join('').replaceAll('\u001b[27m\u001b[7m', '');
}

/** Returns the combined stdout and stderr. The command runs in `sh -c`, or directly with `-x`, so it has no aliases. */
function* captureOutput(call: CommandCall, options: ToolOptions): ShellProgram<{ text: string; status: number }> {
  let text = '';
  const sink = () =>
    new CallbackSink((more) => {
      text += more;
    });
  const child = deriveCall(call, { input: new TextSource(), out: sink(), err: sink() });
  const status = yield* options.has('x')
    ? runChildProgram(child, options.words, {
        missing: (name, reason) => `watch: unable to execute '${name}': ${reason}`,
      })
    : runScript(child, options.words.join(' '), 'sh', [], { program: 'sh', options: ['c'] });
  return { text, status };
}

function titleOf({ shell }: CommandCall, seconds: number, line: string): string {
  const { hostname, columns } = shell.machine;
  const stamp = new Date(shell.machine.now())
    .toUTCString()
    .replace(/^(\w+), (\d+) (\w+) (\d+) ([\d:]+) GMT$/, '$1 $3 $2 $5 $4');
  return layoutTitle(`Every ${seconds.toFixed(1)}s: `, line, `${hostname}: ${stamp}`, columns);
}

class Screen {
  private before: readonly string[] | undefined;
  private readonly marks: Set<number>[] = [];

  constructor(
    private readonly call: CommandCall,
    private readonly options: ToolOptions,
  ) {}

  /** Returns the rows to display and whether they equal the previous ones. */
  next(text: string, room: number): { rows: readonly string[]; isSame: boolean } {
    const { call, options, before } = this;
    if (!call.out.terminal) return { rows: [text.replace(/\n$/, '')], isSame: this.keep([text]) };
    const rows = splitRows(text, call.shell.machine.columns, !options.has('w')).slice(0, room);
    const isSame = this.keep(rows);
    if (!options.has('d') || !before) return { rows, isSame };
    const stay = options.value('d') ? (i: number) => (this.marks[i] ??= new Set()) : () => undefined;
    return { rows: rows.map((row, i) => highlightDifferences(row, before[i] ?? '', stay(i))), isSame };
  }

  private keep(rows: readonly string[]): boolean {
    const isSame = this.before?.join('\n') === rows.join('\n');
    this.before = rows;
    return isSame;
  }
}

const failed = 'command exit with a non-zero status, press a key to exit';

export const watch = defineTool(
  [
    'n|interval=',
    'd|differences=?',
    't|no-title',
    'w|no-wrap',
    'x|exec',
    'e|errexit',
    'g|chgexit',
    'q|equexit=',
    'c|color',
    'b|beep',
    'p|precise',
  ],
  function* (call, options) {
    const { out, shell } = call;
    if (options.words.length === 0) {
      call.err.push(procpsUsageOf('watch') ?? '');
      return 1;
    }

    for (const name of ['n', 'q'])
      if (Number.isNaN(Number(options.value(name) ?? 0)))
        return printToolError(call, `failed to parse argument: '${options.value(name)}': Invalid argument`);

    const seconds = Math.max(0.1, Number(options.value('n') ?? 2));
    const line = options.words.join(' ');
    const screen = new Screen(call, options);
    const [begin, clear, end] = out.terminal ? ['\u001b[?1049h', '\u001b[H\u001b[2J', '\u001b[?1049l'] : ['', '', ''];
    try {
      for (let same = 0, isFirst = true; ; isFirst = false) {
        const head = options.has('t') ? [] : [titleOf(call, seconds, line), ''];
        const { text, status } = yield* captureOutput(call, options);
        const { rows, isSame } = screen.next(text, shell.machine.rows - head.length);
        // Each frame switches to the alternate screen, because Ctrl-Z leaves it.
        yield* write(
          out,
          `${begin}${clear}${[...head, ...rows].join('\n')}${out.terminal ? '' : '\n'}${options.has('b') && status !== 0 ? '\u0007' : ''}`,
        );
        if (options.has('e') && status !== 0) {
          yield* write(out, `\n${failed}`);
          yield* readLine(call.input);
          return 8;
        }
        same = isSame ? same + 1 : 0;
        if ((options.has('g') && !isFirst && !isSame) || (options.has('q') && same >= Number(options.value('q'))))
          return 0;
        yield { for: 'instant', at: shell.machine.now() + seconds * 1000 };
      }
    } finally {
      if (end) out.push(end);
    }
  },
  { inOrder: true },
);
