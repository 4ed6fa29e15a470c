// Starts the user's real shell with the lab's programs first in PATH and the lab's name in the prompt.
import { type SpawnOptions, spawn } from 'node:child_process';
import { mkdirSync, realpathSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { isatty } from 'node:tty';
import type { SessionStore } from '#practice/session/index.ts';
import { keepAliveInterval } from '../cluster/clock.ts';
import {
  bashLines,
  bashScriptLines,
  fishLines,
  fishScriptLines,
  isClusterVariable,
  powershellLines,
  shLines,
  type LabShellConfig,
  zshLines,
  zshScriptLines,
} from './userShellRc.ts';
import type { FollowConfig } from './followHooks.ts';
import { buildWrapperVariables, writeWrapperScripts, wrapperNames } from '../run/wrappers.ts';
import { findWorkspace, formatWorkspace, workspacePath } from '../session/workspace.ts';
import { overwriteFile } from '../store/atomicWrite.ts';
import { shellKindVariable } from '../system/callingShell.ts';

interface ShellLaunch {
  words: string[];
  env?: Record<string, string | undefined>;
}

type ShellLaunchers = Readonly<Record<string, (directory: string, config: LabShellConfig) => ShellLaunch>>;

function writeRcFile(directory: string, name: string, lines: readonly string[]): string {
  mkdirSync(directory, { recursive: true });
  const path = join(directory, name);
  overwriteFile(path, `${lines.join('\n')}\n`);
  return path;
}

const posixShellLaunch = (directory: string, config: LabShellConfig): ShellLaunch => ({
  words: ['-i'],
  env: { ENV: writeRcFile(directory, 'shrc', shLines(config)), CKA_LAB_ENV: process.env.ENV },
});

/** How to configure each supported shell. Other shells get only PATH and a prompt through the environment. */
const launchers: ShellLaunchers = {
  bash: (directory, config) => ({ words: ['--rcfile', writeRcFile(directory, 'bashrc', bashLines(config)), '-i'] }),
  zsh: (directory, config) => {
    writeRcFile(directory, '.zshrc', zshLines(config));
    return { words: ['-i'], env: { ZDOTDIR: directory, CKA_LAB_ZDOTDIR: process.env.ZDOTDIR } };
  },
  fish: (_folder, config) => ({ words: ['-i', '-C', fishLines(config).join('\n')] }),
  sh: posixShellLaunch,
  dash: posixShellLaunch,
  ksh: posixShellLaunch,
  powershell: (_folder, config) => ({ words: ['-NoExit', '-Command', powershellLines(config).join('; ')] }),
};

/** The same for a shell that reads its commands from a pipe or a file. It has no prompt and no job control. */
const scriptLaunchers: ShellLaunchers = {
  bash: (directory, config) => ({
    words: [],
    env: {
      BASH_ENV: writeRcFile(join(directory, 'script'), 'bashrc', bashScriptLines(config)),
      CKA_LAB_ENV: process.env.BASH_ENV,
    },
  }),
  zsh: (directory, config) => {
    writeRcFile(join(directory, 'script'), '.zshenv', zshScriptLines(config));
    return { words: [], env: { ZDOTDIR: join(directory, 'script'), CKA_LAB_ZDOTDIR: process.env.ZDOTDIR } };
  },
  fish: (_directory, config) => ({ words: ['-C', fishScriptLines(config).join('\n')] }),
  powershell: () => ({ words: ['-NoLogo', '-Command', '-'] }),
};

function prepareShellLaunch(shell: string, directory: string, config: LabShellConfig): ShellLaunch {
  const kind = basename(shell.replaceAll('\\', '/'))
    .replace(/\.exe$/i, '')
    .replace(/^pwsh$/, 'powershell');
  if (!isatty(0)) return scriptLaunchers[kind]?.(directory, config) ?? { words: [] };
  return (
    launchers[kind]?.(directory, config) ?? {
      words: process.platform === 'win32' ? [] : ['-i'],
      env: { PS1: '(cka-lab) \\$ ', PROMPT: '(cka-lab) $P$G' },
    }
  );
}

/** From now on, every switch of tasks updates the file. */
function publishWorkspace(home: string, store: SessionStore): { label: string; follow: FollowConfig } {
  const [workspace, work] = [workspacePath(resolve(home)), join(resolve(home), 'work')];
  const { label, place } = store.transact(() => {
    const found = findWorkspace(store);
    overwriteFile(workspace, formatWorkspace(found));
    return found;
  });
  const realWork = join(realpathSync(home), 'work');
  return { label, follow: { workspace, work, realWork, place, origin: process.cwd() } };
}

/** Resolves to the shell's exit status. `visit` is called periodically while the shell runs. */
export async function runUserShell(home: string, store: SessionStore, visit: () => void): Promise<number> {
  const directory = join(resolve(home), 'shell');
  const programs = join(directory, 'bin');
  writeWrapperScripts(programs);
  const { label, follow } = publishWorkspace(home, store);
  const cwd = follow.place && store.directoryOf(follow.place);
  const kubeconfig = join(resolve(home), 'kubeconfig');
  const program = process.env.SHELL || (process.platform === 'win32' ? (process.env.ComSpec ?? 'cmd.exe') : '/bin/sh');
  const { words, env } = prepareShellLaunch(program, directory, {
    programs,
    names: wrapperNames,
    kubeconfig,
    ...follow,
  });
  const outer = Object.fromEntries(Object.entries(process.env).filter(([name]) => !isClusterVariable(name)));
  const options: SpawnOptions = {
    stdio: 'inherit',
    env: {
      ...outer,
      ...env,
      ...buildWrapperVariables(),
      PATH: `${programs}${delimiter}${process.env.PATH ?? ''}`,
      KUBECONFIG: kubeconfig,
      CKA_LAB_HOME: resolve(home),
      CKA_LAB_SHELL: label,
      // The startup code of a shell that follows changes this.
      [shellKindVariable]: 'fixed',
      ...(cwd && { PWD: cwd }),
    },
    ...(cwd && { cwd }),
  };
  const visits = setInterval(visit, keepAliveInterval);
  // Ignore Ctrl-C here; it is meant for the programs in the shell.
  process.on('SIGINT', () => {});
  try {
    return await new Promise<number>((left, failed) => {
      const shell = spawn(program, words, options);
      shell.once('error', ({ code }: NodeJS.ErrnoException) =>
        failed(new Error(`could not start the shell ${program} (${code})`)),
      );
      shell.once('exit', (status, signal) => left(status ?? 128 + (signal ? constants.signals[signal] : 0)));
    });
  } finally {
    clearInterval(visits);
  }
}
