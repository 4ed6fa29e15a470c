// Formats errors for Helm, which prints an error's raw message where kubectl would reword it.
import { isExpectedError } from '#lib/errors.ts';
import { Unreachable } from '../kubectl/errors.ts';
import { CobraError } from './call.ts';

/** Returns Helm's message for an error. Programming errors such as TypeError are rethrown. */
export function formatHelmError(thrown: unknown): string {
  if (!isExpectedError(thrown)) throw thrown;
  if (thrown instanceof Unreachable) return `kubernetes cluster unreachable: ${thrown.sentence}`;
  return thrown.message;
}

/** Wraps an error in a Failure with a prefix, such as `INSTALLATION FAILED: ...`. */
export const wrapHelmError = (prefix: string, thrown: unknown): CobraError =>
  new CobraError(`${prefix}${formatHelmError(thrown)}`);
