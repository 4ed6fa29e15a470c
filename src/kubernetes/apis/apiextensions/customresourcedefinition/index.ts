// CustomResourceDefinition: declares a user-defined kind.
import { deepEqual, type Json } from '#lib/json.ts';
import type { Kind, TableRowCell } from '../../kind.ts';
import { createdAt } from '../../support/columns.ts';
import type { CustomResourceDefinition } from '../../types.ts';
import { validateDefinition, validateDefinitionUpdate } from './validation.ts';

function applyDefinitionDefaults({ spec }: Json): void {
  if (!spec) return;
  spec.names ??= {};
  const { names } = spec;
  if (names.kind) {
    names.singular ||= names.kind.toLowerCase();
    names.listKind ||= `${names.kind}List`;
  }
  spec.conversion ??= { strategy: 'None' };
  const service = spec.conversion.webhook?.clientConfig?.service;
  if (service) service.port ??= 443;
}

/** Returns the versions in which objects may be stored: the previous ones plus the current storage version. */
function storedVersions(definition: Json, before: readonly string[]): string[] {
  const storage = (definition.spec?.versions ?? []).find((version: Json) => version.storage)?.name;
  return storage === undefined || before.includes(storage) ? [...before] : [...before, storage];
}

function detailedRow(definition: CustomResourceDefinition): TableRowCell[] {
  const { metadata, spec, status } = definition;
  const served = spec.versions.filter((version) => version.served);
  return [
    metadata.name,
    spec.scope,
    served
      .map(({ name, storage }) => (storage ? `${name}(storage)` : name))
      .sort()
      .join(','),
    createdAt(definition),
    spec.group,
    spec.names.kind,
    (spec.names.shortNames ?? []).join(','),
    (status?.conditions ?? []).some((condition) => condition.type === 'Established' && condition.status === 'True'),
  ];
}

export const customResourceDefinition: Kind<CustomResourceDefinition> = {
  resource: 'customresourcedefinitions.apiextensions.k8s.io',
  forRelease: ({ features }) => (features.detailedCrdTable ? { row: detailedRow } : {}),
  generation: 'spec',
  bareFinalizers: true,
  applyDefaults: applyDefinitionDefaults,
  prepareForCreate: (object) => {
    object.status = {
      conditions: null,
      acceptedNames: { plural: '', kind: '' },
      storedVersions: storedVersions(object, []),
    };
  },
  prepareForUpdate: (object, old) => {
    const before: string[] = old.status?.storedVersions ?? [];
    const after = storedVersions(object, before);
    if (!deepEqual(before, after)) object.status = { ...object.status, storedVersions: after };
  },
  validate: validateDefinition,
  validateUpdate: validateDefinitionUpdate,
  validateUpdateOnly: true,
  row: (object) => [object.metadata.name, createdAt(object)],
};
