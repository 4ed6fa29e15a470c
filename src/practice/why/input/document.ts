// One document of a manifest: what kubectl and the API server reject in it, and which line has which field.
import { decode } from '#kubernetes/apis/decode.ts';
import { type OpenApiSchema, referenceTo, resolveSchemaRef, typeOfKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { YamlError } from '#lib/yaml/yamlCursor.ts';
import type { Release } from '#releases/index.ts';

export interface CheckedDocument {
  value?: Json;
  /** Undefined unless the kind is built in. */
  schema?: OpenApiSchema;
  /** The message of the parser or of the decoder. */
  error?: string | undefined;
  /** The index of the line at which the parser stopped. */
  stoppedAt?: number;
}

export function checkDocument(lines: readonly string[], release: Release): CheckedDocument {
  let value: Json;
  try {
    value = parseYaml(lines.join('\n'));
  } catch (error) {
    return { error: errorMessage(error), ...(error instanceof YamlError && { stoppedAt: error.at.line }) };
  }
  const [version = '', group = ''] = String(value?.apiVersion).split('/').reverse();
  const type = typeOfKind(group, version, String(value?.kind), release);
  if (!type) return { value };
  const { schema } = resolveSchemaRef(referenceTo(type, release));
  try {
    return { value, schema, error: decode(value, type, schema).strict[0] };
  } catch (error) {
    return { value, schema, error: errorMessage(error) };
  }
}

interface DocumentNode {
  /** Such as `spec.containers[0]`, and empty for the document. */
  path: string;
  value: Json;
  schema: OpenApiSchema;
  /** The name of the schema, if it has one. */
  type: string | undefined;
}

export const joinField = (path: string, field: string): string => (path ? `${path}.${field}` : field);

/** Lists a value and everything in it that has a schema, from the top down. */
export function listNodes(value: Json, reference: OpenApiSchema | undefined, path = ''): DocumentNode[] {
  if (!reference || value === null) return [];
  const { name: type, schema } = resolveSchemaRef(reference);
  const children = Object.entries(typeof value === 'object' ? value : {}).flatMap(([key, child]) =>
    Array.isArray(value)
      ? listNodes(child, schema.items, `${path}[${key}]`)
      : listNodes(child, getOwn(schema.properties, key) ?? schema.additionalProperties, joinField(path, key)),
  );
  return [{ path, value, schema, type }, ...children];
}

/** Returns the path of the field or list item on each line. It does not look into `{}` or `[]`. */
export function listLinePaths(lines: readonly string[]): (string | undefined)[] {
  const root = { column: -1, path: '', items: 0 };
  const open: (typeof root)[] = [];
  const enter = (column: number, pathIn: (parent: typeof root) => string): void => {
    while ((open.at(-1) ?? root).column >= column) open.pop();
    open.push({ column, path: pathIn(open.at(-1) ?? root), items: 0 });
  };
  return lines.map((line) => {
    const [, indent = '', dash = '', key] = /^( *)(-(?: +|$))?(?:["']?([\w./-]+)["']?:(?:\s|$))?/.exec(line) ?? [];
    // A dash may be in the column of its key.
    if (dash) enter(indent.length + 1, (list) => `${list.path}[${list.items++}]`);
    if (key) enter(indent.length + dash.length, ({ path }) => joinField(path, key));
    return dash || key ? open.at(-1)?.path : undefined;
  });
}

/** Returns the index of the line that has the field, or else the innermost field around it. */
export function findFieldLine(lines: readonly string[], field: string): number | undefined {
  const paths = listLinePaths(lines);
  for (let path = field; path; path = path.replace(/\.?[^.[]*$|\[[^[]*$/, '')) {
    const index = paths.findIndex(
      (each = '') => each === path || /^[.[]/.test(each.startsWith(path) ? each.slice(path.length) : ''),
    );
    if (index >= 0) return index;
  }
  return undefined;
}
