// The mirror: a temporary copy of a simulated host's files, on which a real editor works.
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  type Stats,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { FileError, fromBytes, type ShellFileSystem, toBytes } from '#linux/shell/index.ts';
import { removeFile, removeTree } from '../system/remove.ts';
import { joinPath, MirrorNames, type NamingRules } from './names.ts';

export const mirrorPrefix = 'cka-lab-files-';

/** Large directories that are rarely edited. They are mirrored only around the files that the editor was opened on. */
const skipped =
  /^\/(?:bin|boot|dev|lib|lib64|proc|run|sbin|sys|usr)(?:\/|$)|^\/var\/(?:cache|lib\/dpkg|lib\/apt)(?:\/|$)/;
const largestFile = 1_000_000;
/** Files that vim creates for its own use. */
const vimScratchFile = /^(?:\..*\.sw[a-p]|4913)$/;

/** The user's access to a file: none, read, or write. */
type Access = '' | 'r' | 'w';

/** A file as it was when it was last synced. */
interface Baseline {
  /** Undefined for a directory. */
  text?: string;
  access: Access;
}

interface MirrorOptions {
  rules?: NamingRules;
}

interface MirrorState {
  rules: NamingRules;
  names: MirrorNames['entries'];
  /** Directories that are mirrored even if they match `skipped`. */
  near: readonly string[];
  baselines: Record<string, Baseline>;
}

/**
 * - `open`: the editor is running. A missing file may be in the middle of being replaced, so deletions are not synced.
 * - `paused`: the editor has exited, is suspended, or is waiting for a command. Everything is synced. - `abandoned`:
 * the editor's session is gone. Deletions are not synced, and files that changed on the host are not overwritten.
 */
export type EditorStatus = 'open' | 'paused' | 'abandoned';

/** The new text of each changed file by host path, and undefined for each new directory. */
type MirrorChanges = Map<string, string | undefined>;

const listChangedFiles = (changes: MirrorChanges): string[] =>
  [...changes].flatMap(([path, text]) => (text === undefined ? [] : [path]));

/** Several processes can use one mirror. They call `refresh` and `sync` only while they hold the cluster's lock. */
export class FileMirror {
  private state!: Omit<MirrorState, 'names'>;
  private names!: MirrorNames;

  private constructor(readonly directory: string) {}

  /** `opened` are the absolute paths of the files that the editor starts with. */
  static create(
    files: ShellFileSystem,
    cwd: string,
    opened: readonly string[],
    { rules }: MirrorOptions = {},
  ): FileMirror {
    // Editors resolve links in the paths that they report, and the temporary directory of macOS is behind one.
    const mirror = new FileMirror(mkdtempSync(join(realpathSync.native(tmpdir()), mirrorPrefix)));
    try {
      mkdirSync(mirror.root);
      const detected = {
        ignoresCase: existsSync(join(mirror.directory, 'ROOT')),
        isWindows: process.platform === 'win32',
      };
      mirror.state = {
        rules: rules ?? detected,
        near: [cwd, ...opened.map((path) => posix.dirname(path))],
        baselines: {},
      };
      mirror.names = new MirrorNames(mirror.state.rules);
      for (const path of [cwd, ...opened]) mirror.names.toMirror(path);
      mirror.saveState();
      mirror.refresh(files);
      return mirror;
    } catch (error) {
      mirror.remove();
      throw error;
    }
  }

  /** Opens a mirror that another process created. */
  static open(directory: string): FileMirror {
    const mirror = new FileMirror(directory);
    mirror.loadState();
    return mirror;
  }

  /** The directory that corresponds to the host's `/`. */
  get root(): string {
    return join(this.directory, 'root');
  }

  /** The real path of a file of the host. */
  path(hostPath: string): string {
    return hostPath === '/' ? this.root : this.root + this.names.toMirror(hostPath);
  }

