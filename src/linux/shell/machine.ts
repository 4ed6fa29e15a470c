// What a command needs from the machine that it runs on: its call, file errors and the shell's error format.

import type { ShellFileSystem } from './fileSystem.ts';
import type { CommandCall, ErrorFormatter } from './types.ts';

export type { FileInfo, ShellFileSystem } from './fileSystem.ts';
export type { CommandCall, ShellCommand, ShellMachine } from './types.ts';

/** A filesystem error, with the C library's message for its errno code. */
export class FileError extends Error {
  constructor(
    readonly code: keyof typeof errnoMessages,
    /** Explains an error that only the simulator reports. */
    note?: string,
  ) {
    super(note ? `${errnoMessages[code]} (${note})` : errnoMessages[code]);
  }
}

const errnoMessages = {
  EACCES: 'Permission denied',
  EBUSY: 'Device or resource busy',
  EEXIST: 'File exists',
  EFBIG: 'File too large',
  EISDIR: 'Is a directory',
  ELOOP: 'Too many levels of symbolic links',
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
  EPERM: 'Operation not permitted',
  EROFS: 'Read-only file system',
} as const;

/** Returns a file's contents, or undefined if it cannot be read. */
export function tryReadFile(files: ShellFileSystem, path: string): string | undefined {
  try {
    return files.read(path);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/**
 * Returns the call with some fields overridden. The others are inherited through the prototype, so `env` stays lazily
 * computed.
 */
export const deriveCall = (call: CommandCall, change: Partial<CommandCall>): CommandCall =>
  Object.assign(Object.create(call) as CommandCall, change);

/** bash's error format. In a script, the message is prefixed with the file name and line number. */
export const formatBashError: ErrorFormatter = ({ name, line, atPrompt, interactive, calls, options }, problem) => {
  const missing = options.has('dash') ? /^(.*): command not found$/.exec(problem)?.[1] : undefined;
  if (missing !== undefined) return `${name}: ${line}: ${missing}: not found`;
  return atPrompt ? `${name}: ${problem}` : `${(!interactive && calls[0]?.file) || name}: line ${line}: ${problem}`;
};
