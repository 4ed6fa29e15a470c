// Changes several files of the lab home as one. New contents are staged in a separate directory, and nothing else
// changes until the commit record (commitRecord.ts) is written.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { ensureDirectory, withDiskErrors } from '../system/disk.ts';
import { removeTree } from '../system/remove.ts';
import { fsyncDirectory, writeWholeFile } from './atomicWrite.ts';
import {
  commitOperations,
  completeTransaction,
  hasCommitRecord,
  type StagedOperation,
  stagedPath,
  stagingDirectory,
} from './commitRecord.ts';
import { currentOrigin } from './format.ts';
import { FileLock } from './lock.ts';
import { encodeSaveFile, type JsonLines, type SaveFile, type SaveFileContent } from './saveFile.ts';

const isWithin = (directory: string, path: string): boolean => path === directory || path.startsWith(directory + sep);

export class Transaction {
  private readonly operations: StagedOperation[] = [];
  /** Save files are staged last, because one action often changes a file several times. */
  private readonly saves = new Map<string, { file: SaveFile; lines: JsonLines; hasBackup: boolean }>();
  private readonly locks = new Map<string, FileLock>();

  constructor(private readonly home: string) {}

  /** Takes the lock of a directory until the transaction ends. */
  lock(directory: string): void {
    if (this.holdsLock(directory)) return;
    const lock = new FileLock(directory);
    lock.acquire();
    this.locks.set(resolve(directory), lock);
  }

  holdsLock(directory: string): boolean {
    return this.locks.has(resolve(directory));
  }

  /** Returns the path at which a file or directory has its new content: the staged one, if there is one. */
  locate(path: string): string {
    const name = relative(this.home, path);
    const index = this.operations.findLastIndex((one) => one.type !== 'remove' && isWithin(one.path, name));
    const operation = this.operations[index];
    return operation ? join(stagedPath(this.home, index), relative(operation.path, name)) : path;
  }

  readSaveFile(file: SaveFile): SaveFileContent | undefined {
    const lines = this.saves.get(resolve(file.path))?.lines;
    return lines ? { lines, by: currentOrigin } : file.read();
  }

  /** The backup becomes a copy of the new content, because the old content does not match the other files. */
  writeSaveFile(file: SaveFile, lines: JsonLines, { hasBackup = true } = {}): void {
    this.saves.set(resolve(file.path), { file, lines, hasBackup });
  }

  /** An optional file is not fsynced. */
  writeFile(path: string, content: Uint8Array, { isOptional = false } = {}): void {
    const write = (at: string): void => writeWholeFile(at, [content], { isDurable: !isOptional });
    const located = this.locate(path);
    if (located === path) this.stage('file', path, isOptional, write);
    else withDiskErrors(path, () => write(located));
  }

  /**
   * Replaces the contents of a directory with what `fill` writes to the empty directory that it is given.
   * With `keptIn`, the old files that get no replacement are moved to that directory.
   */
  replaceDirectory(path: string, fill: (staged: string) => void, keptIn?: string): void {
    ensureDirectory(dirname(path));
    const write = (staged: string): void => {
      mkdirSync(staged);
      fill(staged);
      fsyncDirectory(staged);
    };
    this.stage('directory', path, true, write, keptIn && relative(this.home, keptIn));
  }

  /** Deletes a file or a directory. */
  remove(path: string): void {
    for (const saved of this.saves.keys()) if (isWithin(resolve(path), saved)) this.saves.delete(saved);
    if (existsSync(this.locate(path))) this.stage('remove', path, true, (staged) => writeFileSync(staged, ''));
  }

  private stage(
    type: StagedOperation['type'],
    path: string,
    isOptional: boolean,
    write: (at: string) => void,
    keptIn?: string,
  ): void {
    if (this.operations.length === 0) {
      // A process that died before its commit may have left staged files.
      const directory = stagingDirectory(this.home);
      withDiskErrors(directory, () => removeTree(directory));
      ensureDirectory(directory);
    }
    if (!isOptional) ensureDirectory(dirname(path));
    withDiskErrors(path, () => write(stagedPath(this.home, this.operations.length)));
    this.operations.push({ type, path: relative(this.home, path), isOptional, keptIn });
  }

  commit(): void {
    const at = Date.now();
    for (const { file, lines, hasBackup } of [...this.saves.values()]) {
      const parts = encodeSaveFile(lines, at);
      if (!hasBackup) this.remove(file.previous);
      for (const path of hasBackup ? [file.path, file.previous] : [file.path])
        this.stage('file', path, false, (staged) =>
          writeWholeFile(staged, parts, { modifiedAt: at, isDurable: path === file.path }),
        );
    }
    if (this.operations.length > 0) commitOperations(this.home, this.operations);
  }

  /** Releases the locks. Staged files that were not committed are deleted, because they would keep a full disk full. */
  close(): void {
    try {
      if (!hasCommitRecord(this.home)) removeTree(stagingDirectory(this.home));
    } catch {
      // The next transaction deletes them, or reports why it cannot.
    }
    for (const lock of this.locks.values()) lock.release();
  }
}

/** The transactions in progress, by lab home. Their actions are synchronous, so all code that runs is part of them. */
const transactions = new Map<string, Transaction>();

export const findTransaction = (home: string): Transaction | undefined =>
  transactions.size === 0 ? undefined : transactions.get(resolve(home));

/**
 * Commits what `action` stages, unless it throws. A nested call joins the transaction in progress. The caller holds the
 * cluster's lock, so a lab home has one transaction at a time.
 */
export function runTransaction<Result>(home: string, action: (transaction: Transaction) => Result): Result {
  const outer = findTransaction(home);
  if (outer) return action(outer);
  completeTransaction(home);
  const transaction = new Transaction(home);
  transactions.set(resolve(home), transaction);
  try {
    const result = action(transaction);
    transaction.commit();
    return result;
  } finally {
    transactions.delete(resolve(home));
    transaction.close();
  }
}
