// Access to the user's terminal that works while the event loop is blocked.
import { spawn } from 'node:child_process';
import { closeSync, constants, openSync, readSync } from 'node:fs';
import { isatty } from 'node:tty';

/** `isTTY` keeps its first value, but a terminal that has hung up fails every query. */
export const hasTerminalClosed = (): boolean => process.stdin.isTTY && !isatty(0);

/** Reads what has been typed in raw mode, without waiting. */
export function readTypedBytes(): Buffer {
  const buffer = Buffer.alloc(4096);
  let terminal: number | undefined;
  try {
    // Standard input may be a blocking descriptor.
    terminal = openSync('/dev/tty', constants.O_RDONLY | constants.O_NONBLOCK);
    return buffer.subarray(0, readSync(terminal, buffer));
  } catch {
    // Nothing has been typed, or the process has no controlling terminal.
    return Buffer.alloc(0);
  } finally {
    if (terminal !== undefined) closeSync(terminal);
  }
}

/** Prints the text to standard output when this process dies, unless the returned function is called first. */
export function printIfKilled(text: string): () => void {
  const child = spawn('/bin/sh', ['-c', 'read -r _; printf %s "$0"', text], {
    stdio: ['pipe', 'inherit', 'ignore'],
    // A signal to this process's group must not reach it.
    detached: true,
  });
  // The caller works without it.
  child.on('error', () => {});
  return () => void child.kill('SIGKILL');
}
