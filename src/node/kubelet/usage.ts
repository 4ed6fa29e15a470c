// The resource usage of a node and its Pods, as reported by the kubelet's Summary API.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container, Pod, PodSpec } from '#kubernetes/apis/types.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { getOwn } from '#lib/json.ts';
import { type ContainerUsageLookup, type HostPod, nodeNameOf, systemMemoryBytes } from '#linux/host/index.ts';
import { computeProgramUsage, type ProgramUsage } from '../containers/index.ts';
import { allContainers, createPodSyncContext, ifReachable, isRunning, type PodSyncContext } from './podSyncContext.ts';
import { buildProgramStart, predictProgram } from './programs.ts';
import { effectiveLimits } from './runtimeConfig.ts';
import { staticPodsOf } from './staticPods.ts';

interface PodUsage {
  name: string;
  namespace: string;
  uid: string;
  startedAt: number;
  containers: (ProgramUsage & { name: string })[];
}

export interface NodeUsage {
  node: ProgramUsage;
  pods: PodUsage[];
}

/** The usage of the host itself: the system, the runtime and the kubelet. */
const system: ProgramUsage = { cpu: 38_000_000, memory: systemMemoryBytes };

type UsageDeps = Pick<PodSyncContext, 'host' | 'context' | 'now'>;
/** Returns the requests per second that reach each IP address. It predicts every client, so call it only once. */
export type LoadMeter = () => ReadonlyMap<string, number>;
type RequestRateLookup = (ip: string) => number;

const coresIn = (quantity: string | undefined): number | undefined =>
  quantity === undefined ? undefined : Number(parseQuantity(quantity).nanos) / 1e9;

function containerUsage(
  sync: PodSyncContext,
  container: Container,
  load: RequestRateLookup,
): (ProgramUsage & { name: string })[] {
  const slot = getOwn(sync.record.containers, container.name);
  if (!slot?.run || !isRunning(slot, sync.now)) return [];
  const { run } = slot;
  const cpuLimit = coresIn(effectiveLimits(sync, container).cpu);
  const ip = sync.spec.hostNetwork ? undefined : sync.record.sandbox?.ip;
  const usage = computeProgramUsage(
    buildProgramStart(sync, container, run),
    predictProgram(sync, container, run),
    sync.now,
    {
      requests: ip === undefined ? 0 : load(ip),
      ...(cpuLimit === undefined ? {} : { cpuLimit }),
    },
  );
  return [{ name: container.name, ...usage }];
}

function podUsage(deps: UsageDeps, record: HostPod, spec: PodSpec, load: RequestRateLookup): PodUsage[] {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: record.name, namespace: record.namespace, uid: record.uid },
    spec,
  };
  const containers = allContainers(spec).flatMap((container) =>
    containerUsage({ ...createPodSyncContext(deps.host, pod, record, deps.context), now: deps.now }, container, load),
  );
  if (containers.length === 0) return [];
  return [
    {
      name: record.name,
      namespace: record.namespace,
      uid: record.uid,
      startedAt: record.sandbox?.readyAt ?? record.seenAt,
      containers,
    },
  ];
}

/**
 * Wraps a client to cache `find` for one measurement, for objects such as a ConfigMap that every Pod in a namespace
 * mounts.
 */
function withFindCache(client: Client): Client {
  const found = new Map<string, unknown>();
  const find = ((resource, name, namespace) => {
    const key = `${resource}/${namespace}/${name}`;
    return found.getOrInsertComputed(key, () => client.find(resource, name, namespace));
  }) as Client['find'];
  return Object.assign(Object.create(client) as Client, { find });
}

/** The Pods of a host by UID, from its static manifests and from the API server. */
function podsOn({ host, context }: UsageDeps, namespace: string | undefined): Map<string | undefined, Pod> {
  const own = staticPodsOf(host).map(({ pod }) => pod);
  const known =
    ifReachable(() =>
      context.client.list('pods', {
        fieldSelector: `spec.nodeName=${nodeNameOf(host)}`,
        ...(namespace === undefined ? {} : { namespace }),
      }),
    ) ?? [];
  return new Map([...known, ...own].map((pod) => [pod.metadata.uid, pod]));
}

/**
 * Measures the node. With `namespace`, only the Pods in that namespace are measured and included in the node's total.
 */
export function measureNodeUsage(deps: UsageDeps, measureLoad?: LoadMeter, namespace?: string): NodeUsage {
  const records = Object.values(deps.host.pods).filter(
    (record) => namespace === undefined || record.namespace === namespace,
  );
  const known = records.length > 0 ? podsOn(deps, namespace) : undefined;
  const own = { ...deps, context: { ...deps.context, client: withFindCache(deps.context.client) } };
  let rates: ReadonlyMap<string, number> | undefined;
  const load: RequestRateLookup = (ip) => {
    rates ??= measureLoad?.();
    return rates?.get(ip) ?? 0;
  };
  const pods = records.flatMap((record) => {
    const pod = known?.get(record.uid);
    return pod ? podUsage(own, record, pod.spec, load) : [];
  });
  const all = pods.flatMap((pod) => pod.containers);
  const sum = (of: (usage: ProgramUsage) => number): number => all.reduce((total, each) => total + of(each), 0);
  return { node: { cpu: system.cpu + sum((u) => u.cpu), memory: system.memory + sum((u) => u.memory) }, pods };
}

/** Returns a lookup of each container's usage for the simulated kernel. Usage is computed lazily and only once. */
export function createUsageLookup(deps: UsageDeps): ContainerUsageLookup {
  let uses: Map<string, ProgramUsage> | undefined;
  return (id) => {
    uses ??= new Map(
      measureNodeUsage(deps).pods.flatMap(({ uid, containers }) =>
        containers.map(
          ({ name, ...usage }) => [getOwn(deps.host.pods, uid)?.containers[name]?.run?.id ?? '', usage] as const,
        ),
      ),
    );
    return uses.get(id);
  };
}
