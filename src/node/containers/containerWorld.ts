// Creates the environment in which a container's shell and programs run.

import type { Instant } from '#lib/sim/index.ts';
import { runProgram, type ShellCommand } from '#linux/shell/index.ts';
import {
  findExecutableFile,
  findImageCommand,
  findImageProgram,
  hasProgram,
  type ImageContents,
  isEntrypointScript,
  resolveEntrypointArgv,
  stripBinDirectory,
} from './imagePrograms.ts';
import { hasRealProgram, type Image } from './images/image.ts';
import type { ContainerStartContext } from './program.ts';
import type { ReplayLog } from './replayLog.ts';
import { findHostProgram } from './shell/hostPrograms.ts';
import { nativeCommand } from './shell/native.ts';
import { SimulatedContainerWorld } from './shell/simulatedWorld.ts';
import { isTool, toolOf } from './shell/tools/index.ts';
import type { ImageToolset } from './shell/toolset.ts';
import type { ContainerWorld } from './shell/world.ts';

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
