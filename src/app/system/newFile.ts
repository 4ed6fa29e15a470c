// Saves text for the user as a new file in the working directory, or else in their home directory.
import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { errorCode } from '#lib/errors.ts';
import { withDiskErrors } from './disk.ts';
import { errorField } from './errors.ts';
import { labHome, userHomeDirectory } from './home.ts';
import { removeFile } from './remove.ts';

/** Writes to an unused file name, so that existing files are never overwritten. */
function writeNew(directory: string, name: string, extension: string, text: string): string {
  for (let n = 1; ; n++) {
    const path = join(directory, `${name}${n === 1 ? '' : `-${n}`}${extension}`);
    try {
      writeFileSync(path, text, { flag: 'wx' });
      return path;
    } catch (error) {
      if (errorCode(error) === 'EEXIST') continue;
      // A full disk still has room for an empty file.
      if (errorField(error, 'syscall') !== 'open') removeFile(path);
      throw error;
    }
  }
}

/** A reset or another lab deletes files in the lab home, and `cka-lab shell --native` starts there. */
function chooseDirectory(): string {
  const resolveLinks = (path: string): string => realpathSync.native(path) + sep;
  const isInLabHome = existsSync(labHome()) && resolveLinks(process.cwd()).startsWith(resolveLinks(labHome()));
  return isInLabHome ? userHomeDirectory() : process.cwd();
}

/** Returns the path of the new file. */
export function saveAsNewFile(name: string, extension: string, text: string, directory?: string): string {
  try {
    return writeNew(directory ?? chooseDirectory(), name, extension, text);
  } catch {
    const home = userHomeDirectory();
    return withDiskErrors(home, () => writeNew(home, name, extension, text));
  }
}
