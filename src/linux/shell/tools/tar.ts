// The `tar` command. Archives are files or pipes, and gzip is used when requested or detected.

import { gunzipSync, gzipSync } from 'node:zlib';
import { packTarFiles, TarError, type TarFile, unpackTarFiles } from '#lib/formats/tar.ts';
import { fromBytes, toBytes } from '../bytes.ts';
import { makeDirectories, parentOf } from '../fileSystem.ts';
import { type CommandCall, FileError, type ShellCommand } from '../machine.ts';
import { compileGlob } from '../patterns.ts';
import { readAll, write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { dateText } from './dates.ts';
import { isZipped } from './gzip.ts';
import { formatFileMode } from './ls.ts';
import { OptionError, parseToolOptions, printToolError, type ToolOptions, UnsimulatedOptionError } from './options.ts';
import { defineOptionTable, reportUnsimulated } from './realOptions.ts';
import { tryFileOperation } from './tool.ts';

const optionTableOf = defineOptionTable([
  'c|create',
  'x|extract|get',
  't|list',
  'r|append',
  'u|update',
  'f|file=',
  'z|gzip|gunzip',
  'j|bzip2',
  'J|xz',
  'a|auto-compress',
  'v|verbose',
  'C|directory=',
  'O|to-stdout',
  'k|keep-old-files',
  'p|preserve-permissions|same-permissions',
  'P|absolute-names',
  'h|dereference',
  'm|touch',
  'T|files-from=',
  'strip-components=',
  'exclude=',
  'wildcards',
  'no-same-owner',
  'same-owner',
  'overwrite',
  '!transform|xform=',
  '!owner=',
  '!group=',
  'numeric-owner',
  'version',
  'help',
]);
const optionsWithValue = new Set('fCT');
/** An operand and the `-C` directory that it is relative to. */
interface TarOperand {
  directory: string;
  name: string;
}

/** Expands old-style options such as `tar Cxzvf out t.tgz`, where the values follow in the order of the letters. */
function expandOldStyleOptions(args: readonly string[]): string[] {
  const [first = '', ...rest] = args;
  if (first.startsWith('-') || first === '') return [...args];
  const valued = [...first].filter((letter) => optionsWithValue.has(letter));
  const plain = [...first].filter((letter) => !optionsWithValue.has(letter));
  if (rest.length < valued.length) throw new OptionError(`Old option '${valued[rest.length]}' requires an argument.`);
  return [
    ...plain.map((letter) => `-${letter}`),
    ...valued.flatMap((letter, i) => [`-${letter}`, ...rest.slice(i, i + 1)]),
    ...rest.slice(valued.length),
  ];
}

/** The messages and failure status, which differ between GNU tar and BusyBox. */
interface TarMessages {
  failure: number;
  /** The notice that a leading `/` or `../` is removed from member names. */
  cuts(prefix: string): string;
  missing(name: string): string;
  unopened(name: string, reason: string): readonly string[];
  missingDirectory(name: string): readonly string[];
  absent(member: string): string;
  noArchive: readonly string[];
  failing: string;
  time: string;
}

const unrecoverable = (name: string, reason: string): string[] => [
  `${name}: Cannot open: ${reason}`,
  'Error is not recoverable: exiting now',
];
const failing = 'Exiting with failure status due to previous errors';

const messagesByVariant: Readonly<Record<'gnu' | 'busybox', TarMessages>> = {
  gnu: {
    failure: 2,
    cuts: (prefix) => `Removing leading \`${prefix}' from member names`,
    missing: (name) => `${name}: Cannot stat: No such file or directory`,
    unopened: unrecoverable,
    missingDirectory: (name) => unrecoverable(name, 'No such file or directory'),
    absent: (member) => `${member}: Not found in archive`,
    noArchive: ['This does not look like a tar archive', failing],
    failing,
    time: '%Y-%m-%d %H:%M',
  },
  busybox: {
    failure: 1,
    cuts: (prefix) => `removing leading '${prefix}' from member names`,
    missing: (name) => `${name}: No such file or directory`,
    unopened: (name, reason) => [`can't open '${name}': ${reason}`],
    missingDirectory: (name) => [`can't change directory to '${name}': No such file or directory`],
    absent: (member) => `${member}: not found in archive`,
    noArchive: ['invalid tar magic'],
    failing: 'error exit delayed from previous errors',
    time: '%Y-%m-%d %H:%M:%S',
  },
};

class Archive {
  status = 0;
  /** Set once a fatal error has been reported. */
  hasFatalError = false;
  private readonly listed: string[] = [];

  constructor(
    private readonly call: CommandCall,
    private readonly options: ToolOptions,
    private readonly words: TarMessages,
  ) {}

  private report(...lines: readonly string[]): void {
    this.status = this.words.failure;
    for (const line of lines) printToolError(this.call, line);
  }

  private within({ directory, name }: TarOperand): string {
    return this.call.shell.resolve(directory && !name.startsWith('/') ? `${directory}/${name}` : name);
  }

  /** Reads the names in the `-T` files. Returns false if a file cannot be read. */
  *readNameLists(): ShellProgram<boolean> {
    for (const list of this.options.values('T')) {
      const input = list === '-' ? yield* readAll(this.call.input) : undefined;
      const read = () => this.listed.push(...(input ?? this.call.shell.readFile(list)).split('\n').filter(Boolean));
      if (!tryFileOperation(this.call, read, (reason) => this.words.unopened(list, reason).join('\ntar: ')))
        return false;
    }
    return true;
  }

  /** Returns the operands and the names from `-T`, each with the `-C` directory. */
  private named(): TarOperand[] {
    const { options, listed } = this;
    const directory = options
      .values('C')
      .reduce((before, one) => (one.startsWith('/') || before === '' ? one : `${before}/${one}`), '');
    return [...options.words, ...listed].map((name) => ({ directory, name }));
  }

  private isExcluded(name: string): boolean {
    return this.options.values('exclude').some((pattern) => {
      const fits = compileGlob(pattern);
      return fits.test(name) || name.split('/').some((part) => fits.test(part));
    });
  }

  private gather(named: TarOperand, entries: TarFile[]): void {
    const { files } = this.call.shell.machine;
    const { name } = named;
    const shown = this.options.has('P') ? name : name.replace(/^(?:\.\.\/)+|^\/+/, '') || '.';
    if (this.isExcluded(shown)) return;

    const path = this.within(named);
    const found = files.stat(path);
    if (!found) {
      this.report(this.words.missing(name));
      return;
    }

    try {
      entries.push({
        name: shown.replace(/(.)\/+$/, '$1'),
        directory: found.directory,
        bytes: found.directory ? '' : Buffer.from(toBytes(files.read(path))).toString('latin1'),
        mode: found.mode,
        at: found.at,
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.report(`${name}: Cannot open: ${error.message}`);
      return;
    }

    for (const below of files.names(path) ?? [])
      this.gather({ ...named, name: `${name.replace(/\/+$/, '')}/${below}` }, entries);
  }

  *create(): ShellProgram<void> {
    const { call, options } = this;
    const archive = options.value('f') ?? '-';
    const names = this.named();
    if (names.length === 0) {
      call.err.push(
        "tar: Cowardly refusing to create an empty archive\nTry 'tar --help' or 'tar --usage' for more information.\n",
      );
      Object.assign(this, { status: 2, hasFatalError: true });
      return;
    }

    if (!options.has('P')) {
      const cut = new Set(
        names.map(({ name }) => /^\/+|^(?:\.\.\/)+/.exec(name)?.[0]).filter((one) => one !== undefined),
      );
      for (const one of cut) printToolError(call, this.words.cuts(one));
    }

    const entries: TarFile[] = [];
    for (const one of names) this.gather(one, entries);
    if (options.has('v'))
      (archive === '-' ? call.err : call.out).push(entries.map((entry) => `${nameOf(entry)}\n`).join(''));

    const bytes = packTarFiles(entries);
    const zipped = options.has('z') || (options.has('a') && /\.(?:tgz|gz)$/.test(archive));
    const text = zipped ? fromBytes(gzipSync(Buffer.from(bytes, 'latin1'))) : bytes;
    if (archive === '-') yield* write(call.out, text);
    else if (
      !tryFileOperation(
        call,
        () => call.shell.machine.files.write(call.shell.resolve(archive), text),
        (reason) => this.words.unopened(archive, reason).join('\ntar: '),
      )
    )
      Object.assign(this, { status: this.words.failure, hasFatalError: true });
  }

  /** `-r` and `-u`: appends files. A newer member replaces an older one only on extraction. */
  *add(): ShellProgram<void> {
    const before = yield* this.entries();
    if (!before) return;

    const entries: TarFile[] = [];
    for (const one of this.named()) this.gather(one, entries);

    const isNews = (entry: TarFile): boolean => !before.some(({ name, at }) => name === entry.name && at >= entry.at);
    const added = this.options.has('u') ? entries.filter(isNews) : entries;
    if (this.options.has('v')) this.call.out.push(added.map((entry) => `${nameOf(entry)}\n`).join(''));
    this.call.shell.machine.files.write(
      this.call.shell.resolve(this.options.value('f') ?? '-'),
      packTarFiles([...before, ...added]),
    );
  }

  private *entries(): ShellProgram<TarFile[] | undefined> {
    const { call, options } = this;
    const archive = options.value('f') ?? '-';
    let text: string;
    try {
      text = archive === '-' ? yield* readAll(call.input) : call.shell.readFile(archive);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.report(...this.words.unopened(archive, error.message));
      this.hasFatalError = true;
      return undefined;
    }

    const bytes = toBytes(text);
    if (text === '') {
      this.report(...this.words.noArchive);
      this.hasFatalError = true;
      return undefined;
    }

    if (options.has('z') && !isZipped(bytes)) {
      call.err.push(
        '\ngzip: stdin: not in gzip format\ntar: Child returned status 1\ntar: Error is not recoverable: exiting now\n',
      );
      this.status = 2;
      this.hasFatalError = true;
      return undefined;
    }

    try {
      return unpackTarFiles(Buffer.from(isZipped(bytes) ? gunzipSync(bytes) : bytes).toString('latin1'));
    } catch (error) {
      if (!(error instanceof TarError) && (error as { code?: string }).code === undefined) throw error;
      this.report(...this.words.noArchive);
      this.hasFatalError = true;
      return undefined;
    }
  }

  fails(): void {
    printToolError(this.call, this.words.failing);
  }

  /** Returns the requested members. A directory includes its contents. */
  private chosen(all: readonly TarFile[]): TarFile[] {
    const wanted = this.named().map(({ name }) => name.replace(/(.)\/+$/, '$1'));
    const fits = (name: string, word: string): boolean =>
      name === word || name.startsWith(`${word}/`) || (this.options.has('wildcards') && compileGlob(word).test(name));
    for (const word of wanted) if (!all.some(({ name }) => fits(name, word))) this.report(this.words.absent(word));
    return all.filter(
      ({ name }) => (wanted.length === 0 || wanted.some((word) => fits(name, word))) && !this.isExcluded(name),
    );
  }

  *list(): ShellProgram<void> {
    const all = yield* this.entries();
    if (!all) return;
    const chosen = this.chosen(all);
    const row = (entry: TarFile): string => {
      const mode = formatFileMode({ mode: entry.mode, directory: entry.directory, link: undefined });
      return `${mode} root/root ${String(entry.bytes.length).padStart(9)} ${dateText(this.words.time, entry.at)} ${nameOf(entry)}\n`;
    };
    yield* write(
      this.call.out,
      chosen.map((entry) => (this.options.has('v') ? row(entry) : `${nameOf(entry)}\n`)).join(''),
    );
  }

  *extract(): ShellProgram<void> {
    const { call, options } = this;
    const { files } = call.shell.machine;
    const all = yield* this.entries();
    if (!all) return;

    const [{ directory } = { directory: options.value('C') ?? '' }] = this.named();
    if (directory && !files.stat(call.shell.resolve(directory))?.directory) {
      this.report(...this.words.missingDirectory(directory));
      this.hasFatalError = true;
      return;
    }

    const cut = Number(options.value('strip-components') ?? 0);
    for (const entry of this.chosen(all)) {
      const name = entry.name.split('/').slice(cut).join('/');
      if (name === '') continue;
      if (options.has('v')) (options.has('O') ? call.err : call.out).push(`${nameOf(entry)}\n`);
      if (options.has('O')) yield* write(call.out, textOf(entry));
      else this.extractEntry(entry, this.within({ directory, name }));
    }
  }

  private extractEntry(entry: TarFile, path: string): void {
    const { files } = this.call.shell.machine;
    const { name, directory, mode, at } = entry;
    try {
      makeDirectories(files, parentOf(path));
      if (directory) {
        if (!files.stat(path)) files.makeDirectory(path);
        return;
      }
      if (this.options.has('k') && files.stat(path)) {
        this.report(`${name}: Cannot open: File exists`);
        return;
      }
      files.write(path, textOf(entry));
      if (mode !== 0o644) files.chmod(path, mode);
      if (!this.options.has('m')) files.touch(path, at);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.report(`${name}: Cannot open: ${error.message}`);
    }
  }
}

const textOf = ({ bytes }: TarFile): string => fromBytes(Buffer.from(bytes, 'latin1'));

const nameOf = ({ name, directory }: TarFile): string => (directory ? `${name}/` : name);

export const tar: ShellCommand = function* (call) {
  const toolset = call.shell.machine.tools ?? 'gnu';
  let options: ToolOptions;
  try {
    options = parseToolOptions(expandOldStyleOptions(call.args), optionTableOf(call));
  } catch (error) {
    if (error instanceof UnsimulatedOptionError) return reportUnsimulated(call, error.option);
    if (!(error instanceof OptionError)) throw error;
    call.err.push(`tar: ${error.message}\nTry 'tar --help' or 'tar --usage' for more information.\n`);
    return 64;
  }

  if (options.has('version')) {
    yield* write(call.out, toolset === 'gnu' ? 'tar (GNU tar) 1.34\n' : 'tar (busybox) 1.37.0\n');
    return 0;
  }

  const verbs = ['c', 't', 'x', 'r', 'u'].filter((name) => options.has(name));
  if (verbs.length > 1) {
    call.err.push(
      "tar: You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option\nTry 'tar --help' or 'tar --usage' for more information.\n",
    );
    return 2;
  }

  const archive = new Archive(call, options, messagesByVariant[toolset]);
  if (options.has('j') || options.has('J'))
    return printToolError(call, `${options.has('j') ? 'bzip2' : 'xz'}: Cannot exec: No such file or directory`, 2);
  if (!(yield* archive.readNameLists())) return messagesByVariant[toolset].failure;

  if (options.has('c')) yield* archive.create();
  else if (options.has('r') || options.has('u')) yield* archive.add();
  else if (options.has('t')) yield* archive.list();
  else if (options.has('x')) yield* archive.extract();
  else {
    call.err.push(
      "tar: You must specify one of the '-Acdtrux', '--delete' or '--test-label' options\nTry 'tar --help' or 'tar --usage' for more information.\n",
    );
    return 2;
  }

  if (archive.status !== 0 && !archive.hasFatalError) archive.fails();
  return archive.status;
};
