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

/** Returns the script lines that run one of cka-lab's programs. */
export const buildWrapperLines = ([program, ...args]: readonly string[]): string[] => [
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
/** A request of these programs for an address of the lab runs on the simulated base host. */
const networkPrograms = ['curl', 'wget', 'nc'];

/**
 * The variables that the .cmd files need. cmd.exe reads a file in the console's code page, so it cannot contain a path,
 * which may have the user's name.
 */
export const buildWrapperVariables = (): Record<string, string> =>
  process.platform === 'win32' ? { CKA_LAB_NODE: process.execPath, CKA_LAB_BIN: join(packageDirectory(), 'bin') } : {};

/**
 * Git Bash converts every argument that looks like a POSIX path, including those on a host or in a container. These lines
 * turn that off, and convert only the paths on the user's computer.
 */
const gitBashLines = [
  "export MSYS_NO_PATHCONV=1 MSYS2_ARG_CONV_EXCL='*'",
  'case ${0##*/}:$1 in ssh:* | cka-lab:ssh) remote=1 ;; *) remote= ;; esac',
  'for word do',
  '  shift',
  '  case $remote:$word in',
  '    :--) remote=1 ;;',
  '    :/*) [ -d "${word%/*}" ] && word=$(cygpath -m "$word") ;;',
  '    :--*file*=/* | :--cert=/* | :--key=/* | :--kubeconfig=/* | :--values=/*)',
  '      word=${word%%=/*}=$(cygpath -m "/${word#*=/}") ;;',
  '  esac',
  '  set -- "$@" "$word"',
  'done',
];

/** Writes a wrapper script for each command. */
export function writeWrapperScripts(directory: string, platform = process.platform): void {
  mkdirSync(directory, { recursive: true });
  for (const [name, program] of Object.entries(programs)) {
    writeShellScript(directory, name, ...(platform === 'win32' ? gitBashLines : []), ...buildWrapperLines(program));
    // cmd and PowerShell look for a .cmd file; POSIX shells on Windows use the sh script.
    const [script, ...args] = program as [string, ...string[]];
    if (platform === 'win32')
      overwriteFile(
        join(directory, `${name}.cmd`),
        `@"%CKA_LAB_NODE%" "%CKA_LAB_BIN%\\${script}" ${[...args, '%*'].join(' ')}\r\n`,
      );
  }
  if (platform !== 'win32')
    for (const name of networkPrograms)
      writeShellScript(
        directory,
        name,
        `program=$(${buildWrapperLines(['cka-lab.js', 'relay', '--locate', name]).join('; ')} < /dev/null) || exit`,
        // The real program replaces the wrapper, so that it receives the wrapper's signals.
        '[ -z "$program" ] || exec "$program" "$@"',
        ...buildWrapperLines(['cka-lab.js', 'relay', name]),
      );
}
