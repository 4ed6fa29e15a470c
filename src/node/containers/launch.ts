// Resolves the program that a container runs at its start, or the reason why it cannot start.

import { resolveShellPath } from '#linux/shell/index.ts';
import { applyImageToStart } from './imageDefaults.ts';
import { findImageProgram, hasProgram, resolveEntrypointArgv } from './imagePrograms.ts';
import type { Image, ProgramFactory } from './images/image.ts';
import type { ContainerProgram, ContainerStartContext, StartFailure } from './program.ts';
import { createFailingProgram } from './serving.ts';
import { ContainerFiles } from './shell/files.ts';

/** Prefix of the container runtime's error when it cannot start a container. */
export const runcFailurePrefix =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ';

/** Why runc cannot execute a command, in the words of Go's exec.LookPath. Undefined if it can. */
export function execProblem(image: Image, name: string, files: ContainerFiles, directory = '/'): string | undefined {
  const path = resolveShellPath(directory, name);
  const found = name.includes('/') ? files.peek(path) : undefined;
  const problem = (reason: string): string => `exec: "${name}": ${reason}`;
  if (found?.directory) return problem('is a directory');
  if (found) return files.allows(path, 'x') ? undefined : problem('permission denied');

  const names = name.includes('/') ? [name, path] : [name];
  if (names.some((each) => hasProgram(image, each, (other) => files.peek(other)?.text))) return undefined;

  return problem(name.includes('/') ? `stat ${name}: no such file or directory` : 'executable file not found in $PATH');
}

const minMemoryBytes = 6 * 1_048_576;

/** A main process that daemonizes leaves the container without PID 1, so the container exits. */
const exitIfDaemonized = (program: ContainerProgram, { at }: ContainerStartContext): ContainerProgram =>
  program.isDaemon ? { ...program, ports: [], ending: { at: at + 60, code: 0 } } : program;

/**
 * Resolves the program to run at container start: a built-in server of the image, or a command for the shell
 * interpreter.
 */
export function resolveLaunch(
  given: ContainerStartContext,
  image: Image,
): { start: ContainerStartContext; server?: ProgramFactory } | StartFailure {
  const start = applyImageToStart(given, image);
  const argv = resolveEntrypointArgv(image, start.argv, start.file);
  const [name] = argv;
  if (name === undefined) return { startError: 'failed to generate spec: no command specified' };

  // The memory limit is too low even for the runtime's init process.
  if (start.memoryLimit !== undefined && start.memoryLimit < minMemoryBytes)
    return { startError: `${runcFailurePrefix}container init was OOM-killed (memory limit too low?)` };
  const path = name.includes('/') ? resolveShellPath(start.directory ?? '/', name) : name;
  const findProblem = (): string | undefined =>
    execProblem(image, name, new ContainerFiles(start, () => start.at), start.directory);
  const fallback = image.fallbackProgram && findProblem() ? image.fallbackProgram : undefined;
  const own = findImageProgram(image, name) ?? findImageProgram(image, path) ?? fallback;
  if (own)
    return {
      start: { ...start, argv },
      server: (begun) => exitIfDaemonized({ ...own(begun), serves: true }, begun),
    };

  // A process that is already running does not depend on its file any more.
  const problem = start.past && argv === start.argv ? undefined : findProblem();
  if (!problem) return { start: { ...start, argv } };
  if (argv === start.argv) return { startError: `${runcFailurePrefix}${problem}` };
  if (/(permission denied|is a directory)$/.test(problem))
    return {
      start,
      server: (begun) => createFailingProgram(begun, 126, [`${start.argv[0]}: 47: exec: ${name}: Permission denied`]),
    };

  // A command that the entrypoint script cannot find causes exit code 127, not a start error.
  return {
    start,
    server: (begun) => createFailingProgram(begun, 127, [`${start.argv[0]}: 47: exec: ${name}: not found`]),
  };
}
