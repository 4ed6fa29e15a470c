// The `find` command: walks directory trees and evaluates the expression for each entry.

import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import { BufferedWriter, readLine, TextSource, yieldToScheduler } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { printToolError } from '../options.ts';
import { isRealOption, reportUnsimulated } from '../realOptions.ts';
import { runChildProgram } from '../runner.ts';
import { type FindActions, type FindExpression, parseFindExpression } from './expression.ts';
import { formatFindLs, formatFindPrintf } from './format.ts';
import { type FindEntry, FindError } from './predicates.ts';

/** The number of files between yields to other processes. */
const filesPerYield = 500;

class Search implements FindActions {
  status = 0;
  private isPruned = false;
  isDone = false;
  private count = 0;
  private readonly printer: BufferedWriter;
  private readonly gathered = new Map<string, { argv: readonly string[]; paths: string[] }>();
  private readonly written = new Map<string, string>();

  constructor(
    private readonly call: CommandCall,
    private readonly expression: FindExpression,
    private readonly follows: boolean,
  ) {
    this.printer = new BufferedWriter(call.out);
  }

  private reportError(name: string, reason: string): void {
    this.status = printToolError(this.call, `‘${name}’: ${reason}`);
  }

  *from(word: string): ShellProgram<void> {
    const path = this.call.shell.resolve(word);
    const entry = this.placeOf(
      word,
      path,
      word
        .replace(/(.)\/+$/, '$1')
        .split('/')
        .at(-1) || '/',
      word,
      0,
    );
    if (entry) yield* this.visit(entry);
  }

  private placeOf(shown: string, path: string, name: string, root: string, depth: number): FindEntry | undefined {
    try {
      const { files } = this.call.shell.machine;
      const info = (this.follows ? files.stat(path) : undefined) ?? files.stat(path, false);
      if (info) return { shown, path, name, root, depth, info };
      this.reportError(shown, 'No such file or directory');
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.reportError(shown, error.message);
    }
    return undefined;
  }

  private *visit(entry: FindEntry): ShellProgram<void> {
    const { isDepthFirst, deepest, least, run: step } = this.expression;
    this.count += 1;
    if (this.count % filesPerYield === 0) yield* yieldToScheduler();
    this.isPruned = false;
    if (!isDepthFirst && entry.depth >= least) yield* step(entry, this);
    if (
      entry.info.directory &&
      entry.info.link === undefined &&
      entry.depth < deepest &&
      !this.isPruned &&
      !this.isDone
    )
      yield* this.below(entry);
    if (isDepthFirst && entry.depth >= least && !this.isDone) yield* step(entry, this);
  }

  private *below({ shown, path, root, depth }: FindEntry): ShellProgram<void> {
    const names = this.call.shell.machine.files.names(path);
    if (!names) this.reportError(shown, 'Permission denied');
    for (const name of names ?? []) {
      if (this.isDone) return;
      const next = this.placeOf(
        `${shown.replace(/\/$/, '')}/${name}`,
        `${path === '/' ? '' : path}/${name}`,
        name,
        root,
        depth + 1,
      );
      if (next) yield* this.visit(next);
    }
  }

  *print(text: string): ShellProgram<void> {
    if (this.printer.add(text)) yield* this.printer.flush();
  }

  *show(
    kind: 'print' | 'print0' | 'ls' | 'printf',
    format: string,
    entry: FindEntry,
    file?: string,
  ): ShellProgram<void> {
    const text =
      kind === 'printf'
        ? formatFindPrintf(format, entry)
        : kind === 'ls'
          ? formatFindLs(entry, this.call.shell.machine.now())
          : entry.shown + (kind === 'print' ? '\n' : '\0');
    if (file === undefined) yield* this.print(text);
    else this.written.set(file, (this.written.get(file) ?? '') + text);
  }

  *execute(
    words: readonly string[],
    { shown, path, name }: FindEntry,
    { prompts, inFileDirectory }: { prompts: boolean; inFileDirectory: boolean },
  ): ShellProgram<boolean> {
    const argv = words.map((word) => word.replaceAll('{}', inFileDirectory ? `./${name}` : shown));
    yield* this.printer.flush();
    if (prompts) {
      this.call.err.push(`< ${words[0]} ... ${shown} > ? `);
      if (!/^[yY]/.test((yield* readLine(this.call.input))?.line ?? '')) return false;
    }
    return (
      (yield* runChildProgram(
        this.call,
        argv,
        inFileDirectory ? { cwd: path.slice(0, path.lastIndexOf('/')) || '/' } : {},
      )) === 0
    );
  }

  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *gather(argv: readonly string[], { shown }: FindEntry): ShellProgram<void> {
    const key = argv.join('\0');
    this.gathered.getOrInsert(key, { argv, paths: [] }).paths.push(shown);
  }

  remove({ path, shown }: FindEntry): boolean {
    try {
      this.call.shell.machine.files.remove(path);
      return true;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.status = printToolError(this.call, `cannot delete ‘${shown}’: ${error.message}`);
      return false;
    }
  }

  prune(): void {
    this.isPruned = true;
  }

  quit(): void {
    this.isDone = true;
  }

  *end(): ShellProgram<void> {
    yield* this.printer.flush();
    for (const { argv, paths } of this.gathered.values())
      if ((yield* runChildProgram(this.call, [...argv, ...paths], { input: new TextSource() })) !== 0) this.status = 1;
    for (const [file, text] of this.written) this.call.shell.machine.files.write(this.call.shell.resolve(file), text);
  }
}

export const find: ShellCommand = function* (call) {
  let i = 0;
  let follows = false;
  for (; /^-[HLP]$|^-O\d$/.test(call.args[i] ?? ''); i += 1) follows = call.args[i] === '-L';
  const roots: string[] = [];
  for (let arg = call.args[i]; arg !== undefined && !/^(?:-.|[!(),]$)/.test(arg); arg = call.args[++i]) roots.push(arg);
  try {
    const search = new Search(call, parseFindExpression(call.args.slice(i), call), follows);
    for (const root of roots.length > 0 ? roots : ['.']) yield* search.from(root);
    yield* search.end();
    return search.status;
  } catch (error) {
    if (!(error instanceof FindError)) throw error;
    const unknown = /^unknown predicate `(-\w+)'$/.exec(error.message)?.[1];
    return unknown && isRealOption(call, unknown)
      ? reportUnsimulated(call, unknown)
      : printToolError(call, error.message);
  }
};
