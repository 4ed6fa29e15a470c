// Validates embedded objects (x-kubernetes-embedded-resource) in custom resources.

import { isObject, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import { isDNS1035Label } from '../../../apimachinery/names.ts';
import { validateMetadata } from '../../validation/metadata.ts';
import { type StructuralSchema, validateChildren } from './structural.ts';

function identityErrors(path: string, object: Record<string, Json>): FieldError[] {
  const at = FieldPath.root(path);
  const errors = ['apiVersion', 'kind']
    .filter((field) => object[field] === undefined)
    .map((field) => required(at.child(field)));
  for (const field of ['apiVersion', 'kind']) {
    const value = object[field];
    if (value === undefined) continue;
    if (typeof value !== 'string') errors.push(invalidValue(at.child(field), value, 'must be a string'));
    else if (value === '') errors.push(invalidValue(at.child(field), value, 'must not be empty'));
    else if (field === 'apiVersion' && value.split('/').length > 2)
      errors.push(invalidValue(at.child(field), value, `unexpected GroupVersion string: ${value}`));
    else if (field === 'kind' && isDNS1035Label(value.toLowerCase()).length > 0) {
      errors.push(
        invalidValue(
          at.child(field),
          value,
          `may have mixed case, but should otherwise match: ${isDNS1035Label(value.toLowerCase()).join(',')}`,
        ),
      );
    }
  }
  return errors;
}

function metadataErrors(path: string, metadata: Json): FieldError[] {
  if (!isObject(metadata)) return [];
  const object = { metadata: { ...metadata, name: metadata.name || 'fakename' } };
  const errors = validateMetadata(object as never, {
    nameRule: 'pathSegment',
    namespaced: Boolean(metadata.namespace),
    bareFinalizers: true,
  });
  return errors.map((error) => ({ ...error, field: path ? `${path}.${error.field}` : error.field }));
}

/** Validates apiVersion, kind and metadata of every object embedded in a value. */
export function embeddedErrors(path: string, value: Json, schema: StructuralSchema): FieldError[] {
  const isEmbedded = isObject(value) && schema['x-kubernetes-embedded-resource'];
  const own = isEmbedded ? [...identityErrors(path, value), ...metadataErrors(path, value.metadata)] : [];
  return [...own, ...validateChildren(path, value, schema, embeddedErrors)];
}
