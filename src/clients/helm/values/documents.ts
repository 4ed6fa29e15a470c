// Parses values files. Multiple YAML documents in one file are merged in order.
import { errorMessage } from '#lib/errors.ts';
import { isObject, type Json } from '#lib/json.ts';
import { checkManifestSize } from '#lib/limits.ts';
import { SeparatorError, yamlDocuments } from '#lib/yaml/yaml.ts';
import { readYamlMapping } from '../yaml.ts';

export type HelmValues = Record<string, Json>;

/** Returns a deep merge of two maps, in which `above` takes precedence. */
export function mergeValues(below: HelmValues, above: HelmValues): HelmValues {
  const all = { ...below };
  for (const [key, value] of Object.entries(above))
    all[key] = isObject(value) && isObject(all[key]) ? mergeValues(all[key], value) : value;
  return all;
}

/** Parses a values file. Throws errors with Helm's messages. */
export function readValues(text: string): HelmValues {
  checkManifestSize('the values file', Buffer.byteLength(text));
  let values: HelmValues = {};
  try {
    for (const document of yamlDocuments(text)) values = mergeValues(values, readYamlMapping(document));
  } catch (error) {
    const isSeparatorError = error instanceof SeparatorError;
    throw new Error(`${isSeparatorError ? 'error reading' : 'cannot unmarshal'} yaml document: ${errorMessage(error)}`);
  }
  return values;
}
