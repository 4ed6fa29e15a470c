// The `sed` command, modeled on GNU sed. It edits stdin or files, optionally in place.
import { type CommandCall, FileError } from '../../machine.ts';
import { isPatternError } from '../../regexp/index.ts';
import { BufferedWriter, LineReader, TextSource } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { ignoreFileError } from '../fileErrors.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineTool } from '../tool.ts';
import { usage } from './help.ts';
import { SedInterpreter, type SedIo } from './interpreter.ts';
import { parseSedScript, SedError, type SedInstruction } from './script.ts';

/** Reads a list of files as one stream of lines, and handles the output. */
class SedFileStream implements SedIo {
  name = '-';
  status = 0;
  private lines: LineReader | undefined;
  private readonly left: string[];
  private isOpen = false;
  private readonly rows = new Map<string, string[]>();
  private readonly written = new Set<string>();
  private saved: { path: string; parts: string[] } | undefined;

  constructor(
    private readonly call: CommandCall,
    names: readonly string[],
    private readonly delimiter: string,
    private readonly printer: BufferedWriter,
  ) {
    this.left = [...names];
  }

  /** Redirects the output to replace the file, for in-place editing. */
  editing(path: string): void {
    this.saved = { path, parts: [] };
  }

  finish(): void {
    const { saved } = this;
    if (saved) this.call.shell.machine.files.write(saved.path, saved.parts.join(''));
  }

  private open(name: string): boolean {
    this.name = name;
    if (name === '-') {
      this.lines = new LineReader(this.call.input, this.delimiter);
      return true;
    }
    try {
      this.lines = new LineReader(new TextSource(this.call.shell.readFile(name)), this.delimiter);
      return true;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // A directory can be opened, but the read error is fatal.
      if (error.code === 'EISDIR') this.left.length = 0;
      this.status =
        error.code === 'EISDIR'
          ? printToolError(this.call, `read error on ${name}: ${error.message}`, 4)
          : printToolError(this.call, `can't read ${name}: ${error.message}`, 2);
      return false;
    }
  }

  *next(): ShellProgram<{ line: string; isEnded: boolean } | undefined> {
    for (;;) {
      let line = this.lines?.take();
      if (line === undefined && this.lines) {
        yield* this.printer.flush();
        line = yield* this.lines.more();
      }
      if (line !== undefined) return { line, isEnded: !this.lines?.isOpen };
      const name = this.left.shift();
      if (name === undefined) return undefined;
      this.open(name);
    }
  }

  *isLast(): ShellProgram<boolean> {
    for (;;) {
      if (this.lines && (yield* this.lines.hasMore())) return false;
      const name = this.left.shift();
      if (name === undefined) return true;
      this.open(name);
    }
  }

  *print(text: string, isEnded = true): ShellProgram<void> {
    const whole = `${this.isOpen ? this.delimiter : ''}${text}${isEnded ? this.delimiter : ''}`;
    this.isOpen = !isEnded;
    if (this.saved) this.saved.parts.push(whole);
    else if (this.printer.add(whole)) yield* this.printer.flush();
  }

  save(path: string, text: string): void {
    const { files } = this.call.shell.machine;
    if (path === '/dev/stdout') this.printer.add(text);
    else if (path === '/dev/stderr') this.call.err.push(text);
    else {
      const whole = this.call.shell.resolve(path);
      files.write(whole, (this.written.has(path) ? files.read(whole) : '') + text);
      this.written.add(path);
    }
  }

  file(path: string): string | undefined {
    return ignoreFileError(() => this.call.shell.readFile(path));
  }

  lineOf(path: string): string | undefined {
    const rows = this.rows.getOrInsertComputed(path, () => (this.file(path) ?? '').replace(/\n$/, '').split('\n'));
    return rows.shift();
  }
}

/** Joins the `-e` and `-f` scripts in command line order. */
function loadScript(
  call: CommandCall,
  options: ToolOptions,
): { text: string; source: string; words: readonly string[] } {
  const parts = options.all
    .filter(([name]) => name === 'e' || name === 'f')
    .map(([name, value]) => (name === 'e' ? value : call.shell.readFile(value).replace(/\n$/, '')));
  if (parts.length > 0)
    return {
      text: parts.join('\n'),
      source: options.has('f') ? `file ${options.value('f')} line 1:` : `-e expression #${parts.length}, char`,
      words: options.words,
    };
  return { text: options.words[0] as string, source: '-e expression #1, char', words: options.words.slice(1) };
}

