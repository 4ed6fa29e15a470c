// The `dd` command: copies blocks of bytes, including from endless devices such as /dev/zero.
import { byteLength, fromBytes, toBytes } from '../bytes.ts';
import { isEndlessDevice } from '../devices.ts';
import { FileAppender } from '../fileAppender.ts';
import { type CommandCall, FileError, type ShellCommand, type ShellFileSystem } from '../machine.ts';
import { maxStoredFillerBytes } from '../storageLimit.ts';
import { CallbackSink, type InputSource, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError } from './options.ts';

const units: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  K: 1024,
  k: 1024,
  KB: 1000,
  kB: 1000,
  M: 1024 ** 2,
  MB: 1e6,
  G: 1024 ** 3,
  GB: 1e9,
};
/** Above this size, a copy from /dev/zero or a random device stores only the file size, not the contents. */
const maxStoredBytes = 1024 * 1024;
/** The maximum number of bytes that one copy may buffer in memory. */
const maxBufferBytes = 256 * 1024 * 1024;

/** Parses a size such as `512`, `1M` or `2x512`. */
export const parseDdSize = (text: string): number | undefined => {
  let product = 1;
  for (const factor of text.split('x')) {
    const [, count, suffix = ''] = /^(\d+)([a-zA-Z]*)$/.exec(factor) ?? [];
    const unit = units[suffix];
    if (count === undefined || unit === undefined) return undefined;
    product *= Number(count) * unit;
  }
  return product;
};

const names = new Set(['if', 'of', 'bs', 'ibs', 'obs', 'count', 'skip', 'seek', 'conv', 'status', 'iflag', 'oflag']);

const formatByteCount = (bytes: number): string => {
  const scaled = (base: number, letters: string, suffix: string): string => {
    const power = Math.min(4, Math.floor(Math.log(bytes) / Math.log(base)));
    const value = bytes / base ** power;
    return `${value < 10 ? value.toFixed(1).replace(/\.0$/, '') : Math.round(value)} ${letters[power]}${suffix}`;
  };
  if (bytes < 1000) return `${bytes} byte${bytes === 1 ? '' : 's'}`;
  return `${bytes} bytes (${scaled(1000, ' kMGT', 'B')}${bytes < 1024 ? '' : `, ${scaled(1024, ' KMGT', 'iB')}`})`;
};

/** Prints the transfer statistics. */
function printStatistics(
  call: CommandCall,
  length: number,
  { size, status, took }: { size: number; status: string | undefined; took: string },
): void {
  const records = `${Math.floor(length / size)}+${length % size === 0 ? 0 : 1}`;
  if (status !== 'none')
    call.err.push(
      `${records} records in\n${records} records out\n${status === 'noxfer' ? '' : `${formatByteCount(length)} copied, ${took} s, ${formatRate(length)}\n`}`,
    );
}

/** Writes bytes at the offset `begin`. The file ends after them unless `keepsRest` is set. */
function writeAtOffset(
  files: ShellFileSystem,
  path: string,
  bytes: Uint8Array,
  begin: number,
  keepsRest: boolean,
): void {
  const before = files.stat(path) ? toBytes(files.read(path)) : new Uint8Array();
  const whole = Buffer.concat([
    before.subarray(0, begin),
    Buffer.alloc(Math.max(0, begin - before.length)),
    bytes,
    keepsRest ? before.subarray(begin + bytes.length) : new Uint8Array(),
  ]);
  files.write(path, fromBytes(whole));
}

const formatShortTime = (bytes: number): string => `0.000${100 + (bytes % 900)}`;

/** Copies input that may be endless, without holding it in memory. Returns the number of bytes that were written. */
function* copyStream(
  { shell, out, err }: CommandCall,
  source: InputSource,
  to: string | undefined,
  limit: number,
  appends: boolean,
): ShellProgram<{ length: number; error?: FileError }> {
  const path = to === undefined || to === '/dev/null' ? undefined : shell.resolve(to);
  if (path && !(appends && shell.machine.files.stat(path))) shell.machine.files.write(path, '');
  const appender = path ? new FileAppender(shell, path, err) : undefined;
  const sink = to === undefined ? out : new CallbackSink((text) => appender?.append(text));

  let length = 0;
  while (length < limit) {
    const text = yield* source.read();
    if (text === undefined) break;
    const size = Math.min(byteLength(text), limit - length);
    try {
      yield* write(sink, length + size < limit ? text : fromBytes(toBytes(text).subarray(0, size)));
    } catch (error) {
      if (error instanceof FileError) return { length, error };
      throw error;
    }
    length += size;
  }
  appender?.close();
  return { length };
}

