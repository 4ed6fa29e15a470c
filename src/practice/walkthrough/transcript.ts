// The terminal of the user who follows the walkthrough. It runs what the user would type, and records it in steps.

import type { Cluster } from '#cluster/index.ts';
import { EffectLog } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { candidateHome } from '../runner/userFiles.ts';
import type { UserTerminal } from '../terminal/index.ts';
import { createTerminal } from '../terminal/scripts/userScript.ts';
import { diffEdit } from './editDiff.ts';
import { selectOutput } from './output.ts';
import { findBaseDependency } from './ownShell.ts';
import { isReadOnly } from './readOnly.ts';
import type { ScriptShell } from './shell.ts';
import { formatCopiedValue, type TypedLine, type WalkthroughStep } from './types.ts';
import { lastLineOf, promptOf, startingTerminalOf, typeLine } from './typing.ts';

export const formatPath = (path: string): string =>
  path.startsWith(`${candidateHome}/`) ? `~/${quoteWord(path.slice(candidateHome.length + 1))}` : quoteWord(path);

export class Transcript {
  readonly steps: WalkthroughStep[] = [];
  readonly problems: string[] = [];
  readonly mismatches: string[] = [];
  private readonly terminal: UserTerminal;
  /** The whole output of each line. */
  private readonly outputs = new Map<TypedLine, string>();
  /** What each file contained when its editor opened. */
  private readonly openedTexts = new Map<TypedLine, string>();
  /** The names of the values that the user copies from an output, by value. */
  private readonly copies = new Map<string, string>();

  constructor(private readonly cluster: Cluster) {
    this.terminal = createTerminal(cluster, startingTerminalOf(cluster.state));
  }

  private get actions(): WalkthroughStep['actions'] {
    return this.steps.at(-1)?.actions ?? [];
  }

  private get lastLine(): TypedLine | undefined {
    return this.actions.findLast((action) => action.kind === 'command');
  }

  private withPlaceholders(command: string): string {
    return [...this.copies].reduce((text, [value, name]) => text.replaceAll(value, formatCopiedValue(name)), command);
  }

  private record(command: string, change?: (text: string) => string, actions = this.actions): [TypedLine, number] {
    const prompt = promptOf(this.terminal);
    const line: TypedLine = { kind: 'command', prompt, command: this.withPlaceholders(command), output: [] };
    actions.push(line);

    const log = new EffectLog();
    const { status, output } = typeLine(this.cluster, this.terminal, command, change, log);
    const needsBase = findBaseDependency(log.summarize(status));
    if (needsBase) line.needsBase = needsBase;
    this.outputs.set(line, output);
    return [line, status];
  }

  /** Returns to the first shell. Between two steps, that belongs to the earlier one. */
  logOut(): void {
    const actions = this.steps.findLast((step) => step.actions.some(({ kind }) => kind === 'command'))?.actions;
    if (this.terminal.depth > 1) this.record('exit', undefined, actions);
  }

  /** Moves to the host and the directory of a shell of the script. */
  private follow(shell: ScriptShell): void {
    const { hostname, user } = shell.machine;
    const isThere = (): boolean => this.terminal.machine.hostname === hostname && this.terminal.machine.user === user;
    if (!isThere()) this.logOut();
    if (!isThere()) this.record(user === this.terminal.machine.user ? `ssh ${hostname}` : `ssh ${user}@${hostname}`);
    const { cwd } = shell;
    if (this.terminal.state.shells.at(-1)?.cwd !== cwd)
      this.record(cwd === candidateHome ? 'cd' : `cd ${formatPath(cwd)}`);
  }

  /** The output of a command that changes something is shown only if a pattern selects it. */
  type(shell: ScriptShell, command: string): void {
    this.follow(shell);
    const [line, status] = this.record(command);
    const output = this.outputs.get(line) ?? '';
    if (status !== 0 || isReadOnly(command)) line.output = selectOutput(output, []).lines;
  }

  /** Runs a command that opens an editor, such as `kubectl edit`. */
  edit(shell: ScriptShell, command: string, change: (text: string) => string): void {
    this.follow(shell);
    let edit: string[] = [];
    const [line, status] = this.record(command, (text) => {
      const edited = change(text);
      edit = diffEdit(text, edited);
      return edited;
    });
    line.edit = edit;
    if (status !== 0 || edit.length === 0)
      this.problems.push(`"${command}" changes nothing: ${this.outputs.get(line)?.trim()}`);
  }

  /** Shows a change that the script has already made to a file. Consecutive changes to one file become one edit. */
  showFileEdit(shell: ScriptShell, command: string, before: string, after: string): void {
    this.follow(shell);
    const last = this.actions.at(-1);
    const isSame = last?.kind === 'command' && last.command === command && this.openedTexts.has(last);
    const line: TypedLine = isSame ? last : { kind: 'command', prompt: promptOf(this.terminal), command, output: [] };
    if (!isSame) {
      this.actions.push(line);
      this.openedTexts.set(line, before);
    }
    line.edit = diffEdit(this.openedTexts.get(line) ?? before, after);
  }

  /** Shows a wait that has already passed. */
  showWait(seconds: number): void {
    const last = this.actions.at(-1);
    if (last?.kind === 'wait') last.seconds += seconds;
    else if (seconds > 0) this.actions.push({ kind: 'wait', seconds });
  }

  /** Shows the lines of the last command's output that match. Returns false if a pattern matches nothing. */
  select(patterns: readonly string[]): boolean {
    const line = this.lastLine;
    const output = (line && this.outputs.get(line)) ?? '';
    const { lines, unmatched } = selectOutput(output, patterns);
    if (line && (unmatched.length < patterns.length || line.output.length === 0)) line.output = lines;
    for (const pattern of unmatched)
      this.mismatches.push(
        `the pattern "${pattern}" does not match the output of "${line?.command}":\n${output.slice(0, 2000)}`,
      );
    return unmatched.length === 0;
  }

  /** Tells the user to copy the last line that the last command printed, and returns that line. */
  copyOutput(name: string): string {
    const line = this.lastLine;
    const value = lastLineOf((line && this.outputs.get(line)) ?? '');
    if (!line || value === '') return value;
    Object.assign(line, { output: [value], copied: name });
    this.copies.set(value, name);
    return value;
  }
}
