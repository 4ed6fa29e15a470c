// Finds real programs. The current directory is never searched, because it can hold the files of someone else's lab.
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import { succeeds, tryOr } from '#lib/errors.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** On Windows, a file without an extension is a shell script, such as the `vi` of Git for Windows. */
const listExtensions = (name: string): string[] =>
  process.platform === 'win32' && !/\.(?:exe|cmd|bat|com)$/i.test(name) ? ['.exe', '.cmd', '.bat', '.com'] : [''];

/** On Windows, a copy of the environment usually has `Path`. */
const findPathVariable = (env: Environment): string =>
  (process.platform === 'win32' && Object.keys(env).find((name) => name.toUpperCase() === 'PATH')) || 'PATH';

const listPathDirectories = (env: Environment): string[] =>
  (env[findPathVariable(env)] ?? '').split(delimiter).filter((directory) => isAbsolute(directory));

/** `statSync` and `existsSync` fail for the alias of a program from the Microsoft Store, but `accessSync` does not. */
const isAccessible = (path: string, mode = constants.F_OK): boolean => succeeds(() => accessSync(path, mode));

const isExecutable = (path: string): boolean =>
  isAccessible(path, constants.X_OK) && !tryOr(() => statSync(path).isDirectory(), false);

/** Returns an absolute path. A name with a slash is the user's own choice, and is relative to `cwd`. */
export function findOnPath(name: string, env: Environment, cwd = '.'): string | undefined {
  const names = listExtensions(name).map((extension) => name + extension);
  if (/[/\\]/.test(name)) return [...names, name].map((each) => resolve(cwd, each)).find((path) => isAccessible(path));

  return listPathDirectories(env)
    .flatMap((directory) => names.map((each) => join(directory, each)))
    .find(isExecutable);
}

/** An environment in which a program, such as cmd.exe, does not search its current directory for further programs. */
export const withAbsolutePath = (env: Environment): Environment => ({
  ...env,
  // An empty PATH would mean the current directory.
  [findPathVariable(env)]: listPathDirectories(env).join(delimiter) || undefined,
  NoDefaultCurrentDirectoryInExePath: '1',
});
