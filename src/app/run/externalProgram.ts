// Runs an external program on behalf of a command, such as a plugin or the user's diff tool.

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { ProgramWait, SubprocessResult } from '#lib/sim/index.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import { removeTree } from '../system/remove.ts';
import { runProgram, toExitStatus } from '../system/spawn.ts';
import { isUntrustedDirectory } from '../system/untrustedDirectory.ts';

function createTempDirectory(
  { prefix, files }: NonNullable<ProgramWait['directories']>[number],
  cleanup: DisposableStack,
): string {
  mkdirSync(tmpdir(), { recursive: true });
  const path = cleanup.adopt(mkdtempSync(join(tmpdir(), prefix)), removeTree);
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(path, name.replace(/[/\\]/g, '_')), text, { mode: 0o600 });
  return path;
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  ENOEXEC: 'exec format error',
  E2BIG: 'argument list too long',
  ENOENT: 'no such file or directory',
};

function formatExecError({ command }: ProgramWait, { code = '', message }: Partial<NodeJS.ErrnoException>): string {
  if (code === 'ENOENT' && !command.includes('/'))
    return `exec: ${JSON.stringify(command)}: executable file not found in $PATH`;
  return `fork/exec ${command}: ${reasons[code] ?? message}`;
}

/** The program inherits the terminal. Termination by a signal yields 128 plus the signal number, as in a shell. */
export function runExternalProgram(wait: ProgramWait): SubprocessResult {
  const program = findOnPath(wait.command, process.env);
  if (program === undefined) return { status: 126, error: formatExecError(wait, { code: 'ENOENT' }) };
  if (isUntrustedDirectory(dirname(program))) return { status: 126, error: formatExecError(wait, { code: 'EACCES' }) };

  using cleanup = new DisposableStack();
  const directories = (wait.directories ?? []).map((directory) => createTempDirectory(directory, cleanup));
  const done = runProgram(program, [...directories, ...wait.args], {
    stdio: 'inherit',
    env: { ...withAbsolutePath(process.env), ...wait.env },
    // A diff program, such as Git, needs only the directories that it compares.
    ...(wait.directories && isUntrustedDirectory('.') && { cwd: tmpdir() }),
  });
  if (done.error) return { status: 126, error: formatExecError(wait, done.error) };
  return { status: toExitStatus(done.status, done.signal) };
}
