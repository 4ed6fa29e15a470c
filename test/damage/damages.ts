// The ways in which the property test damages a file. A seed decides where.
import type { Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';

export type Format = 'yaml' | 'json' | 'pem' | 'text';
export type DamageName =
  'tab' | 'empty' | 'truncated' | 'wrong type' | 'unknown field' | 'wrong nested type' | 'null field' | 'missing line';

type Damage = (text: string, format: Format, seed: string) => string;

interface Field {
  parent: Json;
  key: string;
}

const choose = <T>(items: readonly T[], seed: string): T => items[seededInt(items.length, seed)] as T;
const isContainer = (value: Json): boolean => typeof value === 'object' && value !== null;
const fieldsOf = (parent: Json): Field[] => Object.keys(parent).map((key) => ({ parent, key }));
const nestedFieldsOf = (value: Json): Field[] =>
  isContainer(value) ? fieldsOf(value).flatMap((field) => [field, ...nestedFieldsOf(value[field.key])]) : [];

function editDocument(text: string, format: Format, edit: (document: Json) => void): string {
  const document = parseYaml(text);
  edit(document);
  return format === 'json' ? JSON.stringify(document, null, 2) : toYaml(document);
}

function editLine(text: string, seed: string, edit: (line: string) => string[]): string {
  const lines = text.split('\n');
  const eligible = lines.flatMap((line, i) => (line === '' ? [] : [i]));
  const index = eligible.length > 0 ? choose(eligible, seed) : 0;
  return lines.flatMap((line, i) => (i === index ? edit(line) : [line])).join('\n');
}

function changeType({ parent, key }: Field): void {
  parent[key] = isContainer(parent[key]) ? 'text' : [{ name: 1 }];
}

export const damages: Readonly<Record<DamageName, Damage>> = {
  tab: (text, _, seed) => editLine(text, seed, (line) => [line.replace(/^ */, '\t')]),
  empty: () => '',
  truncated: (text, _, seed) => text.slice(0, 1 + seededInt(Math.max(1, Math.floor(text.length * 0.9)), seed)),
  'wrong type': (text, format, seed) =>
    format === 'yaml' || format === 'json'
      ? editDocument(text, format, (document) => changeType(choose(fieldsOf(document), seed)))
      : '{"this is": ["another kind of file"]}\n',
  'unknown field': (text, format) =>
    format === 'text'
      ? `${text}\nunknownField = true\n`
      : editDocument(text, format, (document) => Object.assign(document, { unknownField: true })),
  'wrong nested type': (text, format, seed) =>
    editDocument(text, format, (document) => changeType(choose(nestedFieldsOf(document), seed))),
  'null field': (text, format, seed) =>
    editDocument(text, format, (document) => {
      const { parent, key } = choose(nestedFieldsOf(document), seed);
      parent[key] = null;
    }),
  'missing line': (text, _, seed) => editLine(text, seed, () => []),
};

const structured: readonly DamageName[] = [
  'tab',
  'empty',
  'truncated',
  'wrong type',
  'unknown field',
  'wrong nested type',
  'null field',
];

export const damagesByFormat: Readonly<Record<Format, readonly DamageName[]>> = {
  yaml: structured,
  json: structured,
  pem: ['empty', 'truncated', 'missing line'],
  text: ['tab', 'empty', 'truncated', 'wrong type', 'unknown field'],
};
