// Combines a container's start parameters with the files and programs of its image, and resolves the command to run.

import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textAfterLast } from '#lib/strings.ts';
import { resolveShellPath, runProgram, type ShellCommand } from '#linux/shell/index.ts';
import { hasRealProgram, hasTool, type Image, type ProgramFactory } from './images/image.ts';
import { getImageFiles } from './images/rootfs.ts';
import type { ContainerProgram, ContainerStartContext, StartFailure } from './program.ts';
import type { ReplayLog } from './replayLog.ts';
import { applyRuntimeRequirements } from './requirements.ts';
import { createFailingProgram } from './serving.ts';
import { isBash, isShell } from './shell/errorFormatters.ts';
import { ContainerFiles, listDirectoryAtStart } from './shell/files.ts';
import { findHostProgram } from './shell/hostPrograms.ts';
import { nativeCommand } from './shell/native.ts';
import { SimulatedContainerWorld } from './shell/simulatedWorld.ts';
import { isTool, toolOf } from './shell/tools/index.ts';
import type { ImageToolset } from './shell/toolset.ts';
import type { ContainerWorld } from './shell/world.ts';

/**
 * Returns the start parameters with the image's files layered under the mounts, and its environment and working
 * directory as defaults.
 */
export function applyImageToStart(start: ContainerStartContext, image: Image): ContainerStartContext {
  const files = getImageFiles(image);
  // A directory mount hides the image's files under that directory.
  const hidden = (path: string): boolean =>
    (start.mounts ?? []).some((mount) => !mount.isFile && path.startsWith(`${mount.path}/`));
  const directory = start.directory ?? image.directory;
  const paths = (): string[] => [...Object.keys(files).filter((path) => !hidden(path)), ...(start.paths?.() ?? [])];
  const textOf = (path: string): string | undefined =>
    start.file(path) ?? (files[path] === undefined || hidden(path) ? undefined : files[path]);
  const file = (path: string): string | undefined =>
    path.length > 1 && path.endsWith('/')
      ? listDirectoryAtStart({ ...start, file: textOf, paths }, path)
      : textOf(path);
  const { PATH, HOSTNAME, ...given } = start.env;
  const env = image.env
    ? {
        ...(PATH === undefined ? {} : { PATH }),
        ...(HOSTNAME === undefined ? {} : { HOSTNAME }),
        ...image.env(start.image),
        ...given,
      }
    : start.env;
  return { ...start, env, file, paths, ...(directory ? { directory } : {}) };
}

type ImageContents = Omit<Image, 'repositories'>;

