// The label and the directory of the open lab or exam task, in a file that the user's own shell reads at each prompt.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { playedLabPrefix } from '#practice/labs/playedLab.ts';
import { taskStorageKey } from '#practice/session/exams/tasks.ts';
import type { SessionStore } from '#practice/session/index.ts';
import type { LabLease } from '../cluster/index.ts';
import { findTransaction } from '../store/transaction.ts';

type WorkspaceSource = Pick<SessionStore, 'readExam' | 'readProgress'>;

interface Workspace {
  label: string;
  /** The name of the working directory, for `directoryOf`. Empty if no task is open. */
  place: string;
  /** Replaces `place` for a lab from a path. Only scripts work there, because a prompt can run programs such as Git. */
  untrustedPlace?: string;
}

export const workspacePath = (home: string): string => join(home, 'shell', 'workspace');

export function findWorkspace(store: WorkspaceSource): Workspace {
  const exam = store.readExam();
  const task = exam?.selected ?? exam?.current;
  if (exam)
    return task === undefined || exam.pausedAt !== undefined
      ? { label: 'exam', place: '' }
      : { label: `exam task ${task}`, place: taskStorageKey(task) };
  const id = store.readProgress().opened?.lab;
  // A prompt interprets some characters.
  const label = id?.replace(/[^\w./-]/g, '-') ?? 'cka-lab';
  return id?.startsWith(playedLabPrefix) ? { label, place: '', untrustedPlace: id } : { label, place: id ?? '' };
}

export const formatWorkspace = ({ label, place, untrustedPlace = '' }: Workspace): string =>
  `${label}\n${place}\n${untrustedPlace}\n`;

/** Runs a transaction that also updates the file, once the user has opened their own shell. */
export function transactWithWorkspace<Result>(lease: LabLease, store: WorkspaceSource, action: () => Result): Result {
  const path = workspacePath(lease.directory);
  const isNested = findTransaction(lease.directory) !== undefined;
  return lease.transact((transaction) => {
    const result = action();
    if (isNested || !existsSync(path)) return result;
    const text = formatWorkspace(findWorkspace(store));
    if (ignoreErrors(() => readFileSync(path, 'utf8')) !== text) transaction.writeFile(path, Buffer.from(text));
    return result;
  });
}
