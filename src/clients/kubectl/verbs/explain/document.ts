// Fetches the server's OpenAPI document for a group version and navigates its schemas.
import type { Json } from '#lib/json.ts';
import type { KubectlCall } from '../../call.ts';

export type ExplainSchema = Json;

export interface ExplainedResource {
  group: string;
  version: string;
  resource: string;
  kind: string;
}

const pathOfVersion = (group: string, version: string): string =>
  group ? `apis/${group}/${version}` : `api/${version}`;

/** Returns the document's schemas; undefined if the server has no document for the group version. */
export function fetchSchemas(
  call: KubectlCall,
  { group, version }: ExplainedResource,
): Record<string, ExplainSchema> | undefined {
  const { paths } = call.factory.request('GET', '/openapi/v3');
  const entry = paths?.[pathOfVersion(group, version)];
  if (!entry) return undefined;
  const url = new URL(entry.serverRelativeURL ?? `/openapi/v3/${pathOfVersion(group, version)}`, 'https://server');
  const document = call.factory.request('GET', url.pathname, { query: Object.fromEntries(url.searchParams) });
  return document.components?.schemas ?? {};
}

export class ExplainSchemaSet {
  constructor(private readonly all: Readonly<Record<string, ExplainSchema>>) {}

  /** Finds the schema of a kind. */
  ofKind({ group, version, kind }: ExplainedResource): ExplainSchema | undefined {
    const isIt = (gvk: Json): boolean => gvk.group === group && gvk.version === version && gvk.kind === kind;
    return Object.values(this.all).find((schema) => schema['x-kubernetes-group-version-kind']?.some(isIt));
  }

  /** If this schema is only a reference, returns the name of its target. */
  refOf(schema: ExplainSchema): string | undefined {
    const ref = schema?.$ref ?? (schema?.allOf?.length === 1 && !schema.properties ? schema.allOf[0].$ref : undefined);
    return typeof ref === 'string' ? ref.slice(ref.lastIndexOf('/') + 1) : undefined;
  }

  resolve(schema: ExplainSchema): ExplainSchema {
    const ref = this.refOf(schema);
    return ref === undefined ? schema : (this.all[ref] ?? {});
  }

  /** Returns the schema that holds the fields, following references, array items and map values. */
  withFields(schema: ExplainSchema): ExplainSchema {
    const resolved = this.resolve(schema);
    const inner =
      resolved?.items ??
      (typeof resolved?.additionalProperties === 'object' ? resolved.additionalProperties : undefined);
    return inner ? this.withFields(inner) : resolved;
  }

  fieldsOf(schema: ExplainSchema): { name: string; schema: ExplainSchema; required: boolean }[] {
    const { properties = {}, required = [] } = this.withFields(schema) ?? {};
    return Object.keys(properties)
      .sort()
      .map((name) => ({ name, schema: properties[name], required: required.includes(name) }));
  }

  /** Returns the schema at a path of field names. */
  at(root: ExplainSchema, path: readonly string[]): { schema: ExplainSchema; required: boolean } | undefined {
    let found: { schema: ExplainSchema; required: boolean } | undefined = { schema: root, required: false };
    for (const name of path) {
      found = this.fieldsOf(found.schema).find((field) => field.name === name);
      if (!found) return undefined;
    }
    return found;
  }

  /**
   * The type name to display, such as `[]Container` or `map[string]string`. A referenced object uses the reference's
   * name.
   */
  typeOf(schema: ExplainSchema): string {
    if (schema?.items) return `[]${this.typeOf(schema.items)}`;
    if (typeof schema?.additionalProperties === 'object')
      return `map[string]${this.typeOf(schema.additionalProperties)}`;
    const ref = this.refOf(schema);
    if (ref === undefined) return !schema?.type || schema.type === 'object' ? 'Object' : schema.type;
    const target = this.resolve(schema);
    return target.type && target.type !== 'object' ? this.typeOf(target) : ref.slice(ref.lastIndexOf('.') + 1);
  }

  /** The enum values of a field or of the schema it refers to. */
  enumOf(schema: ExplainSchema): readonly string[] {
    return schema?.enum ?? this.resolve(schema)?.enum ?? [];
  }

  /** The schema's description, followed by those of its reference target, items or map values. */
  descriptionsOf(schema: ExplainSchema): string[] {
    const own = schema?.description ? [schema.description] : [];
    const ref = this.refOf(schema);
    const inner =
      ref !== undefined
        ? this.resolve(schema)
        : (schema?.items ??
          (typeof schema?.additionalProperties === 'object' ? schema.additionalProperties : undefined));
    return inner ? [...own, ...this.descriptionsOf(inner)] : own;
  }
}
