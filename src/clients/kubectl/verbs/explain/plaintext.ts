// The default layout of kubectl explain: kind, field, description and subfields with their types. Mirrors
// explain/v2/templates/plaintext.tmpl.
import { CommandError } from '../../errors.ts';
import type { ExplainedResource, ExplainSchema, ExplainSchemaSet } from './document.ts';
import { indent, wrap } from './wrap.ts';

const width = 76;
/** The maximum number of enum values listed under a field. */
const enumsInLine = 4;

export const formatExplainHeader = ({ group, kind, version }: ExplainedResource): string =>
  `${group ? `GROUP:      ${group}\n` : ''}KIND:       ${kind}\nVERSION:    ${version}\n\n`;

/** Shows an empty value as `""`. */
const shownValues = (values: readonly string[]): string[] => values.map((value) => value || '""');

function enumLine(values: readonly string[], columns: number): string {
  if (values.length === 0) return '';
  const displayed = shownValues(values.slice(0, enumsInLine)).join(', ');
  return `${indent(`enum: ${displayed}${values.length > enumsInLine ? ', ....' : ''}`, columns)}\n`;
}

/** `seen` holds the ancestor schemas, so that a recursive schema is expanded only once. */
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
    const head = `${indent(`${field.name}\t<${schemas.typeOf(field.schema)}>${field.required ? ' -required-' : ''}`, columns)}\n${enumLine(schemas.enumOf(field.schema), columns)}`;
    if (recursive) return head + fieldLines(schemas, field.schema, columns + 2, true, [...seen, owner], maxDepth);
    return `${head}${indent(wrap(field.schema.description || '<no description>', width), columns + 2)}\n\n`;
  });
  return lines.join('');
}

function description(schemas: ExplainSchemaSet, schema: ExplainSchema): string {
  const texts = schemas.descriptionsOf(schema);
  return texts.length === 0 ? indent('<empty>', 4) : indent(`${wrap(texts.join('\n'), width)}\n`, 4);
}

function fieldHead(schemas: ExplainSchemaSet, schema: ExplainSchema, name: string): string {
  const values = schemas.enumOf(schema);
  const enums = values.length > 0 ? `ENUM:\n${indent(shownValues(values).join('\n'), 4)}` : '';
  return `FIELD: ${name} <${schemas.typeOf(schema)}>\n${enums}\n\n`;
}

export function renderPlaintext(
  schemas: ExplainSchemaSet,
  root: ExplainSchema,
  path: readonly string[],
  recursive: boolean,
  maxDepth = 0,
): string {
  const found = schemas.at(root, path);
  const name = path.at(-1);
  if (!found) throw new CommandError(`field "${name}" does not exist`);
  const { schema } = found;
  const fields = fieldLines(schemas, schema, 2, recursive, [], maxDepth);
  return `${name === undefined ? '' : fieldHead(schemas, schema, name)}DESCRIPTION:\n${description(schemas, schema)}\n${fields ? `FIELDS:\n${fields}` : ''}\n`;
}
