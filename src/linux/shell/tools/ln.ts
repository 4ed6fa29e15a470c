// The `ln` command: creates symbolic and hard links.
import { FileError } from '../machine.ts';
import { resolveShellPath } from '../patterns.ts';
import { printToolError } from './options.ts';
import { baseNameOf, joinDirectoryAndName } from './pathHelpers.ts';
import { defineSyncTool, reportUsageError, tryFileOperation } from './tool.ts';

/** Returns the relative path from a directory to a path. */
export function relativePathFrom(directory: string, path: string): string {
  const from = directory.split('/').filter(Boolean);
  const to = path.split('/').filter(Boolean);
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared += 1;
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/') || '.';
}

const optionSpecs = [
  's|symbolic',
  'f|force',
  'n|no-dereference',
  'v|verbose',
  'r|relative',
  'T|no-target-directory',
  't|target-directory=',
  'b|backup=?',
  'S|suffix=',
  '!i|interactive',
  'L|logical',
  'P|physical',
];

export const ln = defineSyncTool(optionSpecs, (call, options) => {
  const { words } = options;
  const { shell } = call;
  const { files } = shell.machine;
  if (words.length === 0) return reportUsageError(call, 'missing file operand');

  const last = options.value('t') ?? words.slice(1).at(-1) ?? '.';
  const targets = options.has('t') || words.length === 1 ? words : words.slice(0, -1);
  const isLink = options.has('n') && files.stat(shell.resolve(last), false)?.link !== undefined;
  const into = !options.has('T') && !isLink && files.stat(shell.resolve(last))?.directory === true;
  if (targets.length > 1 && !into)
    return printToolError(
      call,
      `target '${last}'${files.stat(shell.resolve(last)) ? ': Not a directory' : ': No such file or directory'}`,
    );

  const kind = options.has('s') ? 'symbolic' : 'hard';
  let status = 0;
  for (const target of targets) {
    const name = into ? joinDirectoryAndName(last, baseNameOf(target)) : last;
    const path = shell.resolve(name);
    const source = files.stat(shell.resolve(target));
    if (kind === 'hard' && !source?.special && (!source || source.directory)) {
      status = printToolError(
        call,
        source
          ? `${target}: hard link not allowed for directory`
          : `failed to access '${target}': No such file or directory`,
      );
      continue;
    }
    const done = tryFileOperation(
      call,
      () => {
        const there = files.stat(path, false);
        if (there && options.has('b')) files.rename(path, path + (options.value('S') ?? '~'));
        else if (there && options.has('f')) files.remove(path);
        else if (there) throw new FileError('EEXIST');
        if (kind === 'hard') files.write(path, files.read(shell.resolve(target)));
        else
          files.link(
            options.has('r') ? relativePathFrom(resolveShellPath(path, '..'), shell.resolve(target)) : target,
            path,
          );
      },
      (reason) => `failed to create ${kind} link '${name}': ${reason}`,
    );
    if (!done) status = 1;
    else if (options.has('v')) call.out.push(`'${name}' ${kind === 'hard' ? '=>' : '->'} '${target}'\n`);
  }

  return status;
});
