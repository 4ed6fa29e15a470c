// The kubelet's informational endpoints: /healthz, /configz, /pods, /stats/summary and /metrics/resource.
import { formatTime } from '#kubernetes/apimachinery/object.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import { buildEffectiveConfig } from './configz.ts';
import { ifReachable, type KubeletContext } from './podSyncContext.ts';
import { type LoadMeter, measureNodeUsage, type NodeUsage } from './usage.ts';

type Endpoint = (host: HostState, context: KubeletContext, load: LoadMeter | undefined) => string;

const json = (value: object): string => JSON.stringify(value);

const configz: Endpoint = (host) => json({ kubeletconfig: buildEffectiveConfig(host) });

const pods: Endpoint = (host, { client }) =>
  json({
    kind: 'PodList',
    apiVersion: 'v1',
    metadata: {},
    items: ifReachable(() => client.list('pods', { fieldSelector: `spec.nodeName=${nodeNameOf(host)}` })) ?? [],
  });

const usageOf = (host: HostState, context: KubeletContext, load: LoadMeter | undefined): NodeUsage =>
  measureNodeUsage({ host, context, now: context.now }, load);

const summary: Endpoint = (host, context, load) => {
  const { node, pods: each } = usageOf(host, context, load);
  const time = formatTime(context.now);
  const formatStats = ({ cpu, memory }: { cpu: number; memory: number }): object => ({
    cpu: { time, usageNanoCores: cpu },
    memory: { time, workingSetBytes: memory, usageBytes: memory },
  });
  const ofPod = (pod: NodeUsage['pods'][0]): object => ({
    podRef: { name: pod.name, namespace: pod.namespace, uid: pod.uid },
    startTime: formatTime(pod.startedAt),
    containers: pod.containers.map((container) => ({
      name: container.name,
      startTime: formatTime(pod.startedAt),
      ...formatStats(container),
    })),
  });
  return JSON.stringify(
    {
      node: { nodeName: nodeNameOf(host), startTime: formatTime(host.bootedAt), ...formatStats(node) },
      pods: each.map(ofPod),
    },
    undefined,
    1,
  );
};

const resourceMetrics: Endpoint = (host, context, load) => {
  const { node, pods: each } = usageOf(host, context, load);
  const containers = each.flatMap((pod) =>
    pod.containers.map((c) => ({
      labels: `container="${c.name}",namespace="${pod.namespace}",pod="${pod.name}"`,
      ...c,
    })),
  );
  const gauge = (name: string, help: string, lines: string[]): string[] => [
    `# HELP ${name} [STABLE] ${help}`,
    `# TYPE ${name} gauge`,
    ...lines,
  ];
  return `${[
    ...gauge(
      'container_memory_working_set_bytes',
      'Current working set of the container in bytes',
      containers.map((c) => `container_memory_working_set_bytes{${c.labels}} ${c.memory} ${context.now}`),
    ),
    ...gauge('node_memory_working_set_bytes', 'Current working set of the node in bytes', [
      `node_memory_working_set_bytes ${node.memory} ${context.now}`,
    ]),
    ...gauge('resource_scrape_error', '1 if there was an error while getting container metrics, 0 otherwise', [
      'resource_scrape_error 0',
    ]),
  ].join('\n')}\n`;
};

const endpoints: Readonly<Record<string, Endpoint>> = {
  healthz: () => 'ok',
  configz,
  pods,
  'stats/summary': summary,
  'metrics/resource': resourceMetrics,
};

/** Returns the response body, or undefined for a path that the kubelet does not serve. */
export const serveKubeletEndpoint = (
  host: HostState,
  path: string,
  context: KubeletContext,
  load: LoadMeter | undefined,
): string | undefined => endpoints[path.replace(/\/$/, '')]?.(host, context, load);
