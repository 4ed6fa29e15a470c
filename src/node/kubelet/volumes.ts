// Mounts a Pod's volumes: checks the objects that must exist before its containers start, and resolves their contents.

import { checkEphemeralClaimOwner, claimNameOf } from '#kubernetes/apis/core/pod/claims.ts';
import type { KeyToPath, PersistentVolume, PersistentVolumeClaim, PodSpec, Volume } from '#kubernetes/apis/types.ts';
import { matchesNodeSelector } from '#kubernetes/scheduler/index.ts';
import { getOwn } from '#lib/json.ts';
import { makeDirectory } from '#linux/host/index.ts';
import {
  type ConfigReference,
  holdImmutableSources,
  listEnvironmentReferences,
  readConfigSource,
} from './configCache.ts';
import type { FileSource } from './configFiles.ts';
import { csiVolumeDirectory } from './csiDrivers.ts';
import { getNodeAnyWay } from './node.ts';
import { allContainers, ifReachable, type PodSyncContext, recordPodEvent, tryApiRequest } from './podSyncContext.ts';
import { findCertificateSourceError } from './trustBundles.ts';
import { resolveSourcePath, toPathPrefix } from './volumePaths.ts';
import { findPluginMountBlocker, type MountBlocker, unprocessedVolumeError, volumeSourceOf } from './volumePlugins.ts';

/** Mount retry back-off, in milliseconds: starts at half a second and doubles up to about two minutes. */
const firstRetry = 500;
const longestRetry = 122_000;

/** Returns true when all volumes are mounted. Otherwise records a FailedMount Event and schedules a retry. */
export function mountVolumes(sync: PodSyncContext): boolean {
  const { record, now } = sync;
  if (record.mounted) return true;
  if (record.mount && record.mount.at > now) {
    sync.requeueTimes.push(record.mount.at);
    return false;
  }

  holdImmutableSources(sync, [
    ...(sync.spec.volumes ?? []).flatMap(configSourcesOf),
    ...listEnvironmentReferences(sync.spec),
  ]);

  const blocker = (sync.spec.volumes ?? []).map((volume) => findMountBlocker(sync, volume)).find(Boolean);
  if (!blocker) {
    record.mounted = true;
    recordClaimDirectories(sync);
    delete record.mount;
    return true;
  }

  const failures = (record.mount?.failures ?? 0) + 1;
  record.mount = { failures, at: now + Math.min(firstRetry * 2 ** (failures - 1), longestRetry) };
  sync.requeueTimes.push(record.mount.at);
  if (blocker.message !== undefined)
    recordPodEvent(sync, { type: 'Warning', reason: 'FailedMount', message: blocker.message });
  return false;
}

/** Resolves a PVC to its PersistentVolume, or returns the reason that it cannot. */
function resolveClaim(
  { pod, context }: PodSyncContext,
  volume: Volume,
  name: string,
): { claim: PersistentVolumeClaim; persistent: PersistentVolume } | { missing: string } {
  const { namespace } = pod.metadata;
  const because = (reason: string): { missing: string } => ({
    missing: `error processing PVC ${namespace}/${name}: ${reason}`,
  });
  const claim = tryApiRequest(() => context.client.find('persistentvolumeclaims', name, namespace));
  if (claim === 'away') return because('failed to fetch PVC from API server: connection refused');
  if (!claim) return because(`failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`);

  const foreign = checkEphemeralClaimOwner(pod, volume, claim);
  if (foreign) return { missing: foreign };
  if (claim.metadata.deletionTimestamp && !claim.metadata.finalizers?.includes('kubernetes.io/pvc-protection'))
    return because('PVC is being deleted');
  if (claim.status?.phase !== 'Bound') return because('PVC is not bound');

  const persistent = tryApiRequest(() => context.client.find('persistentvolumes', claim.spec.volumeName ?? ''));
  if (!persistent || persistent === 'away')
    return because(
      `failed to fetch PV ${claim.spec.volumeName} from API server: persistentvolumes "${claim.spec.volumeName}" not found`,
    );

  return { claim, persistent };
}

/** Records and creates the host directories of the Pod's PVC volumes that are backed by one. */
function recordClaimDirectories(sync: PodSyncContext): void {
  if (sync.host.runtime === 'hollow') return;
  for (const volume of sync.spec.volumes ?? []) {
    const name = claimNameOf(sync.pod, volume);
    const found = name === undefined ? undefined : resolveClaim(sync, volume, name);
    if (!found || !('persistent' in found)) continue;
    const { hostPath, local, csi } = found.persistent.spec;
    const path = hostPath?.path ?? local?.path ?? (csi && csiVolumeDirectory(csi.volumeHandle));
    if (path === undefined) continue;

    const directory = resolveSourcePath(sync.host, path);
    sync.record.claims = { ...sync.record.claims, [volume.name]: toPathPrefix(directory) };
    makeDirectory(sync.host, directory);
  }
}

