// Detects conflicts between two strategic merge patches for the same object.
import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { patchDirectives, type SchemaLookup } from './strategicMerge.ts';

type Strategy = 'merge' | 'replace' | undefined;

const strategyOf = (schema: SchemaLookup | undefined): Strategy =>
  (['merge', 'replace'] as const).find((strategy) => schema?.strategy.includes(strategy));

function mapsConflict(a: Record<string, Json>, b: Record<string, Json>, schema: SchemaLookup | undefined): boolean {
  const shared = Object.keys(a).filter(
    (key) => key !== patchDirectives.patch && key !== patchDirectives.retainKeys && Object.hasOwn(b, key),
  );
  return shared.some((key) => patchesConflict(a[key], b[key], schema?.child(key)));
}

function listsConflict(a: readonly Json[], b: readonly Json[], schema: SchemaLookup | undefined): boolean {
  const areMaps = [...a, ...b].some(isObject);
  if (strategyOf(schema) !== 'merge') {
    if (a.length !== b.length) return true;
    const [these, those] = areMaps ? [a, b] : [[...a].sort(), [...b].sort()];
    return these.some((item, i) => patchesConflict(item, those[i], schema?.items(), undefined));
  }
  const key = schema?.mergeKey;
  if (!areMaps || key === undefined) return false;
  return a.some((item) =>
    b.some((other) => deepEqual(item[key], other[key]) && patchesConflict(item, other, schema?.items(), undefined)),
  );
}

/** Whether `a` and `b`, the values at the same path in two patches, conflict. */
export function patchesConflict(
  a: Json,
  b: Json,
  schema: SchemaLookup | undefined,
  strategy = strategyOf(schema),
): boolean {
  if (isObject(a)) {
    if (!isObject(b) || getOwn(a, patchDirectives.patch) !== getOwn(b, patchDirectives.patch)) return true;
    return strategy !== 'replace' && mapsConflict(a, b, schema);
  }
  return Array.isArray(a) ? !Array.isArray(b) || listsConflict(a, b, schema) : !deepEqual(a, b);
}
