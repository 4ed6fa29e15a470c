// A host's filesystem: the host's files overlaid on the shared base image. Paths are absolute and normalized, and
// parent directories exist implicitly.
import { textBefore } from '#lib/strings.ts';
import { baseFileAt, listBaseDirectory, listBasePathsBelow, removeBaseFile } from './disk/index.ts';
import type { HostFile, HostState } from './state.ts';

/** The one spelling of a path: absolute, and without `.`, `..`, or repeated or trailing slashes. */
export function cleanPath(path: string): string {
  // Most paths are clean already.
  if (path.startsWith('/') && !/\/\.{0,2}(\/|$)/.test(path)) return path;

  const segments: string[] = [];
  for (const segment of path.split('/')) {
    if (segment === '..') segments.pop();
    else if (segment !== '' && segment !== '.') segments.push(segment);
  }
  return `/${segments.join('/')}`;
}

/** Returns the file at a path without following symlinks. */
export const fileAt = (host: HostState, path: string): HostFile | undefined =>
  host.files[path] ?? baseFileAt(host, path);

/** Resolves a relative symbolic link, such as `../modules`, against the directory that contains it. */
export function linkTarget(path: string, target: string): string {
  if (target.startsWith('/')) return target;
  const parts = path.split('/').slice(0, -1);
  for (const part of target.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}

/** Returns a file's contents, following one level of symlink. The path can come from a setting, in any spelling. */
export const readFile = (host: HostState, given: string): string | undefined => {
  const path = given.startsWith('/') && !given.endsWith('/') ? cleanPath(given) : given;
  const named = fileAt(host, path);
  const file = named?.link === undefined ? named : fileAt(host, linkTarget(path, named.link));
  return file && !file.directory ? file.text : undefined;
};

export function writeFile(
  host: HostState,
  path: string,
  text: string,
  { mode = 0o644, owner = 'root', at }: { mode?: number; owner?: string; at?: number } = {},
): void {
  const known = fileAt(host, path);
  const file: HostFile = {
    ...(known && !known.directory ? { ...known, text } : { text, mode, owner }),
    ...(at === undefined ? {} : { at }),
  };
  delete file.size;
  delete file.diskUsage;
  host.files[path] = file;
}

/** A file that is overwritten in place stays open. */
export const openMarkOf = ({ files }: HostState, path: string): Pick<HostFile, 'isOpen'> =>
  files[path]?.isOpen ? { isOpen: true } : {};

export function makeDirectory(host: HostState, path: string, { mode = 0o755, owner = 'root' } = {}): void {
  if (!exists(host, path)) host.files[path] = { text: '', mode, owner, directory: true };
}

export function removeFile(host: HostState, path: string): void {
  delete host.files[path];
  for (const other in host.files) if (other.startsWith(`${path}/`)) delete host.files[other];
  removeBaseFile(host, path);
}

/** The names in a directory, sorted; undefined when there is no such directory. */
export function listDirectory(host: HostState, path: string): string[] | undefined {
  const prefix = path === '/' ? '/' : `${path}/`;
  const names = new Set<string>(listBaseDirectory(host, path));
  for (const other in host.files)
    if (other.startsWith(prefix) && other.length > prefix.length)
      names.add(textBefore(other.slice(prefix.length), '/'));
  return names.size || fileAt(host, path)?.directory ? [...names].sort() : undefined;
}

/** Lists the paths below a directory recursively, as a mount of that directory exposes them. */
export function pathsBelow(host: HostState, path: string): string[] {
  const prefix = path === '/' ? '/' : `${path}/`;
  return [
    ...new Set([
      ...listBasePathsBelow(host, path),
      ...Object.keys(host.files).filter((other) => other.startsWith(prefix)),
    ]),
  ];
}

export const isDirectory = (host: HostState, path: string): boolean => listDirectory(host, path) !== undefined;
export const exists = (host: HostState, path: string): boolean =>
  fileAt(host, path) !== undefined || isDirectory(host, path);

/**
 * Lists the .conf files in the directories, sorted by name. A file in an earlier directory overrides one of the same
 * name in a later one.
 */
export function listConfigFiles(host: HostState, directories: readonly string[]): string[] {
  const paths = new Map<string, string>();
  for (const directory of [...directories].reverse())
    for (const name of listDirectory(host, directory) ?? [])
      if (name.endsWith('.conf')) paths.set(name, `${directory}/${name}`);
  return [...paths].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, path]) => path);
}
