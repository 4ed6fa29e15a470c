// Exceptions that implement the shell's non-local control flow and fatal errors.
import type { ShellProgram } from './program.ts';

/** Thrown by `break` and `continue`. */
export class ShellLoopControl extends Error {
  constructor(
    readonly how: 'break' | 'continue',
    readonly levels: number,
  ) {
    super(how);
  }
}

/** Thrown by `return`. */
export class ShellReturn extends Error {
  constructor(readonly status: number) {
    super('return');
  }
}

/** Thrown by `exit`. */
export class ShellExit extends Error {
  constructor(readonly status: number) {
    super('exit');
  }
}

/** Thrown into a running command to terminate it with a signal. Shells that it passes through run their EXIT traps. */
export class Signaled extends ShellExit {}

/** Thrown when a signal kills a program. The calling shell reports it. */
export class KilledBySignal extends Error {
  constructor(readonly signal: string) {
    super(signal);
  }
}

/** The maximum length of a shell string. Limited because the terminal's variables are saved with the cluster state. */
export const maxShellStringLength = 32 * 1024 * 1024;

/** bash's error for a string that does not fit in memory. */
export const allocationError = (length: number): ExpansionError =>
  new ExpansionError(`xrealloc: cannot allocate ${length} bytes`, 2);

/**
 * Runs work in a separate task but in the same shell, such as the last stage of a pipeline. An exception is held and
 * rethrown when the waiting task resumes.
 */
export class DeferredControlFlow {
  private pending: unknown;

  *run(program: ShellProgram<number>): ShellProgram<number> {
    try {
      return yield* program;
    } catch (error) {
      this.pending = error;
      return 1;
    }
  }

  rethrow(): void {
    if (this.pending) throw this.pending;
  }
}

/** A shell error that aborts the whole command line. */
export class ShellError extends Error {
  /** The formatted error message, set once the error's location is known. */
  formatted?: string;
}

/** A word cannot be expanded (`${x:?}`, an unset variable under `set -u`). */
export class ExpansionError extends ShellError {
  constructor(
    message: string,
    readonly status = 127,
  ) {
    super(message);
  }
}
