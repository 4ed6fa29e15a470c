// The disk-backed SessionStore: labs, saved progress, the saved cluster and working directories.
import { lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { decodeText } from '#lib/formats/encoding.ts';
import { Cluster } from '#cluster/index.ts';
import { parseIncidentId, type SessionStore, Session, SessionError } from '#practice/session/labs/index.ts';
import { playedLabPrefix } from '#practice/session/labs/steps.ts';
import {
  deleteSandboxBackup,
  markSwitchFinished,
  markSwitchStarted,
  hasSandboxBackup,
  backUpSandbox,
  loadSandboxBackup,
} from '../store/sandboxBackup.ts';
import { DiskAttemptStore } from '../store/attempts/store.ts';
import { idleTimeout } from '../cluster/clock.ts';
import { ensureDirectory, withDiskErrors } from '../system/disk.ts';
import { syncEditors } from '../editor/recovery.ts';
import { findSessions } from '../editor/session.ts';
import { labHome } from '../system/home.ts';
import { openUserLab } from '../run/kubectl.ts';
import { loadDeployedCluster } from '../content/deployedClusters.ts';
import {
  adminKubeconfig,
  createClusterState,
  type LabLease,
  installKubeconfig,
  openLab,
  createSandbox,
} from '../cluster/index.ts';
import {
  readDrills,
  readExams,
  readIncidentCatalog,
  readLab,
  readPages,
  readSkills,
  readTutorials,
} from '../content/labs.ts';
import { type ClusterReplaceOptions, withLease } from '../cluster/lease.ts';
import { readOfferedLabs } from '../content/offeredLabs.ts';
import { packCluster } from '../store/pack.ts';
import { ExamFile, LabsFile, ProgressFile } from '../store/progress.ts';
import { warn } from '../system/report.ts';
import { readSavedClock } from '../store/savedClock.ts';
import { decodeSavedCluster } from '../store/savedCluster.ts';
import { SaveFile } from '../store/saveFile.ts';
import { selectedReleaseOf } from '#cluster/state.ts';
import { localDayOf } from '../system/localTime.ts';

type State = ReturnType<SessionStore['createCluster']>;

/** The kubeconfig is written before the state, because it is never read without the state. */
function replaceCluster(lease: LabLease, state: State, kubeconfig: string): void {
  lease.replaceCluster(() => {
    installKubeconfig(lease.directory, kubeconfig);
    return state;
  });
}

/** Switches clusters atomically: if the process is killed, either the sandbox or the complete new cluster is in use. */
function switchToCluster(
  lease: LabLease,
  home: string,
  given: State | (() => State),
  { end, note }: ClusterReplaceOptions,
): void {
  const attempts = new DiskAttemptStore(home);
  let failed = (): void => {};
  let leaveAttempt = (): void => {};
  const create = (): State => {
    const { isGuest } = lease;
    const { state: before } = lease.cluster;
    const kubeconfig = readText(join(lease.directory, 'kubeconfig')) ?? adminKubeconfig(before);
    if (!isGuest) {
      lease.saveChanges();
      backUpSandbox(home, { state: before, kubeconfig });
    }
    markSwitchStarted(home);
    failed = () => {
      installKubeconfig(lease.directory, kubeconfig);
      markSwitchFinished(home);
      if (!isGuest) deleteSandboxBackup(home);
    };
    leaveAttempt = attempts.prepareToLeave(before);
    // Do the slow work only after the sandbox is backed up.
    const state = typeof given === 'function' ? given() : given;
    installKubeconfig(lease.directory, adminKubeconfig(state));
    return state;
  };
  const done = (): void => {
    note?.();
    markSwitchFinished(home);
    leaveAttempt();
    const { attempt } = lease.cluster.state;
    if (attempt) attempts.append(attempt.id, { type: 'enter' });
  };
  lease.replaceBy(create, { guest: true, note: done, failed: () => failed(), ...(end ? { end } : {}) });
}

/** Advances the restored sandbox through the time that it would have stayed awake while unattended. */
function advanceWhileIdle(state: State): State {
  const cluster = new Cluster(state, false);
  cluster.advance(Math.min(Math.max(Date.now(), cluster.now), cluster.now + idleTimeout));
  return cluster.state;
}

/**
 * Restores the sandbox if `isOver` returns true, and returns that result. `isOver` is called under the lock, so no
 * other process can open a lab meanwhile.
 */
function restoreSandbox(lease: LabLease, home: string, isOver = (): boolean => true): boolean {
  let isLeft = false;
  let leaveAttempt = (): void => {};
  const create = (): State | undefined => {
    isLeft = isOver();
    if (!isLeft || !lease.isGuest) return undefined;
    leaveAttempt = new DiskAttemptStore(home).prepareToLeave(lease.cluster.state);
    const { state, kubeconfig } =
      loadSandboxBackup(home) ?? createSandbox(lease.cluster.state.profile, selectedReleaseOf(lease.cluster.state));
    installKubeconfig(lease.directory, kubeconfig);
    return advanceWhileIdle(state);
  };
  lease.replaceBy(create, { note: () => leaveAttempt() });
  if (isLeft) deleteSandboxBackup(home);
  return isLeft;
}

/**
 * Restores the sandbox if the record of the open lab or exam is lost, since the user would otherwise have no way to
 * leave its cluster.
 */
export function closeOrphanedCluster(home: string = labHome(), lease: () => LabLease = openUserLab): void {
  const isOrphaned = (): boolean =>
    hasSandboxBackup(home) && !new ProgressFile(home).read().opened && !new ExamFile(home).read();
  if (isOrphaned() && restoreSandbox(lease(), home, isOrphaned))
    warn('the record of the open lab or exam is missing, so it was closed and your sandbox cluster was restored');
}

/** Resolves a lab's file name, rejecting paths outside its working directory. */
function resolveWithin(directory: string, name: string): string {
  const path = join(directory, name);
  if (!path.startsWith(directory + sep))
    throw new SessionError(
      `The lab refers to the file ${JSON.stringify(name)}, which is outside its working directory.`,
    );
  return path;
}

function recreateDirectory(directory: string, files: Readonly<Record<string, string>>): void {
  const paths = Object.keys(files).map((name) => resolveWithin(directory, name));
  withDiskErrors(directory, () => {
    // The directory itself stays, because the user's shell may be in it.
    const isDirectory = lstatSync(directory, { throwIfNoEntry: false })?.isDirectory();
    for (const name of isDirectory ? readdirSync(directory) : [''])
      rmSync(join(directory, name), { recursive: true, force: true });
  });
  ensureDirectory(directory);
  for (const [i, text] of Object.values(files).entries()) {
    const path = paths[i] as string;
    ensureDirectory(dirname(path));
    withDiskErrors(path, () => writeFileSync(path, text));
  }
}

function readText(path: string, until = Number.POSITIVE_INFINITY): string | undefined {
  try {
    return statSync(path).mtimeMs > until ? undefined : decodeText(readFileSync(path));
  } catch {
    return undefined;
  }
}

/** Stores suspended clusters by name, one directory each. */
function createSuspendedClusterStore(
  directory: string,
): Pick<SessionStore, 'suspend' | 'loadSuspended' | 'clearSuspended'> {
  const file = (name: string): SaveFile => new SaveFile(join(directory, name), 'cluster');
  return {
    suspend: (name, state) => {
      ensureDirectory(join(directory, name));
      file(name).write(packCluster(state));
    },
    loadSuspended: (name) => {
      const saved = file(name).read();
      return saved && decodeSavedCluster(saved);
    },
    clearSuspended: () => rmSync(directory, { recursive: true, force: true }),
  };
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
    enter: (state) => replaceCluster(held(), state, adminKubeconfig(state)),
    withCluster: (action) => withLease(held(), () => action(held().cluster)),
    leave: () => rmSync(held().directory, { recursive: true, force: true }),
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
  const suspendedDirectory = join(home, 'shelf');
  const directoryOf = (directory: string): string => join(resolve(home), 'work', directory);
  return {
    labs: () => readOfferedLabs(home),
    findLab: readLab,
    labInUse: (id) =>
      (parseIncidentId(id) || id.startsWith(playedLabPrefix) ? undefined : readLab(id)) ?? kept.find(id),
    saveLabs: (labs) => kept.change(() => Object.fromEntries(labs.map((lab) => [lab.id, lab]))),
    exams: () => readExams(),
    drills: () => readDrills(),
    incidents: () => readIncidentCatalog(),
    tutorials: () => readTutorials(),
    pages: () => readPages(),
    skills: () => readSkills(),
    readProgress: () => progress.read(),
    changeProgress: (change) => progress.change(change),
    readExam: () => exam.read(),
    changeExam: (change) => exam.change(change),
    ...createSuspendedClusterStore(suspendedDirectory),
    attempts: new DiskAttemptStore(home),
    drillSlot: createDrillSlot(drills),
    createCluster: (profile, release) => createClusterState(profile, Date.now(), release),
    loadDeployedCluster,
    enter: (state, note, end) =>
      switchToCluster(lease, home, state, {
        ...(note ? { note } : {}),
        ...(end ? { end: { wall: end.at, folder: join(suspendedDirectory, end.name) } } : {}),
      }),
    leave: () => void restoreSandbox(lease, home),
    withCluster: (action) =>
      withLease(lease, () => {
        if (findSessions(lease.directory).size > 0) syncEditors(lease);
        return action(lease.cluster);
      }),
    directoryOf,
    writeWorkDirectory: (directory, files) => recreateDirectory(directoryOf(directory), files),
    readFile: (directory, path, until) => readText(resolveWithin(directoryOf(directory), path), until),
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
