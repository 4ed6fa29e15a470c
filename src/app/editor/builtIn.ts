// Edits files in the app's own editor, for computers on which no real editor works.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { errorMessage } from '#lib/errors.ts';
import { FileError, resolveShellPath, type ShellEditorResult, type ShellEditorWait } from '#linux/shell/index.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';
import { recordEditorSave } from '../store/attempts/stepRecorder.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';

/** Saves a copy in a temporary directory and returns a message with its location. */
function saveRecoveryCopy(path: string, text: string): string {
  const copy = join(mkdtempSync(join(tmpdir(), 'cka-lab-unsaved-')), posix.basename(path).replace(/[^\w.-]/g, '_'));
  writeFileSync(copy, text);
  return `Your copy of ${path} is in ${copy} on your computer.`;
}

/** Returns the messages for a write that failed. The lease is not held. */
function saveFile(
  { machine }: ShellEditorWait,
  lease: SharedLease,
  clusterId: string,
  path: string,
  text: string,
): string[] {
  try {
    lease.resume();
    if (lease.clusterId !== clusterId) throw new Error('the cluster was replaced in another window');
    recordEditorSave(lease, machine.hostname, [path], () => machine.files.write(path, text));
    lease.suspend();
    return [];
  } catch (error) {
    lease.abandon();
    return [`${path}: ${errorMessage(error)}`, saveRecoveryCopy(path, text)];
  }
}

/** Opens the files one at a time. `requested` is the editor that is not installed, if any. The caller holds the lease. */
export async function editInApp(
  wait: ShellEditorWait,
  requested: string | undefined,
  names: readonly string[],
  lease: SharedLease,
  window: TerminalWindow,
): Promise<ShellEditorResult> {
  if (names.length === 0) return { status: 1, complaints: ['the built-in editor needs a file name'] };
  const { cwd, machine } = wait;
  const { clusterId } = lease;
  const messages: string[] = [];
  for (const name of names) {
    const path = resolveShellPath(cwd, name);
    let before: string;
    try {
      before = machine.files.stat(path) ? machine.files.read(path) : '';
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      messages.push(`${name}: ${error.message}`);
      continue;
    }
    lease.suspend();
    const text = await window.edit(posix.basename(path), before, requested);
    if (text !== undefined) messages.push(...saveFile(wait, lease, clusterId, path, text));
    try {
      lease.resume();
    } catch (error) {
      throw new Error([...messages, errorMessage(error)].join('\n'), { cause: error });
    }
  }
  return { status: Math.sign(messages.length), complaints: messages };
}
