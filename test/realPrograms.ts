// Finds the real programs that tests run. A test is skipped without its program, and .ci/run installs them all.

import { spawnSync } from 'node:child_process';
import { findRealProgram as findUnwrappedProgram } from '#app/shell/networkRelay.ts';
import { findOnPath } from '#app/system/programs.ts';

/** Returns the path of the first of these programs whose version matches. A name alone may belong to another program. */
export const findRealProgram = (names: readonly string[], version = /./, option = '--version'): string | undefined =>
  names
    .map((name) => findOnPath(name, process.env))
    .find((path) => path && version.test(spawnSync(path, [option], { encoding: 'utf8' }).output?.join('') ?? ''));

/** Skips the lab's own wrapper, in case the tests run in `cka-lab shell --native`. */
export const findRealKubectl = (): string | undefined => findUnwrappedProgram('kubectl');
