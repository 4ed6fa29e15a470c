// Path lookups in a container: merges the image, the mounts, /proc and the writes of all programs into one tree.

import { elfHeader } from '#lib/formats/elf.ts';
import { findPartitionPoint } from '#lib/search.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textBefore } from '#lib/strings.ts';
import { listProcDirectory, type ProcFilesystem, processFileAt } from '#linux/host/index.ts';
import { type FileFollower, parentOf } from '#linux/shell/fileSystem.ts';
import { byteLength, compareFileContents, FileError, type FileGrowth, type FileInfo } from '#linux/shell/index.ts';
import type { AppendedText, ContainerProgramMount, ContainerStartContext, FileChange } from '../program.ts';
import type { RecordedGrowth, ReplayLog } from '../replayLog.ts';
import { hasRootCapability } from '../requirements.ts';
import { standardDirectoryPaths, worldWritableDirectories } from './directories.ts';
import { parseStreamLink } from './streamLinks.ts';

export const isIn = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(directory === '/' ? '/' : `${directory}/`);

/** Returns the data read from a device file, or undefined if the path is not a device. */
export function readDevice(path: string, now: Instant): string | undefined {
  if (path === '/dev/null') return '';
  if (path === '/dev/zero') return '\0'.repeat(4096);
  return /^\/dev\/u?random$/.test(path)
    ? Array.from({ length: 4096 }, (_, i) => String.fromCharCode(33 + ((now + i * 37) % 90))).join('')
    : undefined;
}

/** The file, directory or link at a path. */
export interface FileEntry {
  /** The contents, for a file. */
  text?: string;
  directory?: true;
  /** The target of a symlink in /proc, or of one to an output stream. */
  link?: string;
  mode?: number;
  uid?: number;
  size?: number;
  /** The modification time; undefined for files from the image or a mount. */
  at?: Instant;
}

function toContents(text: string): FileEntry {
  const link = parseStreamLink(text);
  return link === undefined ? { text } : { text: '', link };
}

function entryOfProcessFile({ mode, directory, text, link }: NonNullable<ReturnType<typeof processFileAt>>): FileEntry {
  if (directory) return { mode, uid: 0, directory: true };
  return { mode, uid: 0, text, ...(link === undefined ? {} : { link }) };
}

/** Returns undefined if the change removed the file. */
function entryOfChange({ text, directory, mode, uid, size, at }: FileChange): FileEntry | undefined {
  if (!directory && text === undefined) return undefined;
  return {
    ...(directory ? { directory } : toContents(text ?? '')),
    ...(mode === undefined ? {} : { mode }),
    ...(uid === undefined ? {} : { uid }),
    ...(size === undefined ? {} : { size }),
    at,
  };
}

/** The number of changes up to an instant, in a list in time order. */
const countChangesUntil = (changes: readonly FileChange[], until: Instant): number =>
  findPartitionPoint(changes, ({ at }) => at <= until);

/** Returns undefined unless only appends have led from `seen` to `latest`. */
function joinAppends(latest: AppendedText | undefined, seen: AppendedText): string | undefined {
  const texts: string[] = [];
  for (let append = latest; append; append = append.previous) {
    if (append === seen) return texts.reverse().join('');
    texts.push(append.text);
  }
  return undefined;
}

/** Recorded instead of a file that the replay writes itself. */
interface OwnFileMarker {
  ownPath: string;
}

export class ContainerFileTree {
  protected readonly own = new Map<string, FileChange>();
  /** The replay log's `section` in which each path of `own` was written. */
  private readonly ownSections = new Map<string, number | undefined>();
  private readonly mounts: readonly ContainerProgramMount[];
  /** Each list is in time order. */
  private others = new Map<string, FileChange[]>();
  /** How much of the other writers' changes has been indexed. */
  private seen: { changes?: readonly FileChange[]; count: number; last: Instant } = { count: 0, last: 0 };
  private implied: Set<string> | undefined;

  constructor(
    protected readonly start: ContainerStartContext,
    protected readonly now: () => Instant,
    private readonly memory?: ReplayLog,
    /** Provides the process information for /proc. */
    private readonly proc?: () => ProcFilesystem,
  ) {
    this.mounts = [...(start.mounts ?? [])].sort((a, b) => b.path.length - a.path.length);
  }

