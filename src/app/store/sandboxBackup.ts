// Backs up the user's sandbox cluster while a lab or an exam task replaces it.
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterState } from '#cluster/index.ts';
import { ensureDirectory, withDiskErrors } from '../system/disk.ts';
import { DatabaseFile } from './databaseFile.ts';
import { packCluster } from './pack.ts';
import { warn } from '../system/report.ts';
import { decodeSavedCluster } from './savedCluster.ts';
import { CorruptSaveError, type SaveFileContent, SaveFile } from './saveFile.ts';

interface SandboxBackup {
  state: ClusterState;
  kubeconfig: string;
}

const backupDirectory = (home: string): string => join(home, 'aside');
/**
 * A marker file that exists during a cluster switch. If a process holding the lock finds it, the switch was
 * interrupted.
 */
const switchMarkerPath = (home: string): string => join(backupDirectory(home), 'entering');

export const hasSandboxBackup = (home: string): boolean => existsSync(join(backupDirectory(home), 'cluster.json'));
/**
 * Whether a cluster switch was interrupted. A switch to an exam task is complete once the exam file records it, even if
 * the process died before removing the marker.
 */
export function isSwitchInterrupted(home: string): boolean {
  if (!existsSync(switchMarkerPath(home))) return false;
  const exam = new DatabaseFile(home, 'exam').read();
  return exam?.current === undefined || exam.entering !== undefined;
}

// A corrupted file is moved to the lab home, because the backup directory is deleted when the sandbox is restored.
const backupFile = (home: string): SaveFile => new SaveFile(backupDirectory(home), 'cluster', home);

export function backUpSandbox(home: string, { state, kubeconfig }: SandboxBackup): void {
  ensureDirectory(backupDirectory(home));
  backupFile(home).write([JSON.stringify(kubeconfig), ...packCluster(state)]);
}

/** Marks the start of a switch. Until `markSwitchFinished` is called, recovery restores the sandbox cluster. */
export const markSwitchStarted = (home: string): void =>
  withDiskErrors(switchMarkerPath(home), () => writeFileSync(switchMarkerPath(home), ''));
export const markSwitchFinished = (home: string): void => rmSync(switchMarkerPath(home), { force: true });

export const deleteSandboxBackup = (home: string): void =>
  rmSync(backupDirectory(home), { recursive: true, force: true });

/** Restores the sandbox cluster after a process died during a switch. The caller holds the cluster's lock. */
export function rollBackSwitch(
  home: string,
  put: (own: SandboxBackup) => void,
  createSandbox: () => SandboxBackup,
): void {
  put(loadSandboxBackup(home) ?? createSandbox());
  // Neither the lab that was being opened nor the previous lab is open now.
  new DatabaseFile(home, 'progress').change((progress) => {
    if (progress) delete progress.opened;
    return progress;
  });
  markSwitchFinished(home);
  deleteSandboxBackup(home);
}

/** Reads the backup. If it is missing or corrupted, warns the user and returns undefined. */
export function loadSandboxBackup(home: string): SandboxBackup | undefined {
  const saved = readBackupFile(home);
  if (!saved) return undefined;
  const [kubeconfig, ...packed] = saved.lines;
  return { state: decodeSavedCluster({ lines: packed, by: saved.by }), kubeconfig: JSON.parse(kubeconfig as string) };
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
