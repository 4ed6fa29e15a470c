// Redirections, which replace a command's streams with files, here-documents or other file descriptors.
import type { Redirection, Word } from 'unbash';
import { expandHereDocument, expandToString, expandWord } from './expand.ts';
import { FileAppender } from './fileAppender.ts';
import { FileError, type ShellFileSystem } from './machine.ts';
import { openSocket, parseSocketPath } from './sockets.ts';
import { CallbackSink, type InputSource, type OutputSink, TextSource } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellIo } from './types.ts';

/** A failed redirection. The shell prints the message after its name. */
class RedirectionError extends Error {
  constructor(
    problem: string,
    readonly doing?: 'open' | 'create',
  ) {
    super(problem);
  }

  /** The standard error after the redirections that precede the failed one. */
  err: OutputSink | undefined;
}

interface Redirected {
  io: ShellIo;
  /** The file descriptors that the redirections replaced. */
  changed: ReadonlyMap<number, InputSource | OutputSink>;
  close(): void;
}

interface RedirectionState {
  descriptors: Map<number, InputSource | OutputSink>;
  close: (() => void)[];
  /** The standard error from before the redirections. */
  err: OutputSink;
}

function* redirect(shell: Shell, redirects: readonly Redirection[], io: ShellIo): ShellProgram<Redirected> {
  if (redirects.length === 0) return { io, changed: new Map(), close: () => {} };
  const before = new Map<number, InputSource | OutputSink>([...io.more, [0, io.input], [1, io.out], [2, io.err]]);
  const open: RedirectionState = { descriptors: new Map(before), close: [], err: io.err };
  try {
    for (const one of redirects) yield* apply(shell, one, open);
  } catch (error) {
    if (error instanceof RedirectionError) error.err = sinkAt(open.descriptors, 2);
    throw error;
  }
  const { descriptors } = open;
  const more = new Map([...descriptors].filter(([number]) => number > 2));
  return {
    io: { input: sourceAt(descriptors, 0), out: sinkAt(descriptors, 1), err: sinkAt(descriptors, 2), more },
    changed: new Map([...descriptors].filter(([number, stream]) => before.get(number) !== stream)),
    close: () => {
      for (const close of open.close) close();
    },
  };
}

const closed: OutputSink & InputSource = Object.assign(new TextSource(), {
  push: () => {},
  drain: new CallbackSink(() => {}).drain,
});
const sourceAt = (all: Map<number, InputSource | OutputSink>, number: number): InputSource => {
  const found = all.get(number);
  return found && 'read' in found ? found : closed;
};
const sinkAt = (all: Map<number, InputSource | OutputSink>, number: number): OutputSink => {
  const found = all.get(number);
  return found && 'push' in found ? found : closed;
};

/** Returns the number before the operator, or a new descriptor for `{name}>file`. */
function resolveDescriptor(shell: Shell, { descriptor }: Redirection, open: RedirectionState): number | undefined {
  if (!descriptor) return undefined;
  return descriptor.type === 'FileDescriptor'
    ? descriptor.value
    : allocateDescriptor(shell, descriptor.name, open.descriptors);
}

function* expandHereText(
  shell: Shell,
  one: Extract<Redirection, { type: 'HereDoc' | 'HereString' }>,
): ShellProgram<string> {
  if (one.type === 'HereString') return `${one.target ? yield* expandToString(shell, one.target) : ''}\n`;
  const whole = one.delimiter?.quoted ? one.body.text : yield* expandHereDocument(shell, one.body);
  // A here-document terminated by end of input still gets a final newline.
  const text = whole === '' || whole.endsWith('\n') ? whole : `${whole}\n`;
  return one.operator === '<<-' ? text.replace(/^\t+/gm, '') : text;
}

function* apply(shell: Shell, one: Redirection, open: RedirectionState): ShellProgram<void> {
  const { descriptors } = open;
  const number = resolveDescriptor(shell, one, open);
  if (one.type === 'HereDoc' || one.type === 'HereString') {
    descriptors.set(number ?? 0, new TextSource(yield* expandHereText(shell, one)));
    return;
  }

  const target = yield* expandTarget(shell, one.target);
  if ((one.operator === '>&' || one.operator === '<&') && (/^\d+-?$/.test(target) || target === '-')) {
    duplicate(descriptors, number ?? (one.operator === '>&' ? 1 : 0), target);
    return;
  }

  const address = parseSocketPath(shell, target);
  const socket = address && (yield* openSocket(shell, address, sinkAt(descriptors, 2)));
  if (typeof socket === 'string') throw new RedirectionError(`${target}: ${socket}`);

  if (one.operator === '<') {
    descriptors.set(number ?? 0, socket ?? openForReading(shell, target));
    return;
  }

  if (one.operator === '<>') {
    descriptors.set(number ?? 0, socket ?? openReadWrite(shell, target, open));
    return;
  }

  const isBoth = one.operator === '&>' || one.operator === '&>>' || (one.operator === '>&' && number === undefined);
  const sink = socket ?? openForWriting(shell, target, one.operator.endsWith('>>'), one.operator !== '>|', open);
  descriptors.set(number ?? 1, sink);
  if (isBoth) descriptors.set(2, sink);
}

