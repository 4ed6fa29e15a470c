// The prerequisites of each volume plugin for mounting a volume on this node, and the kubelet's errors when they are
// not met.

import type {
  CSIPersistentVolumeSource,
  CSIVolumeSource,
  HostPathVolumeSource,
  ISCSIPersistentVolumeSource,
  ISCSIVolumeSource,
  LocalVolumeSource,
  NFSVolumeSource,
  PersistentVolumeSpec,
  Volume,
} from '#kubernetes/apis/types.ts';
import type { Json } from '#lib/json.ts';
import { exists, fileAt, type HostState, isDirectory, makeDirectory, writeFile } from '#linux/host/index.ts';
import { driversOn } from './csiDrivers.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';

import { resolveSourcePath } from './volumePaths.ts';
/** A volume as its plugin sees it. For a PVC, the name is that of the PersistentVolume. */
export interface VolumeSpec<Source = unknown> {
  name: string;
  /** The name of the volume source field, such as `hostPath`. `source` is its value. */
  field: string;
  source: Source;
  isPersistent: boolean;
}

/** Why a volume is not mounted yet. Has no message if the kubelet is only waiting for another component. */
export interface MountBlocker {
  message?: string;
}

type Plugin<Source = unknown> = (spec: VolumeSpec<Source>, sync: PodSyncContext) => MountBlocker | undefined;

const failed = (step: string, { name }: VolumeSpec, reason: string): MountBlocker => ({
  message: `MountVolume.${step} failed for volume "${name}" : ${reason}`,
});

/** The file type that each hostPath type requires, with its name in the kubelet's error message. */
const hostPathTypes: Readonly<Record<string, { named: string; is(host: HostState, path: string): boolean }>> = {
  Directory: { named: 'directory', is: isDirectory },
  File: { named: 'file', is: (host, path) => exists(host, path) && !isDirectory(host, path) },
  Socket: { named: 'socket file', is: (host, path) => fileAt(host, path)?.special === 'socket' },
  CharDevice: { named: 'character device', is: (host, path) => fileAt(host, path)?.special === 'character' },
  BlockDevice: { named: 'block device', is: (host, path) => fileAt(host, path)?.special === 'block' },
};

const hostPath: Plugin<HostPathVolumeSource> = (spec, { host }) => {
  const { path, type } = spec.source;
  const wanted = hostPathTypes[(type ?? '').replace('OrCreate', '')];
  const target = resolveSourcePath(host, path);
  // Without a type, it is containerd that creates a missing directory.
  if (!type || type === 'DirectoryOrCreate') makeDirectory(host, target);
  if (!wanted) return undefined;

  // A trailing slash names only a directory.
  const canMatch = wanted.is === isDirectory || !path.endsWith('/');
  if (type === 'FileOrCreate' && canMatch && !exists(host, target)) writeFile(host, target, '');

  return canMatch && wanted.is(host, target)
    ? undefined
    : failed('SetUp', spec, `hostPath type check failed: ${path} is not a ${wanted.named}`);
};

/** The path of a local volume must already exist; it is never created. */
const local: Plugin<LocalVolumeSource> = (spec, { host }) => {
  const { path } = spec.source;
  const target = resolveSourcePath(host, path);
  if (isDirectory(host, target) || fileAt(host, target)?.special === 'block') return undefined;
  return failed(
    'NewMounter initialization',
    spec,
    exists(host, target)
      ? 'only directory and block device are supported'
      : `path ${JSON.stringify(path)} does not exist`,
  );
};

/** NFS mounts always fail, because the hosts do not have mount.nfs. */
const nfs: Plugin<NFSVolumeSource> = (spec, { record }) => {
  const { server, path, readOnly } = spec.source;
  const target = `/var/lib/kubelet/pods/${record.uid}/volumes/kubernetes.io~nfs/${spec.name}`;
  const output = `mount: ${target}: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.\n       dmesg(1) may have more information after failed mount system call.\n`;
  const mountArguments = `-t nfs ${readOnly ? '-o ro ' : ''}${server}:${path} ${target}`;
  return failed(
    'SetUp',
    spec,
    `mount failed: exit status 32\nMounting command: mount\nMounting arguments: ${mountArguments}\nOutput: ${output}`,
  );
};

