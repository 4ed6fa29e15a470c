// A file of JSON lines that is replaced atomically. The caller holds the lock. The first line is a header with the
// format, program version, write time and a checksum of the other lines. The previous generation is kept as
// `<name>.previous.json`, and an unreadable file is moved to `<name>.damaged-<time>.json`.
import { isAscii } from 'node:buffer';
import { copyFileSync, existsSync, linkSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { withDiskErrors } from '../system/disk.ts';
import { removeFile } from '../system/remove.ts';
import { warn } from '../system/report.ts';
import { fsyncDirectory, replaceFile, writeWholeFile } from './atomicWrite.ts';
import { checksum } from './checksum.ts';
import { currentOrigin, currentSaveFormat, isSupportedFormat, type SaveOrigin } from './format.ts';

/** Each line is one JSON value and contains no newline. */
export type JsonLines = readonly string[];

export interface SaveFileContent {
  lines: JsonLines;
  by: SaveOrigin;
}

export class CorruptSaveError extends Error {
  constructor(
    path: string,
    readonly reason: string,
    readonly keptAs: string,
  ) {
    super(
      `${path} is corrupted (${reason}) and has no backup. It was moved to ${keptAs}, and the next command will create a new file`,
    );
    this.name = 'DamagedError';
  }
}

class UnreadableSaveError extends Error {}

class SaveVersionError extends Error {
  constructor(path: string, found: number, by: string | undefined) {
    super(
      found > currentSaveFormat
        ? `${path} was saved by a newer version of cka-lab${by ? ` (${by})` : ''}. Upgrade cka-lab, or set CKA_LAB_HOME to another directory to start over`
        : `${path} uses an old save format (${found}) that is no longer supported. Set CKA_LAB_HOME to another directory to start over`,
    );
    this.name = 'VersionError';
  }
}

interface Header extends Omit<SaveOrigin, 'format'> {
  /** The save format version. */
  'cka-lab': number;
  checksum: number;
  /** The write time. It equals the file's mtime until the file is modified or replaced by a copy. */
  at?: number;
}

/**
 * The checksum is the most expensive part of a read, so it is skipped for unmodified files younger than this. Disk
 * corruption takes longer to occur.
 */
const checksumSkipAge = 3_600_000;

/**
 * Whether the file is recent and its mtime shows no outside modification. File systems store the mtime with microsecond
 * or one-second precision.
 */
const isRecentAndUnmodified = (path: string, at: number): boolean =>
  Math.abs(Date.now() - at) < checksumSkipAge && Math.abs(statSync(path).mtimeMs - at) < 0.01;

function parseHeader(line: string): Header {
  try {
    const header = JSON.parse(line) as Partial<Header> | null;
    if (typeof header?.['cka-lab'] === 'number') return header as Header;
  } catch {
    // Invalid JSON is an invalid header too.
  }
  throw new UnreadableSaveError('invalid header');
}

/** Clusters are written as ASCII (pack.ts), which needs no UTF-8 decoding. */
const textOf = (bytes: Buffer): string => bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
const bytesOf = (text: string): Buffer =>
  Buffer.from(text, Buffer.byteLength(text) === text.length ? 'latin1' : 'utf8');

function decode(path: string): SaveFileContent {
  const bytes = readFileSync(path);
  const end = bytes.indexOf(10);
  if (end < 0) throw new UnreadableSaveError('truncated file');

  const { 'cka-lab': found, checksum: sum, version, build, at } = parseHeader(bytes.toString('utf8', 0, end).trim());
  if (!isSupportedFormat(found)) throw new SaveVersionError(path, found, version);

  const rest = bytes.subarray(end + 1);
  if (!(at !== undefined && isRecentAndUnmodified(path, at)) && sum !== checksum(rest))
    throw new UnreadableSaveError('checksum mismatch');

  return { lines: textOf(rest).split('\n'), by: { format: found, version, build } };
}

/** Returns the encoded header and body. */
export function encodeSaveFile(lines: JsonLines, at: number): Uint8Array[] {
  const rest = bytesOf(lines.join('\n'));
  const { format, version, build } = currentOrigin;
  const header: Header = { 'cka-lab': format, version, build, checksum: checksum(rest), at };
  return [Buffer.from(`${JSON.stringify(header)}\n`), rest];
}

export class SaveFile {
  readonly path: string;
  /** The path of the previous generation. */
  readonly previous: string;

  constructor(
    private readonly directory: string,
    private readonly name: string,
    /** The directory that corrupted files are moved to. */
    private readonly damagedTo = directory,
  ) {
    this.path = join(directory, `${name}.json`);
    this.previous = join(directory, `${name}.previous.json`);
  }

  /**
   * Returns undefined if no file has been saved. A corrupted file is moved away and replaced by the previous
   * generation.
   */
  read(): SaveFileContent | undefined {
    return withDiskErrors(this.path, () => {
      if (!existsSync(this.path)) return this.recover('is missing');
      try {
        return decode(this.path);
      } catch (error) {
        if (!(error instanceof UnreadableSaveError)) throw error;
        const keptAs = this.moveAside(this.path, 'damaged');
        const found = this.recover(`is corrupted (${error.message}) and was moved to ${keptAs}`);
        if (!found) throw new CorruptSaveError(this.path, error.message, keptAs);
        return found;
      }
    });
  }

  /** Replaces the file atomically. The old file becomes the backup. */
  write(lines: JsonLines): void {
    const at = Date.now();
    const parts = encodeSaveFile(lines, at);
    const draft = join(this.directory, `${this.name}.${process.pid}-${Math.random().toString(36).slice(2)}.draft`);
    withDiskErrors(this.path, () => {
      this.removeLeftovers();
      try {
        writeWholeFile(draft, parts, { modifiedAt: at });
        this.backUpPrevious();
        replaceFile(draft, this.path);
      } catch (error) {
        // A partial file would keep a full disk full.
        removeFile(draft);
        throw error;
      }
      fsyncDirectory(this.directory);
    });
  }

  /** Identifies the current generation of the file without reading it. */
  generation(): string {
    const stat = statSync(this.path, { throwIfNoEntry: false });
    return stat ? `${stat.ino} ${stat.mtimeMs} ${stat.size}` : '';
  }

  /** Restores the previous generation, if there is one. */
  private recover(description: string): SaveFileContent | undefined {
    const found = this.readPrevious();
    if (!found) return undefined;
    warn(`${this.path} ${description}. The backup was restored, so the most recent change is lost`);
    for (const put of [linkSync, copyFileSync]) {
      try {
        put(this.previous, this.path);
        break;
      } catch {
        // Without hard links, fall back to copying. On a full disk the backup stays in place and is read again next
        // time.
      }
    }
    return found;
  }

  private readPrevious(): SaveFileContent | undefined {
    if (!existsSync(this.previous)) return undefined;
    try {
      return decode(this.previous);
    } catch (error) {
      if (!(error instanceof UnreadableSaveError)) throw error;
      this.moveAside(this.previous, 'previous-damaged');
      return undefined;
    }
  }

  private moveAside(path: string, as: string): string {
    const keptAs = join(this.damagedTo, `${this.name}.${as}-${Date.now()}.json`);
    replaceFile(path, keptAs);
    return keptAs;
  }

  private backUpPrevious(): void {
    if (!existsSync(this.path)) return;
    const link = `${this.previous}.draft`;
    removeFile(link);
    try {
      linkSync(this.path, link);
    } catch {
      // Without hard links, move the file itself. For a moment only the previous generation exists, and readers fall
      // back to it.
      replaceFile(this.path, this.previous);
      return;
    }
    replaceFile(link, this.previous);
    // rename() is a no-op if both names link to the same file, which happens if an earlier command died right after
    // this step.
    removeFile(link);
  }

  /** Removes the drafts of dead processes. No other process writes while the lock is held. */
  private removeLeftovers(): void {
    for (const name of readdirSync(this.directory)) {
      if (name.startsWith(`${this.name}.`) && name.endsWith('.draft')) removeFile(join(this.directory, name));
    }
  }
}
