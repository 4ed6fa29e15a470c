// A container's mount table, in the order in which the runtime created the mounts.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { type ContainerRun, type MountEntry, mountAt, mountsOf, parseKibibytes } from '#linux/host/index.ts';
import { mountPoints } from './mounts.ts';
import type { PodSyncContext } from './podSyncContext.ts';
import { buildContainerConfig } from './runtimeConfig.ts';

const kernelMountOptions = 'rw,nosuid,nodev,noexec,relatime';
const virtual = (source: string, path: string, options = kernelMountOptions, type = source): MountEntry => ({
  source,
  path,
  type,
  options,
});
const inMemory = (path: string, size: number, options: string, source = 'tmpfs', used = 0): MountEntry => ({
  source,
  path,
  type: 'tmpfs',
  options,
  size,
  used,
  available: size - used,
});

const deviceSize = 65_536;
const device = (path: string): MountEntry =>
  inMemory(path, deviceSize, `rw,nosuid,size=${deviceSize}k,mode=755,inode64`);

const beforeVolumes = [
  virtual('proc', '/proc'),
  device('/dev'),
  virtual('devpts', '/dev/pts', 'rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666'),
  virtual('mqueue', '/dev/mqueue'),
  virtual('sysfs', '/sys', 'ro,nosuid,nodev,noexec,relatime'),
  virtual('cgroup', '/sys/fs/cgroup', 'ro,nosuid,nodev,noexec,relatime', 'cgroup2'),
];

/**
 * Masked and read-only paths: host-specific kernel information is hidden behind empty mounts, and kernel settings are
 * read-only.
 */
const maskedMounts = (memory: number): MountEntry[] => [
  ...['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'].map((path) =>
    virtual('proc', path, 'ro,nosuid,nodev,noexec,relatime'),
  ),
  ...['/proc/acpi', '/proc/kcore', '/proc/keys', '/proc/timer_list', '/proc/scsi', '/sys/firmware'].map((path) =>
    /acpi|scsi|firmware/.test(path) ? inMemory(path, Math.floor(memory / 2), 'ro,relatime,inode64') : device(path),
  ),
];

const depthOf = ({ path }: MountEntry): number => path.split('/').length;

/** The memory-backed emptyDir at a mount path, with its size limit in KiB if it has one. */
function memoryVolume(
  { spec }: PodSyncContext,
  container: Container,
  path: string,
): { limit: number | undefined } | undefined {
  const mount = (container.volumeMounts ?? []).find(({ mountPath }) => mountPath.replace(/(.)\/+$/, '$1') === path);
  const emptyDir = (spec.volumes ?? []).find(({ name }) => name === mount?.name)?.emptyDir;
  if (emptyDir?.medium !== 'Memory') return undefined;
  return {
    limit:
      emptyDir.sizeLimit === undefined
        ? undefined
        : Number(parseQuantity(emptyDir.sizeLimit).nanos / 1_000_000_000n) / 1024,
  };
}

export function buildContainerMountTable(sync: PodSyncContext, container: Container, run: ContainerRun): MountEntry[] {
  const { host, now } = sync;
  const outside = mountsOf(host, now);
  const memory = parseKibibytes(host.facts.memory);
  const disk = mountAt(outside, '/var/lib/kubelet');
  const layers = outside.find(({ path }) => path.endsWith(`/${run.id}/rootfs`)) ?? {
    ...disk,
    source: 'overlay',
    type: 'overlay',
  };
  const isReadOnly = container.securityContext?.readOnlyRootFilesystem === true;
  const points = mountPoints(sync, container, run);
  const as = (found: MountEntry, path: string, readOnly: boolean): MountEntry => ({
    ...found,
    path,
    options: readOnly ? found.options.replace(/^rw/, 'ro') : found.options,
  });
  const volumes = (run.config ?? buildContainerConfig(sync, container, 0)).mounts.flatMap(
    ({ containerPath: path, hostPath, readonly = false }) => {
      const inside = memoryVolume(sync, container, path);
      const size = inside?.limit ?? memory;
      const isReadOnly = readonly || points.some((point) => point.path === path && point.readOnly);
      // Mounts below a host directory are included (a recursive bind mount).
      const below = hostPath === '/' ? '/' : `${hostPath}/`;
      const more = outside
        .filter((each) => each.path !== '/' && each.path.startsWith(below))
        .map((each) => as(each, `${path === '/' ? '' : path}/${each.path.slice(below.length)}`, isReadOnly));
      return [
        as(inside ? inMemory(path, size, `rw,relatime,size=${size}k`) : mountAt(outside, hostPath), path, isReadOnly),
        ...more,
      ];
    },
  );
  const ofRuntime = [
    ...['/etc/hostname', '/etc/resolv.conf'].map((path) => as(disk, path, false)),
    inMemory('/dev/shm', deviceSize, `rw,relatime,size=${deviceSize}k`, 'shm'),
  ];
  return [
    as(layers, '/', isReadOnly),
    ...beforeVolumes,
    // The sort is stable, so mounts of equal depth keep their order.
    ...[...volumes, ...ofRuntime].sort((a, b) => depthOf(a) - depthOf(b)),
    ...(container.securityContext?.privileged ? [] : maskedMounts(memory)),
  ];
}