/** A CSI volume that must be attached first waits for the attach/detach controller. */
const csi: Plugin<CSIVolumeSource | CSIPersistentVolumeSource> = (spec, { host, now, context }) => {
  const { driver } = spec.source;
  const known = spec.isPersistent
    ? ifReachable(() => context.client.find('csidrivers.storage.k8s.io', driver))
    : undefined;
  if (spec.isPersistent && known?.spec.attachRequired !== false) return {};
  if (driversOn(host, now).some(({ name }) => name === driver)) return undefined;
  const unknown = `driver name ${driver} not found in the list of registered CSI drivers`;
  return spec.isPersistent
    ? failed(
        'MountDevice',
        spec,
        `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${unknown}`,
      )
    : failed('SetUp', spec, `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: ${unknown}`);
};

const gitRepo: Plugin = (spec) =>
  failed(
    'SetUp',
    spec,
    'git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`',
  );

const iscsi: Plugin<ISCSIVolumeSource | ISCSIPersistentVolumeSource> = (spec) => {
  const reason = `iscsi: failed to sendtargets to portal ${spec.source.targetPortal.replace(/^([^:]+)$/, '$1:3260')} output: , err executable file not found in $PATH`;
  return failed('WaitForAttach', spec, `failed to get any path for iscsi disk, last err seen:\n${reason}`);
};

const fc: Plugin = (spec) => failed('WaitForAttach', spec, 'no fc disk found');

const plugins: Readonly<Record<string, Plugin<Json>>> = { hostPath, local, nfs, csi, gitRepo, iscsi, fc };

/** Volume types that the kubelet no longer supports, or whose drivers are not installed. */
const unsupportedVolumeTypes = [
  'cephfs',
  'flexVolume',
  'flocker',
  'glusterfs',
  'photonPersistentDisk',
  'quobyte',
  'rbd',
  'scaleIO',
  'storageos',
];
/** In-tree volume types that were migrated to vendor CSI drivers. They must be attached first. */
const migratedVolumeTypes = [
  'awsElasticBlockStore',
  'azureDisk',
  'azureFile',
  'cinder',
  'gcePersistentDisk',
  'portworxVolume',
  'vsphereVolume',
];

/** The error for a Pod volume that the kubelet cannot process. */
export const unprocessedVolumeError = (volume: string, reason: string): MountBlocker => ({
  message: `Unable to attach or mount volumes: unmounted volumes=[${volume}], unattached volumes=[], failed to process volumes=[${volume}]: ${reason}`,
});

/** Finds the volume source among the fields of a volume or a PersistentVolume spec. */
export const volumeSourceOf = (volume: Volume | PersistentVolumeSpec): Pick<VolumeSpec, 'field' | 'source'> => {
  const [field = '', source] =
    Object.entries(volume).find(
      ([key]) => plugins[key] || unsupportedVolumeTypes.includes(key) || migratedVolumeTypes.includes(key),
    ) ?? [];
  return { field, source };
};

/** Why the volume cannot be mounted now, if it cannot. `volume` is its name in the Pod. */
export function findPluginMountBlocker(
  spec: VolumeSpec,
  volume: string,
  sync: PodSyncContext,
): MountBlocker | undefined {
  if (unsupportedVolumeTypes.includes(spec.field))
    return unprocessedVolumeError(
      volume,
      `failed to get Plugin from volumeSpec for volume ${JSON.stringify(spec.name)} err=no volume plugin matched`,
    );
  return migratedVolumeTypes.includes(spec.field) ? {} : plugins[spec.field]?.(spec, sync);
}
