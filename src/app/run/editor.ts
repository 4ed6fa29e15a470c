// Opens text in the user's editor, as kubectl does. Mirrors kubectl/pkg/cmd/util/editor.

import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { errorCode } from '#lib/errors.ts';
import type { EditorResult, EditorWait } from '#lib/sim/index.ts';
import { withTempDirectoryErrors } from '../system/disk.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import { runProgram } from '../system/spawn.ts';
import { isUntrustedDirectory } from '../system/untrustedDirectory.ts';

function writeTemporaryFile({ prefix, extension, text }: EditorWait): string {
  for (;;) {
    const path = join(tmpdir(), `${prefix}${Math.floor(Math.random() * 1e10)}${extension}`);
    try {
      writeFileSync(path, text, { flag: 'wx', mode: 0o600 });
      return path;
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
    }
  }
}

export interface EditorContext {
  env: Readonly<Record<string, string | undefined>>;
  cwd: string;
  /** The text comes from a simulated host, so the editor needs none of the files in `cwd`. */
  isForHost?: boolean;
  /** Receives the editor's output when it does not go to the terminal. */
  print?: (text: string) => void;
}

/** A command needs a shell if it has several words and contains quotes or backslashes, as in Windows paths. */
const needsShell = (command: string): boolean => command.includes(' ') && /["'\\]/.test(command);

/**
 * Runs the editor and returns an error message on failure. A command that needs no shell is split at spaces, so a
 * missing program can be detected.
 */
function launchEditor(
  command: string,
  path: string,
  { env, cwd, isForHost, print }: EditorContext,
): string | undefined {
  const shell = process.platform === 'win32' || (env.SHELL ?? '/bin/bash');
  const [name = 'vi', ...words] = command.split(' ').filter((word) => word !== '');
  const program = findOnPath(name, env, cwd);
  const options: SpawnSyncOptions = {
    env: withAbsolutePath(env),
    cwd: isForHost || isUntrustedDirectory(cwd) ? dirname(path) : cwd,
    stdio: print ? ['ignore', 'pipe', 'inherit'] : 'inherit',
  };

  const done = needsShell(command)
    ? spawnSync(`${command} ${JSON.stringify(path)}`, { ...options, shell })
    : program && runProgram(program, [...words, path], options);
  if (!done || errorCode(done.error) === 'ENOENT') return `unable to launch the editor ${JSON.stringify(command)}`;

  print?.(String(done.stdout ?? ''));
  if (done.error || done.status !== 0)
    return `there was a problem with the editor ${JSON.stringify(needsShell(command) ? `${shell} -c ${command}` : command)}`;
  return undefined;
}

/** The temporary file is left in place: the caller deletes it or reports its path to the user. */
export function editInRealEditor(
  wait: EditorWait,
  context: EditorContext = { env: process.env, cwd: process.cwd() },
): EditorResult {
  const path = withTempDirectoryErrors(() => writeTemporaryFile(wait));
  const error = launchEditor(wait.command, path, context);
  const text = readFileSync(path, 'utf8');
  return error === undefined ? { text, path } : { text, path, error };
}
