// Deletes files and directories, and retries while another program, such as a virus scanner, has them open.
import { rmSync, unlinkSync } from 'node:fs';
import { errorCode } from '#lib/errors.ts';
import { sleep } from './sleep.ts';

const maxRetries = 50;
const retryDelay = 10;

/** Windows also reports a file that is in use as a permission error. */
function isBusy(error: unknown): boolean {
  const code = errorCode(error) ?? '';
  return code === 'EBUSY' || (process.platform === 'win32' && ['EPERM', 'EACCES', 'ENOTEMPTY'].includes(code));
}

export function retryWhileBusy<Result>(action: () => Result): Result {
  for (let retries = 0; ; retries++) {
    try {
      return action();
    } catch (error) {
      if (retries === maxRetries || !isBusy(error)) throw error;
      sleep(retryDelay);
    }
  }
}

/** Does nothing if the file does not exist. */
export function removeFile(path: string): void {
  try {
    retryWhileBusy(() => unlinkSync(path));
  } catch (error) {
    if (errorCode(error) !== 'ENOENT') throw error;
  }
}

/** Deletes a file, or a directory with its contents. Does nothing if the path does not exist. */
export const removeTree = (path: string): void => retryWhileBusy(() => rmSync(path, { recursive: true, force: true }));
