// Namespace: a scope for object names.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateQualifiedName } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { Namespace } from '../../types.ts';

const nameLabel = 'kubernetes.io/metadata.name';
const standardFinalizers = ['kubernetes', 'orphan', 'foregroundDeletion'];

const finalizersAt = FieldPath.root('spec').child('finalizers');

/** Upstream reports errors on the list during creation, and on the individual item afterward. */
function validateFinalizers(object: Json, pathOf: (i: number) => FieldPath): FieldError[] {
  return (object.spec?.finalizers ?? []).flatMap((name: string, i: number) => {
    const at = pathOf(i);
    const errors = validateQualifiedName(at, name);
    if (name.includes('/') || standardFinalizers.includes(name)) return errors;
    return [...errors, invalidValue(at, name, 'name is neither a standard finalizer name nor is it fully qualified')];
  });
}

const validateNamespace = (object: Json): FieldError[] => validateFinalizers(object, () => finalizersAt);

/** The phase must be Terminating if the Namespace is being deleted, and Active otherwise. */
function validatePhase(object: Json): FieldError[] {
  const at = FieldPath.root('status').child('Phase');
  const phase = object.status?.phase ?? '';
  const isTerminating = object.metadata.deletionTimestamp !== undefined;
  if (!isTerminating && phase !== 'Active')
    return [invalidValue(at, phase, "may only be 'Active' if `deletionTimestamp` is empty")];
  if (isTerminating && phase !== 'Terminating')
    return [invalidValue(at, phase, "may only be 'Terminating' if `deletionTimestamp` is not empty")];
  return [];
}

export const namespace: Kind<Namespace> = {
  resource: 'namespaces',
  nameRule: 'dns1123label',
  applyDefaults: (object) => {
    object.spec ??= {};
    if (object.metadata.name) object.metadata.labels = { ...object.metadata.labels, [nameLabel]: object.metadata.name };
  },
  prepareForCreate: (object) => {
    object.status = { phase: 'Active' };
    const finalizers: string[] = object.spec.finalizers ?? [];
    object.spec.finalizers = finalizers.includes('kubernetes') ? finalizers : [...finalizers, 'kubernetes'];
  },
  prepareForUpdate: (object, old) => {
    if (old.spec?.finalizers) object.spec.finalizers = old.spec.finalizers;
    else delete object.spec.finalizers;
  },
  parts: {
    finalize: {
      prepareForUpdate: (object, old) => {
        const finalizers = object.spec?.finalizers;
        object.spec = { ...old.spec };
        if (finalizers?.length) object.spec.finalizers = finalizers;
        else delete object.spec.finalizers;
        object.status = old.status;
      },
      validateUpdate: (object) => validateFinalizers(object, (i) => finalizersAt.index(i)),
    },
  },
  validate: validateNamespace,
  validateStatusUpdate: validatePhase,
  row: (object, { now }) => [object.metadata.name, object.status?.phase ?? '', ageOf(object, now)],
  selectableFields: {
    'status.phase': (object) => object.status?.phase ?? '',
    name: (object) => object.metadata.name,
  },
};
