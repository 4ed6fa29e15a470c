// The cp, mv and rm commands. With -i they prompt before overwriting or removing a file.

import { isEndlessDevice } from '../devices.ts';
import type { FileInfo } from '../fileSystem.ts';
import { makeDirectories, parentOf } from '../fileSystem.ts';
import { type CommandCall, FileError } from '../machine.ts';
import { readLine } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { baseNameOf, joinDirectoryAndName } from './pathHelpers.ts';
import { defineTool, reportMissingOperand, reportUsageError, tryFileOperation } from './tool.ts';

function* confirm(call: CommandCall, question: string): ShellProgram<boolean> {
  call.err.push(`${call.name}: ${question}? `);
  return /^[yY]/.test((yield* readLine(call.input))?.line ?? '');
}

/** Pairs each source with its destination: a path in the target directory, or the single target itself. */
function resolveTargets(call: CommandCall, options: ToolOptions): { from: string; to: string }[] | undefined {
  const { words } = options;
  const given = options.value('t');
  const [sources, last] = given === undefined ? [words.slice(0, -1), words.at(-1) as string] : [words, given];
  const found = call.shell.machine.files.stat(call.shell.resolve(last));
  const into = found?.directory === true && !options.has('T');
  if (
    (sources.length > 1 || given !== undefined || last.endsWith('/')) &&
    !into &&
    !(sources.length === 1 && last.endsWith('/') && sources.every((source) => isDirectory(call, source)))
  ) {
    const describeTarget = (): string => {
      if (given === undefined && sources.length === 1) {
        if (call.name === 'mv') return `cannot move '${sources[0]}' to '${last}': Not a directory`;
        return `cannot create regular file '${last}': ${isDirectory(call, last.replace(/[^/]+\/*$/, '') || '.') ? 'Not a directory' : 'No such file or directory'}`;
      }
      return `target '${last}': ${found ? 'Not a directory' : 'No such file or directory'}`;
    };
    printToolError(call, describeTarget());
    return undefined;
  }
  return sources.map((from) => ({
    from,
    to: into ? joinDirectoryAndName(last, options.has('parents') ? from : baseNameOf(from)) : last,
  }));
}

const isDirectory = (call: CommandCall, path: string): boolean =>
  call.shell.machine.files.stat(call.shell.resolve(path))?.directory === true;

/** Returns the backup path: `f~`, or `f.~1~` for numbered backups. */
function backupOf(call: CommandCall, options: ToolOptions, to: string): string {
  const path = (name: string): string => call.shell.resolve(name);
  if (!/^(?:numbered|t)$/.test(options.value('b') ?? '')) return path(to + (options.value('S') ?? '~'));
  let number = 1;
  while (call.shell.machine.files.stat(path(`${to}.~${number}~`))) number += 1;
  return path(`${to}.~${number}~`);
}

/** Returns an error message if a directory would overwrite a file or vice versa. */
function checkTypeConflict(call: CommandCall, from: string, to: string): string | undefined {
  const [source, target] = [from, to].map((path) => call.shell.machine.files.stat(call.shell.resolve(path)));
  if (!source || !target || source.directory === target.directory) return undefined;
  return source.directory
    ? `cannot overwrite non-directory '${to}' with directory '${from}'`
    : `cannot overwrite directory '${to}' with non-directory`;
}

/** Decides whether an existing target may be overwritten, and backs it up if requested. */
function* mayReplace(
  call: CommandCall,
  options: ToolOptions,
  { from, to }: { from: string; to: string },
): ShellProgram<boolean> {
  const { files } = call.shell.machine;
  const [source, target] = [from, to].map((path) => files.stat(call.shell.resolve(path)));
  if (!target || target.directory) return true;

  // The last of -i, -n and -f wins.
  const mode = options.all.findLast(([name]) => ['i', 'n', 'f'].includes(name))?.[0];
  if (mode === 'n' || (options.has('u') && source && source.at <= target.at)) return false;
  if (mode === 'i' && !(yield* confirm(call, `overwrite '${to}'`))) return false;

  if (options.has('b')) files.write(backupOf(call, options, to), files.read(call.shell.resolve(to)));
  return true;
}

