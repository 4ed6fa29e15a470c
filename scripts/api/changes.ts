// Generates api/types.json and api/descriptions.json of a release from the Go types.
// Usage: npx tsx scripts/api/changes.ts RELEASE_DIRECTORY_NAME OLD NEW, where OLD and NEW each contain checkouts named `api`
// and `apimachinery`, of the previous release and of this one. Write the release's api/discovery.json first.
// Both sides are derived with the same rules, so a recorded fact that these rules miss stays as it was recorded.
import { writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { isObject, type Json } from '#lib/json.ts';
import { openGoPackages } from './goPackages.ts';
import { type Discovery, readApiData, readJson, releasesDirectory } from './releases.ts';
import { deriveTypeFacts, listFeatureGates } from './typeFacts.ts';

const [release, oldRoot, newRoot] = process.argv.slice(2);
if (!oldRoot || !newRoot) throw new Error('Usage: npx tsx scripts/api/changes.ts RELEASE_DIRECTORY_NAME OLD NEW');
const directory = new URL(`${release}/api/`, releasesDirectory);
const findOld = openGoPackages(oldRoot);
const findNew = openGoPackages(newRoot);
const { schemas } = readApiData(release);
const isDerived = (name: string): boolean => /^io\.k8s\.(api|apimachinery\.pkg\.apis)\./.test(name);

/** Returns a JSON merge patch, or undefined if nothing differs. */
function createMergePatch(before: Json, after: Json): Json {
  if (isDeepStrictEqual(before, after)) return undefined;
  if (!isObject(before) || !isObject(after)) return after ?? null;
  const keys = new Set([...Object.keys(after), ...Object.keys(before)]);
  return Object.fromEntries([...keys].map((key) => [key, createMergePatch(before[key], after[key])]));
}

/** Maps the types of the added resources, and those of their lists, to their kinds. */
function addedKinds(): Map<string, Json> {
  const { resources }: Discovery = readJson('discovery.json', directory);
  return new Map(
    resources.flatMap(({ groupVersion, kind: item }) => {
      const [version, group = ''] = groupVersion.split('/').reverse();
      const prefix = `io.k8s.api.${group.split('.')[0] || 'core'}.${version}`;
      return [item, `${item}List`].map((kind) => [`${prefix}.${kind}`, { group, kind, version }] as const);
    }),
  );
}

const kinds = addedKinds();
const names = new Set([...Object.keys(schemas), ...kinds.keys()]);
const types: Record<string, Json> = {};
const descriptions: Record<string, Json> = {};
const mismatches = [];
const gatedFields = [];
let compared = 0;
for (const name of names) {
  if (!isDerived(name)) continue;
  const before = schemas[name] && deriveTypeFacts(findOld, name);
  const after = deriveTypeFacts(findNew, name);
  if (before) compared++;
  const { 'x-kubernetes-group-version-kind': _, ...known } = schemas[name] ?? {};
  if (before && !isDeepStrictEqual(before.schema, known)) mismatches.push(name);
  if (before && !after) types[name] = { schema: null };
  if (!after) continue;
  for (const [field, gates] of listFeatureGates(findNew, name))
    if (gates.length > 0 && !before?.schema.properties?.[field])
      gatedFields.push(`${name}.${field}: ${gates.join(', ')}`);
  for (const [, reference = ''] of JSON.stringify(after.schema).matchAll(/"\$ref":"(.*?)"/g)) names.add(reference);
  if (kinds.has(name)) after.schema['x-kubernetes-group-version-kind'] = [kinds.get(name)];
  const { descriptions: texts, ...rest } = createMergePatch(before ?? { goTypes: {} }, after) ?? {};
  if (texts) descriptions[name] = texts;
  if (Object.values(rest).some((value) => value !== undefined)) types[name] = rest;
}

for (const [file, entries] of Object.entries({ 'types.json': types, 'descriptions.json': descriptions })) {
  const lines = Object.keys(entries)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${JSON.stringify(entries[name])}`);
  writeFileSync(new URL(file, directory), `{\n${lines.join(',\n')}\n}\n`);
}
console.log(`The rules reproduce ${compared - mismatches.length} of the previous release's ${compared} schemas.`);
for (const name of mismatches) console.log(`Differs: ${name}`);
for (const field of gatedFields) console.log(`New field with a feature gate: ${field}`);
