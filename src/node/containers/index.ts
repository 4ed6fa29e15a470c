// The public API of the container simulation, in which a container's behavior is a function of its image and start
// parameters.

import { applyImageToStart } from './imageDefaults.ts';
import { getImageFiles } from './images/rootfs.ts';
import type { ContainerProgram, ContainerStartContext, StartFailure } from './program.ts';
import { imageOf, imageOfStart, lookUpImage } from './registry.ts';
import { getPathKind } from './shell/directories.ts';

export { inHosts, parseResolvConf } from '#linux/shell/index.ts';
export { advancePrograms, type ProgramAdvanceRequest, type ProgramAdvanceResult } from './advance.ts';
export {
  attachToMain,
  type ContainerShellSession,
  execInContainer,
  execWithTimeout,
  type StreamInputs,
} from './containerExec.ts';
export { createKubectlEnvironment } from './images/kubectl/environment.ts';
export { listNginxStatements } from './images/nginx/syntax.ts';
export { describePlaceholder } from './images/placeholder.ts';
export { runcFailurePrefix } from './launch.ts';
export { mongosh } from './mongosh.ts';
export { resolveContainerHostname, resolveInGo } from './nameResolution.ts';
export { startProgram } from './prediction.ts';
export type {
  ContainerProgram,
  ContainerProgramMount,
  ContainerRequest,
  ContainerResponse,
  ContainerStartContext,
  FileAppend,
  FileChange,
  ProgramLogLine,
  ProgramReplayState,
  ProgramUser,
  SharedProcess,
  StartFailure,
} from './program.ts';
export {
  findImageNotice,
  formatRegistryRequestError,
  getPullAuthError,
  lookUpImage,
  lookUpPlaceholder,
  type RegistryCredentials,
  type RegistryImage,
  registryHostOf,
} from './registry.ts';
export { readFileAt } from './shell/files.ts';
export { chunksToLines } from './shell/lines.ts';
export { computeProgramUsage, type ProgramUsage } from './usage.ts';

export const isStartFailure = (started: ContainerProgram | StartFailure): started is StartFailure =>
  'startError' in started;

/**
 * Returns the command line that the runtime executes: the image's entrypoint and command, unless the Pod overrides
 * them.
 */
export function resolveContainerCommand(
  image: string,
  command: readonly string[] | undefined,
  args: readonly string[] | undefined,
): { argv: string[]; image: string; imageID: string } {
  const found = lookUpImage(image);
  const own = imageOf(image);
  const entrypoint = command?.length ? command : (own.entrypoint ?? []);
  const rest = args?.length ? args : command?.length ? [] : (own.command ?? []);
  return {
    argv: [...entrypoint, ...rest],
    image: 'invalid' in found ? image : found.name,
    imageID: 'digest' in found ? `${found.repository}@${found.digest}` : image,
  };
}

/** Returns whether a path in the image is a file or a directory, or undefined if it does not exist. */
export const getImagePathKind = (image: string, path: string): 'file' | 'directory' | undefined =>
  getPathKind(getImageFiles(imageOf(image)), path);

/** Returns the image's files by path. */
export const imageFiles = (image: string): Readonly<Record<string, string>> => getImageFiles(imageOf(image));

/** Returns the name of the image's user, if the image specifies a name instead of a UID. */
export const getImageUserName = (image: string): string | undefined => imageOf(image).userName;

/** Returns the UID that the image runs as when the Pod specifies none; 0 is root. */
export const getImageUid = (image: string): number => imageOf(image).user ?? 0;
export type { HostProgramRequest, HostProgramResult, HostProgramRunner } from './program.ts';

/** Adds the files and the environment of the container's image. */
export const withImageContents = (start: ContainerStartContext): ContainerStartContext =>
  applyImageToStart(start, imageOfStart(start));
