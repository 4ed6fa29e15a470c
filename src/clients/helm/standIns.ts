// Reports the limits of the lab's stand-ins for public charts, and finds the versions that their index omits.
import { printable } from '#lib/formats/printable.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { resolveStandInVersion, standInAnnotations } from '#lib/unsimulated/standIns.ts';
import type { HelmCall } from './call.ts';
import type { ChartMetadata } from './chart/metadata.ts';
import type { Chart } from './chart/types.ts';

const isStandIn = ({ annotations }: ChartMetadata): boolean => annotations?.[standInAnnotations.marker] !== undefined;

/** The defaults of a stand-in name every value that it reads. An empty mapping accepts any key. */
function listIgnoredValues(given: Json, defaults: Json, freeForm: readonly string[], prefix = ''): string[] {
  return Object.entries(given).flatMap(([key, value]) => {
    const path = prefix + key;
    // The real chart ignores a key such as `a.b` too.
    if (key.includes('.') || freeForm.includes(path)) return [];
    const own = getOwn<Json>(defaults, key);
    if (!isObject(value)) return own === undefined ? [path] : [];
    if (own === undefined) return listIgnoredValues(value, {}, freeForm, `${path}.`);
    return isObject(own) && Object.keys(own).length > 0 ? listIgnoredValues(value, own, freeForm, `${path}.`) : [];
  });
}

/** Queues a notice for the values that a stand-in ignores, and for a controller that is not simulated. */
export function noteStandInLimits(
  { environment, path }: Pick<HelmCall, 'environment' | 'path'>,
  chart: Chart,
  values: Json,
): void {
  const { metadata } = chart;
  for (const dependency of chart.dependencies) {
    const given = [chart.values, values].map((each) => getOwn<Json>(each ?? {}, dependency.metadata.name));
    // The parent chart reads `enabled` as the condition of the dependency.
    for (const { enabled: _, ...own } of given.filter(isObject))
      noteStandInLimits({ environment, path }, dependency, own);
  }

  if (!isStandIn(metadata)) return;
  const freeForm = metadata.annotations?.[standInAnnotations.freeForm]?.split(',') ?? [];
  const ignored = listIgnoredValues(values, chart.values ?? {}, freeForm);
  if (ignored.length > 0) {
    const names = ignored.map((name) => JSON.stringify(name)).join(', ');
    const hint = `"helm show values" lists the values that the lab's ${metadata.name} chart supports.`;
    environment.noteLimit?.(formatLimitNotice(`setting ${names}`, hint));
  }

  const limit = metadata.annotations?.[standInAnnotations.limit];
  if (limit && path !== 'template') environment.noteLimit?.(`${limit.replace(/\p{Cc}/gu, ' ')}\n`);
}

/** Call after an installation. Nothing has failed, so this is not a limit notice, which `why` would take as a cause. */
export function noteInstalledStandIns(call: HelmCall, { metadata, dependencies }: Chart): void {
  if (!call.environment.isSandbox) return;
  if (isStandIn(metadata))
    call.environment.noteLimit?.(
      `cka-lab: the chart ${printable(metadata.name)} is a small stand-in. The real chart's objects, images and values differ.\n`,
    );
  for (const dependency of dependencies) noteInstalledStandIns(call, dependency);
}

/** Explains a version outside a stand-in's range, unless it is too far ahead to be a real one. */
export function explainMissingVersion(listed: readonly ChartMetadata[], requested: string): string | undefined {
  const newest = listed[0];
  const oldest = listed.at(-1);
  const majorOf = (version: string): number => Number(/^v?(\d+)\.\d+\.\d+$/.exec(version)?.[1]);
  if (!newest || !isStandIn(newest) || !(majorOf(requested) <= majorOf(newest.version) + 1)) return undefined;
  const hint = `Use a version from ${oldest?.version} to ${newest.version}.`;
  return formatLimitNotice(`version ${requested} of the chart ${newest.name}`, hint);
}

/** Returns the index entry for a version of a stand-in that exists but is not listed. */
export function findUnlistedVersion<Entry extends ChartMetadata & { urls: string[] }>(
  listed: readonly Entry[],
  requested: string,
): Entry | undefined {
  const [newest] = listed;
  const found = newest && isStandIn(newest) ? resolveStandInVersion(listed, requested) : undefined;
  if (!newest || !found || listed.some(({ version }) => version === found.version)) return undefined;
  return { ...newest, ...found, urls: [`${newest.name}-${found.version}.tgz`] };
}
