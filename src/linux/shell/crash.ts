// An error that a simulated program does not catch terminates that program with a message and an exit status, and
// nothing else.

import { errorMessage } from '#lib/errors.ts';
import { CanceledError } from '#lib/sim/index.ts';
import { KilledBySignal, ShellError, ShellExit, ShellLoopControl, ShellReturn } from './flow.ts';
import type { CommandCall } from './machine.ts';
import { BrokenPipe } from './streams.ts';
import { ShellInterrupted, ShellSuspended } from './tasks.ts';

export interface Crash {
  program: string;
  error: unknown;
  /** The error is a defect in the simulator, such as a TypeError, and not a complaint about the input. */
  isInternal: boolean;
  message: string;
  status: number;
}

export type CrashObserver = (crash: Crash) => void;

/** EX_SOFTWARE in sysexits.h. */
const internalErrorStatus = 70;

let observer: CrashObserver | undefined;

/** Lets tests see the errors that would otherwise become an exit status. Returns the previous observer. */
export function observeCrashes(next: CrashObserver | undefined): CrashObserver | undefined {
  const previous = observer;
  observer = next;
  return previous;
}

function isInternalError(error: unknown): boolean {
  if (!(error instanceof Error)) return true;
  return (
    [TypeError, RangeError, ReferenceError, SyntaxError, URIError].some((type) => error instanceof type) ||
    (error.cause !== undefined && isInternalError(error.cause))
  );
}

/** The shell uses exceptions for control flow, and reports a stack overflow as its nesting limit. */
function isControlFlow(error: unknown): boolean {
  if (error instanceof RangeError && error.message.includes('call stack')) return true;
  return [
    ShellExit,
    ShellReturn,
    ShellLoopControl,
    KilledBySignal,
    ShellError,
    BrokenPipe,
    ShellInterrupted,
    ShellSuspended,
    CanceledError,
  ].some((type) => error instanceof type);
}

export function describeCrash(program: string, error: unknown): Crash {
  const isInternal = isInternalError(error);
  const text = errorMessage(error);
  const crash = {
    program,
    error,
    isInternal,
    message: `${program}: ${isInternal ? 'internal error in cka-lab: ' : ''}${text}`,
    status: isInternal ? internalErrorStatus : 1,
  };
  observer?.(crash);
  return crash;
}

/** Prints the error of a program and returns its exit status. Rethrows errors that the shell handles itself. */
export function reportCrash({ name, err }: CommandCall, error: unknown): number {
  if (isControlFlow(error)) throw error;
  const { message, status } = describeCrash(name, error);
  err.push(`${message}\n`);
  return status;
}
