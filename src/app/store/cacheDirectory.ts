// A bounded directory of files that can be recreated. It needs no lock and may be deleted at any time: a file is
// renamed into place, has a checksum, and counts as missing after any error.

import { readdirSync, readFileSync, renameSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { ensureDirectory } from '../system/disk.ts';
import { removeFile } from '../system/remove.ts';
import { checksum } from './checksum.ts';

/** Eight hexadecimal digits, which also keep the content aligned for `checksum`. */
const headerSize = 8;

const formatChecksum = (content: Uint8Array): string => checksum(content).toString(16).padStart(headerSize, '0');

const markUsed = (path: string): void => utimesSync(path, new Date(), new Date());

export class CacheDirectory {
  constructor(
    private readonly directory: string,
    private readonly maxBytes: number,
  ) {}

  read(name: string): Buffer | undefined {
    const path = join(this.directory, name);
    const bytes = ignoreErrors(() => readFileSync(path));
    const content = bytes?.subarray(headerSize);
    if (!content || bytes?.toString('latin1', 0, headerSize) !== formatChecksum(content)) return undefined;
    ignoreErrors(() => markUsed(path));
    return content;
  }

  /** Does nothing if the file cannot be written. It is not fsynced, because the checksum reveals a lost write. */
  write(name: string, content: Uint8Array): void {
    const { directory } = this;
    const draft = join(directory, `${name}.${process.pid}-${Math.random().toString(36).slice(2)}.draft`);
    const size = headerSize + content.length;
    ignoreErrors(() => {
      // Under sudo, the files would belong to root, and the user could neither read nor replace them.
      const isForeignHome = process.getuid?.() === 0 && statSync(dirname(directory)).uid !== 0;
      if (size > this.maxBytes || isForeignHome) return;
      ensureDirectory(directory);
      this.shrinkTo(this.maxBytes - size);
      try {
        writeFileSync(draft, Buffer.concat([Buffer.from(formatChecksum(content)), content]), { mode: 0o600 });
        markUsed(draft);
        renameSync(draft, join(directory, name));
      } finally {
        removeFile(draft);
      }
    });
  }

  /** Deletes the least recently used files, which include the drafts of dead processes. */
  private shrinkTo(maxBytes: number): void {
    const files = readdirSync(this.directory).flatMap((name) => {
      const path = join(this.directory, name);
      const status = statSync(path, { throwIfNoEntry: false });
      return status?.isFile() ? [{ path, size: status.size, usedAt: status.mtimeMs }] : [];
    });
    let total = 0;
    for (const { path, size } of files.sort((a, b) => b.usedAt - a.usedAt)) {
      total += size;
      if (total > maxBytes) removeFile(path);
    }
  }
}
