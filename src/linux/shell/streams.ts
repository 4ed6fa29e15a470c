// The streams between commands: pipes, files and the terminal. Reads and writes are generators because both can block.
import { maxStoredFileBytes } from '#lib/limits.ts';
import { spendWork, workCosts } from '#lib/sim/index.ts';
import type { ShellProgram } from './program.ts';

/** Thrown on a write to a pipe without a reader. Ends the program as SIGPIPE does. */
export class BrokenPipe extends Error {}

/** The exit status for a broken pipe: 128 + SIGPIPE. */
export const sigpipe = 141;

/** The state of a shell that reads its script from an input stream. */
export interface ReadingShell {
  readonly machine: { readonly hostname: string; readonly user: string };
  readonly cwd: string;
  readonly status: number;
  readonly ended: boolean;
}

/** A command's input stream. */
export interface InputSource {
  /** Returns the available text, at least one character, or undefined at end of input. */
  read(): ShellProgram<string | undefined>;
  /** Pushes back text that was read but not consumed. */
  unread(text: string): void;
  close(): void;
  /** Whether the input is a terminal. */
  readonly terminal: boolean;
  /** Terminal echo is off. */
  isSilent?: boolean;
  /** The input is a regular file, so its size is known in advance. */
  isFile?: boolean;
  isPipe?: boolean;
  /** Runs each command of a shell that reads its script from this input. */
  runCommand?: ((text: string, shell: ReadingShell, program: ShellProgram<number>) => ShellProgram<number>) | undefined;
}

/** A command's output stream. */
export interface OutputSink {
  /** Writes without blocking. Throws BrokenPipe if the reader has closed its end. */
  push(text: string): void;
  /** Waits until the reader has caught up enough. */
  drain(): ShellProgram<void>;
  close(): void;
  readonly terminal: boolean;
  /** The file's path, if the output is a file. */
  readonly path?: string | undefined;
}

/** The pipe buffer size beyond which a writer blocks: 64 KiB, as on Linux. */
const capacity = 65_536;

const chunkSize = 16 * capacity;

export class Pipe implements InputSource, OutputSink {
  private text = '';
  private writers = 1;
  private readers = 1;
  readonly terminal = false;

  *read(): ShellProgram<string | undefined> {
    while (this.text === '' && this.writers > 0)
      yield { for: 'stream', ready: () => this.text !== '' || this.writers === 0 };
    if (this.text === '') return undefined;
    const text = this.text;
    this.text = '';
    return text;
  }

  unread(text: string): void {
    this.text = text + this.text;
  }

  push(text: string): void {
    if (this.readers === 0) throw new BrokenPipe();
    this.text += text;
  }

  *drain(): ShellProgram<void> {
    while (this.text.length > capacity && this.readers > 0)
      yield { for: 'stream', ready: () => this.text.length <= capacity || this.readers === 0 };
    if (this.readers === 0) throw new BrokenPipe();
  }

  close(): void {
    this.writers = 0;
  }

  /** The read end as a separate object. Closing it leaves the writer without a reader. */
  get out(): InputSource {
    return {
      terminal: false,
      isPipe: true,
      read: () => this.read(),
      unread: (text) => this.unread(text),
      close: () => {
        this.readers = 0;
      },
    };
  }
}

/** An input stream over a fixed string. */
export class TextSource implements InputSource {
  /** Kept apart from `text`, because joining them would copy the rest of a large file for each line. */
  private pushedBack = '';

  constructor(
    private text = '',
    readonly isFile = false,
    /** The text counts as terminal input. */
    readonly terminal = false,
  ) {}

  /** Long text is returned in chunks, so that other tasks can run in between. */
  *read(): ShellProgram<string | undefined> {
    const { pushedBack } = this;
    this.pushedBack = '';
    if (pushedBack !== '') return pushedBack;

    if (this.text.length > chunkSize) yield* yieldToScheduler();
    const text = this.text.slice(0, chunkSize);
    this.text = this.text.slice(chunkSize);
    return text === '' ? undefined : text;
  }

  unread(text: string): void {
    this.pushedBack = text + this.pushedBack;
  }

  close(): void {}
}

/** An output stream that never blocks. */
export class CallbackSink implements OutputSink {
  constructor(
    readonly push: (text: string) => void,
    readonly terminal = false,
    readonly path?: string,
  ) {}

  *drain(): ShellProgram<void> {}
  close(): void {}
}

/** An input stream of the lines that the user types. */
export class TerminalSource implements InputSource {
  readonly terminal = true;
  isSilent = false;
  private text = '';