/** Strips a standard bin directory from a path, because programs on the PATH are registered by name only. */
const stripBinDirectory = (name: string): string => name.replace(/^\/(usr\/)?(local\/)?s?bin\//, '');

/** Finds a built-in server program of the image by name or path. */
function findImageProgram(image: ImageContents, name: string): ProgramFactory | undefined {
  const { programs = {} } = image;
  const run = getOwn(programs, name) ?? getOwn(programs, stripBinDirectory(name));
  return run && ((start) => applyRuntimeRequirements(run(start), start, image));
}
const findImageCommand = ({ commands = {} }: ImageContents, name: string): ShellCommand | undefined =>
  getOwn(commands, name) ?? getOwn(commands, stripBinDirectory(name));

const findExecutableFile = ({ files = {} }: ImageContents, name: string): string | undefined =>
  Object.keys(files).find((path) => path.endsWith(`/bin/${name}`));

const isEntrypointScript = ({ entrypoint: [script = ''] = [] }: ImageContents, name: string): boolean =>
  script.endsWith('entrypoint.sh') && stripBinDirectory(name) === stripBinDirectory(script);

/** Whether a name or path resolves to a built-in program of the image, a shell, a utility or a script file. */
function hasProgram(image: ImageContents, name: string, file: (path: string) => string | undefined): boolean {
  if (findImageProgram(image, name) || findImageCommand(image, name) || isEntrypointScript(image, name)) return true;
  const base = textAfterLast(name, '/');
  const isPath = name.includes('/');
  if (isPath ? file(name) !== undefined : file(`/usr/bin/${base}`) !== undefined) return true;
  if (image.system === 'scratch' || (isPath && !/^\/(usr\/)?(local\/)?s?bin\//.test(name))) return false;
  if (isShell(base)) return !isBash(base) || image.bash === true;
  return isTool(base) ? hasTool(image, base) : hasRealProgram(image, base);
}

/**
 * Returns the argv that an entrypoint script would exec: its arguments, prefixed with the image's default program if
 * needed. The script stays in argv[0] if the image implements it as a program.
 */
function resolveEntrypointArgv(
  image: Image,
  argv: readonly string[],
  file: (path: string) => string | undefined,
): readonly string[] {
  const { entrypoint = [], command: [own = ''] = [] } = image;
  const [script = '', ...args] = argv;
  const [name] = args;
  if (script !== entrypoint[0] || !script.endsWith('entrypoint.sh') || name === undefined) return argv;
  const called = name.startsWith('-') || (image.takesWords && !hasProgram(image, name, file)) ? [own, ...args] : args;
  return called[0] === own && image.programs?.[script] ? [script, ...called] : called;
}

/** The entrypoint script as a command that a shell can call. Like the real scripts, it ends with `exec "$@"`. */
const entrypointCommand = (image: Image, world: ContainerWorld): ShellCommand =>
  function* (call) {
    const [script = ''] = image.entrypoint ?? [];
    const argv = resolveEntrypointArgv(image, [script, ...call.args], (path) => world.textOf(path));
    if (argv[0] !== script)
      return yield* runProgram(call, argv, { missing: (name) => `${script}: 47: exec: ${name}: not found` });
    const own = findImageProgram(image, script);
    return own ? yield* nativeCommand(own)(call) : 0;
  };

const hostContents: ImageContents = {
  system: 'debian',
  bash: true,
  has: ['curl', 'findmnt', 'fuser', 'jq', 'lsof', 'netcat', 'ss', 'vmstat'],
  missingTools: ['httpd'],
};

const hostToolset: ImageToolset = {
  family: 'debian',
  hasBind: true,
  program: (name) =>
    findHostProgram(name) ??
    (isTool(name) && hasProgram(hostContents, name, () => undefined) ? toolOf(name, 'debian') : undefined),
  get host() {
    return hostToolset;
  },
};

/** Creates the execution environment for a program in an image. PID 1 passes its recorded inputs for replay. */
export function createContainerWorld(
  start: ContainerStartContext,
  image: Image,
  until: Instant,
  budget: number,
  recordedInputs?: ReplayLog,
  recordedFiles?: ReplayLog,
): ContainerWorld {
  const family = image.system === 'debian' ? 'debian' : 'busybox';
  const program = (name: string): ShellCommand | undefined => {
    // A program that the image has as a file is gone once that file is moved or removed.
    const path = findImageCommand(image, name) && findExecutableFile(image, stripBinDirectory(name));
    if (path && !world.files.peek(path)) return undefined;
    if (isEntrypointScript(image, name)) return entrypointCommand(image, world);
    const own = findImageProgram(image, name);
    if (own) return nativeCommand(own);
    const exists =
      !name.includes('/') &&
      (isTool(name) ? hasProgram(image, name, (path) => world.textOf(path)) : hasRealProgram(image, name));
    return findImageCommand(image, name) ?? (exists ? toolOf(name, family) : undefined);
  };
  const world: ContainerWorld = new SimulatedContainerWorld(
    start,
    {
      family,
      hasBind: image.has?.includes('dig') === true,
      ...(image.oldNslookup ? { oldNslookup: true } : {}),
      program,
      // At a prompt or in an exec, a missing program is more likely a typo.
      fallbackProgram: () =>
        image.fallbackProgram && !world.mainProcess && !start.stdin ? nativeCommand(image.fallbackProgram) : undefined,
      repl: (name) => image.repls?.[stripBinDirectory(name)],
      host: hostToolset,
    },
    until,
    budget,
    recordedInputs,
    recordedFiles,
  );
  return world;
}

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
