// Starts the user's real shell with the lab's programs first in PATH and the lab's name in the prompt.
import { type SpawnOptions, spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { keepAliveInterval } from '../cluster/clock.ts';
import {
  bashLines,
  fishLines,
  isClusterVariable,
  powershellLines,
  shLines,
  type LabShellConfig,
  zshLines,
} from './userShellRc.ts';
import { buildWrapperVariables, writeWrapperScripts, wrapperNames } from '../run/wrappers.ts';
import { overwriteFile } from '../store/atomicWrite.ts';

interface LabLocation {
  lab: string;
  directory: string;
}

interface ShellLaunch {
  words: string[];
  env?: Record<string, string | undefined>;
}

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
const launchers: Readonly<Record<string, (directory: string, config: LabShellConfig) => ShellLaunch>> = {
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

function prepareShellLaunch(shell: string, directory: string, config: LabShellConfig): ShellLaunch {
  const kind = basename(shell.replaceAll('\\', '/'))
    .replace(/\.exe$/i, '')
    .replace(/^pwsh$/, 'powershell');
  return (
    launchers[kind]?.(directory, config) ?? {
      words: process.platform === 'win32' ? [] : ['-i'],
      env: { PS1: `(${config.label}) \\$ `, PROMPT: `(${config.label}) $P$G` },
    }
  );
}

/** Resolves to the shell's exit status. `visit` is called periodically while the shell runs. */
export async function runUserShell(
  home: string,
  location: LabLocation | undefined,
  visit: () => void,
): Promise<number> {
  const directory = join(resolve(home), 'shell');
  const programs = join(directory, 'bin');
  writeWrapperScripts(programs);
  const label = location?.lab ?? 'cka-lab';
  const kubeconfig = join(resolve(home), 'kubeconfig');
  const program = process.env.SHELL || (process.platform === 'win32' ? (process.env.ComSpec ?? 'cmd.exe') : '/bin/sh');
  const { words, env } = prepareShellLaunch(program, directory, { programs, names: wrapperNames, kubeconfig, label });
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
    },
    ...(location ? { cwd: location.directory } : {}),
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
