// kubectl top node and kubectl top pod: CPU and memory usage as reported by the metrics API.

import { keyOf } from '#kubernetes/apimachinery/object.ts';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { formatGoDuration } from '#lib/go/duration.ts';
import { type Json, parseTime } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { checkSort, fetchMetrics, metricsPath, sortMetrics, type TopResourceUsage, usageOf } from './metrics.ts';
import { formatUsage, formatUsagePercent, measuredResources, printTable } from './print.ts';

/** The Pod age, in milliseconds, after which missing metrics are unexpected. */
const metricsDelay = 120_000;
const unknown = '<unknown>';
const nameOf = ({ metadata }: Json): string => metadata.name;

function oneName(call: KubectlCall, usage: string): string {
  if (call.args.length > 1) throw usageError(call, usage);
  return call.args[0] ?? '';
}

function findNodes(call: KubectlCall, name: string, labelSelector: string): Json[] {
  if (name) return [call.factory.request('GET', `/api/v1/nodes/${name}`)];
  return call.factory.request('GET', '/api/v1/nodes', { query: labelSelector ? { labelSelector } : {} }).items;
}

function availableOf({ status }: Json, all: boolean): TopResourceUsage {
  const swap = status.nodeInfo?.swap?.capacity;
  return {
    ...usageOf(all ? status.capacity : status.allocatable),
    ...(swap === undefined ? {} : { swap: parseQuantity(String(swap)) }),
  };
}

const nodeTitles = {
  cpu: ['CPU(cores)', 'CPU(%)'],
  memory: ['MEMORY(bytes)', 'MEMORY(%)'],
  swap: ['SWAP(bytes)', 'SWAP(%)'],
} as const;

function nodeCells(call: KubectlCall, usage: TopResourceUsage, available: TopResourceUsage | undefined): string[] {
  return measuredResources(call).flatMap((resource) => {
    if (!available) return [formatUsage(resource, usage)];
    return resource === 'swap' && !available.swap
      ? [unknown, unknown]
      : [formatUsage(resource, usage), formatUsagePercent(resource, usage, available)];
  });
}

export const topNode: KubectlVerb = {
  command: 'top node',
  *run(call): Program<number> {
    const { flags } = call;
    const name = oneName(call, 'node [NAME | -l label]');
    const selector = flags.string('selector');
    checkSort(call);
    if (name && selector) throw new CommandError('only one of NAME or --selector can be provided');

    const metrics = fetchMetrics(call, `${metricsPath(call)}/nodes`, name, selector ? { labelSelector: selector } : {});
    if (metrics.length === 0) throw new CommandError('metrics not available yet');

    const available = new Map(
      findNodes(call, name, selector).map((node) => [nameOf(node), availableOf(node, flags.bool('show-capacity'))]),
    );
    const sorted = sortMetrics(call, metrics, ({ usage }) => usageOf(usage), nameOf);
    const rows = sorted.map((each) => [
      nameOf(each),
      ...nodeCells(call, usageOf(each.usage), available.get(nameOf(each))),
    ]);
    const nodesWithoutMetrics = [...available.keys()].filter((node) => !metrics.some((each) => nameOf(each) === node));
    const resources = measuredResources(call);
    printTable(
      call,
      ['NAME', ...resources.flatMap((resource) => nodeTitles[resource as keyof typeof nodeTitles])],
      [...rows, ...nodesWithoutMetrics.map((node) => [node, ...resources.flatMap(() => [unknown, unknown])])],
    );

    return 0;
  },
};

const podTitles: Readonly<Record<string, string>> = { cpu: 'CPU(cores)', memory: 'MEMORY(bytes)', swap: 'SWAP(bytes)' };

function sumOf(usages: readonly TopResourceUsage[]): TopResourceUsage {
  const out: Record<string, NonNullable<TopResourceUsage[string]>> = {};
  for (const usage of usages)
    for (const [resource, amount] of Object.entries(usage)) out[resource] = out[resource]?.add(amount) ?? amount;
  return out;
}

const podUsage = ({ containers = [] }: Json): TopResourceUsage =>
  sumOf(containers.map(({ usage }: Json) => usageOf(usage)));

