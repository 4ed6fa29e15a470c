// Catches errors, narrows caught values, which TypeScript types as unknown, and formats their messages.
import { hasLength } from './tuples.ts';

export const toError = (thrown: unknown): Error => (thrown instanceof Error ? thrown : new Error(String(thrown)));

export const errorMessage = (thrown: unknown): string => toError(thrown).message;

/** Returns the code of a system error, such as `ENOENT`. */
export const errorCode = (thrown: unknown): string | undefined =>
  typeof thrown === 'object' && thrown !== null && 'code' in thrown && typeof thrown.code === 'string'
    ? thrown.code
    : undefined;

/** Formats messages like Kubernetes' aggregate error: a single one as it is, and several in brackets. */
export const joinErrorMessages = (messages: readonly string[]): string =>
  hasLength(messages, 1) ? messages[0] : `[${messages.join(', ')}]`;

/** Runs a function and rethrows its error with a prefix, like Go's `fmt.Errorf("prefix: %w", err)`. */
export function withErrorPrefix<T>(
  prefix: string,
  run: () => T,
  ErrorClass: new (message: string) => Error = Error,
): T {
  try {
    return run();
  } catch (error) {
    throw new ErrorClass(`${prefix}${errorMessage(error)}`);
  }
}

/**
 * Whether the engine threw an error because the code is wrong, as for a global or a method that does not exist. Node.js
 * also rejects bad input with a TypeError, but gives it a code.
 */
const isDefect = (thrown: unknown): boolean =>
  thrown instanceof ReferenceError || (thrown instanceof TypeError && errorCode(thrown) === undefined);

/** Returns the result of a function, or the fallback if it fails. A defect is thrown, so that it is no wrong answer. */
export function tryOr<T, Fallback = T>(run: () => T, fallback: Fallback): T | Fallback {
  try {
    return run();
  } catch (error) {
    if (isDefect(error)) throw error;
    return fallback;
  }
}

/** Runs a best-effort action, and returns undefined if it fails. A damaged file of any shape can cause a TypeError. */
export function ignoreErrors<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof ReferenceError) throw error;
    return undefined;
  }
}

/** Whether an error is one that the program raises on purpose, as opposed to a bug. */
export const isExpectedError = (thrown: unknown): thrown is Error =>
  thrown instanceof Error && ![TypeError, RangeError, ReferenceError].some((bug) => thrown instanceof bug);

/** Runs a function and returns the message of the error that it throws, if any. */
export function findErrorMessage(run: () => unknown): string | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (isDefect(error)) throw error;
    return errorMessage(error);
  }
}

export const succeeds = (run: () => unknown): boolean => findErrorMessage(run) === undefined;

/** Runs an action and appends its error, if any, to `errors`. */
export function collectError(errors: Error[], action: () => void): void {
  try {
    action();
  } catch (error) {
    errors.push(toError(error));
  }
}
