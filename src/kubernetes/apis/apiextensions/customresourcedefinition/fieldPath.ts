// Resolves the field paths used by CEL rules and selectable fields, such as `.spec.replicas` and `.metadata['a.b']`.
import type { Json } from '#lib/json.ts';

export interface ResolvedSchemaField {
  schema: Json;
  /** The first segment of the path. */
  root: string;
  text: string;
}

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  "'": "'",
  '\\': '\\',
};
const unescaped = (text: string): string => text.replace(/\\(.)/g, (whole, c: string) => escapes[c] ?? whole);

/** Resolves a path in a schema. Returns an error message if the path is invalid. */
export function resolveSchemaField(path: string, schema: Json, withBrackets = true): ResolvedSchemaField | string {
  const tokens = path.match(/'(?:\\.|[^'\\])*'|[.[\]]|[^.[\]']+/g) ?? [];
  let at = schema;
  let root = '';
  let text = '';
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i];
    const next = tokens[i + 1];
    if (token !== '[' && token !== '.') return `expected [ or . but got: ${token}`;
    if (token === '[' && !withBrackets) return 'array notation is not allowed';
    if (next === undefined) return 'unexpected end of JSON path';
    if (token === '[') {
      if (!/^'.*'$/s.test(next)) return `expected single quoted string but got ${next}`;
      if (tokens[i + 2] === undefined) return 'unexpected end of JSON path';
      if (tokens[i + 2] !== ']') return `expected ] but got ${tokens[i + 2]}`;
    }
    const name = token === '[' ? unescaped(next.slice(1, -1)) : next;
    const named = at?.properties !== undefined;
    at = named ? at.properties[name] : at?.additionalProperties;
    if (!at || at === true) return 'does not refer to a valid field';
    text += named ? `.${name}` : `[${name}]`;
    root ||= name;
    i += token === '[' ? 2 : 1;
  }
  return { schema: at, root, text: text.replace(/^\./, '') };
}
