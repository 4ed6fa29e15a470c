// The disk-backed SessionStore: labs, saved progress, the saved cluster and working directories.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Cluster } from '#cluster/index.ts';
import { isGeneratedLabId, Session, type SessionStore } from '#practice/session/index.ts';
import { playedLabPrefix } from '#practice/session/labs/steps.ts';
import {
  createClusterState,
  createSandboxLike,
  type LabLease,
  openLab,
  suspendedClustersPath,
} from '../cluster/index.ts';
import { withLease } from '../cluster/lease.ts';
import { enterGuestCluster, leaveGuestCluster, replaceCluster } from '../cluster/switch.ts';
import { loadDeployedCluster } from '../content/deployedClusters.ts';
import {
  readDrills,
  readExams,
  readIncidentCatalog,
  readLab,
  readPages,
  readSkills,
  readTutorials,
} from '../content/labs.ts';
import { readOfferedLabs } from '../content/offeredLabs.ts';
import { describeProfileCluster, ensurePrebuiltCluster } from '../content/prebuiltClusters.ts';
import { getChosenRelease } from '../content/release.ts';
import { loadTranslations } from '../content/translations.ts';
import { createMissingVimFinder } from '../editor/missingVim.ts';
import { syncEditors } from '../editor/recovery.ts';
import { findSessions } from '../editor/session.ts';
import { openUserLab } from '../run/kubectl.ts';
import { DiskAttemptStore } from '../store/attempts/store.ts';
import { forgetLastFailure } from '../store/lastFailure.ts';
import { packCluster } from '../store/pack.ts';
import { ExamFile, LabsFile, ProgressFile } from '../store/progress.ts';
import { hasSandboxBackup } from '../store/sandboxBackup.ts';
import { readSavedClock } from '../store/savedClock.ts';
import { decodeSavedCluster } from '../store/savedCluster.ts';
import { SaveFile } from '../store/saveFile.ts';
import { findTransaction } from '../store/transaction.ts';
import { ensureDirectory } from '../system/disk.ts';
import { labHome } from '../system/home.ts';
import { localDayOf } from '../system/localTime.ts';
import { removeTree } from '../system/remove.ts';
import { warn } from '../system/report.ts';
import { createStartCache } from './startCache.ts';
import { readWorkFile, replaceWorkDirectory } from './workDirectory.ts';
import { transactWithWorkspace } from './workspace.ts';

/**
 * Restores the sandbox if the record of the open lab or exam is lost, since the user would otherwise have no way to
 * leave its cluster.
 */
export function closeOrphanedCluster(home: string = labHome(), lease: () => LabLease = openUserLab): void {
  const isOrphaned = (): boolean => {
    if (!hasSandboxBackup(home)) return false;
    const { opened, tutorialCluster } = new ProgressFile(home).read();
    return !opened && tutorialCluster === undefined && !new ExamFile(home).read();
  };
  if (!isOrphaned()) return;
  const held = lease();
  const isClosed = held.transact(() => {
    // Another process may have opened a lab before this one got the lock.
    if (!isOrphaned()) return false;
    leaveGuestCluster(held, createSandboxLike);
    return true;
  });
  if (isClosed)
    warn('the record of the open lab or exam is missing, so it was closed and your sandbox cluster was restored');
}

/** Stores suspended clusters by name, one directory each. */
function createSuspendedClusterStore(
  lease: LabLease,
  directory: string,
): Pick<SessionStore, 'suspend' | 'loadSuspended' | 'deleteSuspended'> {
  const file = (name: string): SaveFile => new SaveFile(join(directory, name), 'cluster');
  return {
    suspend: (name, state) =>
      lease.transact((transaction) => transaction.writeSaveFile(file(name), packCluster(state))),
    loadSuspended: (name) => {
      const saved = lease.transact((transaction) => transaction.readSaveFile(file(name)));
      return saved && decodeSavedCluster(saved, lease.directory);
    },
    deleteSuspended: (name) => lease.transact((transaction) => transaction.remove(join(directory, name))),
  };
}

