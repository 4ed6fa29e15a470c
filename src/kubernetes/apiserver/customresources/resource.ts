// Builds a ResourceInfo for each served version of a CustomResourceDefinition.

import { deepCopy, type Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { validateCustomResource, validateCustomResourceStatus } from '../../apis/apiextensions/customresource/index.ts';
import {
  applyCustomDefaults,
  decodeCustomResource,
  type StructuralSchema,
} from '../../apis/apiextensions/customresource/structural.ts';
import type { Kind, ScalePaths } from '../../apis/kind.ts';
import type { ResourceDefinition, Subresource } from '../../apis/resources.ts';
import { type OpenApiSchema, specialTypeNames } from '../../apis/schema.ts';
import { bareFinalizerWarnings } from '../../apis/validation/metadata.ts';
import { buildCustomResourceRow, columnDefinitions, printerColumnsOrDefault } from './columns.ts';

const verbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];

/** Splits a path such as `.spec.crew` into field names. */
const fieldsOf = (path: string | undefined): string[] | undefined => path?.split('.').filter(Boolean);

function scaleOf(scale: Json): ScalePaths | undefined {
  if (!scale) return undefined;
  const selector = fieldsOf(scale.labelSelectorPath);
  return {
    replicas: fieldsOf(scale.specReplicasPath) ?? [],
    statusReplicas: fieldsOf(scale.statusReplicasPath) ?? [],
    ...(selector ? { selector } : {}),
  };
}

const getAtPath = (object: Json, path: string): Json =>
  (fieldsOf(path) ?? []).reduce((value: Json, field) => value?.[field], object);

function selectableOf(fields: readonly Json[] | undefined): NonNullable<Kind['selectableFields']> {
  const entries = (fields ?? []).map(({ jsonPath }): [string, (object: Json) => string] => [
    jsonPath.slice(1),
    (object) => String(getAtPath(object, jsonPath) ?? ''),
  ]);
  return Object.fromEntries(entries);
}

/** Builds the Kind (defaults, validation, table rows and conversion) for one version of a CRD. */
function buildCustomKind(definition: Json, version: Json, schema: StructuralSchema, release: Release): Kind {
  const { group, names, versions } = definition.spec;
  const columns = printerColumnsOrDefault(version.additionalPrinterColumns);
  const hasStatus = version.subresources?.status !== undefined;
  const scale = scaleOf(version.subresources?.scale);
  const custom = { schema, scale: version.subresources?.scale, release };
  const stored = versions.find((v: Json) => v.storage)?.name;
  const warning = version.deprecated
    ? (version.deprecationWarning ?? `${group}/${version.name} ${names.kind} is deprecated`)
    : undefined;
  return {
    resource: `${names.plural}.${group}`,
    generation: 'spec',
    requiresResourceVersion: true,
    bareFinalizers: true,
    warnings: (object, old) => [
      ...bareFinalizerWarnings(object, old),
      ...(old ? validateCustomResource(object, custom, old).warnings : []),
    ],
    applyDefaults: (object) => applyCustomDefaults(object, schema),
    ...(hasStatus ? { prepareForCreate: (object: Json) => void delete object.status } : {}),
    validate: (object) => validateCustomResource(object, custom, undefined).errors,
    validateUpdateOnly: true,
    validateUpdate: (object, old) => validateCustomResource(object, custom, old).errors,
    validateStatusUpdate: (object, old) => validateCustomResourceStatus(object, custom, old).errors,
    row: (object, { now }) => buildCustomResourceRow(columns, object, now),
    selectableFields: selectableOf(version.selectableFields),
    toStored: (object) =>
      object.apiVersion === `${group}/${stored}` ? object : { ...object, apiVersion: `${group}/${stored}` },
    fromStored: (object) => toServedVersion(object, `${group}/${version.name}`, schema),
    ...(scale ? { scale } : {}),
    ...(warning ? { deprecation: warning } : {}),
  };
}

/**
 * Converts a stored object to a served version. Without a conversion webhook, only apiVersion changes. Defaults added
 * after the object was stored are also applied.
 */
function toServedVersion(object: Json, apiVersion: string, schema: StructuralSchema): Json {
  const draft = deepCopy(object);
  draft.apiVersion = apiVersion;
  applyCustomDefaults(draft, schema);
  return draft;
}

