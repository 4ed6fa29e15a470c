// The schemas of all API types: a real API server's OpenAPI document (schema.json), with the changes of later releases.
import { getOwn } from '#lib/json.ts';
import { baselineRelease, newestRelease, type Release } from '#releases/index.ts';
import type { SchemaLookup } from '../apimachinery/strategicMerge.ts';
import goTypes from './facts/goTypes.json' with { type: 'json' };
import types from './facts/schema.json' with { type: 'json' };
import { withTypeChanges } from './typeChanges.ts';

/** An OpenAPI schema node, describing a type or a property. */
export interface OpenApiSchema {
  type?: 'object' | 'array' | 'string' | 'integer' | 'number' | 'boolean';
  format?: string;
  properties?: Record<string, OpenApiSchema>;
  required?: string[];
  items?: OpenApiSchema;
  additionalProperties?: OpenApiSchema;
  enum?: string[];
  default?: unknown;
  $ref?: string;
  oneOf?: OpenApiSchema[];
  'x-kubernetes-group-version-kind'?: { group: string; version: string; kind: string }[];
  'x-kubernetes-list-type'?: 'atomic' | 'set' | 'map';
  'x-kubernetes-list-map-keys'?: string[];
  'x-kubernetes-map-type'?: 'atomic' | 'granular';
  'x-kubernetes-patch-merge-key'?: string;
  'x-kubernetes-patch-strategy'?: string;
  'x-kubernetes-preserve-unknown-fields'?: boolean;
  'x-kubernetes-int-or-string'?: boolean;
  'x-kubernetes-embedded-resource'?: boolean;
}

/** A schema and, if it is a named type, its full name. */
export interface ResolvedSchema {
  name: string | undefined;
  schema: OpenApiSchema;
}

const recorded = types as unknown as Record<string, OpenApiSchema>;

/**
 * A reference carries the release in which it is resolved, so code that walks a schema needs no release. A reference
 * without one, such as in a custom resource's schema, is resolved in the recorded release.
 */
const boundRelease = Symbol('release');
type BoundSchema = OpenApiSchema & { [boundRelease]?: Release };

export const referenceTo = (name: string, release: Release): BoundSchema => ({ $ref: name, [boundRelease]: release });

function bindReferences(schema: OpenApiSchema, release: Release): BoundSchema {
  const { $ref, items, additionalProperties, properties } = schema;
  if ($ref) return { ...schema, [boundRelease]: release };
  if (items) return { ...schema, items: bindReferences(items, release) };
  if (additionalProperties) return { ...schema, additionalProperties: bindReferences(additionalProperties, release) };
  if (!properties) return schema;

  const fields = Object.keys(properties).sort();
  const bound = fields.map((field) => [field, bindReferences(properties[field] as OpenApiSchema, release)]);
  return { ...schema, properties: Object.fromEntries(bound) };
}

/** Lookups are cached, because they are very frequent and the bundled data is slow to search (see entries.mjs). */
interface SchemaCache {
  names?: readonly string[];
  readonly schemas: Map<string, OpenApiSchema | undefined>;
  readonly references: Map<string, ResolvedSchema>;
  readonly kinds: Map<string, string | undefined>;
}

const caches = new Map<Release['apiChanges'], SchemaCache>();

function cacheOf({ apiChanges }: Release): SchemaCache {
  return caches.getOrInsertComputed(apiChanges, () => ({
    schemas: new Map(),
    references: new Map(),
    kinds: new Map(),
  }));
}

/** The full OpenAPI names of the types, such as `io.k8s.api.core.v1.Pod`, including those that have been removed. */
export function typeNames(release = baselineRelease): readonly string[] {
  const cache = cacheOf(release);
  cache.names ??= Object.keys(recorded).concat(...release.apiChanges.map((changes) => Object.keys(changes.types)));
  return cache.names;
}

export function getSchemaByName(name: string, release = baselineRelease): OpenApiSchema | undefined {
  const { schemas } = cacheOf(release);
  if (!schemas.has(name)) {
    const schema = withTypeChanges(recorded[name], name, 'schema', release);
    schemas.set(name, schema && release.apiChanges.length > 0 ? bindReferences(schema, release) : schema);
  }
  return schemas.get(name);
}

/** Resolves a `$ref` to the type that it names. */
export function resolveSchemaRef(schema: BoundSchema): ResolvedSchema {
  if (schema.$ref === undefined) return { name: undefined, schema };
  const release = schema[boundRelease] ?? baselineRelease;
  const { references } = cacheOf(release);
  let resolved = references.get(schema.$ref);
  if (!resolved) {
    const name = schema.$ref.replace('#/components/schemas/', '');
    resolved = { name, schema: getSchemaByName(name, release) ?? {} };
    references.set(schema.$ref, resolved);
  }
  return resolved;
}

