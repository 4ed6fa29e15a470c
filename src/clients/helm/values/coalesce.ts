// Merges the user's values over the defaults of a chart and its subcharts. A null removes a key, and global values
// propagate to subcharts.
import { goText } from '#lib/go/goPrintf.ts';
import { deepCopy, isObject, type Json } from '#lib/json.ts';
import type { HelmLogger } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import type { HelmValues } from './documents.ts';

const joinKeyPath = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

function dropNulls(values: HelmValues): void {
  for (const [key, value] of Object.entries(values)) {
    if (value === null) delete values[key];
    else if (isObject(value)) dropNulls(value);
  }
}

/**
 * Fills the missing keys of `above` from `below`, in place. With `keepsNulls`, a null is kept and masks the value in
 * `below`.
 */
export function coalesceTables(
  above: HelmValues,
  below: HelmValues,
  log: HelmLogger,
  keepsNulls = false,
  path = '',
): HelmValues {
  const nonNullKeys = new Set(Object.keys(below).filter((key) => below[key] !== null));
  for (const [key, value] of Object.entries(above)) if (value === null) below[key] = null;
  for (const [key, value] of Object.entries(below)) {
    const keyPath = joinKeyPath(path, key);
    const own = above[key];
    if (!Object.hasOwn(above, key)) above[key] = value;
    else if (!keepsNulls && own === null && nonNullKeys.has(key)) delete above[key];
    else if (isObject(value)) {
      if (isObject(own)) coalesceTables(own, value, log, keepsNulls, keyPath);
      else log('INFO', `warning: cannot overwrite table with non table for ${keyPath} (${goText(value)})`);
    } else if (isObject(own) && value !== null)
      log('INFO', `warning: destination for ${keyPath} is a table. Ignoring non-table value (${goText(value)})`);
  }
  return above;
}

function coalesceChartDefaults(
  values: HelmValues,
  chart: Chart,
  log: HelmLogger,
  keepsNulls: boolean,
  path: string,
): void {
  const own = joinKeyPath(path, chart.metadata.name);
  for (const [key, value] of Object.entries(deepCopy(chart.values ?? {}))) {
    const given = values[key];
    if (!Object.hasOwn(values, key)) {
      if (!keepsNulls && value === null) continue;
      if (!keepsNulls && isObject(value)) dropNulls(value);
      values[key] = value;
    } else if (given === null && !keepsNulls) delete values[key];
    else if (!isObject(given)) continue;
    else if (!isObject(value)) {
      if (value !== null) log('INFO', `warning: skipped value for ${own}.${key}: Not a table.`);
    } else {
      // Nulls are kept in a subchart's values, because they are resolved when that subchart is coalesced.
      const preservesNulls = keepsNulls || chart.dependencies.some(({ metadata }) => metadata.name === key);
      if (!preservesNulls) dropNulls(value);
      coalesceTables(given, value, log, preservesNulls, joinKeyPath(own, key));
    }
  }
}

function coalesceGlobals(values: HelmValues, from: HelmValues, log: HelmLogger, path: string): void {
  const chartGlobals = values.global ?? {};
  const given = from.global ?? {};
  if (!isObject(chartGlobals) || !isObject(given)) {
    log(
      'INFO',
      `warning: skipping globals because ${isObject(chartGlobals) ? 'source' : 'destination'} global is not a table.`,
    );
    return;
  }
  for (const [key, value] of Object.entries(given)) {
    const own = chartGlobals[key];
    if (!isObject(value)) {
      if (isObject(own)) log('INFO', `key ${key} is table. Skipping`);
      else chartGlobals[key] = value;
    } else if (own === undefined) chartGlobals[key] = { ...value };
    else if (isObject(own)) chartGlobals[key] = coalesceTables({ ...value }, own, log, true, joinKeyPath(path, key));
    else log('INFO', `Conflict: cannot merge map onto non-map for ${JSON.stringify(key)}. Skipping.`);
  }
  values.global = chartGlobals;
}

function coalesceRecursively(
  values: HelmValues,
  chart: Chart,
  log: HelmLogger,
  keepsNulls: boolean,
  path: string,
): HelmValues {
  coalesceChartDefaults(values, chart, log, keepsNulls, path);
  const own = joinKeyPath(path, chart.metadata.name);
  for (const inner of chart.dependencies) {
    const { name } = inner.metadata;
    values[name] = Object.hasOwn(values, name) ? values[name] : {};
    if (!isObject(values[name])) throw new Error(`type mismatch on ${name}: ${formatMismatchedValue(values[name])}`);
    coalesceGlobals(values[name], values, log, own);
    coalesceRecursively(values[name], inner, log, keepsNulls, own);
  }
  return values;
}

/** Formats a non-map value as Go's `%t` verb does, which upstream uses in its type mismatch error. */
function formatMismatchedValue(value: Json): string {
  const types: Readonly<Record<string, string>> = { string: 'string', number: 'float64', bigint: 'int64' };
  if (typeof value === 'boolean') return String(value);
  return value === null ? '%!t(<nil>)' : `%!t(${types[typeof value] ?? '[]interface {}'}=${goText(value)})`;
}

/** Returns the effective values of a chart: the user's values merged over the chart's defaults. */
export const coalesceValues = (chart: Chart, values: HelmValues, log: HelmLogger, keepsNulls = false): HelmValues =>
  coalesceRecursively(deepCopy(values), chart, log, keepsNulls, '');
