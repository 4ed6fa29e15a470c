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

/** Prints data as it is appended to the files. A truncated or rewritten file is printed from the start. */
function* follow(call: CommandCall, paths: readonly string[], hasTitles: boolean): ShellProgram<number> {
  const { shell } = call;
  const read = (path: string): string => (shell.machine.files.stat(shell.resolve(path)) ? shell.readFile(path) : '');
  const texts = new Map(paths.map((path) => [path, read(path)]));
  const followers = new Map(paths.map((path) => [path, shell.machine.files.follow?.(shell.resolve(path))]));

  for (let last = paths.at(-1); ;) {
    yield { for: 'change' };
    const isOnlyPrinted = paths.length === 1 && call.out.path === undefined && shell.tasks.hasSingleTask;
    for (const [path, seen] of texts) {
      const { added, isRewritten } =
        followers.get(path)?.(seen, isOnlyPrinted) ?? compareFileContents(seen, read(path));
      texts.set(path, isRewritten ? added : seen + added);
      if (added === '') continue;

      yield* write(call.out, hasTitles && path !== last ? `\n==> ${path} <==\n${added}` : added);
      last = path;
    }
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
    const paths = options.words.filter((name) => exists(name) || options.has('F') || options.has('retry'));
    if (!options.has('F') && !options.has('f')) return status;
    if (paths.length === 0) return options.words.length > 0 ? printToolError(call, 'no files remaining') : status;

    return yield* follow(call, paths, !options.has('q'));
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