/** What the operands ask for. Amounts are in bytes. */
interface CopyPlan {
  from: string | undefined;
  to: string | undefined;
  limit: number;
  skipped: number;
  keepsRest: boolean;
  appends: boolean;
  /** Whether the input can be copied as it is read, from its start to the end of the output. */
  isSequential: boolean;
  findOffset: (path: string) => number;
  report: { size: number; status: string | undefined };
}

function planCopy(call: CommandCall, given: ReadonlyMap<string, string>): CopyPlan {
  const number = (name: string, otherwise: number): number => parseDdSize(given.get(name) ?? '') ?? otherwise;
  const size = number('bs', number('ibs', 512));
  const skipped = size * number('skip', 0);
  const keepsRest = given.get('conv')?.split(',').includes('notrunc') === true;
  // Without `notrunc`, dd truncates the file before it appends.
  const appends = keepsRest && given.get('oflag')?.split(',').includes('append') === true;
  return {
    from: given.get('if'),
    to: given.get('of'),
    limit: given.has('count') ? size * number('count', 0) : Number.POSITIVE_INFINITY,
    skipped,
    keepsRest,
    appends,
    isSequential: skipped === 0 && (appends || !(given.has('seek') || given.has('conv'))),
    findOffset: (path) => (appends ? (call.shell.machine.files.stat(path)?.size ?? 0) : size * number('seek', 0)),
    report: { size, status: given.get('status') },
  };
}

/** Makes a file too large to store from an endless device. Only its size is kept. */
function fillFile(call: CommandCall, { limit, appends, findOffset, report }: CopyPlan, to: string): number {
  const path = call.shell.resolve(to);
  const begin = findOffset(path);
  const written = Math.max(
    0,
    call.shell.machine.files.fill(path, begin + limit, appends ? 'extend' : undefined) - begin,
  );
  if (written < limit) printToolError(call, `error writing '${to}': No space left on device`);
  printStatistics(call, written, { ...report, took: (written / 1.2e9).toFixed(4) });
  return Number(written < limit);
}

function* copyBuffered(call: CommandCall, plan: CopyPlan, source: InputSource): ShellProgram<number> {
  const { shell } = call;
  const { to, limit, skipped } = plan;
  const parts: Uint8Array[] = [];
  let length = 0;
  while (length < limit + skipped) {
    const text = yield* source.read();
    if (text === undefined) break;
    const bytes = toBytes(text);
    parts.push(bytes);
    length += bytes.length;
    if (length > maxBufferBytes)
      return printToolError(call, 'memory exhausted by input buffer of size 268435456 bytes (256 MiB)');
  }

  const bytes = Buffer.concat(parts).subarray(skipped, skipped + Math.min(limit, length));
  if (to === undefined) yield* write(call.out, fromBytes(bytes));
  else if (to !== '/dev/null')
    writeAtOffset(shell.machine.files, shell.resolve(to), bytes, plan.findOffset(shell.resolve(to)), plan.keepsRest);
  printStatistics(call, bytes.length, { ...plan.report, took: formatShortTime(bytes.length) });
  return 0;
}

export const dd: ShellCommand = function* (call) {
  const given = new Map<string, string>();
  for (const arg of call.args) {
    const name = arg.split('=', 1)[0] ?? '';
    if (!arg.includes('=') || !names.has(name))
      return printToolError(call, `unrecognized operand ‘${arg}’\nTry 'dd --help' for more information.`);
    given.set(name, arg.slice(name.length + 1));
  }
  const wrong = ['bs', 'count', 'skip', 'seek'].find((name) => {
    const value = given.get(name);
    return value !== undefined && parseDdSize(value) === undefined;
  });
  if (wrong) return printToolError(call, `invalid number: ‘${given.get(wrong)}’`);

  const plan = planCopy(call, given);
  const { from, to, limit } = plan;
  let opened = to;
  try {
    // Filler reads as zeros, so random bytes are stored for as long as the file can be read.
    const maxStored = from === '/dev/zero' ? maxStoredBytes : maxStoredFillerBytes;
    if (to !== undefined && limit > maxStored && isEndlessDevice(from ?? '') && !to.startsWith('/dev/'))
      return fillFile(call, plan, to);

    opened = from;
    const source = from === undefined ? call.input : call.shell.open(from);
    opened = to ?? from;
    if (limit <= maxBufferBytes || !plan.isSequential) return yield* copyBuffered(call, plan, source);

    const { length, error } = yield* copyStream(call, source, to, limit, plan.appends);
    if (error) printToolError(call, `error writing '${to ?? 'standard output'}': ${error.message}`);
    printStatistics(call, length, { ...plan.report, took: formatShortTime(length) });
    return Number(error !== undefined);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return printToolError(call, `failed to open '${opened}': ${error.message}`);
  }
};

const formatRate = (bytes: number): string => (bytes < 1_000_000 ? `${(bytes / 500).toFixed(1)} MB/s` : '1.2 GB/s');
