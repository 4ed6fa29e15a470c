// The filesystem interface that a shell and its tools use, and operations that are built on it.
import type { Instant } from '#lib/sim/index.ts';

export interface FileInfo {
  directory: boolean;
  /** The symlink's target. Set only when links are not followed. */
  link?: string | undefined;
  /** The type of a special file. */
  special?: 'socket' | 'character' | 'block' | undefined;
  device?: readonly [major: number, minor: number] | undefined;
  /** Permission bits. */
  mode: number;
  owner: string;
  group: string;
  /** In bytes. */
  size: number;
  /** The disk usage in bytes, if it differs from `size`. */
  diskUsage?: number | undefined;
  /** Set if only this beginning of the contents is stored. */
  storedText?: string | undefined;
  at: Instant;
}

export type FillMode = 'whole' | 'sparse' | 'extend';

/** A filesystem accessed by absolute path, with one user's permissions. Methods throw FileError on failure. */
export interface ShellFileSystem {
  /** Returns undefined if the file does not exist. */
  stat(path: string, follow?: boolean): FileInfo | undefined;
  /** The sorted names in a directory; undefined if the directory does not exist. */
  names(path: string): string[] | undefined;
  read(path: string): string;
  /** Whether a file has a size, but only a placeholder as its text. */
  isStandIn?(path: string): boolean;
  /** `added` is the end of `text`, if the write only appends it. */
  write(path: string, text: string, added?: string): void;
  /**
   * Sets a file's size without storing its zeros, and returns how many bytes fit on the disk. `whole` allocates
   * everything or fails; `sparse` needs no space; `extend` is for a stream. These keep the file's text as its beginning.
   */
  fill(path: string, size: number, mode?: FillMode): number;
  makeDirectory(path: string): void;
  /** Removes a file, a symlink or an empty directory. */
  remove(path: string): void;
  rename(from: string, to: string): void;
  chmod(path: string, mode: number): void;
  chown(path: string, owner: string | undefined, group: string | undefined): void;
  link(target: string, path: string): void;
  touch(path: string, at?: Instant): void;
  /** Whether the user may read, write or execute the file. */
  allows(path: string, access: 'r' | 'w' | 'x'): boolean;
  /** Set if following a file is cheaper than reading it again. */
  follow?(path: string): FileFollower;
}

/**
 * Returns how a file differs from the text that the caller has seen, including the results of earlier calls. With
 * `isOnlyPrinted`, nothing in the machine depends on when the new text arrives.
 */
export type FileFollower = (seen: string, isOnlyPrinted: boolean) => FileGrowth;

/** The text that was appended to a file, or its whole contents if it was truncated or rewritten. */
export interface FileGrowth {
  added: string;
  isRewritten?: true;
}

export const compareFileContents = (seen: string, text: string): FileGrowth =>
  text.startsWith(seen) ? { added: text.slice(seen.length) } : { added: text, isRewritten: true };

/** Creates a directory and its missing parents. `path` must be absolute. */
export function makeDirectories(files: ShellFileSystem, path: string): void {
  for (const { index } of `${path}/`.matchAll(/(?<!^)\//g))
    if (!files.stat(path.slice(0, index))) files.makeDirectory(path.slice(0, index));
}

/** Returns the directory of an absolute path. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
