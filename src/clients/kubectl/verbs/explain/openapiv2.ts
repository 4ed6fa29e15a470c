// kubectl explain --output=plaintext-openapiv2: the legacy layout, which does not name object types.
import { CommandError } from '../../errors.ts';
import type { ExplainedResource, ExplainSchema, ExplainSchemaSet } from './document.ts';
import { indent, reflowText } from './wrap.ts';

const width = 75;

/** Wraps and indents text. Empty lines are not indented. */
const text = (written: string, columns: number): string =>
  indent(reflowText(written, width), columns).replace(/^ +$/gm, '');

function typeOf(schemas: ExplainSchemaSet, schema: ExplainSchema): string {
  if (schema?.items) return `[]${typeOf(schemas, schema.items)}`;
  if (typeof schema?.additionalProperties === 'object')
    return `map[string]${typeOf(schemas, schema.additionalProperties)}`;
  if (schemas.refOf(schema) !== undefined) return typeOf(schemas, schemas.resolve(schema));
  if (schema?.format === 'int-or-string' || (!schema?.type && schema?.oneOf)) return 'string';
  // An untyped schema has an empty type name in this layout.
  return schema?.type === 'object' || schema?.properties ? 'Object' : (schema?.type ?? '');
}

const formatDescription = (schemas: ExplainSchemaSet, schema: ExplainSchema): string =>
  schemas
    .descriptionsOf(schema)
    .map((each) => text(each, 5))
    .join('\n\n') || '     <empty>';

function fieldLines(
  schemas: ExplainSchemaSet,
  schema: ExplainSchema,
  columns: number,
  recursive: boolean,
  seen: readonly ExplainSchema[],
  maxDepth: number,
): string {
  const owner = schemas.withFields(schema);
  if (seen.includes(owner) || (maxDepth > 0 && seen.length >= maxDepth)) return '';
  const lines = schemas.fieldsOf(schema).map((field) => {
    const head = `${indent(`${field.name}\t<${typeOf(schemas, field.schema)}>${field.required && !recursive ? ' -required-' : ''}`, columns)}\n`;
    if (recursive) return head + fieldLines(schemas, field.schema, columns + 3, true, [...seen, owner], maxDepth);
    const { description } = field.schema;
    return `${head}${description ? `${text(description, columns + 2)}\n` : ''}\n`;
  });
  return lines.join('');
}

export function plaintextOpenApiV2(
  schemas: ExplainSchemaSet,
  of: ExplainedResource,
  root: ExplainSchema,
  path: readonly string[],
  recursive: boolean,
  maxDepth = 0,
): string {
  const version = of.group ? `${of.group}/${of.version}` : of.version;
  const head = `KIND:     ${of.kind}\nVERSION:  ${version}\n\n`;
  const name = path.at(-1);
  const found = schemas.at(root, path);
  if (!found) throw new CommandError(`field "${name}" does not exist`);

  const fields = fieldLines(schemas, found.schema, 3, recursive, [], maxDepth);
  const label = fields ? 'RESOURCE:' : 'FIELD:   ';
  const which = name === undefined ? '' : `${label} ${name} <${typeOf(schemas, found.schema)}>\n\n`;
  return `${head}${which}DESCRIPTION:\n${formatDescription(schemas, found.schema)}\n${fields ? `\nFIELDS:\n${fields}` : ''}`;
}
