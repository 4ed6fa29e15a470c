// Pure functions that choose a PersistentVolume for a PVC.
import { groupBy } from '#lib/groupBy.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../apis/types.ts';
import { classOf, isBoundTo } from '../shared/claims.ts';

const size = (object: Record<string, string> | undefined): bigint => parseQuantity(object?.storage ?? '0').nanos;
const capacityOf = (volume: PersistentVolume): bigint => size(volume.spec.capacity);
const requestOf = (claim: PersistentVolumeClaim): bigint => size(claim.spec.resources?.requests);
const modeOf = (object: PersistentVolume | PersistentVolumeClaim): string => object.spec.volumeMode ?? 'Filesystem';
const accessOf = (object: PersistentVolume | PersistentVolumeClaim): string[] => object.spec.accessModes ?? [];
const attributesOf = (object: PersistentVolume | PersistentVolumeClaim): string =>
  object.spec.volumeAttributesClassName ?? '';
const hasModes = (volume: PersistentVolume, claim: PersistentVolumeClaim): boolean =>
  accessOf(claim).every((mode) => accessOf(volume).includes(mode));

/** Returns why a PVC cannot bind to the PersistentVolume that it names, or undefined if it can. */
export function findVolumeMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (capacityOf(volume) < requestOf(claim)) return 'requested PV is too small';
  if (classOf(volume) !== classOf(claim)) return 'storageClassName does not match';
  if (modeOf(volume) !== modeOf(claim)) return 'incompatible volumeMode';
  return hasModes(volume, claim) ? undefined : 'incompatible accessMode';
}

/**
 * Returns the PersistentVolume pre-bound to the PVC, or else the smallest that fits. With delayed binding, only a
 * pre-bound volume matches.
 */
export function findBestMatchForClaim(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  delayBinding: boolean,
): PersistentVolume | undefined {
  for (const group of groupByAccessModes(
    volumes.filter((volume) => hasModes(volume, claim)),
    accessOf(claim),
  )) {
    const found = findSmallestMatch(group, claim, delayBinding);
    if (found) return found;
  }
  return undefined;
}

/** Groups volumes by access modes: the exact match first, then those with the fewest extra modes. */
function groupByAccessModes(volumes: readonly PersistentVolume[], desired: readonly string[]): PersistentVolume[][] {
  const groups = groupBy(volumes, (volume) => [...accessOf(volume)].sort().join());
  const exact = [...desired].sort().join();
  const length = (key: string): number => (key === exact ? 0 : key.split(',').length);
  return [...groups].sort(([a], [b]) => length(a) - length(b) || (a < b ? -1 : 1)).map(([, group]) => group);
}

function findSmallestMatch(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  delayBinding: boolean,
): PersistentVolume | undefined {
  const selector = claim.spec.selector ? fromLabelSelector(claim.spec.selector) : undefined;
  let best: PersistentVolume | undefined;
  for (const volume of [...volumes].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))) {
    if (volume.spec.claimRef && !isBoundTo(volume, claim)) continue;
    if (
      capacityOf(volume) < requestOf(claim) ||
      modeOf(volume) !== modeOf(claim) ||
      attributesOf(volume) !== attributesOf(claim) ||
      volume.metadata.deletionTimestamp
    )
      continue;
    if (volume.spec.claimRef) return volume;
    if (delayBinding || volume.status?.phase !== 'Available') continue;
    if (selector && !selector.matches(volume.metadata.labels)) continue;
    if (classOf(volume) !== classOf(claim)) continue;
    if (!best || capacityOf(volume) < capacityOf(best)) best = volume;
  }
  return best;
}
