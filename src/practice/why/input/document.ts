// One document of a manifest: what kubectl and the API server reject in it, and which line has which field.

import { schemaErrors } from '#kubernetes/apis/apiextensions/customresource/validation.ts';
import { decode } from '#kubernetes/apis/decode.ts';
import { formatGroupVersion, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import { type OpenApiSchema, referenceTo, resolveSchemaRef, typeOfKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { deepCopy, getOwn, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { YamlError } from '#lib/yaml/yamlCursor.ts';
import type { WhyContext } from '../types.ts';

export interface CheckedDocument {
  value?: Json;
  /** Undefined unless the API server serves the kind. */
  schema?: OpenApiSchema;
  /** The message of the parser or of the decoder. */
  error?: string | undefined;
  /** The index of the line at which the parser stopped. */
  stoppedAt?: number;
  /** The first field of a custom resource that has the wrong type. */
  mistypedField?: string | undefined;
  /** It has no error, and all required fields. */
  isValid?: boolean;
}

export type DocumentChecker = (lines: readonly string[]) => CheckedDocument;

export function parseDocument(lines: readonly string[]): CheckedDocument {
  try {
    return { value: parseYaml(lines.join('\n')) };
  } catch (error) {
    return { error: errorMessage(error), ...(error instanceof YamlError && { stoppedAt: error.at.line }) };
  }
}

function checkBuiltInObject(value: Json, type: string, schema: OpenApiSchema): CheckedDocument {
  const [error] = decode(value, type, schema).strict;
  const isComplete = (node: DocumentNode): boolean =>
    (node.schema.required ?? []).every((key) => node.value[key] !== undefined);
  return { error, isValid: !error && Boolean(value.metadata?.name) && listNodes(value, schema).every(isComplete) };
}

/** The decoder of a custom resource only finds unknown fields. Its types are checked with the rest of the schema. */
function checkCustomObject(value: Json, { read, logic, schema }: ResourceDefinition): CheckedDocument {
  const { value: object = value, strict = [] } = read?.(deepCopy(value)) ?? {};
  logic.applyDefaults?.(object);
  const errors = schemaErrors('', object, schema, undefined);
  const mistyped = errors.find(({ type }) => type === 'FieldValueTypeInvalid');

  const error = strict[0] ?? mistyped?.detail;
  const isComplete = Boolean(value.metadata?.name) && errors.every(({ type }) => type !== 'FieldValueRequired');
  return { error, mistypedField: mistyped?.field, isValid: !error && isComplete };
}

export function checkDocument(lines: readonly string[], { cluster: { server } }: WhyContext): CheckedDocument {
  const parsed = parseDocument(lines);
  if (parsed.error !== undefined) return parsed;

  const { value } = parsed;
  const [version = '', group = ''] = String(value?.apiVersion).split('/').reverse();
  const type = typeOfKind(group, version, String(value?.kind), server.release());
  const custom = server
    .resources()
    .find((each) => each.isCustom && each.kind === value?.kind && formatGroupVersion(each) === value.apiVersion);
  const schema = type ? resolveSchemaRef(referenceTo(type, server.release())).schema : custom?.schema;
  if (!schema) return { value };

  try {
    const checked = custom ? checkCustomObject(value, custom) : checkBuiltInObject(value, type ?? '', schema);
    return { value, schema, ...checked };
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
