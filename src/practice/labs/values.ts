// Values that differ between attempts: `__NAME__` in any text of a lab is a placeholder for a value from `values`.
import { getOwn, type Json } from '#lib/json.ts';
import { fnv32 } from '#lib/sim/index.ts';
import type { Release } from '#releases/index.ts';
import { resolveHomePaths } from './homePaths.ts';
import type { Lab, PlaceholderValue, PlaceholderValues, ValueLists } from './lab.ts';
import { declaredReleaseOf, releaseOfAttempt, releaseValuesOf } from './release.ts';

const token = /__([A-Z][A-Z0-9_]*?)__/g;

/** The placeholders in a string, in lowercase, with their offsets. */
export const findPlaceholders = (text: string): { name: string; at: number }[] =>
  [...text.matchAll(token)].map(({ 0: placeholder, index }) => ({
    name: placeholder.slice(2, -2).toLowerCase(),
    at: index,
  }));

export const placeholderNamesIn = (text: string): string[] => findPlaceholders(text).map(({ name }) => name);

/** Replaces the placeholders in all strings and keys of a value. */
export function fillPlaceholders(value: Json, drawn: PlaceholderValues): Json {
  if (typeof value === 'string')
    return !value.includes('__')
      ? value
      : value.replace(token, (whole, name: string) => String(getOwn(drawn, name.toLowerCase()) ?? whole));
  if (Array.isArray(value)) return value.map((item) => fillPlaceholders(item, drawn));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [fillPlaceholders(key, drawn), fillPlaceholders(item, drawn)]),
  );
}

/** Replaces the placeholders for version numbers. */
export const withReleaseValues = <Content>(content: Content, release: Release): Content =>
  fillPlaceholders(content, releaseValuesOf(release));

export const isRecord = (entry: unknown): entry is PlaceholderValues =>
  typeof entry === 'object' && entry !== null && !Array.isArray(entry);

/** The placeholders that one entry of a list defines: a record's keys, or the name of the list. */
const bindingsOf = (list: string, entry: PlaceholderValue | PlaceholderValues): PlaceholderValues =>
  isRecord(entry) ? entry : { [list]: entry };

/**
 * A lab has as many variants as its longest list has entries. Users only ever get one of these variants, so proving
 * each of them covers every combination of values that can occur.
 */
export const countVariants = (values: ValueLists = {}): number =>
  Math.max(1, ...Object.values(values).map((list) => list.length));

/**
 * The values for an attempt number or a seed. Each list starts at a fixed offset, so the first attempt is not always
 * the first entry.
 */
export function drawValues(lab: Pick<Lab, 'id' | 'values' | 'kubernetes'>, attempt: number): PlaceholderValues {
  const { id, values = {}, kubernetes } = lab;
  const variant = attempt % countVariants(values);
  const drawn = Object.assign(
    {},
    ...Object.entries(values).map(([name, list]) =>
      bindingsOf(name, list[(fnv32(`${id}/${name}`) + variant) % list.length] as PlaceholderValue | PlaceholderValues),
    ),
  );
  if (kubernetes === undefined) return drawn;
  const release = declaredReleaseOf(lab);
  return { ...withReleaseValues(drawn, release), k8s_minor: release.name };
}

/** Whether an attempt has values to save. */
export const hasValues = ({ values, kubernetes }: Lab): boolean => values !== undefined || kubernetes !== undefined;

/**
 * A saved attempt lacks the placeholders that the lab gained later. They are taken from the first entry that agrees
 * with the saved values.
 */
function completeValues(values: ValueLists, saved: PlaceholderValues): PlaceholderValues {
  const agrees = (bindings: PlaceholderValues): boolean =>
    Object.entries(bindings).every(([name, value]) => (getOwn(saved, name) ?? value) === value);
  const defaults = Object.entries(values).map(([name, list]) => {
    const entries = list.map((entry) => bindingsOf(name, entry));
    return entries.find(agrees) ?? entries[0];
  });
  return Object.assign({}, ...defaults, saved);
}

/** The lab with its placeholders replaced. */
export function withValues(lab: Lab, drawn: PlaceholderValues): Lab {
  if (!hasValues(lab)) return lab;
  const { values, ...text } = lab;
  const own = completeValues(values ?? {}, drawn);
  const lists = values && { values };

  // A value can be a path in the home directory.
  const fill = (known: PlaceholderValues): Lab => resolveHomePaths(fillPlaceholders(text, known));
  if (lab.kubernetes === undefined) return { ...fill(own), ...lists };

  const release = releaseOfAttempt(drawn);
  const all = { ...releaseValuesOf(release), ...withReleaseValues(own, release) };
  return { ...(lab.isVerbatim ? text : fill(all)), ...lists, kubernetes: release.name };
}

/** Every variant of the lab that a user can get. */
export const allLabVariants = (lab: Lab): Lab[] =>
  Array.from({ length: countVariants(lab.values) }, (_, variant) => withValues(lab, drawValues(lab, variant)));
