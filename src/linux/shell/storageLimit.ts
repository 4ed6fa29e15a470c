// Limits the file contents that a cluster stores, because every command loads them with the saved state.
import { formatMebibytes, maxStoredFileBytes } from '#lib/limits.ts';
import type { HostState } from '../host/index.ts';
import { byteLength, fromBytes, toBytes } from './bytes.ts';
import type { FillMode } from './fileSystem.ts';
import { FileError } from './machine.ts';

/** Of filler beyond this, only the size is stored. It exceeds any API request, so test data for size limits has contents. */
export const maxStoredFillerBytes = 4 * 1024 * 1024;

type StorageScope = 'cluster' | 'container';

const createLimitError = (scope: StorageScope): FileError =>
  new FileError('ENOSPC', `cka-lab stores at most ${formatMebibytes(maxStoredFileBytes)} of files per ${scope}`);

/** A stream ends at the limit even if only its size is stored, because filling a whole disk would take minutes. */
export function checkStreamLimit(scope: StorageScope, size: number): void {
  if (size > maxStoredFileBytes) throw createLimitError(scope);
}

/** Returns the contents of a file with this stored text. If it has a `size` beyond that text, the rest is zeros. */
export function readFilledText(text: string, size: number | undefined): string {
  if (size === undefined) return text;
  if (size > maxStoredFillerBytes)
    throw new FileError(
      'EFBIG',
      `cka-lab: only the size of filler over ${formatMebibytes(maxStoredFillerBytes)} is stored`,
    );
  return text + '\0'.repeat(Math.max(0, size - byteLength(text)));
}

/** Returns the text that a file keeps when `fill` sets its size. */
export function keepTextForFill(text: string, size: number, mode: FillMode | undefined): string {
  if (mode === undefined) return '';
  return mode === 'extend' || byteLength(text) <= size ? text : fromBytes(toBytes(text).subarray(0, size));
}

const blockSize = 4096;
const countBlocks = (text: string): number => Math.ceil(text.length / blockSize);

/** Container logs are not counted: they are rotated, and must not use up the space for the user's files. */
export function measureStoredFiles(hosts: readonly HostState[]): number {
  let total = 0;
  for (const { files } of hosts)
    for (const path in files) if (!path.startsWith('/var/log/pods/')) total += files[path]?.text.length ?? 0;
  return total;
}

/**
 * Throws ENOSPC if replacing `before` with `after` would exceed the limit. As on a disk, only a write that needs another
 * block can fail, so most appends do not call `measureUsed`.
 */
export function checkStorageLimit(scope: StorageScope, before: string, after: string, measureUsed: () => number): void {
  if (countBlocks(after) <= countBlocks(before)) return;
  if (measureUsed() - before.length + after.length > maxStoredFileBytes) throw createLimitError(scope);
}
