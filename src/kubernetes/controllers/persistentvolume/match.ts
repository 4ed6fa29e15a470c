// Pure functions that choose a PersistentVolume for a PVC.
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
  const groups = Map.groupBy(volumes, (volume) => [...accessOf(volume)].sort().join());
  const exact = [...desired].sort().join();
  const length = (key: string): number => (key === exact ? 0 : key.split(',').length);
  return [...groups].sort(([a], [b]) => length(a) - length(b) || (a < b ? -1 : 1)).map(([, group]) => group);
}

/** The field of a PersistentVolume or a PVC that keeps the two from being bound. */
export type VolumeMismatch =
  | 'claimRef'
  | 'accessModes'
  | 'capacity'
  | 'volumeMode'
  | 'volumeAttributesClassName'
  | 'deletionTimestamp'
  | 'phase'
  | 'selector'
  | 'storageClassName';

/** Lists why a PVC cannot choose a volume. A volume that is pre-bound to the PVC has to meet fewer conditions. */
export function listVolumeMismatches(volume: PersistentVolume, claim: PersistentVolumeClaim): VolumeMismatch[] {
  const { claimRef } = volume.spec;
  const { selector } = claim.spec;
  const isPrebound = claimRef !== undefined && isBoundTo(volume, claim);
  const found: VolumeMismatch[] = [];
  if (claimRef && !isPrebound) found.push('claimRef');
  if (!hasModes(volume, claim)) found.push('accessModes');
  if (capacityOf(volume) < requestOf(claim)) found.push('capacity');
  if (modeOf(volume) !== modeOf(claim)) found.push('volumeMode');
  if (attributesOf(volume) !== attributesOf(claim)) found.push('volumeAttributesClassName');
  if (volume.metadata.deletionTimestamp) found.push('deletionTimestamp');
  if (isPrebound) return found;

  if (volume.status?.phase !== 'Available') found.push('phase');
  if (selector && !fromLabelSelector(selector).matches(volume.metadata.labels)) found.push('selector');
  if (classOf(volume) !== classOf(claim)) found.push('storageClassName');
  return found;
}

function findSmallestMatch(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  delayBinding: boolean,
): PersistentVolume | undefined {
  let best: PersistentVolume | undefined;
  for (const volume of [...volumes].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))) {
    if (listVolumeMismatches(volume, claim).length > 0) continue;
    if (volume.spec.claimRef) return volume;
    if (!delayBinding && (!best || capacityOf(volume) < capacityOf(best))) best = volume;
  }
  return best;
}
