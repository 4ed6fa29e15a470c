// An error that a simulated program does not catch terminates that program with a message and an exit status, and
// nothing else.

import { describeCrash } from '#lib/crash.ts';
import { CanceledError } from '#lib/sim/index.ts';
import { KilledBySignal, ShellError, ShellExit, ShellLoopControl, ShellReturn } from './flow.ts';
import type { CommandCall } from './machine.ts';
import { BrokenPipe } from './streams.ts';
import { ShellInterrupted, ShellSuspended } from './tasks.ts';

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

/** Prints the error of a program and returns its exit status. Rethrows errors that the shell handles itself. */
export function reportCrash({ name, err }: CommandCall, error: unknown): number {
  if (isControlFlow(error)) throw error;
  const { message, status } = describeCrash(name, error);
  err.push(`${message}\n`);
  return status;
}