  /** Copies changes on the host to the mirror. Files with edits that have not been synced are left alone. */
  refresh(files: ShellFileSystem): void {
    this.loadState();
    const { baselines } = this.state;
    const pending = [...this.findChanges().keys()];
    const current = readHost(files, this.state);
    for (const path of Object.keys(baselines).reverse()) {
      const isGone = !current[path] || (current[path].text === undefined) !== (baselines[path]?.text === undefined);
      if (!isGone || pending.some((each) => each === path || each.startsWith(`${path}/`))) continue;
      removeTree(this.path(path));
      delete baselines[path];
    }
    for (const [path, baseline] of Object.entries(current)) if (!pending.includes(path)) this.write(path, baseline);
    this.saveState();
  }

  /**
   * Copies the editor's changes to the host, and returns a message for each file that the host rejected.
   * The changes count as synced only after `save` has returned. `track` wraps the writes, and gets their paths from the
   * same scan, because the editor can write at any moment.
   */
  sync(
    files: ShellFileSystem,
    status: EditorStatus,
    save: () => void,
    track = (_paths: readonly string[], write: () => string[]): string[] => write(),
  ): string[] {
    this.loadState();
    const changes = this.findChanges();
    return track(listChangedFiles(changes), () => this.applyChanges(changes, files, status, save));
  }

  private applyChanges(
    changes: MirrorChanges,
    files: ShellFileSystem,
    status: EditorStatus,
    save: () => void,
  ): string[] {
    const { baselines } = this.state;
    const deleted = status === 'paused' ? Object.keys(baselines).filter((path) => !existsSync(this.path(path))) : [];
    if (changes.size + deleted.length === 0) return [];

    const messages: string[] = [];
    for (const [path, text] of changes) {
      const isConflict =
        status === 'abandoned' &&
        text !== undefined &&
        ![baselines[path]?.text ?? '', text].includes(readOrEmpty(files, path));
      const problem = isConflict
        ? 'The file has changed on the host'
        : tryFileOperation(() => (text === undefined ? files.makeDirectory(path) : files.write(path, text)));
      const copy = problem !== undefined && text !== undefined ? saveCopy(files, path, text) : undefined;
      if (problem !== undefined)
        messages.push(`${path}: ${problem}${copy === undefined ? '' : ` (your changes were saved to ${copy})`}`);
      if (problem === undefined || text === undefined || copy !== undefined)
        baselines[path] = { ...(text === undefined ? {} : { text }), access: 'w' };
    }

    for (const path of deleted.reverse()) {
      const problem = tryFileOperation(() => files.stat(path, false) && files.remove(path));
      if (problem !== undefined) messages.push(`${path}: ${problem}`);
      delete baselines[path];
    }

    save();
    this.saveState();
    return messages;
  }

  /** The host paths of the files whose edits have not been synced. */
  unsyncedFiles(): string[] {
    this.loadState();
    return listChangedFiles(this.findChanges());
  }

  /** Changes whenever a file in the mirror is written. It is much cheaper than comparing contents. */
  fingerprint(): string {
    return this.list()
      .map(([path, stats]) => (stats.isDirectory() ? path : `${path} ${stats.mtimeMs} ${stats.size}`))
      .join('\n');
  }

  remove(): void {
    removeTree(this.directory);
  }

  /** Regular files and directories, parents first. Symbolic links are skipped because they can point to real files. */
  private list(directory = '/'): [mirrorPath: string, stats: Stats][] {
    if (!existsSync(this.root + directory)) return [];
    return readdirSync(this.root + directory)
      .sort()
      .flatMap((name): [string, Stats][] => {
        const path = joinPath(directory, name);
        const stats = vimScratchFile.test(name) ? undefined : lstatSync(this.root + path, { throwIfNoEntry: false });
        if (stats?.isDirectory()) return [[path, stats], ...this.list(path)];
        return stats?.isFile() ? [[path, stats]] : [];
      });
  }

