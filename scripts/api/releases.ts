// Reads the recorded API data and applies the changes of later releases, for the scripts that generate files from it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isObject, type Json } from '#lib/json.ts';

export interface Discovery {
  groups: { name: string }[];
  resources: { groupVersion: string; name: string; kind: string }[];
}

interface ApiData {
  schemas: Record<string, Json>;
  nullFields: Record<string, string | null>;
  discovery: Discovery;
}

export const releasesDirectory = new URL('../../src/releases/', import.meta.url);
export const factsDirectory = new URL('../../src/kubernetes/apis/facts/', import.meta.url);
export const readJson = (name: string, directory: URL): Json =>
  JSON.parse(readFileSync(new URL(name, directory), 'utf8'));

function applyMergePatch(value: Json, patch: Json): Json {
  if (!isObject(patch)) return patch;
  const result = isObject(value) ? { ...value } : {};
  for (const [key, each] of Object.entries(patch)) {
    if (each === null) delete result[key];
    else result[key] = applyMergePatch(result[key], each);
  }
  return result;
}

/** Returns the API data of the newest release, or of the one that precedes the release directory `before`. */
export function readApiData(before?: string): ApiData {
  const schemas = readJson('schema.json', factsDirectory);
  const nullFields = readJson('emptyFields.json', factsDirectory).null;
  const discovery = readJson('discovery.json', factsDirectory);
  for (const release of readdirSync(releasesDirectory).sort()) {
    const directory = new URL(`${release}/api/`, releasesDirectory);
    if (release === before) break;
    if (!existsSync(directory)) continue;
    for (const [name, changes] of Object.entries<Json>(readJson('types.json', directory))) {
      if (changes.schema === null) delete schemas[name];
      else if (changes.schema) schemas[name] = applyMergePatch(schemas[name], changes.schema);
      if (changes.nullFields !== undefined) nullFields[name] = changes.nullFields;
    }
    const { groups, resources } = readJson('discovery.json', directory);
    discovery.groups.push(...groups);
    discovery.resources.push(...resources);
  }
  return { schemas, nullFields, discovery };
}
