// The commit record of a transaction, which lists the staged files and where they belong. Once the record exists, the
// transaction has happened, and any process that finds it applies the operations that are left. An operation is done
// when its staged entry is gone. Operations only rename and delete, so they write no data to a full disk.
import { cpSync, existsSync, lstatSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorCode, errorMessage, tryOr } from '#lib/errors.ts';
import { DiskError, ensureDirectory, isDiskFull } from '../system/disk.ts';
import { removeFile, removeTree } from '../system/remove.ts';
import { warn } from '../system/report.ts';
import { fsyncDirectory, replaceFile } from './atomicWrite.ts';
import { FileLock } from './lock.ts';
import { SaveFile } from './saveFile.ts';

export interface StagedOperation {
  /** `directory` replaces the contents of a directory. The staged entry of `remove` is an empty file. */
  type: 'file' | 'directory' | 'remove';
  /** Relative to the lab home, so that the home can be moved. */
  path: string;
  /** If another program prevents an optional operation, the user gets a warning and the lab home stays usable. */
  isOptional: boolean;
  /** For `directory`: the old files that have no replacement are moved there instead of being deleted. */
  keptIn?: string | undefined;
}

const transactionDirectory = (home: string): string => join(home, 'transaction');
const recordFile = (home: string): SaveFile => new SaveFile(transactionDirectory(home), 'commit');

export const stagingDirectory = (home: string): string => join(transactionDirectory(home), 'staged');

/** The staged entry of the operation at this index. */
export const stagedPath = (home: string, index: number): string => join(stagingDirectory(home), String(index));

/** Whether a transaction has been committed but not completely applied. */
export const hasCommitRecord = (home: string): boolean => existsSync(recordFile(home).path);

/** Commits and applies the operations. The caller holds the locks of all files that they change. */
export function commitOperations(home: string, operations: readonly StagedOperation[]): void {
  fsyncDirectory(stagingDirectory(home));
  withRecordLock(home, () => {
    recordFile(home).write([JSON.stringify(operations)]);
    applyOperations(home, operations);
  });
}

/**
 * Completes the transaction of a process that died after committing it. Call after taking a file's lock and before
 * reading the file.
 */
export function completeTransaction(home: string): void {
  if (!hasCommitRecord(home)) return;
  withRecordLock(home, () => {
    const [line] = recordFile(home).read()?.lines ?? [];
    if (line !== undefined) applyOperations(home, JSON.parse(line));
  });
}

/** No other lock is taken while this one is held, so a process may wait for it while holding any other. */
function withRecordLock(home: string, action: () => void): void {
  const lock = new FileLock(transactionDirectory(home));
  lock.acquire();
  try {
    action();
  } finally {
    lock.release();
  }
}

function applyOperations(home: string, operations: readonly StagedOperation[]): void {
  for (const [index, { type, path, isOptional, keptIn }] of operations.entries()) {
    const staged = stagedPath(home, index);
    const target = join(home, path);
    if (type === 'directory') replaceContents(staged, target, isOptional, keptIn && join(home, keptIn));
    else if (existsSync(staged))
      tryUpdate(target, isOptional, () => {
        if (type === 'file') return move(staged, target, isOptional);
        removeTree(target);
        removeFile(staged);
      });
  }
  const durable = operations.filter(({ type, isOptional }) => type !== 'file' || !isOptional);
  const changed = durable.map(({ type, path }) => join(home, type === 'directory' ? path : dirname(path)));
  for (const directory of new Set(changed)) fsyncDirectory(directory);
  removeFile(recordFile(home).path);
  fsyncDirectory(transactionDirectory(home));
}

function tryUpdate(path: string, isOptional: boolean, update: () => void): void {
  try {
    update();
  } catch (error) {
    const reason = isDiskFull(error) ? 'the disk is full' : (errorCode(error) ?? errorMessage(error));
    const message = `could not update ${path} (${reason})`;
    if (isOptional && !isDiskFull(error)) warn(message);
    else
      throw new DiskError(`${message}. The change is saved, and the next command will complete it`, { cause: error });
  }
}

/** An existing directory stays in place, at every level, because the user's shell may be in it. */
function replaceContents(staged: string, target: string, isOptional: boolean, keptIn: string | undefined): void {
  // The new name records that the old contents are gone, so that a second pass does not delete the new ones.
  const remaining = `${staged}.remaining`;
  tryUpdate(target, isOptional, () => {
    if (existsSync(staged) && isDirectory(target)) {
      removeOldEntries(staged, target, isOptional, keptIn);
      replaceFile(staged, remaining);
    } else if (existsSync(staged)) {
      removeFile(target);
      move(staged, target, isOptional);
    }
    if (!existsSync(remaining)) return;
    moveNewEntries(remaining, target, isOptional);
    removeTree(remaining);
  });
}

function isDirectory(path: string): boolean {
  return existsSync(path) && lstatSync(path).isDirectory();
}

const hasEntry = (path: string): boolean => tryOr(() => lstatSync(path), undefined) !== undefined;

/** Returns the first of `NAME`, `NAME.2`, ... that is unused, or that is a directory if one is wanted. */
function findFreePath(path: string, isForDirectory: boolean): string {
  let free = path;
  for (let n = 2; hasEntry(free) && !(isForDirectory && isDirectory(free)); n++) free = `${path}.${n}`;
  return free;
}

/**
 * Keeps only the directories that `staged` also has. The others are emptied first, since one may be in use. A file that
 * gets no replacement moves to `keptIn`, where it replaces nothing.
 */
function removeOldEntries(staged: string, target: string, isOptional: boolean, keptIn: string | undefined): void {
  for (const name of readdirSync(target)) {
    const replacement = join(staged, name);
    const path = join(target, name);
    const kept = keptIn && findFreePath(join(keptIn, name), isDirectory(path));
    tryUpdate(path, isOptional, () => {
      if (isDirectory(path)) {
        removeOldEntries(replacement, path, isOptional, kept);
        // What is left could not be moved.
        if (!isDirectory(replacement) && readdirSync(path).length === 0) removeTree(path);
      } else if (kept && (!hasEntry(replacement) || isDirectory(replacement))) move(path, kept, false);
      else removeTree(path);
    });
  }
}

function moveNewEntries(staged: string, target: string, isOptional: boolean): void {
  for (const name of readdirSync(staged)) {
    const from = join(staged, name);
    const to = join(target, name);
    tryUpdate(to, isOptional, () => {
      if (!isDirectory(from) || !isDirectory(to)) return move(from, to, isOptional);
      moveNewEntries(from, to, isOptional);
      fsyncDirectory(to);
    });
  }
}

function move(from: string, to: string, isOptional: boolean): void {
  if (!isOptional) ensureDirectory(dirname(to));
  try {
    replaceFile(from, to);
  } catch (error) {
    if (errorCode(error) !== 'EXDEV') throw error;
    // The target's directory is a link to another file system.
    const draft = `${to}.draft`;
    cpSync(from, draft, { recursive: true, preserveTimestamps: true });
    if (lstatSync(draft).isDirectory()) removeTree(to);
    replaceFile(draft, to);
    removeTree(from);
  }
}
