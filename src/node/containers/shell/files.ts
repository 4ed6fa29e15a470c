// A container's file system as one program sees it: the image, the mounts, writes by others, and the program's writes.

import { maxStoredFileBytes } from '#lib/limits.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import { parentOf } from '#linux/shell/fileSystem.ts';
import {
  byteLength,
  checkStorageLimit,
  checkStreamLimit,
  FileError,
  type FillMode,
  resolveShellPath,
  type ShellFileSystem,
} from '#linux/shell/index.ts';
import { keepTextForFill, readFilledText } from '#linux/shell/storageLimit.ts';
import type { ContainerStartContext, FileChange } from '../program.ts';
import { hasRootCapability } from '../requirements.ts';
import { worldWritableDirectories } from './directories.ts';
import { ContainerFileTree, type FileEntry, isIn, readDevice } from './fileTree.ts';
import { formatStreamLink, streamOfDevice } from './streamLinks.ts';

/** Returns the entry names of a directory at an instant, or undefined if it does not exist. */
export function listDirectoryAt(start: ContainerStartContext, directory: string, at: Instant): string[] | undefined {
  const prefix = `${directory.replace(/\/+$/, '')}/`;
  // `start.file` treats `/` as a file path, so the root directory is listed as `//`.
  const first = start.file(prefix === '/' ? '//' : prefix);
  const names = new Set(first?.split('\n').filter(Boolean));
  let exists = first !== undefined;
  for (const { path, text, at: since } of start.changes?.() ?? []) {
    if (since > at || !path.startsWith(prefix)) continue;
    const name = textBefore(path.slice(prefix.length), '/');
    exists = true;
    if (text !== undefined) names.add(name);
    else if (path === prefix + name) names.delete(name);
  }
  return exists ? [...names].sort() : undefined;
}

/**
 * Returns a file's contents at an instant, for programs that only read. For a directory (a path ending in `/`), returns
 * its entry names.
 */
export function readFileAt(start: ContainerStartContext, path: string, at: Instant): string | undefined {
  if (path.endsWith('/')) return listDirectoryAt(start, path, at)?.join('\n');
  const change = start.changes?.().findLast((each) => each.path === path && each.at <= at);
  return change ? change.text : start.file(path);
}

/** Returns a file's modification time. Files from the image and from mounts date from the program's start. */
export const getModifiedTimeAt = (start: ContainerStartContext, path: string, at: Instant): Instant =>
  start.changes?.().findLast((each) => each.path === path && each.at <= at)?.at ?? start.at;

/** Returns the entry names of a directory at the program's start, one per line. */
export const listDirectoryAtStart = (start: ContainerStartContext, directory: string): string | undefined =>
  new ContainerFiles(start, () => start.at).names(directory.replace(/(.)\/$/, '$1'))?.join('\n');

/** A file's text as it is stored, and as native programs read it. */
export const storedTextOf = (entry: FileEntry | undefined): string | undefined =>
  entry?.link && streamOfDevice(entry.link) ? formatStreamLink(entry.link) : entry?.text;

/** In UTF-8. */
const maxBytesPerCodeUnit = 3;

/** Adds reads, writes and their permission checks to the file tree. */
export class ContainerFiles extends ContainerFileTree implements ShellFileSystem {
  readonly written: FileChange[] = [];

  read(path: string): string {
    this.assertTraversable(path);
    const found = this.entry(path);
    if (found?.text === undefined) throw new FileError(found ? 'EISDIR' : 'ENOENT');
    if (!this.mayRead(path, found)) throw new FileError('EACCES');
    return readFilledText(found.text, found.size);
  }

  write(path: string, text: string, added?: string): void {
    const found = this.entry(path);
    if (found?.directory) throw new FileError('EISDIR');
    if (readDevice(path, 0) !== undefined || streamOfDevice(found?.link ?? '')) return;
    if (found && this.isReadOnlyForOwner(found)) throw this.refusal(path) ?? new FileError('EACCES');
    // Unchanged contents, as when opening for append, only need a permission check.
    if (found?.text !== text || found.size !== undefined)
      this.change(path, text, { ...modeIn(found), ...this.describeAppend(path, found, added) });
    else this.demand(path);
  }

