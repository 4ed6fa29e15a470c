// PersistentVolume: a piece of storage in the cluster.
import { formatTime } from '../../../apimachinery/object.ts';
import type { Kind, TableRowCell } from '../../kind.ts';
import { ageOf, formatAccessModes } from '../../support/columns.ts';
import { formatQuantityCell } from '../../support/quantities.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../types.ts';
import { validatePersistentVolume, validatePersistentVolumeUpdate } from './validation.ts';
import { persistentVolumeWarnings } from './warnings.ts';

/** Returns the StorageClass name of a PV or PVC. The beta annotation takes precedence over the field. */
export const storageClassOf = (object: Pick<PersistentVolume | PersistentVolumeClaim, 'metadata' | 'spec'>): string =>
  object.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? object.spec.storageClassName ?? '';

function volumeRow({ metadata, spec, status }: PersistentVolume, now: number): TableRowCell[] {
  const claim = spec.claimRef;
  return [
    metadata.name,
    formatQuantityCell(spec.capacity?.storage),
    formatAccessModes(spec.accessModes),
    spec.persistentVolumeReclaimPolicy ?? '',
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    claim ? `${claim.namespace ?? ''}/${claim.name ?? ''}` : '',
    storageClassOf({ metadata, spec }),
    spec.volumeAttributesClassName ?? '<unset>',
    status?.reason ?? '',
    ageOf({ metadata }, now),
    spec.volumeMode ?? '<unset>',
  ];
}

export const persistentVolume: Kind<PersistentVolume> = {
  resource: 'persistentvolumes',
  applyDefaults: ({ spec }) => {
    if (!spec) return;
    spec.persistentVolumeReclaimPolicy ||= 'Retain';
    spec.volumeMode ??= 'Filesystem';
    if (spec.hostPath) spec.hostPath.type ??= '';
  },
  prepareForCreate: (object, { now }) => {
    object.status = { phase: 'Pending', lastPhaseTransitionTime: formatTime(now) };
  },
  prepareForStatusUpdate: (object, old, { now }) => {
    if (object.status?.phase === old.status?.phase) return;
    if (object.status?.lastPhaseTransitionTime === old.status?.lastPhaseTransitionTime)
      object.status.lastPhaseTransitionTime = formatTime(now);
  },
  validate: validatePersistentVolume,
  validateUpdate: validatePersistentVolumeUpdate,
  validateUpdateOnly: true,
  warnings: persistentVolumeWarnings,
  row: (object, { now }) => volumeRow(object, now),
  selectableFields: { name: (object) => object.metadata.name },
};
