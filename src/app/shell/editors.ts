// The editors of one terminal: decides whether a request from a simulated host may open one, and tracks those that are
// suspended.
import { join } from 'node:path';
import { fnv32 } from '#lib/sim/index.ts';
import type { ShellEditorResult, ShellEditorWait } from '#linux/shell/index.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';
import { editorFamily, parseEditorArguments } from '../editor/arguments.ts';
import { editInApp } from '../editor/builtIn.ts';
import { RunningEditor } from '../editor/index.ts';
import type { EditorRequest } from '../editor/launch.ts';
import { findRestrictedEditor, restrictedEditorNotice } from '../editor/restrictedEditor.ts';
import { chooseEditor, type ProcessEnvironment, programName } from '../editor/userEditor.ts';
import { describeVimLimitation, findVimSupport } from '../editor/vimSupport.ts';
import { withEditorDirectories } from '../editor/windowsEditors.ts';
import { CacheDirectory } from '../store/cacheDirectory.ts';
import type { CommandLineContext } from './waits.ts';

const refuse = (message: string, status = 1): ShellEditorResult => ({ status, complaints: [message] });

export class EditorManager {
  private foreground: RunningEditor | undefined;
  private readonly open = new Map<ShellEditorWait, RunningEditor>();

  constructor(
    private readonly lease: SharedLease,
    private readonly env: ProcessEnvironment,
  ) {}

  /** The caller holds the lease. `showOutput` prints what the command line has written so far. */
  async edit(wait: ShellEditorWait, line: CommandLineContext, showOutput: () => void): Promise<ShellEditorResult> {
    if (!line.isInteractive) return refuse('an editor can be opened only from an interactive terminal');
    const suspended = this.open.get(wait);
    if (suspended) return this.run(wait, suspended, line, showOutput);
    const env = withEditorDirectories(this.env);
    const choice = chooseEditor(wait.command, env);
    if (!choice) return refuse(`${wait.command}: command not found`, 127);
    const { requested } = choice;
    const { isUntrusted = false } = this.lease.cluster.state;
    const family = editorFamily(requested);
    const parsed = parseEditorArguments(family, [...choice.args, ...wait.args]);
    // `-u NONE` would skip our settings.
    const unsafe = parsed.unsafe ?? parsed.options.find((option) => isUntrusted && option === '-u');
    if (unsafe !== undefined)
      return refuse(`cka-lab does not support the option "${unsafe}", because the editor runs on your own computer`);

    const command = isUntrusted ? findRestrictedEditor(choice, env) : choice.command;
    const isReplaced = command !== choice.command;
    // `view` and `vimdiff` are only other names of vim.
    if (isReplaced && !(command && ['view', 'vimdiff'].includes(choice.command ?? '')))
      this.showOnce(restrictedEditorNotice, line);
    if (command === undefined)
      return editInApp(wait, isReplaced ? undefined : requested, parsed.files, this.lease, line.window);

    const limitation = describeVimLimitation(command, env);
    if (limitation !== undefined) this.showOnce(limitation, line);
    if (findVimSupport(command, env) === 'broken')
      return editInApp(wait, undefined, parsed.files, this.lease, line.window);

    // The same option can mean something else in a substitute of another family. Only a line number means the same
    // everywhere.
    const options =
      editorFamily(programName(command)) === family
        ? parsed.options
        : parsed.options.filter((option) => /^\+\d+$/.test(option));
    const request: EditorRequest = { command, requested, options, files: parsed.files, isUntrusted };
    return this.run(wait, new RunningEditor(request, wait, this.lease, env), line, showOutput);
  }

  /** Prints a notice, unless the user of this lab home has already seen it. */
  private showOnce(notice: string, { window }: CommandLineContext): void {
    const shown = new CacheDirectory(join(this.lease.directory, 'editor-notices'), 10_000);
    const name = String(fnv32(notice));
    if (shown.read(name)) return;

    shown.write(name, Buffer.from(notice));
    window.write(`cka-lab: ${notice}\n`);
  }

  private async run(
    wait: ShellEditorWait,
    editing: RunningEditor,
    line: CommandLineContext,
    showOutput: () => void,
  ): Promise<ShellEditorResult> {
    this.open.set(wait, editing);
    this.lease.suspend();
    showOutput();
    this.foreground = editing;

    const { status, complaints: warnings, isSuspended } = await editing.run(line.window);
    this.foreground = undefined;

    // Printed directly: if the cluster cannot be saved, the command line is aborted and its output is discarded.
    for (const warning of warnings) line.window.write(`${wait.command}: ${warning}\n`);
    if (isSuspended) {
      line.isSuspended = true;
      line.control.abort();
    } else this.open.delete(wait);

    this.lease.resume();
    return { status, complaints: [] };
  }

  /** Syncs and kills the editors. Returns the messages that have not been shown. */
  close(sparesForeground = false): string[] {
    const closed = [...this.open].filter(([, editing]) => !sparesForeground || editing !== this.foreground);
    for (const [wait] of closed) this.open.delete(wait);
    return closed.flatMap(([, editing]) => editing.close());
  }
}
