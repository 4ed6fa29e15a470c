// Finds out what works in an installed vim, by letting it edit files without a screen. There are too many builds of vim
// to decide that from a version.

import { mkdirSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { withTempDirectoryErrors } from '../system/disk.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import { removeTree } from '../system/remove.ts';
import { runProgram } from '../system/spawn.ts';
import { editorFamily } from './arguments.ts';
import { withSlashes } from './names.ts';
import { findProgram, type ProcessEnvironment, programName } from './userEditor.ts';
import { prepareVimStartup, sourceCommand, unixLineEndings } from './vim.ts';

/**
 * - `scripted`: the startup script works (vim.ts).
 * - `plain`: the editor has no such script, like nano, a small build of vim, or the vi of BusyBox.
 * - `degraded`: the script fails, but the editor can edit copies of the files.
 * - `broken`: the editor cannot edit a file.
 */
export type VimSupport = 'scripted' | 'plain' | 'degraded' | 'broken';

/** Long enough for a virus scanner that sees the program for the first time. */
const spawnOptions = { timeout: 15_000, killSignal: 'SIGKILL', windowsHide: true } as const;

/** Has the editor change one file and create another in a small mirror. */
function canEdit(program: string, env: ProcessEnvironment, isScripted: boolean): boolean {
  const directory = mkdtempSync(join(realpathSync.native(tmpdir()), 'cka-lab-vim-'));
  try {
    // The real computer has no such directory, so a vim that ignores the script cannot write there.
    const hostDirectory = `/${basename(directory)}`;
    const cwd = join(directory, 'root', hostDirectory);
    mkdirSync(cwd, { recursive: true });
    writeFileSync(join(cwd, 'old'), 'before\n');
    for (const list of ['locked', 'sealed']) writeFileSync(join(directory, list), '');
    const commands = ['s/before/after/', 'write', 'edit! new', 's/^/created/', 'write', 'qall!'];
    writeFileSync(join(directory, 'edit.vim'), `${commands.join('\n')}\n`);
    const startup = isScripted ? prepareVimStartup(directory, hostDirectory) : ['-i', 'NONE', '--cmd', unixLineEndings];
    const file = isScripted ? `${hostDirectory}/old` : 'old';
    runProgram(program, [...startup, '-u', 'NONE', '-N', '-n', '-es', '-c', sourceCommand('edit.vim'), file], {
      ...spawnOptions,
      cwd,
      env: { ...env, CKA_LAB_MIRROR: withSlashes(directory), XDG_STATE_HOME: directory, XDG_CACHE_HOME: directory },
      stdio: 'ignore',
    });
    const read = (name: string) => ignoreErrors(() => readFileSync(join(cwd, name), 'utf8'));
    return read('old') === 'after\n' && read('new') === 'created\n';
  } finally {
    ignoreErrors(() => removeTree(directory));
  }
}

function testVim(program: string, name: string, env: ProcessEnvironment): VimSupport {
  const { stdout, status } = runProgram(program, ['--version'], { ...spawnOptions, env: withAbsolutePath(env) });
  const version = String(stdout);
  // Other implementations of vi reject this option, and those of the test.
  if (!/^N?VIM /m.test(version)) return status === 0 || ['vi', 'view'].includes(name) ? 'plain' : 'broken';
  const hasScripting = /\+eval|^NVIM/m.test(version);
  if (hasScripting && canEdit(program, env, true)) return 'scripted';
  if (!canEdit(program, env, false)) return 'broken';
  return hasScripting ? 'degraded' : 'plain';
}

/** By program. The results are not saved, so that a vim that was repaired or updated is tested again. */
const results = new Map<string, VimSupport>();

export function findVimSupport(command: string, env: ProcessEnvironment): VimSupport {
  const name = programName(command);
  if (editorFamily(name) !== 'vim') return 'plain';
  const program = findProgram(command, env);
  return results.getOrInsertComputed(program, () => withTempDirectoryErrors(() => testVim(program, name, env)));
}

/** Returns the name of an installed editor that works. */
export const findWorkingEditor = (env: ProcessEnvironment): string | undefined =>
  ['vim', 'nvim', 'nano', 'vi'].find((name) => findOnPath(name, env) && findVimSupport(name, env) !== 'broken');

const limitations: Partial<Record<VimSupport, string>> = {
  degraded:
    "cannot run cka-lab's integration, so it edits plain copies, which are saved to the host. F1 and F8 are unavailable, :! may fail, and absolute paths in :e and :w refer to your own computer.",
  broken: 'could not edit a test file, so cka-lab does not use it.',
};

/** Returns what is unavailable in the editor. */
export function describeVimLimitation(command: string, env: ProcessEnvironment): string | undefined {
  const limitation = limitations[findVimSupport(command, env)];
  return limitation && `${findProgram(command, env)} ${limitation}`;
}
