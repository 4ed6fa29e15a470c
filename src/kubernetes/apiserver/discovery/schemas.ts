// Collects the schemas that an OpenAPI document needs for a set of resources, with references in that document's
// format.
import { type Json, mapValues, sortKeys } from '#lib/json.ts';
import { newestRelease, type Release } from '#releases/index.ts';
import { getDescribedSchema } from '../../apis/descriptions.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import { typeOfKind } from '../../apis/schema.ts';
import { buildCustomResourceSchemas } from './customTypes.ts';

const meta = 'io.k8s.apimachinery.pkg.apis.meta.v1';
export const patchType = `${meta}.Patch`;
export const deleteOptionsType = `${meta}.DeleteOptions`;
export const statusType = `${meta}.Status`;

export interface OpenApiDialect {
  /** The OpenAPI major version. */
  version: 2 | 3;
  /** The prefix before a type name in `$ref`. */
  prefix: string;
}

const bareName = (ref: string): string => ref.replace('#/components/schemas/', '');

/** Converts a schema to the given OpenAPI version. Calls `found` for each referenced type. */
function convertSchema(value: Json, dialect: OpenApiDialect, found: (name: string) => void): Json {
  if (Array.isArray(value)) return value.map((each) => convertSchema(each, dialect, found));
  if (value === null || typeof value !== 'object') return value;

  const out: Record<string, Json> = {};
  for (const key in value) {
    if (key === 'default') out.default = value.default;
    // A property can have any name, including `default` and `$ref`.
    else if (key === 'properties')
      out.properties = mapValues(value.properties as Json, (property) => convertSchema(property, dialect, found));
    else if (key !== '$ref') out[key] = convertSchema(value[key], dialect, found);
  }

  // OpenAPI v2 has no oneOf, so Quantity and IntOrString become strings.
  if (dialect.version === 2 && out.oneOf) {
    delete out.oneOf;
    out.type = 'string';
  }

  if (typeof value.$ref !== 'string') {
    // Only OpenAPI v3 wraps a reference that has a description in allOf.
    const { allOf, ...rest } = out;
    return dialect.version === 2 && allOf?.length === 1 && typeof allOf[0].$ref === 'string'
      ? { ...rest, ...allOf[0] }
      : out;
  }

  const name = bareName(value.$ref);
  found(name);

  const ref = { $ref: `${dialect.prefix}${name}` };
  return dialect.version === 3 && Object.keys(out).length > 0 ? { allOf: [ref], ...out } : { ...ref, ...out };
}

export const listTypeNameOf = (r: ResourceDefinition): string =>
  r.isCustom ? `${r.typeName}List` : (typeOfKind(r.group, r.version, `${r.kind}List`, newestRelease) ?? '');

/** Returns the name of the type that a path accepts and returns. */
export const typeNameForGvk = (gvk: { group: string; version: string; kind: string }): string =>
  typeOfKind(gvk.group, gvk.version, gvk.kind, newestRelease) ?? '';

/** Returns every schema that the resources reference, directly or transitively. */
export function collectOpenApiSchemas(
  resources: readonly ResourceDefinition[],
  dialect: OpenApiDialect,
  release: Release,
): Record<string, Json> {
  const own: Record<string, Json> = Object.assign(
    {},
    ...resources.filter((r) => r.isCustom).map((r) => buildCustomResourceSchemas(r, dialect.version)),
  );
  const requested = [
    ...resources.flatMap((r) => [
      r.typeName,
      listTypeNameOf(r),
      ...[...r.subresources.values()].map(({ gvk }) => typeNameForGvk(gvk)),
    ]),
    ...(resources.some((r) => r.verbs.length > 0) ? [patchType, deleteOptionsType, statusType] : []),
  ].filter(Boolean);
  const schemas: Record<string, Json> = {};
  const seen = new Set(requested);
  for (const name of seen) {
    const schema = own[name] ?? getDescribedSchema(name, release);
    if (schema) schemas[name] = convertSchema(schema, dialect, (other) => seen.add(other));
  }
  return sortKeys(schemas);
}
