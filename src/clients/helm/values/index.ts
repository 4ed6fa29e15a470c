// Collects user-supplied values in Helm's order of precedence: values files first, then the --set flags.

import { withErrorPrefix } from '#lib/errors.ts';
import { decodeValidText } from '#lib/formats/encoding.ts';
import type { Json } from '#lib/json.ts';
import { checkManifestSize } from '#lib/limits.ts';
import type { Program } from '#lib/sim/index.ts';
import type { ParsedFlags } from '../../cobra/index.ts';
import type { KubectlEnvironment } from '../../kubectl/index.ts';
import { readManifestInput, readYamlText } from '../../kubectl/textFiles.ts';
import { fetchText } from '../repositories/http.ts';
import { type HelmValues, mergeValues, readValues } from './documents.ts';
import { type SetValueMode, setValueModes, setValues } from './strvals.ts';

export { coalesceValues } from './coalesce.ts';
export type { HelmValues } from './documents.ts';

/** Reads a file, an HTTP URL, or all of standard input for `-`. */
function* readValuesSource(path: string, environment: KubectlEnvironment): Program<string> {
  if (path.trim() === '-') return decodeValidText(yield* readManifestInput(), 'the input');
  return /^https?:\/\//.test(path) ? fetchText(environment, path) : readYamlText(environment, path);
}

function readSetFile({ files }: KubectlEnvironment, path: string): string {
  const text = files.readFile(path);
  checkManifestSize(path, Buffer.byteLength(text));
  return text;
}

function applySetJson(values: HelmValues, text: string): HelmValues {
  const isJsonObject = text.trim().startsWith('{');
  try {
    if (isJsonObject) return mergeValues(values, JSON.parse(text));
    setValues(values, text, setValueModes.json);
    return values;
  } catch {
    throw new Error(`failed parsing --set-json data${isJsonObject ? ' JSON:' : ''} ${text}`);
  }
}

/** Merges the values given with -f, --set, --set-string, --set-json, --set-file and --set-literal. */
export function* readUserValues(flags: ParsedFlags, environment: KubectlEnvironment): Program<HelmValues> {
  let values: HelmValues = {};
  for (const path of flags.list('values')) {
    const text = yield* readValuesSource(path, environment);
    values = withErrorPrefix(`failed to parse ${path}: `, () => mergeValues(values, readValues(text)));
  }
  for (const text of flags.list('set-json')) values = applySetJson(values, text);
  const read = (path: string): Json => readSetFile(environment, path);
  const settings: readonly [flag: string, setMode: SetValueMode][] = [
    ['set', setValueModes.typed],
    ['set-string', setValueModes.text],
    ['set-file', { read }],
    ['set-literal', setValueModes.literal],
  ];
  for (const [flag, mode] of settings) {
    for (const text of flags.list(flag)) {
      withErrorPrefix(`failed parsing --${flag} data: `, () => setValues(values, text, mode));
    }
  }
  return values;
}
