// Starts the user's real shell with the lab's programs first in PATH and the lab's name in the prompt.

import { type SpawnOptions, spawn } from 'node:child_process';
import { mkdirSync, realpathSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';
import { isatty } from 'node:tty';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import type { SessionStore } from '#practice/session/index.ts';
import { keepAliveInterval } from '../cluster/clock.ts';
import { buildWrapperVariables, writeShellScript, writeWrapperScripts } from '../run/wrappers.ts';
import { findWorkspace, formatWorkspace, workspacePath } from '../session/workspace.ts';
import { overwriteFile } from '../store/atomicWrite.ts';
import { describeClosedShell, shellKindVariable } from '../system/callingShell.ts';
import { userHomeDirectory } from '../system/home.ts';
import { findOnPath } from '../system/programs.ts';
import { removeFile } from '../system/remove.ts';
import { toExitStatus } from '../system/spawn.ts';
import { writeError } from '../system/stdio.ts';
import { isUntrustedDirectory } from '../system/untrustedDirectory.ts';
import { type FollowConfig, untrustedMessage } from './followHooks.ts';
import { isClusterVariable } from './guardHooks.ts';
import { findRealProgram } from './networkRelay.ts';
import {
  bashLines,
  bashScriptLines,
  fishLines,
  fishScriptLines,
  type LabShellConfig,
  powershellLines,
  shLines,
  zshenvLines,
  zshLines,
  zshScriptLines,
} from './userShellRc.ts';

const guardedGreeting = 'until you exit this shell, kubectl, k, helm, ssh, and scp use the lab.';
const otherShellsWarning =
  'Other commands, such as sudo, run on your computer. tmux and other shells may have your own kubectl.\nTo avoid that, use `cka-lab shell`.';

interface ShellLaunch {
  words: string[];
  env?: Record<string, string>;
  /** What to print for a shell that runs none of the lab's startup code. */
  greeting?: string;
}

type ShellLaunchers = Readonly<Record<string, (directory: string, config: LabShellConfig) => ShellLaunch>>;

function writeRcFile(directory: string, name: string, lines: readonly string[]): string {
  mkdirSync(directory, { recursive: true });
  const path = join(directory, name);
  overwriteFile(path, `${lines.join('\n')}\n`);
  return path;
}

/** Sets a variable that selects a startup file, and saves the user's value, unless an outer lab shell has done so. */
const redirectStartup = (name: string, value: string): Record<string, string> => ({
  [name]: value,
  [`CKA_LAB_${name}`]: process.env[`CKA_LAB_${name}`] ?? process.env[name] ?? '',
});

/** A shell expands the values of ENV and BASH_ENV, but not the result of that expansion. */
const redirectExpandedStartup = (name: string, path: string): Record<string, string> => ({
  ...redirectStartup(name, /[$`\\]/.test(path) ? `\${CKA_LAB_${name}_FILE}` : path),
  [`CKA_LAB_${name}_FILE`]: path,
});

const posixShellLaunch = (directory: string, config: LabShellConfig): ShellLaunch => ({
  words: ['-i'],
  env: redirectExpandedStartup('ENV', writeRcFile(directory, 'shrc', shLines(config))),
});

/** How to configure each supported shell. Other shells get only the environment. */
const launchers: ShellLaunchers = {
  bash: (directory, config) => ({ words: ['--rcfile', writeRcFile(directory, 'bashrc', bashLines(config)), '-i'] }),
  zsh: (directory, config) => {
    writeRcFile(directory, '.zshenv', zshenvLines(config));
    writeRcFile(directory, '.zshrc', zshLines(config));
    return { words: ['-i'], env: redirectStartup('ZDOTDIR', directory) };
  },
  fish: (_folder, config) => ({ words: ['-i', '-C', fishLines(config).join('\n')] }),
  sh: posixShellLaunch,
  dash: posixShellLaunch,
  ksh: posixShellLaunch,
  ash: posixShellLaunch,
  // Without its AutoRun commands, cmd.exe needs no guard.
  cmd: () => ({ words: ['/d'], env: { PROMPT: '(cka-lab) $P$G' } }),
  powershell: (_folder, config) => ({ words: ['-NoExit', '-Command', powershellLines(config).join('; ')] }),
};

/** The same for a shell that reads its commands from a pipe or a file. It has no prompt and no job control. */
const scriptLaunchers: ShellLaunchers = {
  bash: (directory, config) => ({
    words: [],
    env: redirectExpandedStartup('BASH_ENV', writeRcFile(join(directory, 'script'), 'bashrc', bashScriptLines(config))),
  }),
  zsh: (directory, config) => {
    writeRcFile(join(directory, 'script'), '.zshenv', zshScriptLines(config));
    return { words: [], env: redirectStartup('ZDOTDIR', join(directory, 'script')) };
  },
  fish: (_directory, config) => ({ words: ['-C', fishScriptLines(config).join('\n')] }),
  // No code can run between the profile and the script.
  powershell: () => ({ words: ['-NoLogo', '-NoProfile', '-Command', '-'] }),
};

function prepareShellLaunch(shell: string, directory: string, config: LabShellConfig): ShellLaunch {
  const kind = basename(shell.replaceAll('\\', '/'))
    .toLowerCase()
    .replace(/\.exe$/, '')
    .replace(/^pwsh$/, 'powershell');
  if (!isatty(0)) return scriptLaunchers[kind]?.(directory, config) ?? { words: [] };
  return (
    launchers[kind]?.(directory, config) ?? {
      words: process.platform === 'win32' ? [] : ['-i'],
      greeting: `the lab's programs are first in PATH, but the startup files of ${kind} can change that.`,
    }
  );
}

/**
 * A shell that is started in the lab's, as by `exec bash`, reads the user's startup files again, so a wrapper gives it the
 * lab's too. Returns the value for SHELL.
 */
function wrapNestedShells(shell: string, directory: string, config: LabShellConfig): string {
  const wrapped = ['bash', 'zsh', 'fish'].filter((name) => {
    const program = findRealProgram(name);
    if (program === undefined) {
      removeFile(join(config.programs, name));
      return false;
    }
    const { words, env = {} } = prepareShellLaunch(name, directory, config);
    const exports = Object.entries(env).map(([variable, value]) => `export ${variable}=${singleQuoted(value)}`);
    writeShellScript(
      config.programs,
      name,
      `case $* in '' | -[il] | -il | -li | --login) [ -t 0 ] ;; *) false ;; esac || exec ${singleQuoted(program)} "$@"`,
      ...exports,
      `exec ${[program, ...words].map(singleQuoted).join(' ')}`,
    );
    return true;
  });
  return wrapped.includes(basename(shell)) ? join(config.programs, basename(shell)) : shell;
}

/** From now on, every switch of tasks updates the file. */
function publishWorkspace(home: string, store: SessionStore): { label: string; follow: FollowConfig } {
  const workspace = workspacePath(resolve(home));
  const work = join(resolve(home), 'work');
  const {
    label,
    place,
    untrustedPlace = '',
  } = store.transact(() => {
    const found = findWorkspace(store);
    overwriteFile(workspace, formatWorkspace(found));
    return found;
  });
  const realWork = join(realpathSync(home), 'work');
  const follow = { workspace, work, realWork, place, untrustedPlace, origin: process.cwd() };

  if (!isatty(0)) follow.place ||= untrustedPlace;
  else if (isUntrustedDirectory('.')) follow.origin = userHomeDirectory();
  return { label, follow };
}

/** Resolves to the shell's exit status. `visit` is called periodically while the shell runs. */
export async function runUserShell(home: string, store: SessionStore, visit: () => void): Promise<number> {
  const directory = join(resolve(home), 'shell');
  const programs = join(directory, 'bin');
  writeWrapperScripts(programs);
  const { label, follow } = publishWorkspace(home, store);
  const hasLeft = follow.origin !== process.cwd();
  const cwd = follow.place ? store.directoryOf(follow.place) : hasLeft && follow.origin;
  const kubeconfig = join(resolve(home), 'kubeconfig');
  const program = process.env.SHELL || (process.platform === 'win32' ? (process.env.ComSpec ?? 'cmd.exe') : '/bin/sh');
  const path = findOnPath(program, process.env);
  if (path === undefined) throw new Error(`could not start the shell ${program} (ENOENT)`);

  const config = { programs, kubeconfig, ...follow };
  const { words, env, greeting = guardedGreeting } = prepareShellLaunch(program, directory, config);
  const outer = Object.fromEntries(Object.entries(process.env).filter(([name]) => !isClusterVariable(name)));
  const options: SpawnOptions = {
    stdio: 'inherit',
    env: {
      ...outer,
      ...env,
      ...(isatty(0) && process.platform !== 'win32' && { SHELL: wrapNestedShells(program, directory, config) }),
      ...buildWrapperVariables(),
      PATH: `${programs}${delimiter}${process.env.PATH ?? ''}`,
      KUBECONFIG: kubeconfig,
      CKA_LAB_HOME: resolve(home),
      CKA_LAB_SHELL: label,
      // A script in cmd.exe would otherwise prefer the lab's own kubectl.cmd.
      ...(process.platform === 'win32' &&
        cwd &&
        isUntrustedDirectory(cwd) && { NoDefaultCurrentDirectoryInExePath: '1' }),
      // The startup code of a shell that follows changes this.
      [shellKindVariable]: 'fixed',
      ...(cwd && { PWD: cwd }),
    },
    ...(cwd && { cwd }),
  };
  const visits = setInterval(visit, keepAliveInterval);
  // Ignore Ctrl-C here; it is meant for the programs in the shell.
  process.on('SIGINT', () => {});
  if (isatty(0) && (follow.untrustedPlace || hasLeft)) writeError(`${untrustedMessage}\n`);
  if (isatty(0)) writeError(`cka-lab: ${greeting}\n${otherShellsWarning}\n`);
  try {
    const exitStatus = await new Promise<number>((left, failed) => {
      const shell = spawn(path, words, options);
      shell.once('error', ({ code }: NodeJS.ErrnoException) =>
        failed(new Error(`could not start the shell ${program} (${code})`)),
      );
      shell.once('exit', (status, signal) => left(toExitStatus(status, signal)));
    });
    if (isatty(0)) writeError(describeClosedShell());
    return exitStatus;
  } finally {
    clearInterval(visits);
  }
}
