// Syncs the mirrors of editors that run in other windows, and recovers those that a killed process left behind.

import { allMachines } from '#cluster/state.ts';
import { errorMessage } from '#lib/errors.ts';
import { HostFiles } from '#linux/shell/index.ts';
import { getUserAccount } from '#node/commands/index.ts';
import { watchHostFiles } from '#practice/terminal/hostFileWatcher.ts';
import type { LabLease } from '../cluster/index.ts';
import { recordEditorSave } from '../store/attempts/stepRecorder.ts';
import { ownerIsAlive } from '../store/lockOwner.ts';
import { type EditorStatus, FileMirror } from './mirror.ts';
import { type EditingSession, findSessions, preserveUnsavedFiles } from './session.ts';

export type HeldLease = Pick<LabLease, 'cluster' | 'clusterId' | 'directory' | 'saveChanges'>;

const isAbandoned = ({ owner }: EditingSession): boolean => !owner || !ownerIsAlive(owner, 0);

/** Copies a mirror's changes to its host and saves the cluster. Does nothing if the cluster has been replaced. */
export function syncMirror(
  lease: HeldLease,
  mirror: FileMirror,
  session: EditingSession,
  status: EditorStatus,
): string[] {
  const { cluster } = lease;
  const host = allMachines(cluster.state).find(({ name }) => name === session.host);
  if (!host || session.clusterId !== lease.clusterId) return [];
  const files = new HostFiles(host, getUserAccount(session.user, host), () => cluster.now, {
    hosts: () => allMachines(cluster.state),
  });
  const notifyKubelets = watchHostFiles(() => cluster);
  const save = (): void => {
    notifyKubelets();
    lease.saveChanges();
  };
  return mirror.sync(files, status, save, (paths, write) => recordEditorSave(lease, host.name, paths, write));
}

/** Calls `visit` for each mirror of the lab home. A mirror that is damaged or disappears must not stop the caller. */
function visitMirrors(lab: string, visit: (mirror: FileMirror, session: EditingSession) => string[]): string[] {
  return [...findSessions(lab)].flatMap(([directory, session]) => {
    try {
      return visit(FileMirror.open(directory), session);
    } catch (error) {
      return isAbandoned(session)
        ? [`Could not recover the files of an earlier editor from ${directory}: ${errorMessage(error)}`]
        : [];
    }
  });
}

/** Call before grading, so that everything an editor has written is on its host. */
export function syncEditors(lease: HeldLease): void {
  visitMirrors(lease.directory, (mirror, session) =>
    syncMirror(lease, mirror, session, isAbandoned(session) ? 'abandoned' : 'open'),
  );
}

/** Saves what earlier editors wrote but could not sync, and returns messages about it for the user. */
export function recoverMirrors(lease: HeldLease): string[] {
  return visitMirrors(lease.directory, (mirror, session) => {
    if (!isAbandoned(session)) return [];
    const written = mirror.unsyncedFiles();
    const problems = syncMirror(lease, mirror, session, 'abandoned');
    const left = mirror.unsyncedFiles();
    const recovered = written.filter(
      (path) => !left.includes(path) && !problems.some((problem) => problem.startsWith(`${path}: `)),
    );
    const details = [...recovered.map((path) => `Recovered ${path}.`), ...problems, ...preserveUnsavedFiles(mirror)];
    return details.length === 0 ? [] : [`An earlier editing session on ${session.host} did not finish.`, ...details];
  });
}
