// Recognizes the working directories of labs from a path. Real programs load settings from their current directory, so
// they must not start there.
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { tryOr } from '#lib/errors.ts';
import { playedLabPrefix } from '#practice/labs/playedLab.ts';
import { labHome } from './home.ts';

/** Also true for a subdirectory, and after the lab has been closed. */
export const isUntrustedDirectory = (directory: string): boolean =>
  tryOr(() => {
    const work = realpathSync.native(join(labHome(), 'work'));
    return realpathSync.native(directory).startsWith(join(work, playedLabPrefix));
  }, false);
