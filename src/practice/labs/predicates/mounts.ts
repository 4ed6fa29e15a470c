// Predicates on the volumes of a Pod or a Pod template, and on where its containers mount them.
import type { Container, Volume, VolumeMount } from '#kubernetes/apis/types.ts';
import { cleanPath } from '#linux/host/index.ts';
import { findPodSpec, listAllContainers, type PodSource } from './containers.ts';

/** The names include the sources of a projected volume. */
type VolumeSummary = Volume & { claimName: string; configMaps: string[]; secrets: string[] };

type NormalMount = VolumeMount & { subPath: string; readOnly: boolean };

/** `isWhole` is set if the mount has no subPath, although another mount of its volume has one. */
type ResolvedMount = NormalMount & { container: string; volume: VolumeSummary; isWhole: boolean };

function summarizeVolume(volume: Volume): VolumeSummary {
  const sources = volume.projected?.sources ?? [];
  return {
    ...volume,
    claimName: volume.persistentVolumeClaim?.claimName ?? '',
    configMaps: [volume, ...sources].flatMap(({ configMap }) => configMap?.name ?? []),
    secrets: [volume.secret?.secretName ?? [], ...sources.map(({ secret }) => secret?.name ?? [])].flat(),
  };
}

export const listVolumes = (source: PodSource): VolumeSummary[] =>
  (findPodSpec(source).volumes ?? []).map(summarizeVolume);

/** Paths have one spelling, without `.` or a trailing slash. `subPath` includes `subPathExpr`. */
export const listVolumeMounts = ({ volumeMounts = [] }: Container): NormalMount[] =>
  volumeMounts.map((mount) => ({
    ...mount,
    mountPath: cleanPath(mount.mountPath),
    subPath: cleanPath(mount.subPath || mount.subPathExpr || '').slice(1),
    readOnly: mount.readOnly ?? false,
  }));

/** The mounts of all containers, each with its volume. A mount of a read-only PVC is read-only too. */
export function listMounts(source: PodSource): ResolvedMount[] {
  const volumes = listVolumes(source);
  const partial = listAllContainers(source)
    .flatMap(listVolumeMounts)
    .filter(({ subPath }) => subPath !== '');
  return listAllContainers(source).flatMap((container) =>
    listVolumeMounts(container).flatMap((mount) => {
      const volume = volumes.find(({ name }) => name === mount.name);
      const readOnly = mount.readOnly || volume?.persistentVolumeClaim?.readOnly === true;
      const isWhole = mount.subPath === '' && partial.some(({ name }) => name === mount.name);
      return volume ? [{ ...mount, readOnly, container: container.name, volume, isWhole }] : [];
    }),
  );
}

function describeVolume({ name, claimName, hostPath, emptyDir, configMaps, secrets }: VolumeSummary): string {
  if (claimName) return `PVC ${claimName}`;
  if (hostPath) return `the hostPath ${hostPath.path} (type: ${hostPath.type || 'not set'})`;
  if (emptyDir)
    return `the emptyDir ${name} (medium: ${emptyDir.medium || 'not set'}, sizeLimit: ${emptyDir.sizeLimit ?? 'not set'})`;
  const sources = [...configMaps.map((each) => `ConfigMap ${each}`), ...secrets.map((each) => `Secret ${each}`)];
  return sources.join(' and ') || `the volume ${name}`;
}

export function describeMount({ volume, subPath, mountPath, readOnly, isWhole }: ResolvedMount): string {
  const part = isWhole ? 'the whole' : subPath;
  const source = part ? `${part} of ${describeVolume(volume)}` : describeVolume(volume);
  return `${source} at ${mountPath}${readOnly ? ' (read-only)' : ''}`;
}

/** Omits the API token, which the user did not mount. */
export const describeMounts = (source: PodSource): string[] =>
  listMounts(source)
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .map(describeMount);
