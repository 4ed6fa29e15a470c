// The `head` command: prints the first lines or bytes of files.

import { truncateDatabaseFile } from '../../host/index.ts';
import { byteLength, fromBytes, toBytes } from '../bytes.ts';
import { isEndlessDevice } from '../devices.ts';
import type { CommandCall, ShellCommand } from '../machine.ts';
import { maxStoredFillerBytes } from '../storageLimit.ts';
import { type InputSource, type OutputSink, readLine, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import {
  type Amount,
  cannotRead,
  failWith,
  parseAmount,
  printFiles,
  reportInvalidAmount,
  titleOf,
} from './headTail.ts';
import { printToolError } from './options.ts';
import { defineTool, isDirectory, openOperand, splitIntoLines } from './tool.ts';

/** Copies the start of a source, reading no more than necessary. */
function* headOf(input: InputSource, out: OutputSink, { bytes, count }: Amount): ShellProgram<void> {
  let left = count;
  while (left > 0) {
    if (bytes) {
      const text = yield* input.read();
      if (text === undefined) return;
      const cut = truncateDatabaseFile(text, left);
      if (cut !== undefined) return yield* write(out, cut);
      // Encoding is slow, and ASCII text has one byte per character.
      if (text.length < left && Buffer.byteLength(text) === text.length) {
        yield* write(out, text);
        left -= text.length;
        continue;
      }
      const piece = toBytes(text).subarray(0, left);
      yield* write(out, piece.length < left ? text : fromBytes(piece));
      left -= piece.length;
    } else {
      const typed = yield* readLine(input);
      if (!typed) return;
      yield* write(out, typed.line + (typed.ended ? '\n' : ''));
      left -= 1;
    }
  }
}

const withEnds = (lines: readonly string[], text: string): string =>
  lines.length === 0
    ? ''
    : lines.join('\n') + (text.endsWith('\n') || lines.length < splitIntoLines(text).length ? '\n' : '');

/** Returns all but the last `count` lines or bytes. */
function allBut(text: string, { bytes, count }: Amount): string {
  if (bytes) return fromBytes(toBytes(text).subarray(0, Math.max(0, byteLength(text) - count)));
  const lines = splitIntoLines(text);
  return withEnds(lines.slice(0, Math.max(0, lines.length - count)), text);
}

/**
 * Stores only the size of a large copy from a device to an empty file, as dd does. Returns the exit status, or undefined
 * for any other copy.
 */
function fillFromDevice(call: CommandCall, names: readonly string[], { bytes, count }: Amount): number | undefined {
  const { shell, out } = call;
  const [name, ...others] = names;
  if (!bytes || count <= maxStoredFillerBytes || name === undefined || others.length > 0) return undefined;
  const { files } = shell.machine;
  if (!isEndlessDevice(shell.resolve(name)) || out.path === undefined || files.stat(out.path)?.size !== 0)
    return undefined;
  if (files.fill(out.path, count) === count) return 0;
  return printToolError(call, "error writing 'standard output': No space left on device");
}

const headOptions = ['n|lines|NUMBER=', 'c|bytes=', 'q|quiet|silent', 'v|verbose'];

/** Accepts the obsolete form `head -5`, and rejects invalid letters after the number. */
export const head: ShellCommand = (call) => {
  const trailing = /^-\d+([^\dbcklmqv])/.exec(call.args[0] ?? '')?.[1];
  return trailing
    ? failWith(call, `invalid trailing option -- ${trailing}\nTry 'head --help' for more information.`)
    : standardHead(call);
};

const standardHead = defineTool(headOptions, function* (call, options) {
  const amount = parseAmount(options);
  if (!amount) return reportInvalidAmount(call, options);
  if (amount.sign === '-') return yield* printFiles(call, options, (text) => allBut(text, amount));

  const { words } = options;
  const titled = (words.length > 1 && !options.has('q')) || options.has('v');
  const filled = titled ? undefined : fillFromDevice(call, words, amount);
  if (filled !== undefined) return filled;

  let status = 0;
  let isFirst = true;
  for (const name of words.length > 0 ? words : ['-']) {
    const source = openOperand(call, name, (reason) => cannotRead(name, reason));
    if (!source) status = 1;
    if (!source && !isDirectory(call, name)) continue;
    if (titled) yield* write(call.out, titleOf(name, isFirst));
    isFirst = false;
    if (source) yield* headOf(source, call.out, amount);
    source?.close();
  }

  return status;
});
