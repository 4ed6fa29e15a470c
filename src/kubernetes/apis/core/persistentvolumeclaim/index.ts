// PersistentVolumeClaim: a request for storage.
import type { Kind, TableRowCell } from '../../kind.ts';
import { ageOf, formatAccessModes } from '../../support/columns.ts';
import { formatQuantityCell, fractionalByteWarnings } from '../../support/quantities.ts';
import type { PersistentVolumeClaim } from '../../types.ts';
import { storageClassOf } from '../persistentvolume/index.ts';
import { storageClassAnnotationWarning } from '../persistentvolume/warnings.ts';
import { normalizeDataSources } from './dataSources.ts';
import { validateClaim, validateClaimStatusUpdate, validateClaimUpdate } from './validation.ts';

function claimRow({ metadata, spec, status }: PersistentVolumeClaim, now: number): TableRowCell[] {
  const bound = Boolean(spec.volumeName);
  return [
    metadata.name,
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    spec.volumeName ?? '',
    bound ? formatQuantityCell(status?.capacity?.storage) : '',
    bound ? formatAccessModes(status?.accessModes) : '',
    storageClassOf({ metadata, spec }),
    spec.volumeAttributesClassName ?? '<unset>',
    ageOf({ metadata }, now),
    spec.volumeMode ?? '<unset>',
  ];
}

export const persistentVolumeClaim: Kind<PersistentVolumeClaim> = {
  resource: 'persistentvolumeclaims',
  applyDefaults: (object) => {
    object.spec ??= {};
    object.spec.volumeMode ??= 'Filesystem';
  },
  prepareForCreate: (object) => {
    object.status = { phase: 'Pending' };
    normalizeDataSources(object.spec);
  },
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  validateUpdateOnly: true,
  validateStatusUpdate: validateClaimStatusUpdate,
  warnings: (object) => [
    ...storageClassAnnotationWarning(object),
    ...['requests', 'limits'].flatMap((kind) =>
      fractionalByteWarnings(`spec.resources.${kind}[storage]`, object.spec.resources?.[kind]?.storage),
    ),
  ],
  row: (object, { now }) => claimRow(object, now),
  selectableFields: { name: (object) => object.metadata.name },
};
