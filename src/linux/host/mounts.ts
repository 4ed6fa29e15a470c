// A host's mount table: the root disk, in-memory filesystems, and the mounts that the kubelet and container runtime
// create for Pods.

import type { Instant } from '#lib/sim/index.ts';
import { seededHex } from '#lib/sim/seededRandom.ts';
import { parseKibibytes } from './memory.ts';
import type { HostPod } from './podState.ts';
import { isAlive } from './processes.ts';
import type { HostState, MountEntry } from './state.ts';

export type { MountEntry };

/** Disk space used by Debian without any container images, in KiB. */
const baseUsageKiB = 3_145_728;
/** Disk space reserved for root, in KiB. */
const reserved = 16_384;

const common = 'rw,nosuid,nodev,noexec,relatime';
const tmpfsMount = (
  path: string,
  size: number,
  used = 0,
  options = `rw,nosuid,nodev,size=${size}k,inode64`,
): MountEntry => ({
  source: 'tmpfs',
  path,
  type: 'tmpfs',
  options,
  size,
  used,
  available: size - used,
});
const pseudoMount = (source: string, path: string, type = source, options = common): MountEntry => ({
  source,
  path,
  type,
  options,
});

/** The root filesystem. Only images and large files add to its base usage. */
export function rootDiskOf({
  facts,
  files,
  images,
}: HostState): MountEntry & { size: number; used: number; available: number } {
  const size = parseKibibytes(facts.ephemeralStorage);
  let bytes = images.reduce((sum, image) => sum + image.bytes, 0);
  for (const path in files) bytes += files[path]?.diskUsage ?? 0;
  const used = baseUsageKiB + Math.ceil(bytes / 1024);
  return {
    source: '/dev/vda1',
    path: '/',
    type: 'ext4',
    options: 'rw,relatime,discard,errors=remount-ro',
    size,
    used,
    available: Math.max(0, size - used - reserved),
  };
}

function systemMounts(host: HostState): MountEntry[] {
  const memory = parseKibibytes(host.facts.memory);
  return [
    pseudoMount('sysfs', '/sys'),
    pseudoMount('proc', '/proc'),
    {
      ...tmpfsMount(
        '/dev',
        Math.floor(memory / 2),
        0,
        `rw,nosuid,relatime,size=${Math.floor(memory / 2)}k,mode=755,inode64`,
      ),
      source: 'udev',
      type: 'devtmpfs',
    },
    pseudoMount('devpts', '/dev/pts', 'devpts', 'rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=000'),
    tmpfsMount('/run', Math.floor(memory / 10), 1_096, `${common},size=${Math.floor(memory / 10)}k,mode=755,inode64`),
    rootDiskOf(host),
    tmpfsMount('/dev/shm', Math.floor(memory / 2), 0, 'rw,nosuid,nodev,inode64'),
    tmpfsMount('/run/lock', 5_120, 0, `${common},size=5120k,inode64`),
    pseudoMount(
      'cgroup2',
      '/sys/fs/cgroup',
      'cgroup2',
      'rw,nosuid,nodev,noexec,relatime,nsdelegate,memory_recursiveprot',
    ),
    pseudoMount('bpf', '/sys/fs/bpf', 'bpf', 'rw,nosuid,nodev,noexec,relatime,mode=700'),
  ];
}

/** Secret and projected volumes are tmpfs mounts, sized to the Pod's memory limit. */
function volumesOf(host: HostState, { containers }: HostPod): MountEntry[] {
  const runs = Object.values(containers).flatMap(({ run }) => (run ? [run] : []));
  const paths = new Set(
    runs
      .flatMap(({ config }) => (config?.mounts ?? []).map(({ hostPath }) => hostPath))
      .filter((path) => /\/kubernetes\.io~(projected|secret)\/[^/]+$/.test(path)),
  );
  const limits = runs.map(({ config }) => config?.resources.memory ?? 0);
  const size =
    limits.length > 0 && limits.every((limit) => limit > 0)
      ? Math.floor(limits.reduce((a, b) => a + b, 0) / 1024)
      : parseKibibytes(host.facts.memory);
  return [...paths].map((path) => tmpfsMount(path, size, 12, `rw,relatime,size=${size}k,noswap`));
}

/** The name of the network namespace of the Pod with this IP. */
export const netnsNameOf = ({ name }: HostState, ip: string): string =>
  `cni-${seededHex(name, 'netns', ip)
    .slice(0, 32)
    .replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')}`;

const snapshots = '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots';

/** A container's overlay root filesystem: its writable layer on top of the image layers. */
function overlayMount(host: HostState, id: string): MountEntry {
  const { size, used, available } = rootDiskOf(host);
  const number = Number.parseInt(seededHex('layer', id).slice(0, 2), 16) + 20;
  const options = `rw,relatime,lowerdir=${snapshots}/${number - 1}/fs,upperdir=${snapshots}/${number}/fs,workdir=${snapshots}/${number}/work`;
  return {
    source: 'overlay',
    path: `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id}/rootfs`,
    type: 'overlay',
    options,
    size,
    used,
    available,
  };
}

function podMounts(host: HostState, pod: HostPod, now: Instant): MountEntry[] {
  const { sandbox, containers } = pod;
  if (!sandbox) return [];
  const runs = Object.values(containers).flatMap(({ run }) => (isAlive(run, now) ? [run] : []));
  const isOnHost = sandbox.ip === host.facts.address;
  return [
    ...volumesOf(host, pod),
    tmpfsMount(
      `/run/containerd/io.containerd.grpc.v1.cri/sandboxes/${sandbox.id}/shm`,
      65_536,
      0,
      `${common},size=65536k,inode64`,
    ),
    overlayMount(host, sandbox.id),
    ...(isOnHost ? [] : [pseudoMount('nsfs', `/run/netns/${netnsNameOf(host, sandbox.ip)}`, 'nsfs', 'rw')]),
    ...runs.map(({ id }) => overlayMount(host, id)),
  ];
}

/** The memory used by the files in a directory, in KiB, with each file rounded up to whole pages. */
const tmpfsUsage = ({ files }: HostState, directory: string): number =>
  Object.entries(files).reduce(
    (sum, [path, { text, size }]) =>
      path.startsWith(`${directory}/`) ? sum + 4 * Math.ceil((size ?? text.length) / 4096) : sum,
    0,
  );

/** The mounts that the user created. */
const manualMounts = (host: HostState): MountEntry[] =>
  (host.kernel?.mounts ?? []).map(({ mounted }) => {
    if (mounted.type !== 'tmpfs' || mounted.size === undefined || host.files[mounted.path]?.bound) return mounted;
    const used = tmpfsUsage(host, mounted.path);
    return { ...mounted, used, available: mounted.size - used };
  });

/** All mounts, in the order in which they were mounted. */
export const mountsOf = (host: HostState, now: Instant): MountEntry[] => [
  ...systemMounts(host),
  ...(host.runtime === 'hollow' ? [] : Object.values(host.pods).flatMap((pod) => podMounts(host, pod, now))),
  ...manualMounts(host),
];

/** The mount that contains the path. */
export const mountAt = (mounts: readonly MountEntry[], path: string): MountEntry =>
  mounts
    .filter((one) => one.path === '/' || path === one.path || path.startsWith(`${one.path}/`))
    .sort((a, b) => b.path.length - a.path.length)[0] as MountEntry;
