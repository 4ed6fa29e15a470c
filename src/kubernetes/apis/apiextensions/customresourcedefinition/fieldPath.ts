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

/** Parses `.name` or `['name']`, and returns the name and the number of tokens, or an error message. */
function parseStep(
  [token, next, closing]: readonly string[],
  withBrackets: boolean,
): { name: string; length: number } | string {
  if (token !== '[' && token !== '.') return `expected [ or . but got: ${token}`;
  if (token === '[' && !withBrackets) return 'array notation is not allowed';
  if (next === undefined) return 'unexpected end of JSON path';
  if (token === '.') return { name: next, length: 2 };

  if (!/^'.*'$/s.test(next)) return `expected single quoted string but got ${next}`;
  if (closing === undefined) return 'unexpected end of JSON path';
  if (closing !== ']') return `expected ] but got ${closing}`;
  return { name: unescaped(next.slice(1, -1)), length: 3 };
}

/** Resolves a path in a schema. Returns an error message if the path is invalid. */
export function resolveSchemaField(path: string, schema: Json, withBrackets = true): ResolvedSchemaField | string {
  const tokens = path.match(/'(?:\\.|[^'\\])*'|[.[\]]|[^.[\]']+/g) ?? [];
  let at = schema;
  let root = '';
  let text = '';
  for (let i = 0; i < tokens.length;) {
    const step = parseStep(tokens.slice(i, i + 3), withBrackets);
    if (typeof step === 'string') return step;
    const { name } = step;
    const named = at?.properties !== undefined;
    at = named ? at.properties[name] : at?.additionalProperties;
    if (!at || at === true) return 'does not refer to a valid field';
    text += named ? `.${name}` : `[${name}]`;
    root ||= name;
    i += step.length;
  }
  return { schema: at, root, text: text.replace(/^\./, '') };
}
