// The upstream OpenAPI descriptions of API types and fields, as extracted by descriptions.mjs.
import { mapValues } from '#lib/json.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import { mergePatch } from '../apimachinery/jsonMerge.ts';
import described from './facts/descriptions.json' with { type: 'json' };
import { getSchemaByName, type OpenApiSchema } from './schema.ts';

/** A schema with its OpenAPI description. */
type DescribedSchema = OpenApiSchema & { description?: string; allOf?: OpenApiSchema[] };

type DescriptionTable = readonly [
  texts: readonly string[],
  types: Readonly<Record<string, readonly [text: number, fields: Readonly<Record<string, number>>]>>,
];

/** Adds a description to a schema. OpenAPI allows no siblings of `$ref`, so a reference is wrapped in `allOf`. */
function withDescription(schema: OpenApiSchema, description: string | undefined): DescribedSchema {
  if (description === undefined) return schema;
  const { $ref, ...rest } = schema;
  return $ref === undefined ? { description, ...rest } : { description, ...rest, allOf: [{ $ref }] };
}

/** Returns the descriptions of a type's fields. The empty name has that of the type. */
function descriptionsOf(name: string, { apiChanges }: Release): Record<string, string | undefined> {
  const [texts, types] = described as unknown as DescriptionTable;
  const [own, fields] = types[name] ?? [-1, {}];
  const recorded = mapValues({ ...fields, '': own }, (i) => texts[i]);
  return apiChanges.reduce((all, { descriptions }) => mergePatch(all, descriptions[name] ?? {}), recorded);
}

/** Returns the named type's schema with descriptions for the type and its fields. */
export function getDescribedSchema(name: string, release = baselineRelease): DescribedSchema | undefined {
  const schema = getSchemaByName(name, release);
  if (!schema) return undefined;
  const texts = descriptionsOf(name, release);
  const { properties } = schema;
  if (!properties) return withDescription(schema, texts['']);
  const entries = Object.entries(properties).map(([field, each]) => [field, withDescription(each, texts[field])]);
  return withDescription({ ...schema, properties: Object.fromEntries(entries) }, texts['']);
}
