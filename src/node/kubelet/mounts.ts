// Reads and writes the files under a container's volume mounts.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container, DownwardAPIVolumeFile, KeyToPath, Volume, VolumeMount } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  type FileWrite,
  fileAt,
  type HostPod,
  pathsBelow,
  readFile,
  removeFile,
  uidOf,
  writeFile,
} from '#linux/host/index.ts';
import {
  type ContainerProgramMount,
  type FileChange,
  getImagePathKind,
  runcFailurePrefix,
} from '../containers/index.ts';
import { updateTask } from '../runtime/task.ts';
import { isConfigVolume, listConfigVolumePaths, readConfigVolumeFile } from './configFiles.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';
import { containerUserOf } from './security.ts';
import {
  containerPathsOf,
  hostDirectory,
  isReadOnlyMount,
  isScratch,
  mountsIn,
  resolveVolumeLocation,
  toPathPrefix,
} from './volumePaths.ts';

const pathOn = (directory: string, inside: string): string =>
  inside === '' ? directory || '/' : `${directory}/${inside}`;

/** The contents of a mounted file that was not written by a container, or undefined if it does not exist. */
export function readMountedFile(
  sync: PodSyncContext,
  container: Container,
  { subPathFiles }: ContainerRun,
  path: string,
): string | undefined {
  const place = resolveVolumeLocation(sync, container, path);
  if (!place) return undefined;
  if (isConfigVolume(place.volume))
    return subPathFiles && isSubPathMount(place)
      ? subPathFiles[path]
      : readConfigVolumeFile(sync, place.volume, place.inside);
  const directory = hostDirectory(sync, place.volume);
  return directory === undefined ? undefined : readFile(sync.host, pathOn(directory, place.inside));
}

/** A subPath mount is a snapshot taken when the container starts; a mount of the whole volume follows its source. */
const isSubPathMount = ({ mount }: { mount: VolumeMount }): boolean => Boolean(mount.subPath || mount.subPathExpr);

/** Snapshots the files of subPath mounts, which stay unchanged for the run. */
export function snapshotSubPathFiles(sync: PodSyncContext, container: Container): Record<string, string> | undefined {
  const mounts = mountsIn(sync, container).filter(
    (mounted) => isSubPathMount(mounted) && isConfigVolume(mounted.volume),
  );
  if (mounts.length === 0) return undefined;
  return Object.fromEntries(
    mounts.flatMap(({ mount, volume, root }) =>
      listConfigVolumePaths(sync, volume).flatMap((inside) => {
        if (inside !== root && !inside.startsWith(`${root}/`)) return [];
        return [
          [toPathPrefix(mount.mountPath) + inside.slice(root.length), readConfigVolumeFile(sync, volume, inside) ?? ''],
        ];
      }),
    ),
  );
}

/** The paths of the files that `readMountedFile` can read. That of a host's explicit directory ends with a slash. */
export function mountedPaths(sync: PodSyncContext, container: Container, { subPathFiles }: ContainerRun): string[] {
  const paths = mountsIn(sync, container).flatMap(({ volume }) => {
    if (isConfigVolume(volume))
      return listConfigVolumePaths(sync, volume).flatMap((inside) =>
        containerPathsOf(sync, container, volume.name, inside),
      );
    const directory = hostDirectory(sync, volume);
    if (directory === undefined) return [];
    return pathsBelow(sync.host, directory || '/').flatMap((path) => {
      const suffix = sync.host.files[path]?.directory ? '/' : '';
      return containerPathsOf(sync, container, volume.name, path.slice(directory.length + 1) + suffix);
    });
  });
  return subPathFiles ? [...new Set([...paths, ...Object.keys(subPathFiles)])] : paths;
}

/** The name of a volume's timestamped data directory, such as `..2026_11_21_01_00_00.1234567`. */
const timestampedDirName = (at: Instant): string =>
  `..${new Date(at).toISOString().slice(0, 19).replaceAll(/[-:T]/g, '_')}.${1_000_000 + (at % 8_999_999)}`;

