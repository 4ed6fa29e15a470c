// A host's filesystem as accessed by one user, with permission checks.

import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import {
  baseFileAt,
  createHostProcFilesystem,
  fileAt,
  type HostFile,
  type HostState,
  listBaseDirectory,
  listBasePathsBelow,
  listProcDirectory,
  type ProcFilesystem,
  processFileAt,
  recordSysctlNotices,
  removeBaseFile,
  rootDiskOf,
  setParameter,
  sysctlNameForPath,
} from '../host/index.ts';
import { byteLength } from './bytes.ts';
import type { FillMode } from './fileSystem.ts';
import { parentOf } from './fileSystem.ts';
import { binDirectories, binSymlinks, listProgramsIn, programFile } from './installed.ts';
import { FileError, type FileInfo, type ShellFileSystem } from './machine.ts';
import { resolveShellPath } from './patterns.ts';
import {
  checkStorageLimit,
  checkStreamLimit,
  keepTextForFill,
  measureStoredFiles,
  readFilledText,
} from './storageLimit.ts';

export interface FileSystemUser {
  name: string;
  groups: readonly string[];
  home: string;
}

/** The installed commands, which also appear as files. */
interface InstalledPrograms {
  has(name: string): boolean;
  keys(): Iterable<string>;
}

interface HostFilesOptions {
  programs?: InstalledPrograms;
  /** Called before a path is accessed, to flush lazily written files. */
  flushPath?(path: string): void;
  /** The /proc contents as seen by the reading program. */
  proc?(): ProcFilesystem;
  /** All hosts of the cluster, which share the limit on stored files. */
  hosts?(): readonly HostState[];
}

const maxSymlinkDepth = 40;
const bits = { r: 4, w: 2, x: 1 } as const;

export class HostFiles implements ShellFileSystem {
  constructor(
    private readonly host: HostState,
    private readonly programUser: FileSystemUser,
    private readonly now: () => Instant,
    private readonly options: HostFilesOptions = {},
  ) {}

  private proc(): ProcFilesystem {
    return this.options.proc?.() ?? createHostProcFilesystem(this.host, this.now());
  }

  stat(path: string, follow = true): FileInfo | undefined {
    let real: string | undefined;
    try {
      real = this.real(path, follow);
    } catch (error) {
      // A path below a regular file does not exist.
      if (error instanceof FileError && error.code === 'ENOTDIR') return undefined;
      throw error;
    }
    const file = real === undefined ? undefined : this.entry(real);
    return (
      file && {
        directory: file.directory === true,
        link: file.link,
        special: file.special,
        device: file.device,
        mode: file.mode,
        owner: file.owner,
        group: file.group ?? file.owner,
        // Measuring reads the whole text, which would make repeated appends quadratic.
        get size() {
          return file.directory ? 4096 : (file.size ?? byteLength(file.text));
        },
        diskUsage: file.diskUsage,
        storedText: file.diskUsage === undefined ? undefined : file.text,
        at: file.at ?? this.host.installedAt ?? this.host.bootedAt,
      }
    );
  }

  names(path: string): string[] | undefined {
    const real = this.real(path);
    if (real === undefined || !this.entry(real)?.directory || !this.may(real, 'r')) return undefined;

    const prefix = real === '/' ? '/' : `${real}/`;
    const names = new Set<string>();
    for (const other in this.host.files)
      if (other.startsWith(prefix) && other.length > prefix.length)
        names.add(textBefore(other.slice(prefix.length), '/'));

    for (const name of [
      ...listBaseDirectory(this.host, real),
      ...(real.startsWith('/proc') ? listProcDirectory(this.proc(), real) : []),
    ])
      names.add(name);

    for (const name of this.installedIn(real))
      if (!names.has(name) && this.entry(resolveShellPath(real, name))) names.add(name);
    return [...names].sort();
  }

  read(path: string): string {
    const { file, real } = this.found(path);
    if (file.directory) throw new FileError('EISDIR');
    if (!this.may(real, 'r')) throw new FileError('EACCES');
    // A program's file also has a size, but its text identifies the program.
    return file.diskUsage === undefined ? file.text : readFilledText(file.text, file.size);
  }

  isStandIn(path: string): boolean {
    // A process substitution has a path, but no file.
    const info = this.stat(path) && this.found(path).file;
    // A file in /proc has its content, and the size 0.
    return !!info?.size && info.diskUsage === undefined;
  }

