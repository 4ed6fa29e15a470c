// The working directory of a lab or an exam task on the user's computer.
import { accessSync, constants, lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { tryOr } from '#lib/errors.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import { SessionError } from '#practice/session/sessionStore.ts';
import { writeWholeFile } from '../store/atomicWrite.ts';
import { readWriteTime } from '../store/attempts/workFiles.ts';
import type { Transaction } from '../store/transaction.ts';
import { ensureDirectory, withDiskErrors } from '../system/disk.ts';

/** Resolves a lab's file name, rejecting paths outside its working directory. */
function resolveWithin(directory: string, name: string): string {
  const path = join(directory, name);
  if (!path.startsWith(directory + sep))
    throw new SessionError(
      `The lab refers to the file ${JSON.stringify(name)}, which is outside its working directory.`,
    );
  return path;
}

/** Throws if the permissions forbid emptying a directory. After the commit, it would be too late to refuse. */
function assertCanEmpty(directory: string): void {
  withDiskErrors(directory, () => {
    accessSync(directory, constants.W_OK | constants.X_OK);
    for (const entry of readdirSync(directory, { withFileTypes: true }))
      if (entry.isDirectory()) assertCanEmpty(join(directory, entry.name));
  });
}

/** Has the files that the user added to a working directory in earlier attempts. */
export const keptFilesDirectory = (directory: string): string => `${directory}.previous`;

export function replaceWorkDirectory(
  transaction: Transaction,
  directory: string,
  files: Readonly<Record<string, string>>,
): void {
  const fill = (staged: string): void => {
    if (lstatSync(directory, { throwIfNoEntry: false })?.isDirectory()) assertCanEmpty(directory);
    else accessSync(dirname(directory), constants.W_OK);
    for (const [name, text] of Object.entries(files)) {
      const path = join(staged, relative(directory, resolveWithin(directory, name)));
      ensureDirectory(dirname(path));
      writeWholeFile(path, [Buffer.from(text)], { mode: 0o666 });
    }
  };
  transaction.replaceDirectory(directory, fill, keptFilesDirectory(directory));
}

/** Returns undefined if the file does not exist or was modified after `until`. */
export function readWorkFile(directory: string, name: string, until = Number.POSITIVE_INFINITY): string | undefined {
  const path = resolveWithin(directory, name);
  const isTooNew = (): boolean => readWriteTime(directory, statSync(path)) > until;
  return tryOr(() => (isTooNew() ? undefined : decodeText(readFileSync(path))), undefined);
}