/** The permission bits of a file in a read-only (ConfigMap, Secret, downward API or projected) volume. */
export function configFileModeAt(sync: PodSyncContext, container: Container, path: string): number | undefined {
  const place = resolveVolumeLocation(sync, container, path);
  const directory = place && hostDirectory(sync, place.volume);
  const onHost = place && directory !== undefined ? fileAt(sync.host, pathOn(directory, place.inside)) : undefined;
  if (onHost) return executableMode(onHost).mode ?? 0o644;
  if (!place || !isConfigVolume(place.volume) || place.volume.image) return undefined;

  const { configMap, secret, downwardAPI, projected } = place.volume;
  const source = (configMap ?? secret ?? downwardAPI ?? projected)!;
  const items: (KeyToPath | DownwardAPIVolumeFile)[] = [
    source,
    ...(projected?.sources ?? []).flatMap((each) => Object.values(each)),
  ].flatMap((each) => each?.items ?? []);
  const mode = items.find((item) => item.path === place.inside)?.mode ?? source.defaultMode ?? 0o644;

  // With fsGroup, all files are group-readable.
  return sync.spec.securityContext?.fsGroup === undefined ? mode : mode | 0o440;
}

/** The permission bits of a host directory. The provisioner creates its volume directories world-writable. */
function modeOn({ host }: PodSyncContext, volume: Volume, directory: string): number {
  const defaultMode = volume.hostPath ? 0o755 : 0o777;
  return fileAt(host, directory)?.mode ?? (/^\/(var\/)?tmp$/.test(directory) ? 0o1777 : defaultMode);
}

/**
 * Whether the container's user cannot write to a host directory. It keeps its ownership on the host; fsGroup does not
 * apply.
 */
function isWriteDenied(sync: PodSyncContext, container: Container, volume: Volume, directory: string): boolean {
  const { uid } = containerUserOf(sync.spec, container);
  const { owner = 'root' } = fileAt(sync.host, directory) ?? {};
  return uid !== 0 && (modeOn(sync, volume, directory) & 0o002) === 0 && uidOf(sync.host, owner) !== String(uid);
}

/** Whether the container's user cannot read a mounted host file. Every host file belongs to the group `root`. */
export function isReadDenied(sync: PodSyncContext, container: Container, path: string): boolean {
  const { uid, groups } = containerUserOf(sync.spec, container);
  const place = uid === 0 ? undefined : resolveVolumeLocation(sync, container, path);
  const directory = place && hostDirectory(sync, place.volume);
  const file = place && directory !== undefined ? fileAt(sync.host, pathOn(directory, place.inside)) : undefined;
  if (!file) return false;
  const readBit = uidOf(sync.host, file.owner) === String(uid) ? 0o400 : groups.includes(0) ? 0o040 : 0o004;
  return (file.mode & readBit) === 0;
}

const isRootOnly = (sync: PodSyncContext, volume: Volume, directory: string): boolean =>
  (modeOn(sync, volume, directory) & 0o001) === 0 && (fileAt(sync.host, directory)?.owner ?? 'root') === 'root';

/** The ownership and permissions of a volume's directory. */
function ownership(
  sync: PodSyncContext,
  container: Container,
  volume: Volume,
): Pick<ContainerProgramMount, 'mode' | 'group' | 'inMemory' | 'isClosed' | 'isRootOnly'> {
  const directory = hostDirectory(sync, volume);
  if (directory !== undefined)
    return {
      mode: modeOn(sync, volume, directory),
      ...(isWriteDenied(sync, container, volume, directory) ? { isClosed: true } : {}),
      ...(isRootOnly(sync, volume, directory) ? { isRootOnly: true } : {}),
    };
  const group = sync.spec.securityContext?.fsGroup;
  const inMemory =
    Boolean(volume.secret ?? volume.projected ?? volume.downwardAPI) || volume.emptyDir?.medium === 'Memory';
  return { ...(inMemory ? { mode: 0o1777, inMemory } : {}), ...(group === undefined ? {} : { group }) };
}

