// Processes a chart's dependencies: applies conditions, tags and aliases, and imports values from subcharts.
import { errorMessage } from '#lib/errors.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { deepCopy, isObject, type Json } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { satisfiesRange } from '../semver.ts';
import { coalesceTables, coalesceValues } from '../values/coalesce.ts';
import type { HelmValues } from '../values/documents.ts';
import { type ChartDependency, type HelmLogger, setSubcharts } from './chart.ts';
import type { Chart } from './types.ts';

/** Returns the mapping at a dotted path. Throws if a segment is not a mapping. */
const tableAt = (values: HelmValues, path: string): HelmValues =>
  path.split('.').reduce((table: HelmValues, key) => {
    if (!isObject(table[key])) throw new Error(`${JSON.stringify(key)} is not a table`);
    return table[key];
  }, values);

/** Returns the value at a dotted path, or undefined if it is missing or a mapping. */
function valueAt(values: HelmValues, path: string): Json {
  const keys = path.split('.').slice(0, -1);
  const last = textAfterLast(path, '.');
  const table = keys.reduce((inner: Json, key) => (isObject(inner) ? inner[key] : undefined), values);
  return isObject(table) && !isObject(table[last]) ? table[last] : undefined;
}

/** A dependency is enabled if any of its tags is true or none is false. */
function isEnabledByTags({ tags = [], name }: ChartDependency, values: HelmValues, log: HelmLogger): boolean {
  if (!isObject(values.tags)) return true;
  const tagValues = tags.map((tag) => values.tags[tag]).filter((value) => value !== undefined);
  if (tagValues.some((value) => typeof value !== 'boolean'))
    log('WARN', 'returned non-bool value', {
      tag: tags.find((tag) => typeof values.tags[tag] !== 'boolean') ?? '',
      chart: name,
    });
  return tagValues.includes(true) || !tagValues.includes(false);
}

/** Returns the value of the first condition path that holds a boolean, or undefined if none does. */
function evaluateCondition(
  { condition = '', name }: ChartDependency,
  values: HelmValues,
  path: string,
  log: HelmLogger,
): boolean | undefined {
  for (const each of condition.trim().split(',')) {
    const value = each === '' ? undefined : valueAt(values, path + each);
    if (typeof value === 'boolean') return value;
    if (value !== undefined) log('WARN', 'returned non-bool value', { path: each, chart: name });
  }
  return undefined;
}

const matchesDependency = (dependency: ChartDependency, { metadata }: Chart): boolean =>
  dependency.name === metadata.name && satisfiesRange(dependency.version ?? '', metadata.version);

/** Returns a copy of the subchart that matches a dependency, renamed to its alias if it has one. */
function resolveDependency(charts: readonly Chart[], dependency: ChartDependency): Chart[] {
  const found = charts.find((chart) => matchesDependency(dependency, chart));
  if (!found) return [];
  const copy: Chart = { ...found, metadata: deepCopy(found.metadata) };
  setSubcharts(
    copy,
    found.dependencies.map((inner) => ({ ...inner })),
  );
  if (dependency.alias) copy.metadata.name = dependency.alias;
  return [copy];
}

function processDependencyEnabled(chart: Chart, values: HelmValues, path: string, log: HelmLogger): void {
  const declared = chart.metadata.dependencies;
  if (!declared) return;

  const others = chart.dependencies.filter(
    (each) => !declared.some((dependency) => matchesDependency(dependency, each)),
  );
  setSubcharts(chart, [
    ...others,
    ...declared.flatMap((dependency) => resolveDependency(chart.dependencies, dependency)),
  ]);

  for (const dependency of declared) if (dependency.alias) dependency.name = dependency.alias;
  const all = coalesceValues(chart, values, log);
  for (const dependency of declared)
    dependency.enabled = evaluateCondition(dependency, all, path, log) ?? isEnabledByTags(dependency, all, log);

  const left = new Set(declared.filter(({ enabled }) => !enabled).map(({ name }) => name));
  setSubcharts(
    chart,
    chart.dependencies.filter(({ metadata }) => !left.has(metadata.name)),
  );

  for (const inner of chart.dependencies) processDependencyEnabled(inner, all, `${path}${inner.metadata.name}.`, log);
  const { dependencies: _, ...metadata } = chart.metadata;
  const kept = declared.filter(({ name }) => !left.has(name));
  chart.metadata = { ...metadata, ...(kept.length > 0 ? { dependencies: kept } : {}) };
}

/** Normalizes an import-values entry, which is either `{child: a.b, parent: c}` or a key under `exports`. */
const parseImportEntry = (entry: Json): { child: string; parent: string; isNamed: boolean } =>
  typeof entry === 'string'
    ? { child: `exports.${entry}`, parent: '.', isNamed: false }
    : { child: goText(entry.child), parent: goText(entry.parent), isNamed: true };

function processImportValues(chart: Chart, log: HelmLogger): void {
  for (const inner of chart.dependencies) processImportValues(inner, log);
  const { dependencies } = chart.metadata;
  if (!dependencies) return;
  const all = coalesceValues(chart, {}, log, true);
  let imported: HelmValues = {};
  for (const dependency of dependencies) {
    const entries = dependency['import-values']?.filter(Boolean).map(parseImportEntry);
    if (!entries) continue;
    for (const { child, parent, isNamed } of entries) {
      try {
        const table = tableAt(all, `${dependency.name}.${child}`);
        const placed =
          parent === '.' ? table : parent.split('.').reduceRight((inner, key) => ({ [key]: inner }), table);
        imported = coalesceTables(imported, placed, log, true);
      } catch (error) {
        if (isNamed)
          log('WARN', 'ImportValues missing table from chart', {
            chart: dependency.name,
            error: errorMessage(error),
          });
        else log('WARN', 'ImportValues missing table', { error: errorMessage(error) });
      }
    }
    dependency['import-values'] = entries.map(({ child, parent }) => ({ child, parent }));
  }
  chart.values = coalesceTables(deepCopy(all), imported, log, true);
}

/** Removes the subcharts that the values disable, and imports values from the rest. */
export function processDependencies(chart: Chart, values: HelmValues, log: HelmLogger): void {
  processDependencyEnabled(chart, values, '', log);
  processImportValues(chart, log);
}
