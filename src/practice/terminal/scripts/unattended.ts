// Answers the requests of a program that no user attends. None of them reaches the real computer.

import type { EditorResult, EditorWait, ListenResult, ListenWait } from '#lib/sim/index.ts';
import {
  CallbackSink,
  type DriverWait,
  FileError,
  resolveShellPath,
  type Shell,
  type ShellEditorResult,
  type ShellEditorWait,
  type ShellIo,
  TextSource,
  tryReadFile,
} from '#linux/shell/index.ts';

const needsTerminal = 'an editor can be opened only from an interactive terminal';

/** The port that a program gets if it requests any free one. */
const ephemeralPort = 40_000;

/** Opens a port that only clients on the simulated host can connect to. */
export const listenInSimulation = ({ port }: ListenWait): ListenResult => ({ port: port || ephemeralPort });

/** Replaces the default answers to some waits. */
export interface WaitAnswers {
  edit?(wait: EditorWait): EditorResult;
  editFile?(wait: ShellEditorWait): ShellEditorResult;
  /** Returns all of standard input. */
  input?(): string;
  /** Returns the next line of standard input. */
  line?(): string | undefined;
  listen?(wait: ListenWait): ListenResult;
}

export function answerUnattended(wait: DriverWait, answers: WaitAnswers = {}): unknown {
  switch (wait.for) {
    case 'editor':
      return (
        answers.edit?.(wait) ?? { text: wait.text, path: `/tmp/${wait.prefix}${wait.extension}`, error: needsTerminal }
      );
    case 'editing':
      return answers.editFile?.(wait) ?? { status: 1, complaints: [needsTerminal] };
    case 'listen':
      return (answers.listen ?? listenInSimulation)(wait);
    case 'program':
      return { status: 126, error: 'operation not permitted' };
    case 'input':
      return answers.input?.() ?? '';
    case 'line':
      return answers.line?.();
    default:
      return undefined;
  }
}

export const createScriptIo = (write: (stream: 'stdout' | 'stderr', text: string) => void): ShellIo => ({
  input: new TextSource(),
  out: new CallbackSink((text) => write('stdout', text)),
  err: new CallbackSink((text) => write('stderr', text)),
  more: new Map(),
});

const maxInstantWaits = 100;
const maxInstantCommands = 5_000;

/**
 * Runs commands without output and without letting time pass, as a new shell runs its startup files. They are stopped
 * if they keep waiting or looping.
 */
export function runInstantly(shell: Shell, text: string): void {
  const { tasks } = shell;
  const { observer } = tasks;
  let commands = 0;
  tasks.observer = {
    onCommand: () => (++commands > maxInstantCommands ? { for: 'change' } : undefined),
    onFailure: () => {},
  };
  try {
    const silent = createScriptIo(() => {});
    const program = shell.run(text, silent);
    let step = program.next();
    for (let waits = 0; !step.done && waits < maxInstantWaits; waits++)
      step = program.next(answerUnattended(step.value));
    program.return(0);
  } finally {
    tasks.observer = observer;
  }
}

/** An editor in which the user changes the file, saves and quits. Without `change`, the user only quits. */
export const createFileEditor =
  (change: ((text: string) => string) | undefined): NonNullable<WaitAnswers['editFile']> =>
  ({ args, cwd, machine: { files } }) => {
    const path = resolveShellPath(cwd, args.at(-1) ?? '');
    try {
      if (change) files.write(path, change(tryReadFile(files, path) ?? ''));
      return { status: 0, complaints: [] };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return { status: 1, complaints: [`${path}: ${error.message}`] };
    }
  };
