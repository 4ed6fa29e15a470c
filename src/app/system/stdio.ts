// Synchronous standard input and output. Node's streams are avoided because they slow down every startup.
import { fstatSync, readSync, statSync, writeSync } from 'node:fs';
import { devNull } from 'node:os';
import { isatty } from 'node:tty';
import { errorCode, tryOr } from '#lib/errors.ts';
import { fromBytes, toBytes } from '#lib/formats/bytes.ts';
import { sleep } from './sleep.ts';

/** The exit status of a process killed by SIGPIPE, used when the reader of its output has closed the pipe. */
const brokenPipeStatus = 128 + 13;

/** The descriptors to which a write has failed with a broken pipe. */
const broken = new Set<number>();

/** Returns the SIGPIPE status if stdout or stderr is broken. It overrides the command's exit status. */
export const brokenPipeExitStatus = (): number | undefined => (broken.size > 0 ? brokenPipeStatus : undefined);

function write(descriptor: number, text: string): void {
  const bytes = toBytes(text);
  if (process.platform === 'win32' && isatty(descriptor)) {
    // A Windows console interprets raw bytes in its code page. Node's stream writes Unicode, and writes buffers
    // synchronously.
    (descriptor === 1 ? process.stdout : process.stderr).write(bytes);
    return;
  }
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(descriptor, bytes, at);
    } catch (error) {
      const code = errorCode(error);
      if (code === 'EPIPE' || code === 'EOF') {
        broken.add(descriptor);
        return;
      }
      if (code !== 'EAGAIN') throw error;
      sleep(1); // a non-blocking pipe that is full
    }
  }
}

/** Stops a command at a question that has not been answered yet. The message is the prompt. */
export class QuestionPending extends Error {}

/** The streams of a command that runs inside the simulated shell. */
export interface StreamRedirect {
  out(text: string): void;
  err(text: string): void;
  isOutTerminal: boolean;
  isErrorTerminal: boolean;
  columns: number;
  /** Returns the answer to a prompt, or throws `QuestionPending`. Undefined unless the user typed the command. */
  ask?(prompt: string): string;
}

let redirect: StreamRedirect | undefined;

export const currentRedirect = (): StreamRedirect | undefined => redirect;

/** Returns a function that restores the streams of the process. */
export function redirectStreams(streams: StreamRedirect): () => void {
  redirect = streams;
  return () => {
    redirect = undefined;
  };
}

export function writeOut(text: string): void {
  if (redirect) redirect.out(text);
  else if (!broken.has(1)) write(1, text);
}

export const writeError = (text: string): void => (redirect ? redirect.err(text) : write(2, text));

/** The width of the terminal. Undefined if standard output is not one. */
export const outputColumns = (): number | undefined => {
  if (!redirect) return process.stdout.columns;
  return redirect.isOutTerminal ? redirect.columns : undefined;
};

/** Reads some bytes from standard input. Returns 0 at end of input. */
function readSome(into: Buffer): number {
  for (;;) {
    try {
      return readSync(0, into);
    } catch (error) {
      const code = errorCode(error);
      if (code === 'EOF') return 0; // Windows reports end of input as an error
      if (code !== 'EAGAIN') throw error;
      sleep(5);
    }
  }
}

/** Bytes that have been read but not yet consumed. */
let unconsumed: Buffer = Buffer.alloc(0);

/** Reads all of standard input, or stops once it has more than `limit` bytes. */
export function readAllStdin(limit = Number.POSITIVE_INFINITY): Buffer {
  const parts = [unconsumed];
  unconsumed = Buffer.alloc(0);
  const buffer = Buffer.alloc(65536);
  for (let total = 0; total <= limit;) {
    const length = readSome(buffer);
    if (length === 0) break;
    parts.push(Buffer.from(buffer.subarray(0, length)));
    total += length;
  }
  return Buffer.concat(parts);
}

/** Reads the next available chunk of standard input. Returns undefined at end of input. */
export function readStdinChunk(): string | undefined {
  const buffer = Buffer.alloc(65536);
  // A multibyte character may be split across reads.
  for (let n = readSome(buffer); ; n = readSome(buffer)) {
    const all = Buffer.concat([unconsumed, buffer.subarray(0, n)]);
    const end = n === 0 ? all.length : completeUtf8Length(all);
    unconsumed = all.subarray(end);
    if (end > 0) return fromBytes(all.subarray(0, end));
    if (n === 0) return undefined;
  }
}

function sequenceLengthOf(first: number): number {
  if (first >= 0xf0) return 4;
  if (first >= 0xe0) return 3;
  return first >= 0xc0 ? 2 : 1;
}

/** Returns the length of the prefix that contains only complete UTF-8 characters. */
function completeUtf8Length(bytes: Buffer): number {
  let begin = bytes.length - 1;
  while (begin > 0 && begin > bytes.length - 4 && ((bytes[begin] as number) & 0xc0) === 0x80) begin -= 1;
  const first = bytes[begin] as number;
  const length = sequenceLengthOf(first);
  return begin + length > bytes.length ? begin : bytes.length;
}

/** Reads the next line of standard input without its line ending. Returns undefined at end of input. */
export function readStdinLine(): string | undefined {
  const buffer = Buffer.alloc(4096);
  for (let end = unconsumed.indexOf(10); ; end = unconsumed.indexOf(10)) {
    if (end >= 0) return takeLine(end, end + 1);
    const n = readSome(buffer);
    if (n === 0) return unconsumed.length > 0 ? takeLine(unconsumed.length, unconsumed.length) : undefined;
    unconsumed = Buffer.concat([unconsumed, buffer.subarray(0, n)]);
  }
}

function takeLine(end: number, next: number): string {
  const line = unconsumed.toString('utf8', 0, end).replace(/\r$/, '');
  unconsumed = unconsumed.subarray(next);
  return line;
}

/** Files, pipes and /dev/null are ruled out first, because Node's tty module is slow to load. */
function isTerminal(descriptor: 1 | 2): boolean {
  // Under Wine, fstat can fail for a descriptor that accepts writes.
  const stats = tryOr(() => fstatSync(descriptor), undefined);
  if (stats && !stats.isCharacterDevice()) return false;

  const isNull = process.platform !== 'win32' && stats?.rdev === statSync(devNull, { throwIfNoEntry: false })?.rdev;
  return !isNull && isatty(descriptor);
}

export const isStderrTerminal = (): boolean => redirect?.isErrorTerminal ?? isTerminal(2);

/** Replaces the temporary line on a terminal. An empty string removes it. */
export function showStatus(text: string): void {
  if (isStderrTerminal()) writeError(`\r\x1b[K${text}`);
}

export const isStdoutTerminal = (): boolean => redirect?.isOutTerminal ?? isTerminal(1);