function copyFile(call: CommandCall, options: ToolOptions, source: string, target: string, found: FileInfo): void {
  const { files } = call.shell.machine;
  const isNew = !files.stat(target);
  const text = found.storedText !== undefined && files.allows(source, 'r') ? found.storedText : files.read(source);
  if (!isNew && options.has('f') && !files.allows(target, 'w')) files.remove(target);

  // The contents of large files are not stored, only their size.
  if (isEndlessDevice(source) || found.storedText !== undefined) {
    const size = isEndlessDevice(source) ? Number.POSITIVE_INFINITY : found.size;
    if (found.storedText) files.write(target, text);
    if (files.fill(target, size, found.storedText ? 'whole' : undefined) < size) throw new FileError('ENOSPC');
  } else files.write(target, text);

  const keeps = options.has('a') || options.has('p');
  if (keeps) files.touch(target, found.at);
  const mode = keeps ? found.mode : found.mode & 0o777 & ~call.shell.umask;
  if (keeps || (isNew && mode !== 0o644)) files.chmod(target, mode);
  if (options.has('a'))
    tryFileOperation(
      { ...call, err: { ...call.err, push: () => {} } },
      () => files.chown(target, found.owner, found.group),
      String,
    );
}

function copyTree(call: CommandCall, options: ToolOptions, from: string, to: string): void {
  const { files } = call.shell.machine;
  const source = call.shell.resolve(from);
  const target = call.shell.resolve(to);
  const keeps = options.has('a') || options.has('p');
  const found = files.stat(source, !(options.has('a') || options.has('d') || options.has('P')));
  if (!found) throw new FileError('ENOENT');

  const printVerbose = (): void => {
    if (options.has('v')) call.out.push(`'${from}' -> '${to}'\n`);
  };
  if (found.link !== undefined) {
    if (files.stat(target, false)) files.remove(target);
    files.link(found.link, target);
    printVerbose();
    return;
  }

  if (!found.directory) {
    copyFile(call, options, source, target, found);
    printVerbose();
    return;
  }

  if (!files.stat(target)) {
    files.makeDirectory(target);
    printVerbose();
  }

  for (const name of files.names(source) ?? [])
    copyTree(call, options, joinDirectoryAndName(from, name), joinDirectoryAndName(to, name));
  if (keeps) files.touch(target, found.at);
}

const cpOptions = [
  'r|R|recursive',
  'a|archive',
  'p|preserve=?',
  'f|force',
  'v|verbose',
  'n|no-clobber',
  'i|interactive',
  't|target-directory=',
  'T|no-target-directory',
  'u|update=?',
  'd',
  'L|dereference',
  'H',
  'P|no-dereference',
  'b|backup=?',
  'S|suffix=',
  'parents',
  '!l|link',
  's|symbolic-link',
  'x|one-file-system',
  'no-preserve=',
  'reflink=?',
  'sparse=',
  'Z',
];

/** Checks the operand count of cp and mv. Returns an exit status if there are too few. */
function checkOperandCount(call: CommandCall, options: ToolOptions): number | undefined {
  if (options.words.length === 0) return reportUsageError(call, 'missing file operand');
  return options.words.length === 1 && !options.has('t')
    ? reportUsageError(call, `missing destination file operand after '${options.words[0]}'`)
    : undefined;
}

export const cp = defineTool(cpOptions, function* (call, options) {
  const wrong = checkOperandCount(call, options);
  if (wrong !== undefined) return wrong;
  const { shell } = call;
  const all = resolveTargets(call, options);
  let status = all ? 0 : 1;
  for (const one of all ?? []) {
    const { from, to } = one;
    const found = shell.machine.files.stat(shell.resolve(from));
    const findProblem = (): string | undefined => {
      if (!found) return `cannot stat '${from}': No such file or directory`;
      if (found.directory && !options.has('r') && !options.has('a'))
        return `-r not specified; omitting directory '${from}'`;
      if (shell.resolve(from) === shell.resolve(to)) return `'${from}' and '${to}' are the same file`;
      if (found.directory && shell.resolve(to).startsWith(`${shell.resolve(from)}/`))
        return `cannot copy a directory, '${from}', into itself, '${to}'`;
      return checkTypeConflict(call, from, to);
    };
    const problem = findProblem();
    if (problem) {
      status = printToolError(call, problem);
      continue;
    }
    if (!(yield* mayReplace(call, options, one))) continue;
    const done = tryFileOperation(
      call,
      () => {
        if (options.has('parents')) makeDirectories(call.shell.machine.files, parentOf(call.shell.resolve(to)));
        if (options.has('s')) shell.machine.files.link(from, shell.resolve(to));
        else copyTree(call, options, from, to);
      },
      (reason) =>
        reason === 'Permission denied' && !shell.machine.files.allows(shell.resolve(from), 'r')
          ? `cannot open '${from}' for reading: ${reason}`
          : `cannot create ${found?.directory ? 'directory' : 'regular file'} '${to}': ${reason}`,
    );
    if (!done) status = 1;
  }
  return status;
});