export function findMountBlocker(sync: PodSyncContext, volume: Volume): MountBlocker | undefined {
  const reason =
    configSourcesOf(volume)
      .map((source) => missingSourceError(sync, source))
      .find(Boolean) ?? findCertificateSourceError(sync, volume);
  if (reason) return { message: `MountVolume.SetUp failed for volume "${volume.name}" : ${reason}` };
  if (sync.host.runtime === 'hollow') return undefined;
  const claim = claimNameOf(sync.pod, volume);
  if (claim !== undefined) return findClaimMountBlocker(sync, volume, claim);
  return findPluginMountBlocker(
    { name: volume.name, ...volumeSourceOf(volume), isPersistent: false },
    volume.name,
    sync,
  );
}

function findClaimMountBlocker(sync: PodSyncContext, volume: Volume, name: string): MountBlocker | undefined {
  const found = resolveClaim(sync, volume, name);
  if ('missing' in found) return unprocessedVolumeError(volume.name, found.missing);

  const { spec, metadata } = found.persistent;
  const wrongUse = validateVolumeMode(sync.spec, volume.name, spec.volumeMode ?? 'Filesystem');
  if (wrongUse) return unprocessedVolumeError(volume.name, wrongUse);

  const here = getNodeAnyWay(sync.host, sync.context);
  if (
    spec.nodeAffinity?.required &&
    !matchesNodeSelector(here.metadata.labels ?? {}, here.metadata.name, spec.nodeAffinity.required)
  )
    return {
      message: `MountVolume.NodeAffinity check failed for volume "${metadata.name}" : no matching NodeSelectorTerms`,
    };

  if (spec.accessModes?.join() === 'ReadWriteOncePod' && isUsedByOthers(sync, name))
    return {
      message: `MountVolume.SetUp failed for volume "${metadata.name}" : volume uses the ReadWriteOncePod access mode and is already in use by another pod`,
    };

  return findPluginMountBlocker(
    { name: metadata.name, ...volumeSourceOf(spec), isPersistent: true },
    volume.name,
    sync,
  );
}

const isUsedByOthers = ({ host, record, context }: PodSyncContext, claim: string): boolean =>
  Object.values(host.pods).some((other) => {
    if (other.uid === record.uid || other.namespace !== record.namespace || !other.mounted) return false;
    const pod = ifReachable(() => context.client.find('pods', other.name, other.namespace));
    return pod?.spec.volumes?.some((volume) => claimNameOf(pod, volume) === claim);
  });

/** The error for a Block volume used in volumeMounts, or a Filesystem volume used in volumeDevices. */
function validateVolumeMode(spec: PodSpec, volume: string, mode: string): string | undefined {
  const wrong = mode === 'Block' ? 'volumeMounts' : 'volumeDevices';
  const isWrong = allContainers(spec).some((container) => container[wrong]?.some((use) => use.name === volume));
  return isWrong ? `volume ${volume} has volumeMode ${mode}, but is specified in ${wrong}` : undefined;
}

interface Source extends ConfigReference {
  optional: boolean;
  items?: KeyToPath[];
}

/** The ConfigMaps and Secrets that a volume references. */
export function configSourcesOf(volume: Volume): Source[] {
  const of = (v: FileSource): Source[] => [
    ...(v.configMap
      ? [
          {
            resource: 'configmaps' as const,
            name: v.configMap.name!,
            optional: Boolean(v.configMap.optional),
            items: v.configMap.items,
          },
        ]
      : []),
    ...(v.secret
      ? [
          {
            resource: 'secrets' as const,
            name: v.secret.secretName ?? v.secret.name!,
            optional: Boolean(v.secret.optional),
            items: v.secret.items,
          },
        ]
      : []),
  ];
  return [...of(volume), ...(volume.projected?.sources ?? []).flatMap(of)];
}

export function missingSourceError(
  sync: PodSyncContext,
  { resource, name, optional, items }: Source,
): string | undefined {
  if (sync.record.manifest) return undefined;
  const found = readConfigSource(sync, { resource, name });
  const sort = resource === 'configmaps' ? 'configmap' : 'secret';
  if (found === 'away') return `failed to sync ${sort} cache: timed out waiting for the condition`;
  if (optional) return undefined;
  if (!found) return `${sort} "${name}" not found`;

  const absent = (items ?? []).find(
    ({ key }) => getOwn(found.data, key) === undefined && getOwn(found.binaryData, key) === undefined,
  );
  return absent
    ? `${sort} references non-existent ${sort === 'secret' ? 'secret' : 'config'} key: ${absent.key}`
    : undefined;
}
