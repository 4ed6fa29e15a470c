// The shell's call stack (the script, sourced files and functions) and trap handling.
import { ArithmeticError } from './arithmetic.ts';
import { ExpansionError, KilledBySignal, ShellError, ShellExit, Signaled } from './flow.ts';
import { formatBashError } from './machine.ts';
import { describeSignalExit, signalNumber } from './signals.ts';
import { BrokenPipe, type OutputSink, sigpipe } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellCallFrame, ShellIo } from './types.ts';
import { AssignmentError } from './variables.ts';

export const lineAt = (text: string, place: number): number => text.slice(0, place).split('\n').length;

export const callLineOf = ({ from }: ShellCallFrame): number => (from ? lineAt(from.source, from.place) : 0);

/** Runs a trap's action and preserves `$?`. The action cannot trigger the same trap recursively. */
export function* runTrap(shell: Shell, name: string, io: ShellIo): ShellProgram<void> {
  const text = shell.traps.get(name);
  if (!text || shell.trapping === name) return;
  const { status, trapping } = shell;
  shell.trapping = name;
  try {
    yield* shell.within(text, io);
  } finally {
    shell.trapping = trapping;
  }
  shell.status = status;
}

/** Handles pending signals: runs their traps, or exits the shell if a signal has none. */
export function* handlePendingSignals(shell: Shell, io: ShellIo): ShellProgram<void> {
  const { status, isChildInterrupted } = shell;
  shell.isChildInterrupted = false;
  if (isChildInterrupted && status === 128 + signalNumber('INT')) throw new Signaled(status);
  for (const signal of shell.signals.splice(0)) {
    const text = shell.traps.get(signal);
    if (text === undefined) throw new ShellExit(128 + signalNumber(signal));
    if (text !== '') yield* shell.within(text, io);
  }
  shell.status = status;
}

export const hasSignals = ({ signals, isChildInterrupted }: Shell): boolean => signals.length > 0 || isChildInterrupted;

/** Called before each command: sets `$BASH_COMMAND` and runs the DEBUG trap. */
export function* beforeCommand(shell: Shell, io: ShellIo, text: () => string): ShellProgram<void> {
  if (shell.trapping !== undefined) return;
  shell.command = text;
  if (shell.traps.has('DEBUG')) yield* runTrap(shell, 'DEBUG', io);
}

/** The traps that functions and subshells do not inherit unless functrace or errtrace is set. */
export const uninheritedTraps = ({ options }: Shell): string[] => [
  ...(options.has('functrace') ? [] : ['DEBUG', 'RETURN']),
  ...(options.has('errtrace') ? [] : ['ERR']),
];

/**
 * Reports a program killed by a signal and returns its exit status. An interactive shell prints only the signal's
 * description.
 */
export function reportKilledProgram(shell: Shell, err: OutputSink, { signal }: KilledBySignal): number {
  const status = 128 + signalNumber(signal);
  const description = describeSignalExit(status) as string;
  err.push(
    shell.interactive
      ? `${description}\n`
      : shell.formatError(
          `${String(shell.pids.next++).padStart(5)} ${description.padEnd(24)}${shell.command?.() ?? ''}`,
        ),
  );
  return status;
}

/**
 * Converts the exception that aborted a script to an exit status, printing it if it is a shell error. Unrelated
 * exceptions are rethrown.
 */
export function handleScriptAbort(shell: Shell, err: OutputSink, error: unknown): number {
  if (error instanceof ShellExit) return error.status;
  if (error instanceof BrokenPipe) return sigpipe;
  if (error instanceof KilledBySignal) return reportKilledProgram(shell, err, error);
  // A RangeError means that deeply nested expansions overflowed the JavaScript stack.
  const fault = error instanceof RangeError ? new ShellError('maximum nesting level exceeded') : error;
  if (!(fault instanceof ShellError)) throw error;
  err.push(fault.formatted ?? shell.formatError(fault.message));
  return fault instanceof ExpansionError ? fault.status : 1;
}

/**
 * After an arithmetic error, a bad substitution or a failed assignment, bash abandons the current line and reads the
 * next one, while dash and ash exit. Reports the error and returns the exit status, or rethrows it.
 */
export function abandonLine(shell: Shell, err: OutputSink, error: unknown): number {
  if (error instanceof ShellError) error.formatted ??= shell.formatError(error.message);
  const isRecoverable =
    error instanceof ArithmeticError ||
    error instanceof AssignmentError ||
    (error instanceof ExpansionError && error.message.endsWith('bad substitution'));
  if (!isRecoverable || shell.errorFormatter !== formatBashError) throw error;
  return handleScriptAbort(shell, err, error);
}

/**
 * Evaluates the arithmetic of `((` or `[[`, where an error only fails the command. Returns undefined after an error.
 */
export function* reportArithmetic<Result>(
  shell: Shell,
  keyword: string,
  program: ShellProgram<Result>,
  err = shell.standard.err,
): ShellProgram<Result | undefined> {
  try {
    return yield* program;
  } catch (error) {
    if (!(error instanceof ArithmeticError)) throw error;
    err.push(shell.formatError(`${keyword}: ${error.message}`));
    return undefined;
  }
}

/** The number of nested functions and sourced files that run in one task before a new task is started. */
const framesPerTask = 40;
/** The call depth at which a real shell would also overflow its stack. */
const maxCallDepth = 3_000;

/** Runs a function or sourced file in a new call frame, with only the traps that it inherits. */
export function* runInFrame(
  shell: Shell,
  frame: ShellCallFrame,
  io: ShellIo,
  program: () => ShellProgram<number>,
): ShellProgram<number> {
  const { calls, traps } = shell;
  if (calls.length >= maxCallDepth) throw new KilledBySignal('SEGV');
  const hidden = frame.isFunction
    ? uninheritedTraps(shell).flatMap((name) => {
        const action = traps.get(name);
        return action === undefined ? [] : [[name, action] as const];
      })
    : [];
  for (const [name] of hidden) traps.delete(name);
  shell.calls = [frame, ...calls];
  try {
    const status = yield* calls.length % framesPerTask === framesPerTask - 1
      ? shell.tasks.runInNewTask(program())
      : program();
    shell.status = status;
    yield* runTrap(shell, 'RETURN', io);
    return status;
  } catch (error) {
    if (error instanceof ShellError) error.formatted ??= shell.formatError(error.message);
    throw error;
  } finally {
    shell.calls = calls;
    for (const [name, text] of hidden) if (!traps.has(name)) traps.set(name, text);
  }
}