function subresourcesOf(definition: Json, version: Json): Map<string, Subresource> {
  const { group, names } = definition.spec;
  const found = new Map<string, Subresource>();
  const part = (name: string, gvk: Subresource['gvk']): unknown =>
    found.set(name, { name, verbs: ['get', 'patch', 'update'], gvk });
  if (version.subresources?.status) part('status', { group, version: version.name, kind: names.kind });
  if (version.subresources?.scale) part('scale', { group: 'autoscaling', version: 'v1', kind: 'Scale' });
  return found;
}

/** The schema published to clients: it adds apiVersion, kind and metadata, and omits the top-level `required` list. */
function publishedSchema(
  schema: StructuralSchema,
  gvk: { group: string; version: string; kind: string },
): OpenApiSchema {
  const { properties, required: _, ...rest } = schema as OpenApiSchema;
  const own = {
    apiVersion: { type: 'string' as const },
    kind: { type: 'string' as const },
    metadata: { $ref: `#/components/schemas/${specialTypeNames.objectMeta}` },
  };
  return { ...rest, type: 'object', properties: { ...properties, ...own }, 'x-kubernetes-group-version-kind': [gvk] };
}

function buildResourceInfo(definition: KubeObject, version: Json, release: Release): ResourceDefinition {
  const { spec, status } = definition;
  const { group, scope } = spec;
  const names = status?.acceptedNames ?? spec.names;
  const gvk = { group, version: version.name, kind: names.kind };
  const schema: StructuralSchema = version.schema?.openAPIV3Schema ?? {
    type: 'object',
    'x-kubernetes-preserve-unknown-fields': true,
  };
  const stored = spec.versions.find((v: Json) => v.storage);
  return {
    ...gvk,
    resource: names.plural,
    singular: names.singular ?? names.kind.toLowerCase(),
    namespaced: scope === 'Namespaced',
    verbs,
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    subresources: subresourcesOf(definition, version),
    typeName: [...group.split('.').reverse(), version.name, names.kind].join('.'),
    schema: publishedSchema(schema, gvk),
    columns: columnDefinitions(printerColumnsOrDefault(version.additionalPrinterColumns)),
    logic: buildCustomKind(definition, version, schema, release),
    prefix: `/registry/${group}/${names.plural}/`,
    isCustom: true,
    read: (value) => decodeCustomResource(value, schema),
    ...(definition.metadata.deletionTimestamp ? { isTerminating: true } : {}),
    ...(version.storage ? {} : { storedAs: { group, version: stored.name, kind: names.kind } }),
  };
}

const resourceCaches = new Map<Release, WeakMap<KubeObject, ResourceDefinition[]>>();

export const isEstablished = ({ status }: KubeObject): boolean =>
  (status?.conditions ?? []).some((c: Json) => c.type === 'Established' && c.status === 'True');

/** Sorts by Kubernetes version priority: v2, v1, v2beta1, v1alpha1, then other names alphabetically. */
export function compareKubeVersions(a: string, b: string): number {
  const parse = (name: string): [number, number, number] | undefined => {
    const [, major, stage, minor] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(name) ?? [];
    return major === undefined
      ? undefined
      : [stage === undefined ? 2 : stage === 'beta' ? 1 : 0, Number(major), Number(minor ?? 0)];
  };
  const x = parse(a);
  const y = parse(b);
  if (!x || !y) {
    if (x) return -1;
    if (y) return 1;
    return a < b ? -1 : 1;
  }
  return y[0] - x[0] || y[1] - x[1] || y[2] - x[2];
}

/** Returns a CRD's resources with the preferred version first, or none if the CRD is not established. */
export function getCrdResources(definition: KubeObject, release: Release): ResourceDefinition[] {
  if (!isEstablished(definition)) return [];

  const cache = resourceCaches.getOrInsertComputed(release, () => new WeakMap());
  return cache.getOrInsertComputed(definition, () => {
    const versions: Json[] = definition.spec.versions.filter((version: Json) => version.served);
    return versions
      .toSorted((a, b) => compareKubeVersions(a.name, b.name))
      .map((version) => buildResourceInfo(definition, version, release));
  });
}
