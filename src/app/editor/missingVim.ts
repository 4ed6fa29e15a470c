// Determines whether `vim` on a simulated host opens a real vim, and how the user can install one.
import { findOnPath } from '../system/programs.ts';
import { monotonicNow } from '../system/sleep.ts';
import { editorFamily } from './arguments.ts';
import { chooseEditor, type ProcessEnvironment, programName, readVersion, splitCommand } from './userEditor.ts';
import { withEditorDirectories } from './windowsEditors.ts';

const linuxInstallCommands = {
  'apt-get': 'sudo apt install vim',
  dnf: 'sudo dnf install vim',
  pacman: 'sudo pacman -S vim',
  zypper: 'sudo zypper install vim',
  apk: 'sudo apk add vim',
};

function findInstallCommand(env: ProcessEnvironment, platform: NodeJS.Platform): string {
  if (platform === 'win32') return 'winget install vim.vim';
  if (platform === 'darwin') return 'brew install vim';
  const found = Object.entries(linuxInstallCommands).find(([manager]) => findOnPath(manager, env));
  return found?.[1] ?? linuxInstallCommands['apt-get'];
}

function hasVim(env: ProcessEnvironment): boolean {
  if (findOnPath('vim', env)) return true;
  const command = chooseEditor('vim', env)?.command;
  if (command === undefined || editorFamily(programName(command)) !== 'vim') return false;
  // The vi of BusyBox or BSD lacks keys that the lessons teach.
  return /^N?VIM /.test(readVersion(splitCommand(command)[0] ?? command, env));
}

export const findMissingVim = (
  env: ProcessEnvironment = process.env,
  platform = process.platform,
): { installCommand: string } | undefined =>
  hasVim(withEditorDirectories(env, platform)) ? undefined : { installCommand: findInstallCommand(env, platform) };

/** Every screen needs the result many times, but an open app must notice an installation. In milliseconds. */
const cacheDuration = 3000;

export function createMissingVimFinder(): () => ReturnType<typeof findMissingVim> {
  let cached: { at: number; result: ReturnType<typeof findMissingVim> } | undefined;
  return () => {
    if (!cached || monotonicNow() - cached.at > cacheDuration)
      cached = { result: findMissingVim(), at: monotonicNow() };
    return cached.result;
  };
}
