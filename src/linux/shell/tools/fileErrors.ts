// Handles the errors of file operations. Any other error is rethrown.
import { FileError } from '../machine.ts';

/** Replaces a FileError with the command's own error. */
export function mapFileError<T>(operation: () => T, toError: (error: FileError) => Error): T {
  try {
    return operation();
  } catch (error) {
    throw error instanceof FileError ? toError(error) : error;
  }
}

export function ignoreFileError<T>(operation: () => T): T | undefined {
  try {
    return operation();
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}
