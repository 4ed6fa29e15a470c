// Normalizes and validates a PVC's dataSource and dataSourceRef, which both specify its initial content.

import { deepEqual, type Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import { validateDns1123Label, validateDns1123Subdomain } from '../../support/checks.ts';

const isKnown = ({ apiGroup, kind }: Json): boolean =>
  (kind === 'PersistentVolumeClaim' && !apiGroup) ||
  (kind === 'VolumeSnapshot' && apiGroup === 'snapshot.storage.k8s.io');

/**
 * Drops a cross-namespace dataSourceRef and a dataSource of an unsupported kind, then fills in each field from the
 * other.
 */
export function normalizeDataSources(spec: Json): void {
  if (spec.dataSourceRef?.namespace) delete spec.dataSourceRef;
  if (spec.dataSource && !spec.dataSourceRef && !isKnown(spec.dataSource)) delete spec.dataSource;
  if (spec.dataSource && !spec.dataSourceRef) spec.dataSourceRef = { ...spec.dataSource };
  else if (spec.dataSourceRef && !spec.dataSource) {
    const { apiGroup, kind, name } = spec.dataSourceRef;
    spec.dataSource = { apiGroup, kind, name };
  }
}

function reference(at: FieldPath, source: Json): FieldError[] {
  const errors = ['name', 'kind'].filter((field) => !source[field]).map((field) => required(at.child(field)));
  if (!source.apiGroup && source.kind !== 'PersistentVolumeClaim')
    errors.push(
      invalidValue(at, source.kind ?? '', "must be 'PersistentVolumeClaim' when referencing the default apiGroup"),
    );
  if (source.apiGroup) errors.push(...validateDns1123Subdomain(at.child('apiGroup'), source.apiGroup));
  return source.namespace ? [...errors, ...validateDns1123Label(at.child('namespace'), source.namespace)] : errors;
}

export function validateDataSources(at: FieldPath, { dataSource, dataSourceRef }: Json): FieldError[] {
  const errors = [
    ...(dataSource ? reference(at.child('dataSource'), dataSource) : []),
    ...(dataSourceRef ? reference(at.child('dataSourceRef'), dataSourceRef) : []),
  ];
  if (!dataSource || !dataSourceRef || dataSourceRef.namespace || deepEqual(dataSource, dataSourceRef)) return errors;
  // Upstream prints the field path as the value, and Go omits its unexported fields, leaving an empty object.
  return [...errors, invalidValue(at, {}, 'must match dataSourceRef')];
}
