// Queries the metrics API the way kubectl top does.

import { parseQuantity, type Quantity } from '#kubernetes/apimachinery/quantity.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { goSort } from '#lib/go/goSort.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';

const group = 'metrics.k8s.io';
const versions = ['v1', 'v1beta1'];

/** Quantities by resource name: `cpu`, `memory`, `swap`. */
export type TopResourceUsage = Readonly<Record<string, Quantity>>;

export const usageOf = (amounts: Json): TopResourceUsage =>
  Object.fromEntries(Object.entries<string>(amounts ?? {}).map(([name, text]) => [name, parseQuantity(text)]));

/** The base path of the metrics API. Throws if the API is not available. */
export function metricsPath(call: KubectlCall): string {
  const { items } = call.factory.request('GET', '/apis', { headers: { accept: 'aggregated' } });
  // client-go leaves out the stale versions, whose aggregated API server is unavailable.
  const found = (items as Json[])
    .find(({ metadata }) => metadata.name === group)
    ?.versions.find(({ version, freshness }: Json) => versions.includes(version) && freshness !== 'Stale');
  if (!found) throw new CommandError('Metrics API not available');
  return `/apis/${group}/${found.version}`;
}

/** Fetches the metrics of the named object, or of the objects that match the selectors. */
export function fetchMetrics(call: KubectlCall, path: string, name: string, query: Record<string, string>): Json[] {
  if (name) return [call.factory.request('GET', `${path}/${name}`)];
  return [...call.factory.request('GET', path, { query }).items];
}

export function checkSort({ flags }: KubectlCall): void {
  const sort = flags.string('sort-by');
  if (sort && sort !== 'cpu' && sort !== 'memory') throw new CommandError('--sort-by accepts only cpu or memory');
}

/** Sorts in descending order by the --sort-by resource, or by name if the flag is not set. */
export function sortMetrics<T>(
  { flags }: KubectlCall,
  items: readonly T[],
  usage: (item: T) => TopResourceUsage,
  name: (item: T) => string,
): T[] {
  const sort = flags.string('sort-by');
  if (!sort) return goSort(items, (a, b) => byCodePoint(name(a), name(b)) < 0);
  const zero = parseQuantity('0');
  return goSort(items, (a, b) => (usage(a)[sort] ?? zero).compare(usage(b)[sort] ?? zero) > 0);
}