const formatScriptError = (source: string, { at, message }: SedError): string => {
  if (at === undefined) return /^can't find/.test(message) ? message : `${source} 0: ${message}`;
  return source.startsWith('file') ? `${source} ${message}` : `${source} ${at}: ${message}`;
};

const optionSpecs = [
  'n|quiet|silent',
  'e|expression=',
  'f|file=',
  'E|r|regexp-extended',
  'i|in-place=?',
  'l|line-length=',
  's|separate',
  'u|unbuffered',
  'z|null-data',
  'posix',
  '!debug',
  'sandbox',
  'follow-symlinks',
  'b|binary',
  'help',
  'version',
];

export const sed = defineTool(
  optionSpecs,
  function* (call, options) {
    if (options.has('help')) {
      call.out.push(usage);
      return 0;
    }
    if (options.has('version')) {
      call.out.push('sed (GNU sed) 4.9\n');
      return 0;
    }
    if (!options.has('e') && !options.has('f') && options.words.length === 0) {
      // The bug report address is printed only for --help.
      call.err.push(usage.replace(/E-mail.*\n/, ''));
      return 1;
    }
    let source = '';
    try {
      const given = loadScript(call, options);
      source = given.source;
      const script = parseSedScript(given.text, options.has('E'));
      return yield* edit(call, options, script, given.words, options.has('n') || /^#n(?:\n|$)/.test(given.text));
    } catch (error) {
      if (error instanceof SedError) return printToolError(call, formatScriptError(source, error), error.status);
      if (isPatternError(error)) return printToolError(call, error.message, 4);
      if (error instanceof FileError)
        return printToolError(call, `couldn't open file ${options.value('f') ?? ''}: ${error.message}`, 4);
      throw error;
    }
  },
  { usage },
);

function* edit(
  call: CommandCall,
  options: ToolOptions,
  script: readonly SedInstruction[],
  words: readonly string[],
  isQuiet: boolean,
): ShellProgram<number> {
  const settings = { isQuiet, delimiter: options.has('z') ? '\0' : '\n', width: Number(options.value('l') ?? 70) };
  const printer = new BufferedWriter(call.out);
  const inPlace = options.has('i');
  const groups = inPlace || options.has('s') ? words.map((word) => [word]) : [words.length > 0 ? words : ['-']];
  if (groups.length === 0) return printToolError(call, 'no input files', 4);

  let status = 0;
  for (const names of groups) {
    const stream = new SedFileStream(call, names, settings.delimiter, printer);
    if (inPlace && !prepareInPlaceEdit(call, options, names[0] as string, stream)) {
      status = 4;
      continue;
    }
    const ended = yield* new SedInterpreter(script, settings, stream).run();
    yield* printer.flush();
    if (ended === undefined || ended === 0) status ||= stream.status;
    if (stream.status === 0) stream.finish();
    if (ended !== undefined) {
      if (names.includes('-')) call.input.close();
      return ended || status;
    }
  }

  return status;
}

/** Prepares in-place editing, with a backup if -i has a suffix. Returns false if the file cannot be edited. */
function prepareInPlaceEdit(call: CommandCall, options: ToolOptions, name: string, stream: SedFileStream): boolean {
  const { files } = call.shell.machine;
  const path = call.shell.resolve(name);
  const found = files.stat(path);
  if (found?.directory) {
    printToolError(call, `couldn't edit ${name}: not a regular file`);
    return false;
  }

  const suffix = options.value('i');
  if (found && suffix) {
    const base = name.slice(name.lastIndexOf('/') + 1);
    const copy = suffix.includes('*') ? suffix.replaceAll('*', base) : base + suffix;
    files.write(
      call.shell.resolve(copy.includes('/') ? copy : name.slice(0, name.length - base.length) + copy),
      files.read(path),
    );
  }

  stream.editing(path);
  return true;
}
