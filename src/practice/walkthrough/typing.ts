// Types the actions of a walkthrough into a terminal, as a user who follows it exactly.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { EffectLog } from '#lib/effects.ts';
import { toPlainOutput } from '#lib/formats/terminalOutput.ts';
import { candidateHome } from '../runner/userFiles.ts';
import type { TerminalState, UserTerminal } from '../terminal/index.ts';
import { EndlessWait } from '../terminal/scripts/driver.ts';
import type { WaitAnswers } from '../terminal/scripts/unattended.ts';
import { createFileEditor } from '../terminal/scripts/unattended.ts';
import { createTerminal, runInSimulatedTime } from '../terminal/scripts/userScript.ts';
import { applyEditStrictly, EditMismatch } from './editDiff.ts';
import { commandLimits } from './shell.ts';
import { formatCopiedValue, type WalkthroughAction } from './types.ts';

/** The terminal in which the user starts the task. In an exam, it is on the task's host. */
export const startingTerminalOf = (state: ClusterState): TerminalState | undefined =>
  state.login ? undefined : { shells: [{ host: workHostOf(state).name, user: 'candidate', cwd: candidateHome }] };

export const promptOf = ({ machine }: UserTerminal): string => machine.hostname + (machine.user === 'root' ? '#' : '$');

/** The value that a user copies from an output. */
export const lastLineOf = (output: string): string =>
  (output.trim().split('\n').at(-1) ?? '').trim().replace(/\s+/g, ' ');

/** An editor that makes a change once. If kubectl opens it again after an error, it saves the text unchanged. */
function createEditor(change: (text: string) => string): WaitAnswers {
  let isDone = false;
  return {
    edit({ text, prefix, extension }) {
      const edited = isDone ? text : change(text);
      isDone = true;
      return { text: edited, path: `/tmp/${prefix}1${extension}` };
    },
    editFile: createFileEditor(change),
  };
}

/** `change` is what the user does if the command opens an editor. */
export function typeLine(
  cluster: Cluster,
  terminal: UserTerminal,
  line: string,
  change?: (text: string) => string,
  log?: EffectLog,
): { status: number; output: string } {
  let output = '';
  const program = terminal.run(line, (more) => {
    output += more;
  });
  const observed = log ? terminal.observer.log(log, program) : program;
  const status = runInSimulatedTime(observed, cluster, change ? createEditor(change) : {}, commandLimits);
  return { status, output: toPlainOutput(output) };
}

/** `pauseMs` passes before each command. Returns why the user could not follow the actions, if that happened. */
export function typeActions(cluster: Cluster, actions: readonly WalkthroughAction[], pauseMs = 0): string[] {
  const terminal = createTerminal(cluster, startingTerminalOf(cluster.state));
  const copies = new Map<string, string>();
  for (const action of actions) {
    if (action.kind === 'wait' || pauseMs > 0)
      cluster.advance(cluster.now + (action.kind === 'wait' ? action.seconds * 1000 : pauseMs));
    if (action.kind === 'wait') continue;
    const { prompt, command, edit, copied } = action;
    if (prompt !== promptOf(terminal)) return [`the prompt of "${command}" is ${promptOf(terminal)}, not ${prompt}`];
    const line = [...copies].reduce(
      (text, [name, value]) => text.replaceAll(formatCopiedValue(name), () => value),
      command,
    );
    try {
      const { status, output } = typeLine(cluster, terminal, line, edit && ((text) => applyEditStrictly(text, edit)));
      if (edit && status !== 0) return [`"${command}" failed: ${output.trim()}`];
      if (copied) copies.set(copied, lastLineOf(output));
    } catch (error) {
      if (error instanceof EditMismatch || error instanceof EndlessWait) return [`"${command}": ${error.message}`];
      throw error;
    }
  }
  return [];
}
