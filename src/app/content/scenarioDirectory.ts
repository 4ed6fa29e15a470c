// Reads a directory or a file of content, which may be untrusted. Nothing outside it is read, even through a symbolic link.
import { closeSync, constants, fstatSync, openSync, readdirSync, readSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { errorCode } from '#lib/errors.ts';
import { fromBytes } from '#lib/formats/bytes.ts';
import { formatMebibytes } from '#lib/limits.ts';
import { toSingleFileLab } from '#practice/labs/labFiles.ts';
import {
  type DirectoryEntry,
  listSourceFiles,
  readText,
  type ScenarioDirectory,
  ScenarioError,
} from '#practice/labs/scenarios/directory.ts';
import type { LabFile } from '#practice/labs/scenarios/index.ts';
import { detectLabShell } from '../system/callingShell.ts';

const maxTotalBytes = 32 * 1024 * 1024;
/** Links can make a small directory appear to have any number of entries. */
const maxEntries = 50_000;

const isWithin = (parent: string, path: string): boolean =>
  path === parent || path.startsWith(parent.endsWith(sep) ? parent : parent + sep);

const formatSize = (bytes: number): string => (bytes < 1024 * 1024 ? `${bytes / 1024} KiB` : formatMebibytes(bytes));

/** Returns undefined if the file does not exist, and converts other errors of the file system. */
function access<Result>(path: string, action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    const code = errorCode(error);
    if (code === undefined) throw error;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new ScenarioError(`${path} cannot be read (${code === 'EACCES' ? 'permission denied' : code})`);
  }
}

class DiskScenarioDirectory implements ScenarioDirectory {
  readonly name: string;
  private bytes = 0;
  private entries = 0;
  private readonly listings = new Map<string, DirectoryEntry[] | undefined>();

  /** `path` contains no symbolic links. */
  constructor(readonly path: string) {
    this.name = basename(path);
  }

  private resolve(path: string): string {
    const real = realpathSync(join(this.path, path));
    if (!isWithin(this.path, real)) throw new ScenarioError(`${path} links to a file outside the directory`);
    return real;
  }

  read(path: string, maxBytes: number): string | undefined {
    return access(path, () => {
      const real = this.resolve(path);
      // Opening a named pipe or a device can block or have side effects.
      if (!statSync(real).isFile()) throw new ScenarioError(`${path} is not a regular file`);
      const descriptor = openSync(real, constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0));
      try {
        const { size } = fstatSync(descriptor);
        if (size > maxBytes) throw new ScenarioError(`${path} is larger than ${formatSize(maxBytes)}`);
        if (this.bytes + size > maxTotalBytes)
          throw new ScenarioError(`with ${path}, the files are larger than ${formatSize(maxTotalBytes)} together`);
        this.bytes += size;
        const buffer = Buffer.alloc(size);
        return fromBytes(buffer.subarray(0, readSync(descriptor, buffer, 0, size, 0)));
      } finally {
        closeSync(descriptor);
      }
    });
  }

  list(path: string): readonly DirectoryEntry[] | undefined {
    return this.listings.getOrInsertComputed(path, () => access(path, () => this.readEntries(path)));
  }

  private readEntries(path: string): DirectoryEntry[] {
    const real = this.resolve(path);
    const entries = readdirSync(real, { withFileTypes: true });
    this.entries += entries.length;
    if (this.entries > maxEntries) throw new ScenarioError(`the directory has more than ${maxEntries} files`);
    return entries.map((entry) => ({
      name: entry.name,
      isDirectory: entry.isSymbolicLink() ? this.isLinkToDirectory(real, entry.name) : entry.isDirectory(),
    }));
  }

  /** A link that is broken, leaves the directory or forms a cycle counts as a file, which then cannot be read. */
  private isLinkToDirectory(parent: string, name: string): boolean {
    try {
      const target = this.resolve(relative(this.path, join(parent, name)));
      return !isWithin(target, parent) && statSync(target).isDirectory();
    } catch {
      return false;
    }
  }

  open(path: string): ScenarioDirectory {
    const real = access(path, () => this.resolve(path));
    if (real === undefined) throw new ScenarioError(`${path} was not found`);
    return new DiskScenarioDirectory(real);
  }
}

/** The index.json, structure.json or lab.yaml of a directory stands for that directory. */
export const withoutIndexFile = (path: string): string =>
  path.replace(/(^|[/\\])(?:index\.json|structure\.json|lab\.yaml)$/, '$1') || '.';

/** Reads a lab in a single file, and nothing beside it. Returns undefined if `path` stands for a directory. */
export function readLabFile(path: string): LabFile | undefined {
  const real = access(path, () => realpathSync(path));
  if (real === undefined && /\.ya?ml$/i.test(path)) {
    const place =
      detectLabShell() === 'simulated' ? ' on your computer (files on the simulated hosts are not read)' : '';
    throw new ScenarioError(`the file does not exist${place}`);
  }
  if (real === undefined || withoutIndexFile(path) !== path || statSync(real).isDirectory()) return undefined;
  const text = readText(new DiskScenarioDirectory(dirname(real)), basename(real)) ?? '';
  return { path: real, name: basename(path), texts: toSingleFileLab(text) };
}

/** `path` is what the user typed. */
export function openScenarioDirectory(path: string): ScenarioDirectory {
  const directory = withoutIndexFile(path);
  const real = access(path, () => realpathSync(directory));
  if (real === undefined) throw new ScenarioError('the directory does not exist');
  if (!statSync(real).isDirectory()) throw new ScenarioError('it is not a directory');
  return new DiskScenarioDirectory(real);
}

/** Reads the files with this extension in a directory and its subdirectories, in the order of their relative paths. */
export function readSources(path: string, extension: string, maxBytes?: number): [path: string, text: string][] {
  const directory = openScenarioDirectory(path);
  return listSourceFiles(directory)
    .filter((file) => file.endsWith(extension))
    .map((file) => [file, readText(directory, file, maxBytes) ?? '']);
}