export const mv = defineTool(
  [
    'f|force',
    'i|interactive',
    'n|no-clobber',
    'v|verbose',
    't|target-directory=',
    'T|no-target-directory',
    'u|update=?',
    'b|backup=?',
    'S|suffix=',
    'Z',
  ],
  function* (call, options) {
    const wrong = checkOperandCount(call, options);
    if (wrong !== undefined) return wrong;
    const { files } = call.shell.machine;
    const all = resolveTargets(call, options);
    let status = all ? 0 : 1;
    for (const one of all ?? []) {
      const { from, to } = one;
      const source = call.shell.resolve(from);
      const target = call.shell.resolve(to);
      const findProblem = (): string | undefined => {
        if (!files.stat(source, false)) return `cannot stat '${from}': No such file or directory`;
        if (source === target) return `'${from}' and '${to}' are the same file`;
        if (target.startsWith(`${source}/`)) return `cannot move '${from}' to a subdirectory of itself, '${to}'`;
        return checkTypeConflict(call, from, to);
      };
      const problem = findProblem();
      if (problem) status = printToolError(call, problem);
      else if (!(yield* mayReplace(call, options, one))) continue;
      else if (
        !tryFileOperation(
          call,
          () => files.rename(source, target),
          (reason) => `cannot move '${from}' to '${to}': ${reason}`,
        )
      )
        status = 1;
      else if (options.has('v')) call.out.push(`renamed '${from}' -> '${to}'\n`);
    }
    return status;
  },
);

/** Returns the file type as worded in the `rm -i` prompt. */
function describeFileType(call: CommandCall, path: string): string {
  const info = call.shell.machine.files.stat(path, false);
  if (info?.link !== undefined) return 'symbolic link';
  if (info?.directory) return 'directory';
  return info?.size === 0 ? 'regular empty file' : 'regular file';
}

function* removeTree(call: CommandCall, options: ToolOptions, word: string): ShellProgram<boolean> {
  const { files } = call.shell.machine;
  const path = call.shell.resolve(word);
  const info = files.stat(path, false);
  const asks = options.all.findLast(([name]) => ['i', 'f'].includes(name))?.[0] === 'i';
  if (info?.directory && info.link === undefined) {
    const names = files.names(path) ?? [];
    if (asks && names.length > 0 && !(yield* confirm(call, `descend into directory '${word}'`))) return true;
    let isDone = true;
    for (const name of names) isDone = (yield* removeTree(call, options, joinDirectoryAndName(word, name))) && isDone;
    if (!isDone) return false;
  }

  if (asks && !(yield* confirm(call, `remove ${describeFileType(call, path)} '${word}'`))) return true;
  const done = tryFileOperation(
    call,
    () => files.remove(path),
    (reason) => `cannot remove '${word}': ${reason}`,
  );
  if (done && options.has('v')) call.out.push(`removed ${info?.directory ? 'directory ' : ''}'${word}'\n`);
  return done;
}

function* removeOperand(call: CommandCall, options: ToolOptions, word: string): ShellProgram<number> {
  const { files } = call.shell.machine;
  const path = call.shell.resolve(word);
  const found = files.stat(path, false);
  const refuse = (reason: string): number => printToolError(call, `cannot remove '${word}': ${reason}`);

  if (!found) return options.has('f') ? 0 : refuse('No such file or directory');
  if (!found.directory && word.endsWith('/')) return options.has('f') ? 0 : refuse('Not a directory');
  if (found.directory && !options.has('r')) {
    if (!options.has('d')) return refuse('Is a directory');
    if (files.names(path)?.length) return refuse('Directory not empty');
  }
  if (/(^|\/)\.\.?\/*$/.test(word))
    return printToolError(call, `refusing to remove '.' or '..' directory: skipping '${word}'`);
  if (path === '/') {
    printToolError(call, "it is dangerous to operate recursively on '/'");
    return printToolError(call, 'use --no-preserve-root to override this failsafe');
  }
  return (yield* removeTree(call, options, word)) ? 0 : 1;
}

export const rm = defineTool(
  [
    'r|R|recursive',
    'f|force',
    'i',
    'I',
    'interactive=?',
    'v|verbose',
    'd|dir',
    'one-file-system',
    'preserve-root',
    'no-preserve-root',
  ],
  function* (call, options) {
    const { words } = options;
    if (words.length === 0) return options.has('f') ? 0 : reportMissingOperand(call);
    if (options.has('I') && (words.length > 3 || options.has('r'))) {
      const count = `${words.length} argument${words.length === 1 ? '' : 's'}`;
      if (!(yield* confirm(call, `remove ${count}${options.has('r') ? ' recursively' : ''}`))) return 0;
    }

    let status = 0;
    for (const word of words) status = (yield* removeOperand(call, options, word)) || status;
    return status;
  },
);
