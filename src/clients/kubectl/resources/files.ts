// Expands a -f argument to file paths.

import { errorCode, errorMessage, tryOr, withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { compilePathPattern } from '#lib/go/goGlob.ts';
import type { FileStat, KubectlEnvironment } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { rootOf, toSlashes } from '../kubeconfig/paths.ts';

const extensions = ['.json', '.yaml', '.yml'];

function statOf(environment: KubectlEnvironment, path: string): FileStat | undefined {
  try {
    return environment.files.stat(path);
  } catch (error) {
    if (errorCode(error) === 'ENOENT' || errorCode(error) === 'ENOTDIR') return undefined;
    throw new CommandError(`the path ${goQuote(path)} cannot be accessed: ${errorMessage(error)}`);
  }
}

/** Returns the paths that match a pattern, like filepath.Glob. */
function glob(environment: KubectlEnvironment, pattern: string): string[] {
  const root = rootOf(pattern);
  let bases = [root];
  for (const segment of pattern.slice(root.length).split('/').filter(Boolean)) {
    const matches = /[*?[]/.test(segment) ? compilePathPattern(segment) : undefined;
    bases = bases.flatMap((base) => {
      const names = matches ? namesIn(environment, base || '.').filter(matches) : [segment];
      return names.map((name) => `${base}${base && !base.endsWith('/') ? '/' : ''}${name}`);
    });
  }
  return bases.filter((path) => statOf(environment, path));
}

function namesIn(environment: KubectlEnvironment, directory: string): string[] {
  return tryOr(() => environment.files.readDir(directory), []);
}

/** Returns the path itself if it exists, and otherwise expands it as a glob. */
export function expandPattern(environment: KubectlEnvironment, pattern: string): string[] {
  if (statOf(environment, pattern)) return [pattern];
  const found = withErrorPrefix(
    `pattern ${goQuote(pattern)} is not valid: `,
    () => glob(environment, toSlashes(environment, pattern)),
    CommandError,
  );
  if (found.length === 0) throw new CommandError(`the path ${goQuote(pattern)} does not exist`);
  return found;
}

/** Returns the path itself for a file, or the files with a manifest extension for a directory. */
export function listManifestFiles(environment: KubectlEnvironment, path: string, recursive: boolean): string[] {
  const stat = statOf(environment, path);
  if (!stat) throw new CommandError(`the path ${goQuote(path)} does not exist`);
  return stat.directory ? filesIn(environment, path, recursive) : [path];
}

function filesIn(environment: KubectlEnvironment, directory: string, recursive: boolean): string[] {
  const base = directory === '.' ? '' : `${directory.replace(/^\.\//, '').replace(/\/+$/, '')}/`;
  const names = withErrorPrefix(
    `error reading ${goQuote(directory)}: `,
    () => environment.files.readDir(directory),
    CommandError,
  );
  return names.flatMap((name) => {
    const path = `${base}${name}`;
    const directoryHere = statOf(environment, path)?.directory ?? false;
    if (directoryHere) return recursive ? filesIn(environment, path, recursive) : [];
    return extensions.some((extension) => name.endsWith(extension)) ? [path] : [];
  });
}

export const noManifestsError = (paths: readonly string[]): CommandError =>
  new CommandError(`error reading [${paths.join(' ')}]: recognized file extensions are [${extensions.join(' ')}]`);