  /** Returns the changes made by others, by path. Indexes any that were added since the last call. */
  protected externalChanges(): Map<string, FileChange[]> {
    const changes = this.start.changes?.() ?? [];
    if (changes !== this.seen.changes) {
      this.others = new Map();
      this.seen = { changes, count: 0, last: 0 };
    }
    for (; this.seen.count < changes.length; this.seen.count++) {
      const change = changes[this.seen.count] as FileChange;
      const known = this.others.get(change.path);
      if (known) known.splice(countChangesUntil(known, change.at), 0, change);
      else this.others.set(change.path, [change]);
      this.seen.last = Math.max(this.seen.last, change.at);
    }
    return this.others;
  }

  /** Returns the time of the next write by another program, or Infinity if none is known. */
  nextChange(): Instant {
    let next = Number.POSITIVE_INFINITY;
    const others = this.externalChanges();
    if (this.seen.last <= this.now()) return next;
    for (const changes of others.values())
      next = Math.min(next, changes[countChangesUntil(changes, this.now())]?.at ?? next);
    return next;
  }

  /** Returns the latest change to a path, or undefined if it was never changed. */
  protected changed(path: string): FileChange | undefined {
    const own = this.own.get(path);
    const others = this.externalChanges().get(path);
    const other = others?.[countChangesUntil(others, this.now()) - 1];
    if (own && other) return own.at >= other.at ? own : other;
    return own ?? other;
  }

  protected addOwnChange(change: FileChange): void {
    this.own.set(change.path, change);
    this.ownSections.set(change.path, this.memory?.section);
  }

  /** Resolves /proc/self and /proc/mounts for the calling process. */
  private ofSelf(path: string): string {
    if (!this.proc || !path.startsWith('/proc/')) return path;
    const own = `/proc/${this.proc().self}`;
    return path === '/proc/mounts' ? `${own}/mounts` : path.replace(/^\/proc\/self(?=\/|$)/, own);
  }

  /**
   * Resolves a path through the `..data` symlink of a ConfigMap volume, which points to a directory that is replaced
   * atomically.
   */
  private resolveDataLink(requestedPath: string): string {
    const path = this.ofSelf(requestedPath);
    const mount = path.includes('/..') ? this.mountOf(path) : undefined;
    const [first, ...rest] = mount?.dataDirectory ? path.slice(mount.path.length + 1).split('/') : [];
    return mount && (first === '..data' || first === mount.dataDirectory) ? [mount.path, ...rest].join('/') : path;
  }

  /** Resolves a path under /proc/PID/root, where PID belongs to another container, in that container's files. */
  protected inOtherContainer(path: string): { files: ContainerFileTree; path: string } | undefined {
    const [, pid, rest = '/'] = (path.startsWith('/proc/') && /^\/proc\/(\d+)\/root(\/.*)?$/.exec(path)) || [];
    const other = pid === undefined ? undefined : this.start.containerOfProcess?.(Number(pid));
    return other && { files: new ContainerFileTree(other, this.now), path: rest };
  }

  /** Following /proc/PID/root requires the user and group of that process, or CAP_SYS_PTRACE; see proc(5). */
  protected assertTraversable(path: string, follow = true): void {
    const other = this.inOtherContainer(path);
    if (!other || (other.path === '/' && !follow) || hasRootCapability(this.start, 'SYS_PTRACE')) return;
    const own = this.start.user;
    const target = other.files.start.user;
    if ((own?.uid ?? 0) !== (target?.uid ?? 0) || (own?.gid ?? 0) !== (target?.gid ?? 0)) throw new FileError('EACCES');
  }

  /** Returns the target of a symlink at the top level of such a volume. */
  private linkAt(path: string): string | undefined {
    const mount = this.mountOf(path);
    if (!mount?.dataDirectory || parentOf(path) !== mount.path) return undefined;
    const name = path.slice(mount.path.length + 1);
    return name === mount.dataDirectory ? undefined : name === '..data' ? mount.dataDirectory : `..data/${name}`;
  }