  private findChanges(): MirrorChanges {
    const changes: MirrorChanges = new Map();
    for (const [mirrorPath, stats] of this.list()) {
      const path = this.names.toHost(mirrorPath);
      const baseline = this.state.baselines[path];
      if (baseline?.access === '') continue;
      const text = stats.isDirectory() ? undefined : fromBytes(readFileSync(this.root + mirrorPath));
      if (!baseline || baseline.text !== text) changes.set(path, text);
    }
    return changes;
  }

  private write(path: string, baseline: Baseline): void {
    const { text, access } = baseline;
    const target = this.path(path);
    const before = this.state.baselines[path];
    this.state.baselines[path] = baseline;
    if (text === undefined) mkdirSync(target, { recursive: true });
    else if (before?.text !== text || before.access !== access) {
      removeFile(target);
      writeFileSync(target, toBytes(text));
      chmodSync(target, { w: 0o600, r: 0o400, '': 0 }[access]);
    }
  }

  private loadState(): void {
    const { names, ...state }: MirrorState = JSON.parse(readFileSync(join(this.directory, 'mirror.json'), 'utf8'));
    this.state = state;
    this.names = new MirrorNames(state.rules, names);
  }

  private saveState(): void {
    const { baselines } = this.state;
    const replace = (name: string, text: string): void => {
      writeFileSync(join(this.directory, 'draft'), text);
      renameSync(join(this.directory, 'draft'), join(this.directory, name));
    };
    const listWith = (access: Access): string =>
      Object.keys(baselines)
        .filter((path) => baselines[path]?.access === access)
        .join('\n');
    replace('mirror.json', JSON.stringify({ ...this.state, names: this.names.entries }));
    // The vim script reads these to report the host's permissions (vim.ts).
    replace('locked', listWith('r'));
    replace('sealed', listWith(''));
  }
}

/** Reads the host's files as the user sees them, parents first. */
function readHost(files: ShellFileSystem, { near }: Pick<MirrorState, 'near'>): Record<string, Baseline> {
  const found: Record<string, Baseline> = {};
  const isNear = (path: string): boolean =>
    near.some((each) => each === path || each.startsWith(`${path}/`) || posix.dirname(path) === each);
  const isMirrored = (path: string): boolean => !skipped.test(path) || isNear(path);
  const visit = (path: string, isBehindLink: boolean): void => {
    const info = files.stat(path);
    if (!info) return;

    const access = files.allows(path, 'w') ? 'w' : files.allows(path, 'r') ? 'r' : '';
    if (!info.directory) {
      found[path] =
        info.size > largestFile || access === ''
          ? { text: '', access: '' }
          : { text: readOrEmpty(files, path), access };
      return;
    }

    // Following links without a limit would never end for a link to a parent directory.
    const isLink = files.stat(path, false)?.link !== undefined;
    if (isLink && isBehindLink && !isNear(path)) return;

    found[path] = { access };
    for (const inner of (files.names(path) ?? []).map((name) => joinPath(path, name))) {
      if (isMirrored(inner)) tryFileOperation(() => visit(inner, isBehindLink || isLink));
    }
  };
  visit('/', false);
  return found;
}

/** Returns the host's error message if the operation fails. */
function tryFileOperation(operation: () => unknown): string | undefined {
  try {
    operation();
    return undefined;
  } catch (error) {
    if (error instanceof FileError) return error.message;
    throw error;
  }
}

function readOrEmpty(files: ShellFileSystem, path: string): string {
  let text = '';
  tryFileOperation(() => {
    text = files.read(path);
  });
  return text;
}

/** Saves text that could not be written to `path` in the host's /tmp. Returns undefined if that fails too. */
function saveCopy(files: ShellFileSystem, path: string, text: string): string | undefined {
  let copy = `/tmp/${posix.basename(path)}`;
  while (files.stat(copy)) copy += '~';
  return tryFileOperation(() => files.write(copy, text)) === undefined ? copy : undefined;
}