/** `{log}> file`: allocates a free file descriptor and stores its number in the variable. */
function allocateDescriptor(shell: Shell, name: string, descriptors: Map<number, InputSource | OutputSink>): number {
  let number = 10;
  while (descriptors.has(number)) number += 1;
  shell.variables.set(name, String(number));
  return number;
}

function* expandTarget(shell: Shell, word: Word | undefined): ShellProgram<string> {
  if (!word) throw new RedirectionError("syntax error near unexpected token `newline'");
  const [target, ...others] = yield* expandWord(shell, word);
  if (target === undefined || others.length > 0) throw new RedirectionError(`${word.text}: ambiguous redirect`);
  return target;
}

function duplicate(descriptors: Map<number, InputSource | OutputSink>, number: number, target: string): void {
  if (target === '-') {
    descriptors.set(number, closed);
    return;
  }
  const from = Number.parseInt(target, 10);
  const found = descriptors.get(from);
  if (!found || found === closed) throw new RedirectionError(`${from}: Bad file descriptor`);
  descriptors.set(number, found);
  if (target.endsWith('-')) descriptors.delete(from);
}

function withRedirectionErrors<T>(path: string, operation: 'open' | 'create', run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof FileError) throw new RedirectionError(`${path}: ${error.message}`, operation);
    throw error;
  }
}

/** A directory can be opened, but reading it fails. */
class DirectorySource extends TextSource {
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  override *read(): ShellProgram<string | undefined> {
    throw new FileError('EISDIR');
  }
}

const openForReading = (shell: Shell, path: string): InputSource =>
  shell.machine.files.stat(shell.resolve(path))?.directory
    ? new DirectorySource()
    : withRedirectionErrors(path, 'open', () => shell.open(path));

/** A file opened for reading and writing, with one offset shared by both. */
class OpenFile extends CallbackSink implements InputSource {
  private at = 0;

  constructor(
    private readonly files: ShellFileSystem,
    path: string,
  ) {
    super(
      (text) => {
        const before = files.read(path);
        files.write(path, before.slice(0, this.at) + text + before.slice(this.at + text.length));
        this.at += text.length;
      },
      false,
      path,
    );
  }

  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *read(): ShellProgram<string | undefined> {
    const text = this.files.read(this.path as string).slice(this.at);
    this.at += text.length;
    return text === '' ? undefined : text;
  }

  unread(text: string): void {
    this.at -= text.length;
  }
}

/** `<>`: creates the file if it is missing, and does not truncate it. */
function openReadWrite(shell: Shell, path: string, open: RedirectionState): InputSource & OutputSink {
  const { files } = shell.machine;
  const whole = shell.resolve(path);
  const { push, drain, terminal } = openForWriting(shell, path, true, false, open);
  if (files.stat(whole)?.special) return Object.assign(openForReading(shell, path), { push, drain, terminal });
  return new OpenFile(files, whole);
}

function openForWriting(
  shell: Shell,
  path: string,
  append: boolean,
  honorsNoclobber: boolean,
  { descriptors, close, err }: RedirectionState,
): OutputSink {
  if (path === '/dev/null' || path === '/dev/zero') return new CallbackSink(() => {});
  const number =
    /^(?:\/dev\/|\/proc\/(?:1|self)\/)fd\/([12])$/.exec(path)?.[1] ?? { '/dev/stdout': 1, '/dev/stderr': 2 }[path];
  if (number !== undefined) return sinkAt(descriptors, Number(number));
  if (path === '/dev/tty') return sinkAt(descriptors, 2);
  const { files } = shell.machine;
  const whole = shell.resolve(path);
  return withRedirectionErrors(path, 'create', () => {
    if (honorsNoclobber && !append && shell.options.has('noclobber') && files.stat(whole))
      throw new RedirectionError(`${path}: cannot overwrite existing file`);
    const exists = files.stat(whole) !== undefined;
    files.write(whole, append && exists ? files.read(whole) : '');
    if (!exists && shell.umask !== 0o022) files.chmod(whole, 0o666 & ~shell.umask);
    const appender = new FileAppender(shell, whole, err);
    close.push(appender.close);
    return new CallbackSink(appender.append, false, whole);
  });
}

/**
 * Runs `program` with the redirections applied, or prints the error and returns 1. With `isPermanent`, they stay in effect
 * afterward.
 */
export function* withRedirections(
  shell: Shell,
  redirects: readonly Redirection[],
  io: ShellIo,
  program: (io: ShellIo) => ShellProgram<number>,
  isPermanent = false,
): ShellProgram<number> {
  let inner: Redirected;
  const places = shell.substitutionPaths.length;
  try {
    inner = yield* redirect(shell, redirects, io);
    // The files are open now, so their process substitution paths can be reused.
    shell.substitutions.release(shell.substitutionPaths.splice(places));
  } catch (error) {
    if (!(error instanceof RedirectionError)) throw error;
    (error.err ?? io.err).push(shell.formatError(error.message, error.doing));
    return 1;
  }
  if (isPermanent) {
    // `exec > file` affects all later commands, including later lines in a terminal.
    for (const [number, stream] of inner.changed) shell.descriptors.set(number, stream);
    Object.assign(io, inner.io);
  }
  try {
    return yield* program(inner.io);
  } finally {
    inner.close();
  }
}