  protected mountOf(path: string): ContainerProgramMount | undefined {
    return this.mounts.find((mount) => isIn(path, mount.path));
  }

  /** Runs a lookup through the replay log, because other programs may change the result. */
  private replayedLookup<Result>(ask: () => Result): Result {
    return this.memory ? this.memory.recall(ask) : ask();
  }

  /** Only the difference is recorded for replay, because a followed file can grow for hours. */
  follow(path: string): FileFollower {
    let last: { text: string; append: AppendedText | undefined } | undefined;
    const read = (seen: string): FileGrowth => {
      const before = last;
      const text = this.peek(path)?.text ?? '';
      const change = this.changed(path);
      last = { text, append: change?.text === text ? change.append : undefined };

      const added = before?.append && joinAppends(last.append, before.append);
      if (added !== undefined) return { added };
      return text === before?.text ? { added: '' } : compareFileContents(seen, text);
    };

    return (seen, isOnlyPrinted) => {
      const lookUp = (): RecordedGrowth => ({ ...read(seen), ...(isOnlyPrinted && { isOnlyPrinted }) });
      const recalled: Partial<FileGrowth> | undefined = this.replayedLookup(lookUp);
      if (recalled?.added !== undefined) return recalled as FileGrowth;
      this.memory?.discardRest();
      return this.replayedLookup(lookUp);
    };
  }

  /** A loop in the background has no checkpoint, so recording its own file would save every version. */
  protected entry(path: string): FileEntry | undefined {
    const found = this.replayedLookup<FileEntry | OwnFileMarker | undefined>(() =>
      this.isWrittenByReplay(path) ? { ownPath: path } : this.peek(path),
    );
    if (!found || !('ownPath' in found)) return found;

    const own = this.own.get(found.ownPath);
    return own ? entryOfChange(own) : this.peek(path);
  }

  /** Whether the latest change to a path is the program's own, and follows the checkpoint at which a replay starts. */
  private isWrittenByReplay(path: string): boolean {
    const section = this.ownSections.get(path);
    return section !== undefined && section === this.memory?.section && this.changed(path) === this.own.get(path);
  }

  /** Resolves a path under /proc/PID/root, where PID belongs to this container. */
  private underOwnRoot(path: string): string | undefined {
    const [, pid, rest = '/'] = (path.startsWith('/proc/') && /^\/proc\/(\d+)\/root(\/.*)?$/.exec(path)) || [];
    if (pid === undefined || !this.proc?.().process(Number(pid))) return undefined;
    return this.start.companions?.().some((each) => each.pid === Number(pid)) ? undefined : rest;
  }

  /** Looks up a path without recording it in the replay log, for observers outside the program. */
  peek(requestedPath: string): FileEntry | undefined {
    const other = this.inOtherContainer(requestedPath);
    if (other) return other.path === '/' ? { directory: true, link: '/' } : other.files.peek(other.path);

    const path = this.resolveDataLink(requestedPath);
    const rooted = this.underOwnRoot(path);
    if (rooted) return rooted === '/' ? { directory: true, link: '/' } : this.peek(rooted);

    const procEntry = path.startsWith('/proc/') && this.proc ? processFileAt(this.proc(), path) : undefined;
    if (procEntry) return entryOfProcessFile(procEntry);

    const change = this.changed(path);
    if (change) return entryOfChange(change);

    const text = this.start.file(path) ?? readDevice(path, this.now());
    const mode = text === undefined ? undefined : this.start.mode?.(path);
    if (text !== undefined) return { ...toContents(text), ...(mode === undefined ? {} : { mode }) };

    return this.isImplied(path) ? { directory: true } : undefined;
  }

  /** The directories that exist implicitly, because they contain a file or are mount points. */
  private get known(): Set<string> {
    if (this.implied) return this.implied;
    this.implied = new Set(this.mounts.filter(({ isFile }) => !isFile).map(({ path }) => path));
    for (const path of [...(this.start.paths?.() ?? []), ...this.mounts.map((mount) => mount.path)])
      for (let at = parentOf(path); at !== '/' && !this.implied.has(at); at = parentOf(at)) this.implied.add(at);
    return this.implied;
  }