const definitions = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1';
/** Union types that the OpenAPI document leaves undescribed: either a JSON schema, or an array or boolean. */
const schemaUnionTypes = new Set([`${definitions}.JSONSchemaPropsOrArray`, `${definitions}.JSONSchemaPropsOrBool`]);

/** Resolves a schema, using the value to choose the type if the field is a union. */
export function resolveSchemaForValue(value: unknown, schema: OpenApiSchema): ResolvedSchema {
  const node = resolveSchemaRef(schema);
  const isSchema =
    node.name !== undefined &&
    schemaUnionTypes.has(node.name) &&
    value !== null &&
    typeof value === 'object' &&
    !Array.isArray(value);
  return isSchema ? resolveSchemaRef({ $ref: `${definitions}.JSONSchemaProps` }) : node;
}

/** Returns `Deployment` for `io.k8s.api.apps.v1.Deployment`. */
export const shortTypeName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Returns the name of the type in Go: `v1.PodSpec`. */
export const goTypeName = (name: string): string => name.split('.').slice(-2).join('.');

const declared = goTypes as unknown as Record<string, Record<string, string>>;

/** Returns the Go type of a field whose type is named but is not a struct: `v1.RestartPolicy`. */
export const declaredGoType = (owner: string | undefined, field: string): string | undefined =>
  owner === undefined ? undefined : withTypeChanges(declared[owner], owner, 'goTypes')?.[field];

/** Returns the element type of a Go slice type. */
export const goElementType = (type: string | undefined): string | undefined =>
  type?.startsWith('[]') ? type.slice(2) : undefined;

/** Types whose JSON form differs from their Go representation and that need custom decoding. */
export const specialTypeNames = {
  quantity: 'io.k8s.apimachinery.pkg.api.resource.Quantity',
  intOrString: 'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
  time: 'io.k8s.apimachinery.pkg.apis.meta.v1.Time',
  microTime: 'io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime',
  objectMeta: 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta',
  fields: 'io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1',
} as const;

function findType(group: string, version: string, kind: string, release: Release): string | undefined {
  // Filter by name first so that only the candidate schemas are loaded.
  const named = typeNames(release).filter((name) => name.endsWith(`.${kind}`));
  const matchesKind = (gvk: { group: string; version: string; kind: string }): boolean =>
    gvk.group === group && gvk.version === version && gvk.kind === kind;
  const found = named.findLast((name) =>
    getSchemaByName(name, release)?.['x-kubernetes-group-version-kind']?.some(matchesKind),
  );
  if (found || (group.includes('.') && !group.endsWith('.k8s.io'))) return found;
  const suffix = `.${group ? group.split('.')[0] : 'core'}.${version}.${kind}`;
  return named.find((name) => name.endsWith(suffix) && name.startsWith('io.k8s.'));
}

/** Returns the full OpenAPI type name of a kind. */
export function typeOfKind(
  group: string,
  version: string,
  kind: string,
  release = baselineRelease,
): string | undefined {
  const { kinds } = cacheOf(release);
  const key = `${group}/${version}/${kind}`;
  return kinds.getOrInsertComputed(key, () => findType(group, version, kind, release));
}

/** Adapts a schema for strategic merge patch, exposing its fields, merge keys and patch strategies. */
export function createPatchLookup(schema: OpenApiSchema): SchemaLookup {
  const here = resolveSchemaRef(schema).schema;
  const { type, items, additionalProperties, properties } = here;
  const mergeKey = schema['x-kubernetes-patch-merge-key'] ?? here['x-kubernetes-patch-merge-key'];
  const strategy = schema['x-kubernetes-patch-strategy'] ?? here['x-kubernetes-patch-strategy'];
  return {
    mergeKey,
    listKeys: schema['x-kubernetes-list-map-keys'] ?? here['x-kubernetes-list-map-keys'],
    strategy: strategy ? strategy.split(',') : [],
    child: (field: string) => {
      const child = getOwn(properties, field) ?? additionalProperties;
      return child ? createPatchLookup(child) : undefined;
    },
    items: () => (type === 'array' && items ? createPatchLookup(items) : undefined),
  } as SchemaLookup;
}

/** Returns the strategic merge patch lookup for an apiVersion and kind, or undefined if the kind is not built in. */
export function patchLookupForKind(apiVersion: string, kind: string): SchemaLookup | undefined {
  const [group = '', version = ''] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  const name = typeOfKind(group, version, kind, newestRelease);
  return name === undefined ? undefined : createPatchLookup(referenceTo(name, newestRelease));
}
