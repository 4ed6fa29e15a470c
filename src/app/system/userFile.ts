// Reads a file that the user names, which can be of any size, or endless like a device.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { formatMebibytes, maxStoredFileBytes } from '#lib/limits.ts';
import { readAllStdin } from './stdio.ts';

export const fileLimitMessage = `exceeds the cka-lab limit of ${formatMebibytes(maxStoredFileBytes)} per file`;

export class FileTooLargeError extends Error {
  constructor(path: string) {
    super(`${path} ${fileLimitMessage}`);
  }
}

/** Reads to the end of a file or until it has more than `limit` bytes. A pipe or a device has no size to check first. */
export function readPastLimit(path: string, limit: number): Buffer {
  const file = openSync(path, 'r');
  try {
    const parts: Buffer[] = [];
    const partSize = Math.max(65_536, Math.min(limit, fstatSync(file).size) + 1);
    for (let total = 0; total <= limit;) {
      const part = Buffer.allocUnsafe(parts.length === 0 ? partSize : 65_536);
      const length = readSync(file, part);
      if (length === 0) break;
      parts.push(part.subarray(0, length));
      total += length;
    }
    return Buffer.concat(parts);
  } finally {
    closeSync(file);
  }
}

/** `name` is the path as the user typed it. */
export function readUserFile(path: string, name = path): Buffer {
  const bytes = readPastLimit(path, maxStoredFileBytes);
  if (bytes.length > maxStoredFileBytes) throw new FileTooLargeError(name);
  return bytes;
}

/** Reads standard input in place of a file. */
export function readUserInput(): Buffer {
  const bytes = readAllStdin(maxStoredFileBytes);
  if (bytes.length > maxStoredFileBytes) throw new FileTooLargeError('the input');
  return bytes;
}