  private listProcPaths(directory: string): readonly string[] {
    return isIn(directory, '/proc') ? (this.start.procPaths?.() ?? []) : [];
  }

  private isImplied(path: string): boolean {
    if (standardDirectoryPaths.has(path) || this.known.has(path)) return true;
    if (this.listProcPaths(path).some((other) => other.startsWith(`${path}/`))) return true;
    const inside = (other: string): boolean => other.startsWith(`${path}/`) && this.changed(other)?.text !== undefined;
    return [...this.own.keys()].some(inside) || [...this.externalChanges().keys()].some(inside);
  }

  stat(path: string, follow = true): FileInfo | undefined {
    this.assertTraversable(path, follow);
    const found = this.entry(path);
    if (!found) return undefined;

    const link = follow ? undefined : (found.link ?? this.linkAt(path));
    if (link !== undefined)
      return { directory: false, link, mode: 0o777, owner: 'root', group: 'root', size: link.length, at: this.since };

    const { text, directory = false, mode, uid = 0, at } = found;
    const mount = this.mountOf(path);
    const group = mount?.group ?? (uid === 0 ? 0 : (this.start.user?.gid ?? 0));
    const isInMemory = directory && mount?.inMemory === true;
    const entries = (): number => this.replayedLookup(() => this.list(path)).length;
    const directoryMode = directory ? this.usualMode(path) : undefined;
    const named = (id: number): string => (id === 0 ? 'root' : String(id));
    return {
      directory,
      owner: named(uid),
      group: named(group),
      // Computed lazily: few callers need these two, and reading a long, growing string would copy it each time.
      get mode() {
        return mode ?? directoryMode ?? (text?.startsWith(elfHeader) ? 0o755 : 0o644);
      },
      get size() {
        // The size of a tmpfs directory grows with its number of entries.
        return isInMemory ? 40 + 20 * entries() : directory ? 4096 : (found.size ?? byteLength(text ?? ''));
      },
      ...(isInMemory ? { diskUsage: 0 } : {}),
      storedText: found.size === undefined ? undefined : text,
      at: at ?? this.since,
    };
  }

  /** The timestamp of files that were never written. */
  private get since(): Instant {
    return this.start.since ?? this.start.at;
  }

  /**
   * Returns a directory's default mode. Volume roots are world-writable, and volume directories are setgid if the Pod
   * has an fsGroup.
   */
  private usualMode(path: string): number {
    if (worldWritableDirectories.includes(path)) return 0o1777;
    const mount = this.mountOf(path);
    return (mount?.path === path ? (mount.mode ?? 0o777) : 0o755) | (mount?.group === undefined ? 0 : 0o2000);
  }

  names(path: string): string[] | undefined {
    this.assertTraversable(path);
    return this.replayedLookup(() => (this.peek(path)?.directory ? this.list(path) : undefined));
  }

  private list(requestedPath: string): string[] {
    const other = this.inOtherContainer(requestedPath);
    if (other) return other.files.list(other.path);

    const path = this.resolveDataLink(requestedPath);
    const rooted = this.underOwnRoot(path);
    if (rooted) return this.list(rooted);

    const prefix = path === '/' ? '/' : `${path}/`;
    const names = new Set<string>();
    /** `existsByDefault` is whether a path exists if it was never changed. */
    const add = (others: Iterable<string>, existsByDefault: boolean): void => {
      for (const other of others) {
        if (other.length <= prefix.length || !other.startsWith(prefix)) continue;
        const change = this.changed(other);
        if (change ? change.text !== undefined : existsByDefault)
          names.add(textBefore(other.slice(prefix.length), '/'));
      }
    };
    add(standardDirectoryPaths, true);
    for (const { path: mounted } of this.mounts) add([mounted], true);
    add(this.start.paths?.() ?? [], true);
    add(this.listProcPaths(path), true);
    add(this.externalChanges().keys(), false);
    add(this.own.keys(), false);
    if (this.proc && (path === '/proc' || path.startsWith('/proc/')))
      for (const name of listProcDirectory(this.proc(), path)) names.add(name);

    const directory = this.mounts.find((mount) => mount.path === requestedPath)?.dataDirectory;
    if (directory) names.add('..data').add(directory);
    return [...names].sort();
  }
}
