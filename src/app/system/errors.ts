// Reads the fields that Node.js adds to the errors of system calls.
import { isObject } from '#lib/json.ts';

/** Returns a string field of a thrown value, or undefined if it has none. */
export function errorField(error: unknown, name: 'code' | 'syscall' | 'path'): string | undefined {
  const value = isObject(error) ? error[name] : undefined;
  return typeof value === 'string' ? value : undefined;
}

/** Returns a code such as `ENOENT`. */
export const errorCode = (error: unknown): string | undefined => errorField(error, 'code');
