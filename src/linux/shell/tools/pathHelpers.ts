// Splits, joins and walks paths for the commands that operate on files.
import type { CommandCall } from '../machine.ts';

export const baseNameOf = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1) || '/';
export const joinDirectoryAndName = (directory: string, name: string): string =>
  `${directory.replace(/\/+$/, '')}/${name}`;

/** Yields the path and, if recursive, all of its descendants. */
export function* walkPaths(call: CommandCall, path: string, recursive: boolean): Generator<string> {
  yield path;
  if (recursive && call.shell.machine.files.stat(path, false)?.directory)
    for (const name of call.shell.machine.files.names(path) ?? [])
      yield* walkPaths(call, joinDirectoryAndName(path, name), true);
}
