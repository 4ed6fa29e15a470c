// Backs up the user's sandbox cluster while a lab or an exam task replaces it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterState } from '#cluster/index.ts';
import { warn } from '../system/report.ts';
import { packCluster } from './pack.ts';
import { decodeSavedCluster } from './savedCluster.ts';
import { CorruptSaveError, SaveFile, type SaveFileContent } from './saveFile.ts';
import type { Transaction } from './transaction.ts';

export interface SandboxBackup {
  state: ClusterState;
  kubeconfig: string;
}

const backupDirectory = (home: string): string => join(home, 'aside');

export const hasSandboxBackup = (home: string): boolean => existsSync(join(backupDirectory(home), 'cluster.json'));

// A corrupted file is moved to the lab home, because the backup directory is deleted when the sandbox is restored.
const backupFile = (home: string): SaveFile => new SaveFile(backupDirectory(home), 'cluster', home);

export function backUpSandbox(transaction: Transaction, home: string, { state, kubeconfig }: SandboxBackup): void {
  transaction.writeSaveFile(backupFile(home), [JSON.stringify(kubeconfig), ...packCluster(state)], {
    hasBackup: false,
  });
}

export const deleteSandboxBackup = (transaction: Transaction, home: string): void =>
  transaction.remove(backupDirectory(home));

/** Reads the backup. If it is missing or corrupted, warns the user and returns undefined. */
export function loadSandboxBackup(home: string): SandboxBackup | undefined {
  const saved = readBackupFile(home);
  if (!saved) return undefined;
  const [kubeconfig, ...packed] = saved.lines;
  return {
    state: decodeSavedCluster({ lines: packed, by: saved.by }, home),
    kubeconfig: JSON.parse(kubeconfig as string),
  };
}

function readBackupFile(home: string): SaveFileContent | undefined {
  try {
    const saved = existsSync(backupDirectory(home)) ? backupFile(home).read() : undefined;
    if (!saved) warn(`your sandbox cluster is missing from ${backupDirectory(home)}, so a new one was created`);
    return saved;
  } catch (error) {
    if (!(error instanceof CorruptSaveError)) throw error;
    warn(
      `the saved copy of your sandbox cluster is corrupted (${error.reason}), so a new one was created. The corrupted file was moved to ${error.keptAs}`,
    );
    return undefined;
  }
}