  write(path: string, text: string): void {
    const real = this.real(path) ?? this.resolveNewPath(path);
    const file = this.entry(real);
    if (file?.special) return;
    if (file?.directory) throw new FileError('EISDIR');
    if (file ? !this.may(real, 'w') : !this.mayChange(real)) throw new FileError('EACCES');

    const setting = sysctlNameForPath(real);
    if (setting !== undefined) {
      if (this.host.kernel) setParameter(this.host.kernel, setting, text.trim());
      recordSysctlNotices(this.host);
      return;
    }

    checkStorageLimit('cluster', file?.text ?? '', text, () =>
      measureStoredFiles(this.options.hosts?.() ?? [this.host]),
    );

    const {
      size: _,
      diskUsage: __,
      ...kept
    } = file ?? {
      mode: 0o644,
      owner: this.programUser.name,
      group: this.programUser.groups[0] ?? this.programUser.name,
      size: 0,
    };
    this.host.files[real] = { ...kept, text, at: this.now() };
  }

  fill(path: string, size: number, mode?: FillMode): number {
    if (this.stat(path)?.special) return size;
    if (mode === 'extend') checkStreamLimit('cluster', size);

    const before = this.stat(path)?.diskUsage ?? 0;
    const free = rootDiskOf(this.host).available * 1024 + before;
    if (mode === 'whole' && size > free) return free;

    const written = mode === 'sparse' ? size : Math.min(size, free);
    this.write(path, keepTextForFill(this.entry(this.real(path) ?? path)?.text ?? '', written, mode));

    const real = this.real(path) as string;
    this.host.files[real] = {
      ...(this.entry(real) as HostFile),
      size: written,
      diskUsage: mode === 'sparse' ? Math.min(before, size) : written,
    };

    return written;
  }

  makeDirectory(path: string): void {
    const real = this.resolveNewPath(path);
    if (this.entry(real)) throw new FileError('EEXIST');
    if (!this.mayChange(real)) throw new FileError('EACCES');
    this.host.files[real] = {
      text: '',
      mode: 0o755,
      owner: this.programUser.name,
      group: this.programUser.groups[0] ?? this.programUser.name,
      directory: true,
      at: this.now(),
    };
  }

  remove(path: string): void {
    this.isFree(path);
    const { file, real } = this.found(path, false);
    if (!this.mayChange(real)) throw new FileError('EACCES');
    if (file.directory && this.hasEntries(real)) throw new FileError('ENOTEMPTY');
    this.drop(real);
    this.keep(parentOf(real));
  }

  rename(from: string, to: string): void {
    this.isFree(from);
    const { real: source } = this.found(from, false);
    const target = this.resolveNewPath(to);
    if (!this.mayChange(source) || !this.mayChange(target)) throw new FileError('EACCES');

    const there = this.entry(target);
    if (there?.directory && this.hasEntries(target)) throw new FileError('ENOTEMPTY');

    const own = Object.keys(this.host.files).filter((path) => path.startsWith(`${source}/`));
    const moved = [...new Set([source, ...own, ...listBasePathsBelow(this.host, source)])].map(
      (path) => [path, this.entry(path) as HostFile] as const,
    );
    for (const [path] of moved) this.drop(path);
    for (const [path, file] of moved) this.host.files[target + path.slice(source.length)] = file;
    this.keep(parentOf(source));
  }

  chmod(path: string, mode: number): void {
    const { file, real } = this.found(path);
    this.own(file);
    this.host.files[real] = { ...file, mode };
  }

  chown(path: string, owner: string | undefined, group: string | undefined): void {
    const { file, real } = this.found(path);
    if (this.programUser.name !== 'root') throw new FileError('EPERM');
    this.host.files[real] = { ...file, owner: owner ?? file.owner, group: group ?? file.group ?? file.owner };
  }

  link(target: string, path: string): void {
    const real = this.resolveNewPath(path);
    if (this.entry(real)) throw new FileError('EEXIST');
    if (!this.mayChange(real)) throw new FileError('EACCES');
    this.host.files[real] = { text: '', mode: 0o777, owner: this.programUser.name, link: target, at: this.now() };
  }

  touch(path: string, at = this.now()): void {
    const real = this.real(path);
    const file = real === undefined ? undefined : this.entry(real);
    if (real === undefined || !file) this.write(path, '');
    else this.host.files[real] = { ...file, at };
  }

  allows(path: string, access: 'r' | 'w' | 'x'): boolean {
    const real = this.real(path);
    return real !== undefined && this.entry(real) !== undefined && this.may(real, access);
  }

  /** Resolves the symlinks in a path. Returns undefined if a parent directory does not exist. */
  private real(path: string, follow = true): string | undefined {
    this.options.flushPath?.(path);
    const steps = resolveShellPath('/', path).split('/').filter(Boolean);
    let at = '/';
    for (let i = 0, chain = 0; i < steps.length; i += 1) {
      const next = resolveShellPath(at, steps[i] as string);
      const file = this.entry(next);
      if (!file) return i === steps.length - 1 && this.entry(at)?.directory ? next : undefined;
      if (file.link !== undefined && (follow || file.bound || i < steps.length - 1)) {
        chain += 1;
        if (chain > maxSymlinkDepth) throw new FileError('ELOOP');
        steps.splice(0, i + 1, ...resolveShellPath(at, file.link).split('/').filter(Boolean));
        at = '/';
        i = -1;
        continue;
      }
      if (!file.directory && i < steps.length - 1) throw new FileError('ENOTDIR');
      at = next;
    }
    return at;
  }

