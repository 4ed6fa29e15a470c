// The `tail` command: prints the last lines or bytes of files, and follows a file as it grows.

import { fromBytes, toBytes } from '../bytes.ts';
import { compareFileContents } from '../fileSystem.ts';
import { type CommandCall, deriveCall, type ShellCommand } from '../machine.ts';
import { LineReader, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { type Amount, failWith, parseAmount, printFiles, reportInvalidAmount } from './headTail.ts';
import { printToolError } from './options.ts';
import { defineTool, splitIntoLines } from './tool.ts';

function tailOf(text: string, { bytes, sign, count }: Amount): string {
  if (bytes) return count === 0 ? '' : fromBytes(toBytes(text).subarray(sign === '+' ? count - 1 : -count));
  const lines = splitIntoLines(text);
  const kept = sign === '+' ? lines.slice(Math.max(0, count - 1)) : count === 0 ? [] : lines.slice(-count);
  return kept.length === 0 ? '' : kept.join('\n') + (text.endsWith('\n') ? '\n' : '');
}

/** Prints the last lines of stdin, using a bounded buffer. */
function* tailOfInput({ input, out }: CommandCall, count: number): ShellProgram<void> {
  const lines = new LineReader(input);
  let kept: string[] = [];
  let isOpen = false;
  for (let line = yield* lines.more(); line !== undefined; line = lines.take() ?? (yield* lines.more())) {
    kept.push(line);
    isOpen = lines.isOpen;
    if (kept.length > 2 * count + 1000) kept = kept.slice(-count || kept.length);
  }
  const last = count === 0 ? [] : kept.slice(-count);
  yield* write(out, last.join('\n') + (last.length > 0 && !isOpen ? '\n' : ''));
}

/** Prints data as it is appended to a file. A truncated or rewritten file is printed from the start. */
function* follow(call: CommandCall, path: string): ShellProgram<number> {
  const whole = call.shell.resolve(path);
  const textNow = (): string => (call.shell.machine.files.stat(whole) ? call.shell.readFile(path) : '');
  for (let seen = textNow(); ; ) {
    yield { for: 'change' };
    const { added, isRewritten } =
      call.shell.machine.files.readSince?.(whole, seen) ?? compareFileContents(seen, textNow());
    if (added !== '') yield* write(call.out, added);
    seen = isRewritten ? added : seen + added;
  }
}

const standardTail = defineTool(
  [
    'n|lines=',
    'c|bytes=',
    'q|quiet|silent',
    'v|verbose',
    'f|follow=?',
    'F',
    'retry',
    's|sleep-interval=',
    '!pid=',
    'max-unchanged-stats=',
    '!z|zero-terminated',
  ],
  function* (call, options) {
    const amount = parseAmount(options);
    if (!amount) return reportInvalidAmount(call, options);
    if (options.words.length === 0 && !amount.bytes && amount.sign !== '+') {
      yield* tailOfInput(call, amount.count);
      return 0;
    }
    const status = yield* printFiles(call, options, (text) => tailOf(text, amount));
    const exists = (name: string): boolean =>
      call.shell.machine.files.stat(call.shell.resolve(name))?.directory === false;
    const path =
      options.words.find(exists) ?? (options.has('F') || options.has('retry') ? options.words[0] : undefined);
    if (!options.has('F') && !options.has('f')) return status;
    if (path === undefined) return options.words.length > 0 ? printToolError(call, 'no files remaining') : status;
    return yield* follow(call, path);
  },
);

/** Accepts the obsolete forms `tail -5`, `tail +3` and `tail -20f`, which allow only one file. */
export const tail: ShellCommand = (call) => {
  const [, sign, count = '', unit = '', follows = ''] = /^([-+])(\d+)([cl]?)(f?)$/.exec(call.args[0] ?? '') ?? [];
  if (sign === undefined) return standardTail(call);
  if (call.args.slice(1).filter((arg) => arg !== '--').length > 1)
    return failWith(call, `option used in invalid context -- ${count[0]}`);
  return standardTail(
    deriveCall(call, {
      args: [
        unit === 'c' ? '-c' : '-n',
        `${sign === '+' ? '+' : ''}${count}`,
        ...(follows ? ['-f'] : []),
        ...call.args.slice(1),
      ],
    }),
  );
};
