// Writes a changed object into the text that an editor shows, as a user would: what did not change stays in its place.

import { tryOr } from '#lib/errors.ts';
import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { toStyledYaml } from '#lib/yaml/yamlPrint.ts';

const listMaps = (value: Json): Json[] =>
  typeof value !== 'object' || value === null
    ? []
    : [...(Array.isArray(value) ? [] : [value]), ...Object.values(value).flatMap(listMaps)];

function findOldItem(item: Json, index: number, items: readonly Json[], old: readonly Json[]): Json {
  const isSame = (other: Json): boolean =>
    deepEqual(other, item) || (item?.name !== undefined && other?.name === item.name);
  return old.find(isSame) ?? (items.length === old.length ? old[index] : undefined);
}

/** Existing keys keep their order, and new ones join them alphabetically. A new map has the order that its author chose. */
function orderKeys(value: Json, old: Json, authored: readonly Json[], isItem = false): Json {
  if (Array.isArray(value))
    return value.map((item, i) =>
      orderKeys(item, findOldItem(item, i, value, Array.isArray(old) ? old : []), authored, true),
    );
  if (!isObject(value)) return value;
  const own = Object.keys(value);
  const model = isObject(old) ? old : authored.find((map) => own.every((key) => Object.hasOwn(map, key)));
  const keys = Object.keys(model ?? {}).filter((key) => own.includes(key));
  for (const key of own.filter((each) => !keys.includes(each))) {
    // A new first key of a list item would have to take over its dash.
    const next = keys.findIndex((other, i) => other > key && (i > 0 || !isItem));
    keys.splice(next < 0 ? keys.length : next, 0, key);
  }
  return Object.fromEntries(keys.map((key) => [key, orderKeys(value[key], old?.[key], authored)]));
}

const parseIfValid = (text: string): Json => tryOr(() => parseYaml(text), undefined);

/** `source` is the patch or the manifest that made the change. Its order of keys and its octal numbers are kept. */
export function writePatchedText(text: string, object: Json, source: string): string {
  const ordered = orderKeys(object, parseIfValid(text), listMaps(parseIfValid(source)));
  let body = toStyledYaml(ordered, { listIndent: 0, width: 80, keepsOrder: true });
  for (const [, key, digits = ''] of source.matchAll(/(\w+): (0[0-7]+)\b/g)) {
    const decimal = `${key}: ${Number.parseInt(digits, 8)}\n`;
    if (!text.includes(decimal)) body = body.replaceAll(decimal, `${key}: ${digits}\n`);
  }
  return (/^(#.*\n)*/.exec(text)?.[0] ?? '') + body;
}
