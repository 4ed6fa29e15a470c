// Writes a stream to the end of a file. Every command loads the stored files, so output that only fills the disk, such as
// that of `yes` or /dev/zero, is stored as a size.
import { formatMebibytes } from '#lib/limits.ts';
import { FileError, type ShellFileSystem } from './machine.ts';
import { maxStoredFillerBytes } from './storageLimit.ts';
import type { OutputSink } from './streams.ts';
import type { Shell } from './types.ts';

/** An endless source that has produced this much is no longer read for a password or for a few answers. */
export const bulkBytes = 256 * 1024;

const isDiskFull = (error: unknown): boolean => error instanceof FileError && error.code === 'ENOSPC';

export class FileAppender {
  private written = 0;
  private seenBulkChunks: number;
  /** Set while only the file's size is stored. `text` is the stream from the offset `start`, until it exceeds `maxStoredFillerBytes`. */
  private filler: { start: number; size: number; text: string | undefined } | undefined;
  private isClosed = false;
  private hasOnlyZeros = true;
  /** A write has thrown, so the command has reported an error. */
  private hasFailed = false;

  constructor(
    private readonly shell: Pick<Shell, 'machine' | 'tasks'>,
    private readonly path: string,
    /** Receives the notice if contents are lost. */
    private readonly err: OutputSink,
  ) {
    this.seenBulkChunks = shell.tasks.bulkChunks;
  }

  /** The host may be reloaded while the command waits. */
  private get files(): ShellFileSystem {
    return this.shell.machine.files;
  }

  readonly append = (text: string): void => {
    this.hasFailed = true;
    this.write(text);
    this.hasFailed = false;
  };

  private write(text: string): void {
    this.hasOnlyZeros &&= !/[^\0]/.test(text);
    if (!this.filler && this.isFiller(text)) this.dropContents();
    if (!this.filler) this.store(text);
    else {
      const size = this.filler.size + text.length;
      if (this.files.fill(this.path, size, 'extend') < size) throw new FileError('ENOSPC');
      const isKept = this.filler.text !== undefined && this.written + text.length <= maxStoredFillerBytes;
      this.filler = { ...this.filler, size, text: isKept ? this.filler.text + text : undefined };
    }
    this.written += text.length;
  }

  /** Stores filler that has ended early enough. A file that `exec` has opened still gets text afterward. */
  readonly close = (): void => {
    const { filler, files, path } = this;
    this.filler = undefined;
    this.isClosed = true;
    if (!filler || !files.stat(path)) return;

    try {
      if (filler.text === undefined)
        this.reportLoss(`it has over ${formatMebibytes(maxStoredFillerBytes)} from an endless source`);
      else files.write(path, files.read(path).slice(0, filler.start) + filler.text);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.reportLoss(`its contents could not be written: ${error.message}`);
    }
  };

  private reportLoss(reason: string): void {
    if (!this.hasFailed) this.err.push(`cka-lab: only the size of ${this.path} is stored, because ${reason}\n`);
  }

  /** The source can be on another host, where only its zeros show what it is. */
  private isFiller(text: string): boolean {
    const { bulkChunks } = this.shell.tasks;
    const hasBulkSource = bulkChunks > this.seenBulkChunks;
    this.seenBulkChunks = bulkChunks;
    if (this.isClosed || this.written + text.length <= bulkBytes) return false;
    return hasBulkSource || this.hasOnlyZeros;
  }

  private dropContents(): void {
    const { files, path, written } = this;
    const text = files.read(path);
    const start = Math.max(0, text.length - written);
    files.write(path, text.slice(0, start));
    const size = files.fill(path, text.length, 'extend');
    this.filler = { start, size, text: written <= maxStoredFillerBytes ? text.slice(start) : undefined };
  }

  private store(text: string): void {
    const { files, path } = this;
    try {
      files.write(path, files.read(path) + text, text);
    } catch (error) {
      if (isDiskFull(error) && this.written > maxStoredFillerBytes) this.dropContents();
      throw error;
    }
  }
}