export const mountPoints = (sync: PodSyncContext, container: Container, run: ContainerRun): ContainerProgramMount[] => [
  { path: container.terminationMessagePath ?? '/dev/termination-log', readOnly: false, isFile: true },
  ...mountsIn(sync, container).map(({ mount, volume, root }) => ({
    path: toPathPrefix(mount.mountPath) || '/',
    readOnly: isReadOnlyMount(mount, volume) || isConfigVolume(volume),
    ...ownership(sync, container, volume),
    ...(isConfigVolume(volume) && !volume.image && root === ''
      ? { dataDirectory: timestampedDirName(sync.record.seenAt) }
      : {}),
    ...(root === '' && hostDirectory(sync, volume) === '' ? { isHost: true } : {}),
    ...(volume.emptyDir?.medium === 'Memory' && volume.emptyDir.sizeLimit
      ? { limit: parseQuantity(volume.emptyDir.sizeLimit).value() }
      : {}),
    ...((root !== '' || volume.hostPath) &&
    readMountedFile(sync, container, run, toPathPrefix(mount.mountPath)) !== undefined
      ? { isFile: true }
      : {}),
  })),
];

/**
 * The runtime's error if a file is mounted on a directory of the image, or a directory on a file. The container then
 * fails to start.
 */
export function mountFailure(sync: PodSyncContext, container: Container, run: ContainerRun): string | undefined {
  const clash = mountPoints(sync, container, run).find(({ path, isFile }) => {
    const there = getImagePathKind(run.image, path);
    return there !== undefined && (there === 'file') !== (isFile === true);
  });
  const source = run.config?.mounts.find(({ containerPath }) => containerPath === clash?.path)?.hostPath;
  if (!clash || source === undefined) return undefined;
  const mounted = `mount ${source}:${clash.path} (via /proc/self/fd/6), flags: 0x500${Number(clash.readOnly)}: not a directory`;
  return `${runcFailurePrefix}error during container init: error mounting ${JSON.stringify(source)} to rootfs at ${JSON.stringify(clash.path)}: ${mounted}`;
}

/** The other Pods on the node that may share host directories with this one. */
export function podsSharingHostDirectories(sync: PodSyncContext): PodSyncContext[] {
  const directories = (sync.spec.volumes ?? [])
    .map((volume) => hostDirectory(sync, volume))
    .filter((each: string | undefined) => each !== undefined);
  if (directories.length === 0) return [];
  return Object.values(sync.host.pods).flatMap((record: HostPod) => {
    if (record.uid === sync.record.uid || record.manifest) return [];
    const pod = ifReachable(() => sync.context.client.find('pods', record.name, record.namespace));
    return pod?.spec.volumes?.some((volume) => volume.hostPath || volume.persistentVolumeClaim)
      ? [{ ...sync, pod, spec: pod.spec, record }]
      : [];
  });
}

/**
 * The recorded writes to a container's files, including those of other writers, by container path and in time order.
 */
export function fileChangesFor(sync: PodSyncContext, container: Container, run: ContainerRun): FileChange[] {
  const changes: FileChange[] = [...(run.writes ?? [])];
  let hostPaths: string[] | undefined;
  const add = (volume: Volume, inside: string, change: FileChange): void => {
    for (const path of containerPathsOf(sync, container, volume.name, inside)) changes.push({ ...change, path });
  };
  for (const volume of new Set(mountsIn(sync, container).map((m) => m.volume))) {
    if (isConfigVolume(volume)) continue;
    for (const write of getOwn(sync.record.volumes, volume.name) ?? []) add(volume, write.path, write);
    const directory = hostDirectory(sync, volume);
    if (directory === undefined) continue;
    const prefix = `${directory}/`;
    hostPaths ??= Object.keys(sync.host.files);
    for (const path of hostPaths.filter((each) => each.startsWith(prefix))) {
      const file = sync.host.files[path];
      if (file?.at !== undefined)
        add(volume, path.slice(directory.length + 1), {
          at: file.at,
          path,
          text: file.text,
          ...(file.directory ? { directory: true } : executableMode(file)),
        });
    }
  }
  return changes.sort((a, b) => a.at - b.at);
}