function podRows(call: KubectlCall, pod: Json): string[][] {
  const before = call.flags.bool('all-namespaces') ? [pod.metadata.namespace] : [];
  const cells = (usage: TopResourceUsage): string[] =>
    measuredResources(call).map((resource) => formatUsage(resource, usage));
  if (!call.flags.bool('containers')) return [[...before, nameOf(pod), ...cells(podUsage(pod))]];
  const sorted = sortMetrics(
    call,
    pod.containers as Json[],
    ({ usage }) => usageOf(usage),
    ({ name }) => name,
  );
  return sorted.map(({ name, usage }) => [...before, nameOf(pod), name, ...cells(usageOf(usage))]);
}

/** The rows for --sum: a separator and the totals. */
function sumRows(call: KubectlCall, pods: readonly Json[], width: number): string[][] {
  const blank = (count: number): string[] => Array.from({ length: Math.max(0, count) }, () => '');
  const total = sumOf(pods.map(podUsage));
  return [
    [...blank(width - 2), '________', '________'],
    [...blank(width - 3), '', ...measuredResources(call).map((resource) => formatUsage(resource, total))],
  ];
}

/** Throws an error that explains why the Pods have no metrics. Returns normally if there are no Pods. */
function verifyEmptyMetrics(call: KubectlCall, name: string, query: Record<string, string>): void {
  const path = `/api/v1/namespaces/${call.factory.namespace().namespace}/pods`;
  const pods: Json[] = name
    ? [call.factory.request('GET', `${path}/${name}`)]
    : call.factory.request('GET', path, { query }).items;
  if (pods.length === 0) return;
  for (const { metadata } of pods) {
    const age = call.environment.now() - parseTime(metadata.creationTimestamp);
    if (age > metricsDelay)
      throw new CommandError(
        `Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${formatGoDuration(age)}`,
      );
  }
  throw new CommandError('metrics not available yet');
}

function printPods(call: KubectlCall, metrics: readonly Json[]): void {
  const { flags } = call;
  const before = [...(flags.bool('all-namespaces') ? ['NAMESPACE'] : []), ...(flags.bool('containers') ? ['POD'] : [])];
  const titles = [...before, 'NAME', ...measuredResources(call).map((resource) => podTitles[resource] as string)];
  const key = (pod: Json): string =>
    flags.bool('all-namespaces') ? `${pod.metadata.namespace}\u0000${nameOf(pod)}` : nameOf(pod);
  const pods = sortMetrics(call, metrics, podUsage, key);
  // With --no-headers, upstream does not count the leading NAMESPACE and POD columns.
  const width = flags.bool('no-headers') ? titles.length - before.length : titles.length;
  printTable(call, titles, [
    ...pods.flatMap((pod) => podRows(call, pod)),
    ...(flags.bool('sum') ? sumRows(call, pods, width) : []),
  ]);
}

/** The Metrics API cannot select by the fields of a Pod, so the Pods are listed separately. */
function fetchMetricsOfSelectedPods(call: KubectlCall, scope: string, query: Record<string, string>): Json[] {
  const { fieldSelector: _, ...byLabel } = query;
  const metrics = fetchMetrics(call, metricsPath(call) + scope, '', byLabel);
  if (metrics.length === 0) return metrics;
  const selected = new Set(call.factory.request('GET', `/api/v1${scope}`, { query }).items.map(keyOf));
  return metrics.filter((each) => selected.has(keyOf(each)));
}

export const topPod: KubectlVerb = {
  command: 'top pod',
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *run(call): Program<number> {
    const { flags, factory } = call;
    const name = oneName(call, 'pod [NAME | -l label]');
    const labelSelector = flags.string('selector');
    const fieldSelector = flags.string('field-selector');
    checkSort(call);
    if (name && (labelSelector || fieldSelector))
      throw new CommandError('only one of NAME or selector can be provided');

    const { namespace } = factory.namespace();
    const scope = flags.bool('all-namespaces') ? '/pods' : `/namespaces/${namespace}/pods`;
    const query = { ...(labelSelector ? { labelSelector } : {}), ...(fieldSelector ? { fieldSelector } : {}) };
    const metrics =
      fieldSelector && clientReleaseOf(call.environment).features.topSelectsPodsByField
        ? fetchMetricsOfSelectedPods(call, scope, query)
        : fetchMetrics(call, metricsPath(call) + scope, name, query);
    if (metrics.length > 0) {
      printPods(call, metrics);
      return 0;
    }

    verifyEmptyMetrics(call, name, query);
    call.printError(
      flags.bool('all-namespaces') ? 'No resources found' : `No resources found in ${namespace} namespace.`,
    );

    return 0;
  },
};
