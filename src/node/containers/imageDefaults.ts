// Combines a container's start parameters with the files and the environment of its image.

import type { Image } from './images/image.ts';
import { getImageFiles } from './images/rootfs.ts';
import type { ContainerStartContext } from './program.ts';
import { listDirectoryAtStart } from './shell/files.ts';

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
