// Runs a real editor on the files of a simulated host. Each write is synced to the host when it happens.
import { existsSync } from 'node:fs';
import { join, resolve as resolveReal } from 'node:path';
import { errorMessage } from '#lib/errors.ts';
import { resolveShellPath, type ShellEditorResult, type ShellEditorWait } from '#linux/shell/index.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';
import { currentOwner } from '../store/lockOwner.ts';
import { toDiskError, withTempDirectoryErrors } from '../system/disk.ts';
import { removeFile } from '../system/remove.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import { FullScreenProgram } from './fullScreenProgram.ts';
import { type EditorRequest, prepareLaunch } from './launch.ts';
import { type EditorStatus, FileMirror } from './mirror.ts';
import { syncMirror } from './recovery.ts';
import { ReferenceFiles } from './reference.ts';
import { type EditingSession, findModifiedSwapFiles, preserveUnsavedFiles, writeSession } from './session.ts';
import type { ProcessEnvironment } from './userEditor.ts';

const pollInterval = 50;
/** vim reports each write with a marker file. For other editors, the mirror is scanned on every fifth poll. */
const pollsPerScan = 5;

export class RunningEditor {
  private readonly mirror: FileMirror;
  private readonly session: EditingSession;
  private readonly referenceFiles: ReferenceFiles;
  private readonly program: FullScreenProgram;
  /** Messages to print when the editor gives the terminal back. */
  private readonly messages = new Set<string>();
  /** Why the last sync failed. */
  private failure: string | undefined;
  private timer: NodeJS.Timeout | undefined;
  private polls = 0;
  private lastScan = '';
  private lastSynced = '';
  private generation = '';
  private isClosed = false;

  /** The caller holds the lease. No other method requires that. */
  constructor(
    request: EditorRequest,
    private readonly wait: ShellEditorWait,
    private readonly lease: SharedLease,
    env: ProcessEnvironment,
  ) {
    const { cwd, machine } = wait;
    const opened = request.files.map((word) => resolveShellPath(cwd, word));
    this.mirror = withTempDirectoryErrors(() => FileMirror.create(machine.files, cwd, opened));
    this.referenceFiles = new ReferenceFiles(this.mirror.directory);
    this.session = {
      lab: resolveReal(lease.directory),
      clusterId: lease.clusterId,
      host: machine.hostname,
      user: machine.user,
      env: wait.env,
      owner: currentOwner(),
    };

    writeSession(this.mirror.directory, this.session);
    // The editor gets another HOME, from which `cka-lab inside` would derive another directory for its caches.
    const editorEnv = { ...env, CKA_LAB_HOME: this.session.lab };
    this.program = new FullScreenProgram(
      prepareLaunch(request, this.mirror, wait, editorEnv, (text) => this.messages.add(text)),
    );
  }

  /** Starts or resumes the editor, and returns when it exits or is suspended. */
  async run({ handOver, reference }: TerminalWindow): Promise<ShellEditorResult & { isSuspended: boolean }> {
    if (this.program.hasStarted) this.sync('paused');
    this.referenceFiles.write(reference?.());
    this.lastSynced = this.mirror.fingerprint();
    this.generation = this.lease.generation;
    this.timer = setInterval(() => this.poll(), pollInterval);

    const outcome = await handOver(() => this.program.run().finally(() => clearInterval(this.timer)));
    this.updateReference();
    if (outcome === 'stopped') {
      this.sync('paused');
      return { status: 0, complaints: this.takeMessages(), isSuspended: true };
    }

    if ('error' in outcome) this.messages.add(`could not start the editor: ${outcome.error.message}`);
    const isSaved = this.finish('paused');
    return {
      status: 'error' in outcome || !isSaved ? 1 : outcome.status,
      complaints: this.takeMessages(),
      isSuspended: false,
    };
  }

  /** Kills the editor because its terminal is closing. Returns the messages that have not been shown. */
  close(): string[] {
    const isInForeground = this.program.isInForeground;
    this.program.kill();
    this.finish('open', isInForeground);
    return this.takeMessages();
  }

  private takeMessages(): string[] {
    const messages = [...this.messages];
    this.messages.clear();
    return messages;
  }

  private updateReference(): void {
    try {
      if (!this.isClosed) this.referenceFiles.update();
    } catch (error) {
      this.messages.add(errorMessage(toDiskError(error)));
    }
  }

  private poll(): void {
    this.updateReference();
    try {
      const marker = join(this.mirror.directory, 'written');
      const isReported = existsSync(marker);
      if (isReported) removeFile(marker);
      else if (++this.polls % pollsPerScan !== 0) return;
      const scan = this.mirror.fingerprint();
      // A file that has changed since the last scan may be only partly written.
      const isSettled = isReported || scan === this.lastScan;
      this.lastScan = scan;
      if (!isSettled || (!isReported && scan === this.lastSynced && this.generation === this.lease.generation)) return;
      this.lastSynced = scan;
      this.sync('open');
    } catch {
      // The editor renamed a directory during the scan. The next poll scans again.
    }
  }

  /** Copies changes in both directions. A failure is reported when the editor exits, unless a later sync succeeds. */
  private sync(status: EditorStatus, isFinal = false): void {
    const { lease, mirror, session } = this;
    if (this.isClosed) return;
    try {
      lease.resume();
      for (const message of syncMirror(lease, mirror, session, status)) this.messages.add(message);
      if (!isFinal && lease.clusterId === session.clusterId) mirror.refresh(this.wait.machine.files);
      lease.suspend();
      this.failure = undefined;
    } catch (error) {
      lease.abandon();
      this.failure = errorMessage(toDiskError(error));
    }
    this.generation = lease.generation;
  }

  /**
   * Syncs for the last time, and removes the mirror only if nothing in it would be lost. Returns whether every write
   * was saved.
   */
  private finish(status: EditorStatus, keepsSwapFiles = false): boolean {
    const { mirror, session } = this;
    if (this.isClosed) return true;

    clearInterval(this.timer);
    this.sync(status, true);
    this.isClosed = true;

    const unsynced = mirror.unsyncedFiles();
    if (unsynced.length === 0) {
      // The next terminal finds the mirror and tells the user how to recover the swap files.
      if (!keepsSwapFiles || findModifiedSwapFiles(mirror).length === 0) mirror.remove();
      return true;
    }

    if (this.failure === undefined) {
      if (this.lease.clusterId !== session.clusterId)
        this.messages.add('Your changes were not saved because the cluster was replaced in another window.');
      for (const message of preserveUnsavedFiles(mirror)) this.messages.add(message);
      return false;
    }

    this.messages.add(this.failure);
    for (const path of unsynced) this.messages.add(`Your copy of ${path} is in ${mirror.path(path)} on your computer.`);
    releaseSession(mirror.directory, session);
    return false;
  }
}

/**
 * Lets the next terminal retry the sync. If the disk is too full even for this, it does so after this process has
 * exited.
 */
function releaseSession(directory: string, session: EditingSession): void {
  try {
    writeSession(directory, { ...session, owner: undefined });
  } catch {
    // The previous session file is still in place.
  }
}
