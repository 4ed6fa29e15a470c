// Describes an error that a simulated program or component has not caught, and lets tests observe it.
import { errorMessage } from './errors.ts';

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
