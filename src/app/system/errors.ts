// Reads the fields that Node.js adds to the errors of system calls.
import { isObject } from '#lib/json.ts';

/** Returns a string field of a thrown value, or undefined if it has none. */
export function errorField(error: unknown, name: 'syscall' | 'path'): string | undefined {
  const value = isObject(error) ? error[name] : undefined;
  return typeof value === 'string' ? value : undefined;
}