  private describeAppend(path: string, found: FileEntry | undefined, added?: string): Pick<FileChange, 'append'> {
    if (added === undefined || found?.size !== undefined) return {};
    // During a replay, the program appends to the recorded text, which can differ from the latest.
    const latest = this.changed(path);
    return { append: { text: added, previous: latest?.text === found?.text ? latest?.append : undefined } };
  }

  /** Writes `size` bytes whose contents are not stored, or as many as fit. Returns that number. */
  fill(path: string, size: number, mode?: FillMode): number {
    const found = this.entry(path);
    if (found?.directory) throw new FileError('EISDIR');
    if (readDevice(path, 0) !== undefined) return size;
    if (mode === 'extend') checkStreamLimit('container', size);
    // A container's own disk has no size.
    const written = Math.min(Number.isFinite(size) ? size : maxStoredFileBytes, this.availableBytesFor(path));
    if (mode === 'whole' && written < size) return written;
    this.change(path, keepTextForFill(found?.text ?? '', written, mode), { size: written });
    return written;
  }

  /** Returns the bytes available for a file, given the other files in its volume. */
  private availableBytesFor(path: string, measure = byteLength): number {
    const { path: volume = '', limit } = this.mountOf(path) ?? {};
    if (limit === undefined) return Number.POSITIVE_INFINITY;
    const others = this.listChangedPaths().filter((other) => other !== path && isIn(other, volume));
    const sizes = others
      .map((other) => this.changed(other))
      .map((change) => change?.size ?? measure(change?.text ?? ''));
    return Math.max(
      0,
      sizes.reduce((free, size) => free - size, limit),
    );
  }

  /** Measuring a growing text copies it, so that is done only if its length leaves doubt. */
  private hasRoomFor(path: string, text: string): boolean {
    return [(one: string) => maxBytesPerCodeUnit * one.length, byteLength].some(
      (measure) => measure(text) <= this.availableBytesFor(path, measure),
    );
  }

  private listChangedPaths(): string[] {
    return [...new Set([...this.externalChanges().keys(), ...this.own.keys()])];
  }

  private measureChangedFiles(): number {
    return this.listChangedPaths().reduce((total, path) => total + (this.changed(path)?.text?.length ?? 0), 0);
  }

  makeDirectory(path: string): void {
    if (this.entry(path)) throw new FileError('EEXIST');
    this.change(path, '', { directory: true });
  }

  remove(path: string): void {
    const found = this.entry(path);
    if (!found) throw new FileError('ENOENT');
    if (found.directory && this.names(path)?.length) throw new FileError('ENOTEMPTY');
    this.change(path, undefined);
  }

  rename(from: string, to: string): void {
    const found = this.entry(from);
    if (!found) throw new FileError('ENOENT');
    if (found.directory) {
      if (!this.entry(to)) this.makeDirectory(to);
      for (const name of this.names(from) ?? []) this.rename(resolveShellPath(from, name), resolveShellPath(to, name));
    } else this.change(to, storedTextOf(found), modeIn(found));
    this.remove(from);
  }

  chmod(path: string, mode: number): void {
    const found = this.entry(path);
    if (!found) throw new FileError('ENOENT');
    this.change(path, storedTextOf(found) ?? '', { mode, ...(found.directory ? { directory: true } : {}) });
  }

  /** Changes the owner. Groups are not stored. */
  chown(path: string, owner: string | undefined): void {
    const found = this.entry(path);
    if (!found) throw new FileError('ENOENT');
    if (!hasRootCapability(this.start, 'CHOWN')) throw new FileError('EPERM');
    const uid = owner === undefined ? undefined : this.numberOf(owner);
    if (uid !== undefined && uid !== (found.uid ?? 0))
      this.change(path, storedTextOf(found) ?? '', {
        ...modeIn(found),
        uid,
        ...(found.directory ? { directory: true } : {}),
      });
  }

  private numberOf(user: string): number | undefined {
    const [, , uid = user] =
      (this.start.file('/etc/passwd') ?? '')
        .split('\n')
        .find((line) => line.startsWith(`${user}:`))
        ?.split(':') ?? [];
    return /^\d+$/.test(uid) ? Number(uid) : undefined;
  }

