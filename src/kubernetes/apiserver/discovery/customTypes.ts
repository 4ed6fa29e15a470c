// Builds the OpenAPI definitions of custom resources. Mirrors the OpenAPI builder of apiextensions-apiserver.

import { type Json, mapValues } from '#lib/json.ts';
import { getDescribedSchema } from '../../apis/descriptions.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';

const meta = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const unknownFields = 'x-kubernetes-preserve-unknown-fields';

const gvkOf = ({ group, version, kind }: ResourceDefinition, suffix = ''): Json => [
  { group, version, kind: `${kind}${suffix}` },
];

/** apiVersion, kind and metadata are described identically for all kinds, so they are taken from ConfigMap. */
const commonProperties = (): Json => {
  const { apiVersion, kind, metadata } = getDescribedSchema('io.k8s.api.core.v1.ConfigMap')?.properties ?? {};
  return { apiVersion, kind, metadata };
};

const mapProperties = (properties: Json, change: (schema: Json) => Json): Json =>
  mapValues(properties, (schema) => change(schema));

/**
 * Removes constructs that OpenAPI v2 cannot express or kubectl cannot parse, so that client-side validation errs toward
 * accepting objects.
 */
function toOpenApiV2Schema(schema: Json): Json {
  const { allOf: _, oneOf: __, anyOf: ___, not: ____, nullable, ...out } = schema;
  const isOpen = out[unknownFields] === true;
  if (nullable || isOpen) {
    delete out.items;
    delete out.properties;
  }

  if (nullable || (isOpen && out.type === 'object') || (!out.items && out.type === 'array')) delete out.type;
  if (out.required && out.properties)
    out.required = out.required.filter((name: string) => !out.properties[name]?.nullable);
  if (out.required?.length === 0 || out.additionalProperties?.nullable) delete out.required;
  if (out.properties) out.properties = mapProperties(out.properties, toOpenApiV2Schema);
  if (out.items) out.items = toOpenApiV2Schema(out.items);
  if (typeof out.additionalProperties === 'object')
    out.additionalProperties = toOpenApiV2Schema(out.additionalProperties);
  return out;
}

/** Returns the definitions of a custom resource and its list type, keyed by type name. */
export function buildCustomResourceSchemas(r: ResourceDefinition, version: 2 | 3): Record<string, Json> {
  const { apiVersion, kind, metadata } = commonProperties();
  // If any properties are listed, clients treat all others as unknown, so a schema that preserves unknown fields lists
  // none.
  const isOpen = version === 2 && (r.schema as Json)[unknownFields] === true;
  const { properties = {}, ...rest } = (version === 2 ? toOpenApiV2Schema(r.schema) : r.schema) as Json;
  const own = isOpen
    ? { type: 'object' }
    : { type: 'object', ...rest, properties: { ...properties, apiVersion, kind, metadata } };
  return {
    [r.typeName]: { ...own, 'x-kubernetes-group-version-kind': gvkOf(r) },
    [`${r.typeName}List`]: {
      type: 'object',
      required: ['items'],
      properties: {
        apiVersion,
        kind,
        metadata: { $ref: `${meta}.ListMeta` },
        items: { type: 'array', items: { $ref: r.typeName } },
      },
      'x-kubernetes-group-version-kind': gvkOf(r, 'List'),
    },
  };
}
