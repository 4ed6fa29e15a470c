// Creates a directory of wrapper scripts to prepend to PATH, so that kubectl, k, helm, ssh and scp run the lab's
// versions.
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { packageDirectory } from '../content/packageFolder.ts';
import { overwriteFile } from '../store/atomicWrite.ts';

export function writeShellScript(directory: string, name: string, ...lines: string[]): void {
  const path = join(directory, name);
  overwriteFile(path, ['#!/bin/sh', ...lines, ''].join('\n'));
  chmodSync(path, 0o755);
}

/**
 * Returns the script lines that run one of cka-lab's programs. NODE_EXTRA_CA_CERTS is unset because it adds 50 ms to
 * Node's startup and is not needed without network access.
 */
export const buildWrapperLines = ([program, ...args]: readonly string[]): string[] => [
  'unset NODE_EXTRA_CA_CERTS',
  `exec ${[process.execPath, join(packageDirectory(), 'bin', program as string), ...args].map(singleQuoted).join(' ')} "$@"`,
];

/** The script and arguments for each command name. */
const programs: Readonly<Record<string, readonly string[]>> = {
  kubectl: ['kubectl.js'],
  k: ['kubectl.js'],
  helm: ['cka-lab.js', 'helm'],
  'cka-lab': ['cka-lab.js'],
  ssh: ['cka-lab.js', 'ssh'],
  scp: ['cka-lab.js', 'scp'],
};
export const wrapperNames = Object.keys(programs);

/** Writes a wrapper script for each command. */
export function writeWrapperScripts(directory: string): void {
  mkdirSync(directory, { recursive: true });
  for (const [name, program] of Object.entries(programs)) {
    writeShellScript(directory, name, ...buildWrapperLines(program));
    // cmd and PowerShell look for a .cmd file; POSIX shells on Windows use the sh script.
    const [script, ...args] = program as [string, ...string[]];
    if (process.platform === 'win32')
      overwriteFile(
        join(directory, `${name}.cmd`),
        `@"${process.execPath}" "${join(packageDirectory(), 'bin', script)}" ${[...args, '%*'].join(' ')}\r\n`,
      );
  }
}
