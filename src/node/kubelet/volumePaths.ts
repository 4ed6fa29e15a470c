// Maps a path in a container to its backing storage: a Pod volume, a host directory or an API object.

import type { Container, PodSpec, Volume, VolumeMount } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import { cleanPath, followLinks, type HostState } from '#linux/host/index.ts';
import type { PodSyncContext } from './podSyncContext.ts';

/** A volume that is declared read-only overrides the setting of its mounts. */
export const isReadOnlyMount = (mount: VolumeMount, volume: Volume): boolean =>
  Boolean(mount.readOnly || volume.persistentVolumeClaim?.readOnly || volume.nfs?.readOnly);

/** A clean path to which `/NAME` can be appended, so the root is empty. */
export const toPathPrefix = (path: string): string => cleanPath(path).replace(/^\/$/, '');

/** The file or directory that the path of a volume names on its host. */
export const resolveSourcePath = (host: HostState, path: string): string =>
  followLinks(host, cleanPath(path)) ?? cleanPath(path);
export interface VolumeLocation {
  mount: VolumeMount;
  volume: Volume;
  /** The path inside the volume. */
  inside: string;
}

const subPathOf = ({ env }: { env?: Readonly<Record<string, string>> }, mount: VolumeMount): string =>
  mount.subPathExpr
    ? mount.subPathExpr.replace(/\$\(([^)]+)\)/g, (_: string, name: string) => getOwn(env, name) ?? '')
    : (mount.subPath ?? '');

const runOf = ({ record }: PodSyncContext, container: Container): { env?: Readonly<Record<string, string>> } =>
  getOwn(record.containers, container.name)?.run ?? {};

interface MountedVolume {
  mount: VolumeMount;
  volume: Volume;
  /** The mount's subPath. */
  root: string;
}

/** Every file access in a container needs its mounts. A container can be shared by specs with different volumes. */
const mountsByContainer = new WeakMap<Container, { spec: PodSpec; mounts: readonly MountedVolume[] }>();

/** A container's mounts with their volumes. */
export function mountsIn(sync: PodSyncContext, container: Container): readonly MountedVolume[] {
  const { spec } = sync;
  const known = mountsByContainer.get(container);
  if (known?.spec === spec) return known.mounts;
  const mounts = (container.volumeMounts ?? []).flatMap((mount) => {
    const volume = spec.volumes?.find((v) => v.name === mount.name);
    return volume ? [{ mount, volume, root: cleanPath(subPathOf(runOf(sync, container), mount)).slice(1) }] : [];
  });
  // A subPathExpr depends on the environment of the current run.
  if (Object.isFrozen(spec) && Object.isFrozen(container) && !mounts.some(({ mount }) => mount.subPathExpr))
    mountsByContainer.set(container, { spec, mounts });
  return mounts;
}

export function resolveVolumeLocation(
  sync: PodSyncContext,
  container: Container,
  path: string,
): VolumeLocation | undefined {
  const [found] = mountsIn(sync, container)
    .filter(({ mount }) => `${path}/`.startsWith(`${toPathPrefix(mount.mountPath)}/`))
    .sort((a, b) => cleanPath(b.mount.mountPath).length - cleanPath(a.mount.mountPath).length);
  if (!found) return undefined;
  const below = path.slice(toPathPrefix(found.mount.mountPath).length).replace(/^\//, '');
  return { mount: found.mount, volume: found.volume, inside: [found.root, below].filter(Boolean).join('/') };
}

/** The host directory that backs the volume, or undefined for volumes that belong to the Pod. */
export function hostDirectory({ host, record }: PodSyncContext, volume: Volume): string | undefined {
  return volume.hostPath
    ? toPathPrefix(resolveSourcePath(host, volume.hostPath.path))
    : getOwn(record.claims, volume.name);
}

/** Whether the volume stores writes only for the lifetime of the Pod. */
export const isScratch = (sync: PodSyncContext, volume: Volume): boolean =>
  volume.emptyDir !== undefined ||
  ((volume.persistentVolumeClaim !== undefined || volume.ephemeral !== undefined) &&
    hostDirectory(sync, volume) === undefined);

function stripRoot(inside: string, root: string): string | undefined {
  if (root === '') return inside;
  if (inside === root) return '';
  return inside.startsWith(`${root}/`) ? inside.slice(root.length + 1) : undefined;
}

/** The paths at which a file of a volume appears in a container. Empty if it is not mounted there. */
export function containerPathsOf(sync: PodSyncContext, container: Container, volume: string, inside: string): string[] {
  return mountsIn(sync, container).flatMap(({ mount, root }) => {
    if (mount.name !== volume) return [];
    const below = stripRoot(inside, root);
    return below === undefined ? [] : [[toPathPrefix(mount.mountPath), below].filter(Boolean).join('/')];
  });
}
