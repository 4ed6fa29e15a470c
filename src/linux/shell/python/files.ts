// Python's file objects: `open` and the standard streams.
import { FileError } from '../machine.ts';
import { type InputSource, readAll, readLine, TextSource } from '../streams.ts';
import { lengthOfText, repr, str } from './format.ts';
import { collect, consumingFunction } from './objects.ts';
import type { PythonProcess } from './process.ts';
import {
  createObject,
  itemsOf,
  PyBytes,
  PyFunction,
  type PyInstance,
  PyIterator,
  type PyValue,
  raise,
  textOf,
} from './values.ts';

const osErrors: Readonly<Record<string, readonly [number, string]>> = {
  EPERM: [1, 'PermissionError'],
  ENOENT: [2, 'FileNotFoundError'],
  EACCES: [13, 'PermissionError'],
  EEXIST: [17, 'FileExistsError'],
  ENOTDIR: [20, 'NotADirectoryError'],
  EISDIR: [21, 'IsADirectoryError'],
  ENOSPC: [28, 'OSError'],
  EROFS: [30, 'OSError'],
};

/** Runs a file operation, and converts its error to an OSError. */
export function withOsErrors<Result>(path: PyValue, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const [errno, name] = osErrors[error.code] ?? [5, 'OSError'];
    return raise(name, `[Errno ${errno}] ${error.message}: ${repr(str(path))}`, { errno: BigInt(errno) });
  }
}

export function createReader(source: InputSource, isBinary = false): PyInstance {
  const wrap = (text: string): PyValue => (isBinary ? new PyBytes(text) : text);
  const lines = new PyIterator(function* () {
    const read = yield* readLine(source);
    return read && wrap(read.ended ? `${read.line}\n` : read.line);
  });
  return createObject(isBinary ? 'BufferedReader' : 'TextIOWrapper', {
    __iter__: () => lines,
    read: new PyFunction('read', function* ([size = -1n]) {
      const text = yield* readAll(source);
      if (Number(size) < 0) return wrap(text);
      source.unread(text.slice(Number(size)));
      return wrap(text.slice(0, Number(size)));
    }),
    readline: new PyFunction('readline', function* () {
      return (yield* lines.next()) ?? wrap('');
    }),
    readlines: new PyFunction('readlines', function* () {
      return [...(yield* collect(lines))];
    }),
    isatty: () => source.terminal,
    close: () => null,
    ...(isBinary ? {} : { buffer: createReader(source, true) }),
  });
}

export function createWriter(write: (text: string) => void, flush = (): void => {}): PyInstance {
  const writer = createObject('TextIOWrapper', {
    write: ([text]) => {
      write(textOf(text));
      return BigInt(lengthOfText(textOf(text)));
    },
    writelines: consumingFunction('writelines', ([lines = []]) => void write(itemsOf(lines).map(textOf).join(''))),
    flush: () => void flush(),
    isatty: () => false,
    close: () => null,
  });
  writer.fields.set('buffer', writer);
  return writer;
}

/** Implements `open(path, mode)`. Writes are unbuffered. */
export function openFile(process: PythonProcess, path: PyValue, mode: string): PyInstance {
  const { files, call } = process;
  const name = str(path);
  if (path === 0n || name === '/dev/stdin') return createReader(call.input, mode.includes('b'));
  if (name === '/dev/stdout' || name === '/dev/stderr')
    return createWriter((text) => process.print(text, name === '/dev/stdout' ? 'stdout' : 'stderr'));

  if (mode.includes('+')) {
    process.reportGap(`open mode '${mode}'`);
    raise('ValueError', `invalid mode: '${mode}'`);
  }

  if (!/[wax]/.test(mode))
    return createReader(new TextSource(withOsErrors(path, () => call.shell.readFile(name))), mode.includes('b'));
  const absolute = process.resolve(name);
  let text = '';
  const append = (more: string): void =>
    withOsErrors(path, () => {
      text += more;
      files.write(absolute, text);
    });
  append(
    withOsErrors(path, () => {
      if (mode.includes('x') && files.stat(absolute)) throw new FileError('EEXIST');
      return mode.includes('a') && files.stat(absolute) ? files.read(absolute) : '';
    }),
  );

  return createWriter(append);
}