function withSyncedCluster<Result>(lease: LabLease, action: (cluster: Cluster) => Result): Result {
  const run = (isUnchanged: boolean): Result => {
    // Syncing saves the cluster at once, so it must precede the changes of a transaction.
    if (isUnchanged && findSessions(lease.directory).size > 0) syncEditors(lease);
    return action(lease.cluster);
  };
  return findTransaction(lease.directory) ? run(lease.includeCluster()) : withLease(lease, () => run(true));
}

/** A separate cluster for drills, in a private temporary directory that is removed on exit. */
export const openDrillLab = (): LabLease => openLab(mkdtempSync(join(tmpdir(), 'cka-lab-drill-')), 'plain');

/** Creates the drill cluster slot. Its lease is opened when the first drill starts. */
function createDrillSlot(open: () => LabLease): SessionStore['drillSlot'] {
  let lease: LabLease | undefined;
  const held = (): LabLease => {
    lease ??= open();
    ensureDirectory(lease.directory);
    return lease;
  };
  return {
    enter: (state) => replaceCluster(held(), { state }),
    withCluster: (action) => withLease(held(), () => action(held().cluster)),
    leave: () => removeTree(held().directory),
  };
}

/** `drills` lets the app share the drill lease with its terminal. */
export function createDiskSessionStore(
  home: string = labHome(),
  lease: LabLease = openUserLab(),
  drills: () => LabLease = openDrillLab,
): SessionStore {
  const progress = new ProgressFile(home);
  const exam = new ExamFile(home);
  const kept = new LabsFile(home);
  const suspendedDirectory = suspendedClustersPath(home);
  const directoryOf = (directory: string): string => join(resolve(home), 'work', directory);
  const open = { readProgress: () => progress.read(), readExam: () => exam.read() };
  return {
    ...open,
    labs: () => readOfferedLabs(home),
    findLab: readLab,
    labInUse: (id) =>
      kept.find(id) ?? (isGeneratedLabId(id) || id.startsWith(playedLabPrefix) ? undefined : readLab(id)),
    saveLabs: (labs) => kept.change(() => Object.fromEntries(labs.map((lab) => [lab.id, lab]))),
    exams: () => readExams(),
    drills: () => readDrills(),
    incidents: () => readIncidentCatalog(),
    chosenRelease: getChosenRelease,
    findMissingVim: createMissingVimFinder(),
    tutorials: readTutorials,
    pages: () => readPages(),
    skills: () => readSkills(),
    translations: () => loadTranslations('en'),
    changeProgress: (change) => progress.change(change),
    changeExam: (change) => exam.change(change),
    ...createSuspendedClusterStore(lease, suspendedDirectory),
    attempts: new DiskAttemptStore(home),
    forgetFailure: () => forgetLastFailure(lease),
    drillSlot: createDrillSlot(drills),
    createCluster: (profile, release) => createClusterState(profile, Date.now(), release),
    prepareSandbox: () => ensurePrebuiltCluster(describeProfileCluster('standard', getChosenRelease())),
    loadDeployedCluster,
    // When running from source, nothing identifies the program.
    starts: typeof __BUILD_ID__ === 'undefined' ? undefined : createStartCache(home, __BUILD_ID__),
    transact: (action) => transactWithWorkspace(lease, open, action),
    enter: (state, end, id) =>
      enterGuestCluster(lease, state, end && { wall: end.at, folder: join(suspendedDirectory, end.name) }, id),
    leave: () => leaveGuestCluster(lease, createSandboxLike),
    withCluster: (action, options) =>
      withSyncedCluster(lease, (cluster) => {
        const result = action(cluster);
        if (options?.skipsTime) lease.skip(0);
        return result;
      }),
    directoryOf,
    writeWorkDirectory: (place, files) =>
      lease.transact((transaction) => replaceWorkDirectory(transaction, directoryOf(place), files)),
    readFile: (place, path, until) => readWorkFile(directoryOf(place), path, until),
    now: () => Date.now(),
    readClock: () => readSavedClock(home),
    day: localDayOf,
  };
}

/** Opens the user's session on this computer. */
export function openSession(): Session {
  closeOrphanedCluster();
  return new Session(createDiskSessionStore());
}
