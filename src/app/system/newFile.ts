// Saves text for the user as a new file in the working directory, or else in their home directory.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withDiskErrors } from './disk.ts';
import { userHomeDirectory } from './home.ts';
import { errorCode } from './errors.ts';

/** Writes to an unused file name, so that existing files are never overwritten. */
function writeNew(directory: string, name: string, extension: string, text: string): string {
  for (let n = 1; ; n++) {
    const path = join(directory, `${name}${n === 1 ? '' : `-${n}`}${extension}`);
    try {
      writeFileSync(path, text, { flag: 'wx' });
      return path;
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
    }
  }
}

/** Returns the path of the new file. */
export function saveAsNewFile(name: string, extension: string, text: string, directory?: string): string {
  try {
    return writeNew(directory ?? process.cwd(), name, extension, text);
  } catch {
    const home = userHomeDirectory();
    return withDiskErrors(home, () => writeNew(home, name, extension, text));
  }
}
