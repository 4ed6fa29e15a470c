// Builds an OpenAPI schema from an indented outline with one field per line: `name! TYPE: Description.`
// `!` marks a required field. The fields of an object, or of the items of a list, are indented below it. A line that
// starts with `|` continues the description.
import { getOwn, type Json } from '#lib/json.ts';
import { freeFormSchema } from './definitions.ts';

const types: Readonly<Record<string, Json>> = {
  any: freeFormSchema,
  bytes: { format: 'byte', type: 'string' },
  map: { additionalProperties: { type: 'string' }, type: 'object' },
  multimap: { additionalProperties: { items: { type: 'string' }, type: 'array' }, type: 'object' },
  time: { format: 'date-time', type: 'string' },
};

/** A type is a JSON Schema type, a key of `types` or `named`, an enumeration such as `A|B`, or `[]` and a type. */
function buildType(type: string, named: Readonly<Record<string, Json>>): Json {
  if (type.startsWith('[]')) return { items: buildType(type.slice(2), named), type: 'array' };
  if (type.includes('|')) return { enum: type.split('|'), type: 'string' };
  return { ...(getOwn(named, type) ?? getOwn(types, type) ?? { type }) };
}

/** Returns the schema of an object with the outlined fields. `named` defines further types. */
export function parseSchemaOutline(outline: string, named: Readonly<Record<string, Json>> = {}): Json {
  const root: Json = { type: 'object' };
  const parents: Json[] = [root];
  for (const line of outline
    .replace(/\n *\|/g, '')
    .trim()
    .split('\n')) {
    const match = /^( *)(\w+)(!?) (\S+): (.+)$/.exec(line);
    if (!match) throw new Error(`invalid line in a schema outline: ${line}`);
    const [, indentation = '', name = '', isRequired, type = '', description] = match;
    const depth = indentation.length / 2;
    const field = { ...buildType(type, named), description };
    const parent = parents[depth];
    parent.properties = { ...parent.properties, [name]: field };
    if (isRequired) parent.required = [...(parent.required ?? []), name];
    parents[depth + 1] = field.items ?? field;
  }
  return root;
}