/** Owners of host files are not mapped into containers, so a container sees only whether such a file is executable. */
const executableMode = ({ mode = 0o644 }: { mode?: number }): { mode?: number } =>
  mode & 0o111 ? { mode: 0o755 } : {};

interface ContainerRef {
  sync: PodSyncContext;
  container: Container;
}

/** Propagates one container's write to another container that mounts the same file. */
export function propagateWrite(
  { sync: theirs, container }: ContainerRef,
  change: FileChange,
  { sync: ours, container: own }: ContainerRef,
  changes: FileChange[],
): void {
  const place = resolveVolumeLocation(theirs, container, change.path);
  if (!place) return;
  const directory = hostDirectory(theirs, place.volume);
  const add = (volume: Volume, inside: string): void => {
    for (const path of containerPathsOf(ours, own, volume.name, inside)) changes.push({ ...change, path });
  };
  for (const volume of new Set(mountsIn(ours, own).map((m) => m.volume))) {
    if (directory === undefined) {
      if (theirs.record.uid === ours.record.uid && volume.name === place.volume.name) add(volume, place.inside);
      continue;
    }
    const root = hostDirectory(ours, volume);
    const path = pathOn(directory, place.inside);
    if (root !== undefined && path.startsWith(`${root}/`)) add(volume, path.slice(root.length + 1));
  }
}

/**
 * A write more than this many milliseconds ahead is in the future: it comes from a command that was simulated to its
 * end.
 */
const futureWriteMarginMs = 1_000;

/**
 * Appends a write. Only the last write to each file is kept, in command order, unless one of the writes is in the
 * future.
 */
function withWrite(writes: readonly FileWrite[] = [], write: FileWrite, now: Instant): FileWrite[] {
  const isAhead = ({ at }: FileWrite): boolean => at > now + futureWriteMarginMs;
  return [...writes.filter((each) => each.path !== write.path || isAhead(each) || isAhead(write)), write];
}

/** Persists a container's writes to its volumes, the host, or its writable layer. */
export function persistFileChanges(
  sync: PodSyncContext,
  container: Container,
  run: ContainerRun,
  changes: readonly FileChange[],
): void {
  for (const { append: _, ...change } of changes) {
    const place = resolveVolumeLocation(sync, container, change.path);
    const directory = place && hostDirectory(sync, place.volume);
    if (!place) updateTask(run, { writes: withWrite(run.writes, change, sync.now) });
    else if (directory !== undefined) persistOnHost(sync, pathOn(directory, place.inside), change);
    else if (isScratch(sync, place.volume)) {
      const { name } = place.volume;
      sync.record.volumes = {
        ...sync.record.volumes,
        [name]: withWrite(getOwn(sync.record.volumes, name), { ...change, path: place.inside }, sync.now),
      };
    }
  }
}

function persistOnHost({ host }: PodSyncContext, path: string, { at, text, directory, mode }: FileChange): void {
  if (text === undefined) removeFile(host, path);
  else if (directory) host.files[path] ??= { text: '', mode: 0o755, owner: 'root', directory: true, at };
  // A binary that is installed again keeps its size, since its contents are only a placeholder.
  else if (!text || host.files[path]?.size === undefined || host.files[path].text !== text)
    writeFile(host, path, text, { at, ...(mode === undefined ? {} : { mode }) });
  // writeFile keeps the mode of an existing file, but `chmod +x` and `chmod -x` must reach the host.
  const file = host.files[path];
  if (file && !file.directory && mode !== undefined && executableMode(file).mode !== executableMode({ mode }).mode)
    host.files[path] = { ...file, mode };
}
