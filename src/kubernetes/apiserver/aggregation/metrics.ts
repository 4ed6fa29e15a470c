// Simulates metrics-server, which serves the results of its latest kubelet scrape. The values are computed on read.

import type { Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { notFound } from '../../apimachinery/status.ts';
import { getBuiltIn } from '../../apis/resources.ts';
import { findMetricsServerFlags } from '../../client/metricsServerFlags.ts';
import type { CpuMemoryUsage, MetricsScraper, NodeUsageSummary, ResourceContext } from '../context.ts';
import type { RegistryHooks } from '../registry/hooks.ts';

const group = 'metrics.k8s.io';
/** The scrape interval in milliseconds (--metric-resolution). */
const resolution = 15_000;
/** A Pod must run for three scrape intervals, by the kubelet's clock, before a CPU rate can be reported. */
const warmUp = 3 * resolution;

const nodesInfo = getBuiltIn('nodes');
const podsInfo = getBuiltIn('pods');
const servicesInfo = getBuiltIn('apiservices.apiregistration.k8s.io');

const configMapsInfo = getBuiltIn('configmaps');

/** The latest scrape of one node. */
interface Scrape {
  at: number;
  /** The period that the measurements cover, roughly the time between two scrapes. */
  window: string;
}

function latestScrapeOf({ now, server }: ResourceContext, node: string): Scrape {
  const { seed } = server.options;
  const at = now - ((now + seededInt(resolution, seed, 'scrape', node)) % resolution);
  return { at, window: `${((10_000 + seededInt(8000, seed, 'window', node, at)) / 1000).toString()}s` };
}

/** Formats usage with meaningless seeded noise in the last digits, because real rates have nanocore precision. */
const formatUsage = ({ cpu, memory }: CpuMemoryUsage, ...key: readonly (string | number)[]): Json => ({
  cpu: `${Math.round(cpu) + seededInt(10_000, 'rate', ...key)}n`,
  memory: `${Math.round(memory / 1024) + 4 * seededInt(250, 'pages', ...key)}Ki`,
});

function buildMetricsObject(
  { now }: ResourceContext,
  kind: string,
  of: KubeObject,
  { at, window }: Scrape,
  metricsFields: Json,
): KubeObject {
  const { name, namespace, labels } = of.metadata;
  return {
    kind,
    apiVersion: 'metrics.k8s.io/v1beta1',
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      creationTimestamp: formatTime(now),
      ...(labels ? { labels } : {}),
    },
    timestamp: formatTime(at),
    window,
    ...metricsFields,
  };
}

/** The metrics-server Pods. They verify the kubelets with the cluster CA, unless --kubelet-insecure-tls is set. */
function listScrapers({ server }: ResourceContext): MetricsScraper[] {
  const namespace = server.storage.get(servicesInfo, undefined, `v1beta1.${group}`)?.spec.service?.namespace;
  return server.storage.list(podsInfo, namespace).flatMap(({ spec, status }) => {
    const flags = findMetricsServerFlags(spec);
    if (!flags || !status?.podIP) return [];
    const authority = flags.skipsTlsVerification
      ? undefined
      : (server.storage.get(configMapsInfo, namespace, 'kube-root-ca.crt')?.data?.['ca.crt'] ?? '');
    return [{ address: status.podIP, authority }];
  });
}

function readNodeUsage(
  context: ResourceContext,
  node: KubeObject,
  at: number,
  namespace?: string,
): NodeUsageSummary | undefined {
  for (const scraper of listScrapers(context)) {
    const usage = context.server.options.kubelet(node, at).usage(scraper, namespace);
    if (usage) return usage;
  }
  return undefined;
}

function nodeMetrics(context: ResourceContext, node: KubeObject): KubeObject[] {
  const scrape = latestScrapeOf(context, node.metadata.name);
  const known = readNodeUsage(context, node, scrape.at);
  return known
    ? [
        buildMetricsObject(context, 'NodeMetrics', node, scrape, {
          usage: formatUsage(known.node, node.metadata.name, scrape.at),
        }),
      ]
    : [];
}

function podMetrics(context: ResourceContext, pod: KubeObject, scrape: Scrape, known: NodeUsageSummary): KubeObject[] {
  const { name, namespace } = pod.metadata;
  const found = known.pods.find((each) => each.name === name && each.namespace === namespace);
  if (!found || scrape.at - found.startedAt < warmUp) return [];
  return [
    buildMetricsObject(context, 'PodMetrics', pod, scrape, {
      containers: found.containers.map((each) => ({
        name: each.name,
        usage: formatUsage(each, found.uid, each.name, scrape.at),
      })),
    }),
  ];
}

function collectPodMetrics(context: ResourceContext, pods: readonly KubeObject[]): KubeObject[] {
  const nodes = new Map<string, { round: Scrape; known: NodeUsageSummary | undefined }>();
  return pods.flatMap((pod) => {
    const name: string | undefined = pod.spec.nodeName;
    const node = name && context.server.storage.get(nodesInfo, undefined, name);
    if (!name || !node || pod.status?.phase !== 'Running') return [];
    let here = nodes.get(name);
    if (!here) {
      const scrape = latestScrapeOf(context, name);
      here = { round: scrape, known: readNodeUsage(context, node, scrape.at, context.info.namespace) };
      nodes.set(name, here);
    }
    return here.known ? podMetrics(context, pod, here.round, here.known) : [];
  });
}

/**
 * An object that exists but has no metrics yet is reported as NotFound under a different resource name than a missing
 * object.
 */
function requireMetrics([metrics]: readonly KubeObject[], resource: string, name: string): KubeObject {
  if (!metrics) throw notFound({ group, resource }, name);
  return metrics;
}

export const nodeMetricsHooks: RegistryHooks = {
  find(context, name) {
    const node = context.server.storage.get(nodesInfo, undefined, name);
    if (!node) throw notFound({ group: '', resource: 'nodes' }, name);
    return requireMetrics(nodeMetrics(context, node), 'nodemetrics', name);
  },
  list: (context) => context.server.storage.list(nodesInfo, undefined).flatMap((node) => nodeMetrics(context, node)),
};

export const podMetricsHooks: RegistryHooks = {
  find(context, name) {
    const { namespace } = context.info;
    const pod = context.server.storage.get(podsInfo, namespace, name);
    if (!pod) throw notFound({ group: '', resource: 'pods' }, name);
    return requireMetrics(collectPodMetrics(context, [pod]), 'podmetrics', `${namespace}/${name}`);
  },
  list: (context) => collectPodMetrics(context, context.server.storage.list(podsInfo, context.info.namespace)),
};
