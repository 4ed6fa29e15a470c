// Deprecated names of keys in the content formats. A schema declares them, and the loaders convert them to the current
// names, so no other code sees them.
import { isObject, type Json } from '#lib/json.ts';
import type { JsonSchema } from './checks/kind.ts';

/** Returns the schemas of a key and of its deprecated name, for use among an object's `properties`. */
export const fieldWithAlias = (key: string, alias: string, schema: JsonSchema): Record<string, JsonSchema> => ({
  [key]: schema,
  [alias]: { ...schema, aliasOf: key, deprecated: true, deprecationMessage: `Use ${key} instead.` },
});

/** Returns a valid value with its deprecated keys renamed. */
export function resolveAliases({ properties, items }: JsonSchema, value: Json): Json {
  if (items && Array.isArray(value)) return value.map((item) => resolveAliases(items, item));
  if (!properties || !isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => {
      const schema = properties[key] ?? {};
      return [schema.aliasOf ?? key, resolveAliases(schema, child)];
    }),
  );
}