  *read(): ShellProgram<string | undefined> {
    if (this.text !== '') {
      const { text } = this;
      this.text = '';
      return text;
    }
    const line = (yield { for: 'line', ...(this.isSilent ? { silent: true } : {}) }) as string | undefined;
    return line === undefined ? undefined : `${line}\n`;
  }

  unread(text: string): void {
    this.text = text + this.text;
  }

  close(): void {}
}

/** A line without its delimiter. `ended` is true if the delimiter was present. */
export interface ReadLineResult {
  line: string;
  ended: boolean;
}

/** The longest line is as long as the largest file. */
function extendLine(line: string, text: string): string {
  if (line.length + text.length > maxStoredFileBytes) throw new OutOfMemory('memory exhausted');
  return line + text;
}

export function* readLine(source: InputSource, delimiter = '\n'): ShellProgram<ReadLineResult | undefined> {
  let line = '';
  for (;;) {
    const text = yield* source.read();
    if (text === undefined) return line === '' ? undefined : { line, ended: false };
    const end = text.indexOf(delimiter);
    if (end < 0) {
      line = extendLine(line, text);
      continue;
    }
    if (end + 1 < text.length) source.unread(text.slice(end + 1));
    return { line: line + text.slice(0, end), ended: true };
  }
}

/** Reads a stream line by line. `take` returns buffered lines immediately, and `more` waits for input. */
export class LineReader {
  private ready: string[] = [];
  private at = 0;
  private rest = '';
  private isDone = false;

  constructor(
    private readonly source: InputSource,
    private readonly delimiter = '\n',
  ) {}

  take(): string | undefined {
    return this.at < this.ready.length ? this.ready[this.at++] : undefined;
  }

  /** The next line, or undefined at end of input. */
  *more(): ShellProgram<string | undefined> {
    for (;;) {
      const line = this.take();
      if (line !== undefined || this.isDone) return line;
      const text = yield* this.source.read();
      // Splitting a long line again for each chunk would take quadratic time.
      if (text !== undefined && !text.includes(this.delimiter)) {
        this.rest = extendLine(this.rest, text);
        continue;
      }

      this.isDone = text === undefined;
      const unterminated = this.rest === '' ? [] : [this.rest];
      const parts = text === undefined ? unterminated : (this.rest + text).split(this.delimiter);
      this.rest = text === undefined ? this.rest : (parts.pop() as string);
      this.ready = parts;
      this.at = 0;
    }
  }

  /** Whether the line just taken was the final one and had no delimiter. */
  get isOpen(): boolean {
    return this.isDone && this.rest !== '' && this.at === this.ready.length;
  }

  *hasMore(): ShellProgram<boolean> {
    const line = yield* this.more();
    if (line !== undefined) this.at -= 1;
    return line !== undefined;
  }
}

/** Buffers a tool's output into large chunks. Callers must flush before waiting for more input. */
export class BufferedWriter {
  private parts: string[] = [];
  private length = 0;

  constructor(readonly sink: OutputSink) {}

  /** Returns whether the buffer should be flushed. */
  add(text: string): boolean {
    this.parts.push(text);
    this.length += text.length;
    return this.length >= capacity / 2;
  }

  *flush(): ShellProgram<void> {
    const text = this.parts.join('');
    this.parts = [];
    this.length = 0;
    yield* write(this.sink, text);
  }
}

/** Yields to other tasks, so that Ctrl-C is handled and readers of this task's output can run. */
export function* yieldToScheduler(effort = 1): ShellProgram<void> {
  spendWork(effort * workCosts.schedulerYield);
  yield { for: 'stream', ready: () => true, effort };
}

/** The maximum input size for a tool that has to hold all its input in memory. */
const maxBufferedInput = 256 * 1024 * 1024;

export class OutOfMemory extends Error {}

/** Reads to the end of input. Throws OutOfMemory if the input is too large. */
export function* readAll(source: InputSource): ShellProgram<string> {
  const parts: string[] = [];
  let length = 0;
  for (let text = yield* source.read(); text !== undefined; text = yield* source.read()) {
    parts.push(text);
    length += text.length;
    if (length > maxBufferedInput) throw new OutOfMemory('memory exhausted');
  }
  return parts.join('');
}

/** Writes text, and waits until the reader has caught up. */
export function* write(sink: OutputSink, text: string): ShellProgram<void> {
  if (text === '') return;
  spendWork(text.length * workCosts.character);
  sink.push(text);
  if (text.length >= capacity / 2) yield* yieldToScheduler();
  yield* sink.drain();
}

/** Runs a pipeline stage and closes its input and output when it ends. */
export function* runAndCloseStreams(
  program: ShellProgram<number>,
  input: InputSource | undefined,
  out: OutputSink | undefined,
): ShellProgram<number> {
  try {
    return yield* program;
  } finally {
    input?.close();
    out?.close();
  }
}
