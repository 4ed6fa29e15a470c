// StorageClass: defines how volumes are provisioned for PersistentVolumeClaims.
import type { Json } from '#lib/json.ts';
import { findNewest } from '../../../apimachinery/object.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { ageOf, formatNameWithDefault } from '../../support/columns.ts';
import type { StorageClass } from '../../types.ts';
import { defaultClassAnnotations } from './defaultClass.ts';
import { topologyWarnings, validateStorageClass, validateStorageClassUpdate } from './validation.ts';

const settingCells = (object: StorageClass, now: number): TableRowCell[] => [
  object.provisioner ?? '',
  object.reclaimPolicy ?? 'Delete',
  object.volumeBindingMode ?? 'Immediate',
  object.allowVolumeExpansion ?? false,
  ageOf(object, now),
];

/** Like upstream, it marks no default outside a list, so `get storageclass NAME` never shows `(default)`. */
function effectiveDefaultRow(object: StorageClass, { now, list = [] }: TableContext): TableRowCell[] {
  const defaults = list.filter(({ metadata }) =>
    defaultClassAnnotations.some((key) => metadata.annotations?.[key] === 'true'),
  );
  const { name } = object.metadata;
  return [findNewest(defaults)?.metadata.name === name ? `${name} (default)` : name, ...settingCells(object, now)];
}

export const storageClass: Kind<StorageClass> = {
  resource: 'storageclasses.storage.k8s.io',
  forRelease: ({ features }) => (features.marksEffectiveDefaultStorageClass ? { row: effectiveDefaultRow } : {}),
  applyDefaults: (object: Json) => {
    object.reclaimPolicy ??= 'Delete';
    object.volumeBindingMode ??= 'Immediate';
  },
  validate: validateStorageClass,
  validateUpdate: validateStorageClassUpdate,
  validateUpdateOnly: true,
  warnings: topologyWarnings,
  row: (object, { now }) => [formatNameWithDefault(object, ...defaultClassAnnotations), ...settingCells(object, now)],
};