  /** Only a link to an output stream is stored. Otherwise, the target's contents are copied instead. */
  link(target: string, path: string): void {
    if (this.entry(path)) throw new FileError('EEXIST');

    const copied = this.entry(resolveShellPath(parentOf(path), target))?.text ?? '';
    this.change(path, streamOfDevice(target) ? formatStreamLink(target) : copied);
  }

  touch(path: string): void {
    const found = this.entry(path);
    if (!found?.directory) this.change(path, storedTextOf(found) ?? '', modeIn(found));
  }

  allows(path: string, access: 'r' | 'w' | 'x'): boolean {
    const found = this.entry(path);
    if (!found) return false;
    if (access === 'r') return this.mayRead(path, found);
    if (access === 'w') return this.refusal(path) === undefined && !this.isReadOnlyForOwner(found);
    // Images do not record modes: their files are executable unless they are configuration or data.
    const isData = found.at !== undefined || /^\/(etc|proc|usr\/share)\//.test(path);
    return found.directory === true || ((found.mode ?? (isData ? 0o644 : 0o755)) & 0o111) !== 0;
  }

  /** Files in volumes belong to the Pod's fsGroup, if it has one. */
  private mayRead(path: string, { mode, uid: owner = 0 }: FileEntry): boolean {
    const { uid = 0 } = this.start.user ?? {};
    if (mode === undefined || hasRootCapability(this.start, 'DAC_OVERRIDE')) return true;
    const bit = uid === owner ? 0o400 : this.mountOf(path)?.group !== undefined ? 0o040 : 0o004;
    return (mode & bit) !== 0;
  }

  /** Returns the error for writing to a path, or undefined if it is writable. */
  private refusal(path: string): FileError | undefined {
    if (this.inOtherContainer(path)) return new FileError('EROFS');
    const mount = this.mountOf(path);
    if (mount ? mount.readOnly : this.start.readOnly && !isIn(path, '/dev')) return new FileError('EROFS');

    const parent = this.entry(parentOf(path));
    if (!parent?.directory) return new FileError('ENOENT');
    if (hasRootCapability(this.start, 'DAC_OVERRIDE')) return undefined;

    // Without that capability, root is an ordinary user that owns the files of the image.
    const uid = this.start.user?.uid ?? 0;
    const found = this.entry(path);
    if (found && (found.uid ?? 0) === uid) return undefined;

    const { at, mode = 0o644, uid: owner = 0 } = found && !found.directory ? found : parent;
    // What no program has changed is open if it is in a volume or a temporary directory.
    const isOpen =
      at === undefined
        ? (mount && !mount.isClosed) || worldWritableDirectories.some((directory) => isIn(path, directory))
        : (mode & 0o022) !== 0;
    return isOpen || owner === uid ? undefined : new FileError('EACCES');
  }

  /** An owner may change the mode of a read-only file, or delete it, but not write to it. */
  private isReadOnlyForOwner({ mode, uid = 0 }: FileEntry): boolean {
    const isOwner = uid === (this.start.user?.uid ?? 0);
    return isOwner && mode !== undefined && (mode & 0o200) === 0 && !hasRootCapability(this.start, 'DAC_OVERRIDE');
  }

  private demand(path: string): void {
    const reason = this.refusal(path);
    if (reason) throw reason;
  }

  private change(
    path: string,
    text: string | undefined,
    kind: Pick<FileChange, 'directory' | 'mode' | 'size' | 'uid' | 'append'> = {},
  ): void {
    this.demand(path);
    if (text && !this.hasRoomFor(path, text)) throw new FileError('ENOSPC');
    // The limit is per container, because replaying a program must not depend on files that it cannot see.
    checkStorageLimit('container', this.changed(path)?.text ?? '', text ?? '', () => this.measureChangedFiles());
    const uid = kind.uid ?? this.start.user?.uid ?? 0;
    this.recordChange({ at: this.now(), path, text, ...kind, ...(uid === 0 && kind.uid === undefined ? {} : { uid }) });
  }

  /** Records a change without checking permissions, for native programs, which check their own. */
  recordChange(change: FileChange): void {
    this.addOwnChange(change);
    this.written.push(change);
  }
}

const modeIn = (found: FileEntry | undefined): Pick<FileChange, 'mode'> =>
  found?.mode === undefined ? {} : { mode: found.mode };
