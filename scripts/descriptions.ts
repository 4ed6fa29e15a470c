// Generates descriptions.json from a Kubernetes checkout of the same release as schema.json. Usage: npx tsx
// scripts/descriptions.ts CHECKOUT. Descriptions come from the generated OpenAPI definitions, the only source that
// explains each enum value. The output is `[texts, types]`: each distinct description once, and for each type the index
// of its description (-1 if none) and those of its fields.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const facts = fileURLToPath(new URL('../src/kubernetes/apis/facts', import.meta.url));
const generated = ['pkg', 'staging/src/k8s.io/apiextensions-apiserver/pkg', 'staging/src/k8s.io/kube-aggregator/pkg'];

/**
 * Returns each type's descriptions by field, with the type's description under the empty name. Indentation shows
 * whether a description belongs to the type or a field.
 */
function textsByType(checkout: string): Map<string, Map<string, string>> {
  const types = new Map();
  for (const folder of generated) {
    let fields = new Map<string, string>();
    let field = '';
    for (const line of readFileSync(join(checkout, folder, 'generated/openapi/zz_generated.openapi.go'), 'utf8').split(
      '\n',
    )) {
      const { type, name, own, text } =
        /^func schema_(?<type>\w+)\(|^\t{5}(?<name>".*"): \{$|^(?:\t{4}(?<own>)|\t{7})Description: +(?<text>".*"),$/.exec(
          line,
        )?.groups ?? {};
      if (type) {
        fields = new Map();
        types.set(type, fields);
      }
      if (name) field = JSON.parse(name);
      if (text) fields.set(own === undefined ? field : '', JSON.parse(text));
    }
  }
  return types;
}

const checkout = process.argv[2];
if (!checkout) throw new Error('Which checkout of Kubernetes?');
const types = textsByType(checkout);
const numbers = new Map();
const numberOf = (text: string | undefined): number => {
  if (!text) return -1;
  if (!numbers.has(text)) numbers.set(text, numbers.size);
  return numbers.get(text);
};
const entries = Object.entries<{ properties?: object }>(
  JSON.parse(readFileSync(join(facts, 'schema.json'), 'utf8')),
).map(([name, { properties = {} }]) => {
  // For example, io.k8s.api.core.v1.Pod corresponds to k8sio_api_core_v1_Pod.
  const ending = `_${name.split('.').slice(-3).join('_').replaceAll('-', '')}`;
  const texts = [...types].find(([type]) => type.endsWith(ending))?.[1] ?? new Map();
  const fields = Object.keys(properties).map((field) => [field, numberOf(texts.get(field))] as const);
  return [name, [numberOf(texts.get('')), Object.fromEntries(fields.filter(([, number]) => number >= 0))]];
});
const lines = (values: string[]): string => values.join(',\n');
const written = entries.map(([name, texts]) => `${JSON.stringify(name)}:${JSON.stringify(texts)}`);
writeFileSync(
  join(facts, 'descriptions.json'),
  `[[\n${lines([...numbers.keys()].map((text) => JSON.stringify(text)))}\n],{\n${lines(written)}\n}]\n`,
);
