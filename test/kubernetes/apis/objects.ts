// Test helpers that build objects from manifests as the API server does: decoded, defaulted and prepared for creation.
import { parseAllDocuments } from 'yaml';
import { type FieldError, formatFieldError } from '#kubernetes/apimachinery/fieldErrors.ts';
import { applySchemaDefaults, decode } from '#kubernetes/apis/decode.ts';
import { builtInApiOf, formatGroupVersion, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import { validateMetadata } from '#kubernetes/apis/validation/metadata.ts';
import type { Json } from '#lib/json.ts';
import { baselineRelease } from '#releases/index.ts';

export const uid = '11111111-2222-3333-4444-555555555555';

const context = { now: Date.UTC(2026, 10, 21), user: 'someone' };

export function resourceOf(object: Json): ResourceDefinition {
  const info = builtInApiOf(baselineRelease).resources.find(
    (candidate) => candidate.kind === object.kind && formatGroupVersion(candidate) === object.apiVersion,
  );
  if (!info) throw new Error(`no resource for ${object.apiVersion} ${object.kind}`);
  return info;
}

/** Decodes the objects of a manifest and applies defaults. */
export function decodeWithDefaults(manifest: string): Json[] {
  return parseAllDocuments(manifest)
    .map((document) => document.toJS())
    .filter((object) => object?.kind)
    .map((object) => {
      const info = resourceOf(object);
      const value = {
        metadata: {},
        ...decode(object, info.typeName, info.schema).value,
        apiVersion: object.apiVersion,
        kind: object.kind,
      };
      applySchemaDefaults(value, info.schema);
      info.logic.applyDefaults?.(value);
      return value;
    });
}

/** Returns the object as it would be stored. */
export function prepareForStorage(object: Json): Json {
  const info = resourceOf(object);
  object.metadata = {
    ...object.metadata,
    ...(info.namespaced ? { namespace: object.metadata.namespace ?? 'default' } : {}),
    uid,
  };
  info.logic.prepareForCreate?.(object, context);
  return object;
}

export const buildStoredObject = (manifest: string): Json => prepareForStorage(decodeWithDefaults(manifest)[0]);

export const formatFieldErrors = (errors: readonly FieldError[]): string[] => [
  ...new Set(errors.map(formatFieldError)),
];

/** Returns the validation errors of a new object. */
export function errorsOnCreate(object: Json): string[] {
  const { logic, namespaced } = resourceOf(object);
  return formatFieldErrors([
    ...validateMetadata(object, { nameRule: logic.nameRule, namespaced }),
    ...(logic.validate?.(object) ?? []),
  ]);
}

/** Returns the validation errors of applying `change` to an object. */
export function errorsOnUpdate(old: Json, change: (draft: Json) => void): string[] {
  const draft = structuredClone(old);
  change(draft);
  const { logic } = resourceOf(old);
  return formatFieldErrors([
    ...(logic.validateUpdateOnly ? [] : (logic.validate?.(draft) ?? [])),
    ...(logic.validateUpdate?.(draft, old) ?? []),
  ]);
}

export const podWith = (spec: string): string => `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: ${spec}}`;