  /** Resolves the path for a new file. Its parent directory must exist. */
  private resolveNewPath(path: string): string {
    const whole = resolveShellPath('/', path);
    const directory = this.real(parentOf(whole));
    const file = directory === undefined ? undefined : this.entry(directory);
    if (directory === undefined || !file) throw new FileError('ENOENT');
    if (!file.directory) throw new FileError('ENOTDIR');
    return resolveShellPath(directory, whole.slice(whole.lastIndexOf('/') + 1));
  }

  private found(path: string, follow = true): { file: HostFile; real: string } {
    const real = this.real(path, follow);
    const file = real === undefined ? undefined : this.entry(real);
    if (real === undefined || !file) throw new FileError('ENOENT');
    return { file, real };
  }

  /** The file at a path. A directory exists implicitly if it contains a file. */
  private entry(path: string): HostFile | undefined {
    const file =
      fileAt(this.host, path) ??
      this.installedAt(path) ??
      (path.startsWith('/proc/') ? processFileAt(this.proc(), path) : undefined);
    if (file) return file;
    const prefix = path === '/' ? '/' : `${path}/`;
    for (const other in this.host.files) if (other.startsWith(prefix)) return this.implied(path);
    return path === '/' || path === '/tmp' ? this.implied(path) : undefined;
  }

  /** The files, directories and symlinks that exist because of the installed commands. */
  private installedAt(path: string): HostFile | undefined {
    const { programs } = this.options;
    if (!programs || this.host.gone?.includes(path)) return undefined;
    if (binSymlinks[path] !== undefined) return { text: '', mode: 0o777, owner: 'root', link: binSymlinks[path] };
    return binDirectories.some((directory) => directory === path)
      ? this.implied(path)
      : programFile(path, (name) => programs.has(name));
  }

  private installedIn(directory: string): readonly string[] {
    const { programs } = this.options;
    if (!programs) return [];
    if (directory === '/') return Object.keys(binSymlinks).map((path) => path.slice(1));
    if (directory === '/usr') return binDirectories.map((path) => path.slice(5));
    return binDirectories.some((each) => each === directory) ? listProgramsIn(directory, [...programs.keys()]) : [];
  }

  private implied(path: string): HostFile {
    const home = /^\/home\/([^/]+)/.exec(path)?.[1];
    return {
      text: '',
      mode: path === '/tmp' ? 0o1777 : path === '/root' ? 0o700 : 0o755,
      owner: home ?? 'root',
      directory: true,
    };
  }

  private hasEntries(path: string): boolean {
    return (this.names(path) ?? []).length > 0;
  }

  /** Removes a single path, not recursively. Files from the base image are recorded as removed. */
  private drop(path: string): void {
    delete this.host.files[path];
    if (baseFileAt(this.host, path)) removeBaseFile(this.host, path);
    else if (this.installedAt(path)) this.host.gone = [...(this.host.gone ?? []), path];
  }

  /** Keeps an implicit directory in existence after its last entry is removed. */
  private keep(path: string): void {
    if (!this.entry(path)) this.host.files[path] = this.implied(path);
  }

  private may(path: string, access: 'r' | 'w' | 'x'): boolean {
    const file = this.entry(path) as HostFile;
    if (this.programUser.name === 'root') return access !== 'x' || file.directory === true || (file.mode & 0o111) !== 0;
    const shift =
      file.owner === this.programUser.name ? 6 : this.programUser.groups.includes(file.group ?? file.owner) ? 3 : 0;
    return ((file.mode >> shift) & bits[access]) !== 0;
  }

  /**
   * Whether the user may create or remove the path in its directory. In a sticky directory such as /tmp, users can
   * remove only files that they own.
   */
  private mayChange(path: string): boolean {
    const directory = parentOf(path);
    if (!this.may(directory, 'w')) return false;
    const sticky = ((this.entry(directory) as HostFile).mode & 0o1000) !== 0;
    const file = this.entry(path);
    return !sticky || !file || file.owner === this.programUser.name || this.programUser.name === 'root';
  }

  /** Throws EBUSY if the path is a mount point. */
  private isFree(path: string): void {
    if (this.host.kernel?.mounts?.some(({ mounted }) => mounted.path === path)) throw new FileError('EBUSY');
  }

  private own(file: HostFile): void {
    if (this.programUser.name !== 'root' && file.owner !== this.programUser.name) throw new FileError('EPERM');
  }
}
