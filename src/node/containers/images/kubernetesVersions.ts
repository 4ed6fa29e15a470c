// The tags of images that are released together with Kubernetes.
import { releases } from '#releases/index.ts';
import { resolveImageVersion } from './image.ts';

/** Matches the patch versions of every minor version up to the newest release. */
export function kubernetesTags(): RegExp {
  const newestMinor = Number(releases.at(-1)?.name.split('.')[1]);
  const minors = Array.from({ length: newestMinor + 1 }, (_, i) => i);
  return new RegExp(`^v1\\.(${minors.join('|')})\\.\\d+$`);
}

/** Returns the version in an image's tag, without the `v` prefix. */
export const resolveKubernetesVersion = (image: string): string =>
  resolveImageVersion(image, releases.map(({ build }) => build.gitVersion.slice(1)).reverse());
