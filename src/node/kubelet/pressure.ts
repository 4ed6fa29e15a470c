// Memory and disk pressure: the kubelet reports the condition, removes unused images, and evicts Pods one at a time
// until enough is free. Mirrors eviction/eviction_manager.go.

import { parseQuantity, Quantity } from '#kubernetes/apimachinery/quantity.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { afterAwakeTime, earliest, type RequeueAt } from '#lib/sim/index.ts';
import { type HostState, parseKibibytes, rootDiskOf } from '#linux/host/index.ts';
import { findImage, isPinned } from '../runtime/index.ts';
import { evictionThresholdsOf, resolveThreshold } from './allocatable.ts';
import { podForRecord } from './catchUp.ts';
import { diskUsageByContainer, evictPod } from './eviction.ts';
import { logFailedAttempt } from './journal.ts';
import { recordNodeEvent } from './nodeEvents.ts';
import {
  createPodSyncContext,
  isMemoryIntensive,
  isSystemCritical,
  type KubeletContext,
  type PodSyncContext,
} from './podSyncContext.ts';
import { markDisrupted } from './preemption.ts';
import { getKubeletSetting } from './settings.ts';
import { measureNodeUsage } from './usage.ts';

/** How long to wait for an evicted Pod before evicting the next one, in milliseconds. */
const podCleanupMs = 3_000;
/**
 * The default time, in milliseconds, that a condition is still reported after the shortage ends. A configured value
 * of 0s also means this default.
 */
const defaultTransitionMs = 300_000;

const inKibibytes = (count: number): Quantity => Quantity.of(BigInt(count) * 1024n, 'BinarySI');

interface Shortage {
  wanted: Quantity;
  available: Quantity;
}

/** The threshold and the available space, if the available space is below it. Images are stored on the same disk. */
function findDiskShortage(host: HostState): Shortage | undefined {
  const { size, available } = rootDiskOf(host);
  for (const signal of ['nodefs.available', 'imagefs.available']) {
    const text = evictionThresholdsOf(host)[signal];
    const wanted = text === undefined ? undefined : resolveThreshold(text, inKibibytes(size));
    if (wanted && wanted.asNumber() > available * 1024) return { wanted, available: inKibibytes(available) };
  }
  return undefined;
}

/** Removes the images that no container uses. */
function removeUnusedImages(host: HostState): void {
  const runs = Object.values(host.pods).flatMap(({ containers }) =>
    Object.values(containers).flatMap(({ run }) => (run ? [run.image] : [])),
  );
  const used = new Set(runs.map((name) => findImage(host.images, name)));
  host.images = host.images.filter((image) => used.has(image) || isPinned(image));
}

const defaultMemoryThreshold = 100 * 1024 ** 2;

function findMemoryShortage(host: HostState, context: KubeletContext): Shortage | undefined {
  const text = evictionThresholdsOf(host)['memory.available'];
  if (text === undefined) return undefined;

  const capacity = parseKibibytes(host.facts.memory);
  const wanted = resolveThreshold(text, inKibibytes(capacity));

  // Measuring every container is slow, so it is skipped on a node with ordinary Pods and the default threshold.
  if (wanted.asNumber() <= defaultMemoryThreshold && !Object.values(host.pods).some(isMemoryIntensive))
    return undefined;
  const used = measureNodeUsage({ host, context, now: context.now }).node.memory;
  const available = Math.max(0, capacity - Math.ceil(used / 1024));
  return wanted.asNumber() > available * 1024 ? { wanted, available: inKibibytes(available) } : undefined;
}

function measureMemoryByContainer(host: HostState, context: KubeletContext): UsageByContainer {
  const { pods } = measureNodeUsage({ host, context, now: context.now });
  return ({ record }) =>
    new Map(
      pods
        .find(({ uid }) => uid === record.uid)
        ?.containers.map(({ name, memory }) => [name, Math.ceil(memory / 1024) * 1024]),
    );
}

/** Returns the usage of each of a Pod's containers, in bytes. */
type UsageByContainer = (sync: PodSyncContext) => Map<string, number>;

interface EvictionResource {
  name: 'memory' | 'ephemeral-storage';
  /** The field of the host that is set during a shortage. */
  state: 'memoryPressure' | 'diskPressure';
  findShortage(host: HostState, context: KubeletContext): Shortage | undefined;
  measure(host: HostState, context: KubeletContext): UsageByContainer;
  /** Frees what it can without evicting a Pod. */
  reclaim?(host: HostState): void;
  /** How often a shortage is checked again while no Pod can be evicted, in milliseconds. */
  recheckMs?: number;
}

const evictionResources: readonly EvictionResource[] = [
  {
    name: 'memory',
    state: 'memoryPressure',
    findShortage: findMemoryShortage,
    measure: measureMemoryByContainer,
    recheckMs: 10_000,
  },
  {
    name: 'ephemeral-storage',
    state: 'diskPressure',
    findShortage: findDiskShortage,
    measure: () => diskUsageByContainer,
    reclaim: removeUnusedImages,
  },
];

interface Candidate {
  sync: PodSyncContext;
  use: Map<string, number>;
  /** Whether the Pod's usage exceeds its requests. */
  exceeds: boolean;
  total: number;
}

const requestOf = ({ resources }: Container, resource: string): string => resources?.requests?.[resource] ?? '0';

function candidates(host: HostState, context: KubeletContext, resource: EvictionResource): Candidate[] {
  const usageOf = resource.measure(host, context);
  return Object.values(host.pods).flatMap((record) => {
    const pod = record.manifest || record.stopping || record.failed ? undefined : podForRecord(host, record, context);
    if (!pod || isSystemCritical(pod.spec)) return [];
    const sync = createPodSyncContext(host, pod, record, context);
    const use = usageOf(sync);
    const total = [...use.values()].reduce((sum, bytes) => sum + bytes, 0);
    const requested = pod.spec.containers.reduce(
      (sum: number, container: Container) => sum + parseQuantity(requestOf(container, resource.name)).asNumber(),
      0,
    );
    return [{ sync, use, total, exceeds: total > requested }];
  });
}

/** Eviction order: Pods that exceed their requests first, then lowest priority, then highest usage. */
const compareForEviction = (a: Candidate, b: Candidate): number =>
  Number(b.exceeds) - Number(a.exceeds) ||
  (a.sync.spec.priority ?? 0) - (b.sync.spec.priority ?? 0) ||
  b.total - a.total;

function reasonFor({ sync, use }: Candidate, { wanted, available }: Shortage, resource: string): string {
  const containers = sync.spec.containers.flatMap((container) => {
    const used = Quantity.of(use.get(container.name) ?? 0, 'BinarySI');
    const request = parseQuantity(requestOf(container, resource));
    return used.asNumber() > request.asNumber()
      ? [
          `Container ${container.name} was using ${used}, request is ${request}, has larger consumption of ${resource}. `,
        ]
      : [];
  });
  return `The node was low on resource: ${resource}. Threshold quantity: ${wanted}, available: ${available}. ${containers.join('')}`;
}

function clearPressureAfterTransition(
  host: HostState,
  context: KubeletContext,
  { state }: EvictionResource,
): RequeueAt {
  const pressure = host[state];
  if (!pressure) return undefined;

  pressure.relieved ??= context.now;
  const transition =
    parseGoDuration(
      String(
        getKubeletSetting(host, 'eviction-pressure-transition-period', 'evictionPressureTransitionPeriod') ?? '0s',
      ),
    ) || defaultTransitionMs;
  const over = afterAwakeTime(context, pressure.relieved, transition);

  // A restarted kubelet does not remember the earlier pressure.
  if (over > context.now && (host.units.kubelet?.since ?? 0) < pressure.relieved) return over;
  delete host[state];
  return undefined;
}

function syncPressure(host: HostState, context: KubeletContext, resource: EvictionResource): RequeueAt {
  const { name, state, findShortage, reclaim, recheckMs } = resource;
  const found = findShortage(host, context);
  if (!found) return clearPressureAfterTransition(host, context, resource);

  const { now } = context;
  const pressure = { next: host[state]?.next ?? now };
  host[state] = pressure;
  if (pressure.next > now) return pressure.next;

  recordNodeEvent(host, context, 'EvictionThresholdMet', `Attempting to reclaim ${name}`, 'Warning');
  logFailedAttempt(host, now, 'I', 'eviction_manager.go:376', 'Eviction manager: attempting to reclaim', {
    resourceName: name,
  });

  reclaim?.(host);
  const shortage = reclaim ? findShortage(host, context) : found;
  if (!shortage) return clearPressureAfterTransition(host, context, resource);

  const [first] = candidates(host, context, resource).sort(compareForEviction);
  if (!first) {
    logFailedAttempt(
      host,
      now,
      'I',
      'eviction_manager.go:449',
      'Eviction manager: unable to evict any pods from the node',
      {},
    );
    return recheckMs === undefined ? undefined : now + recheckMs;
  }

  const reason = reasonFor(first, shortage, name);
  evictPod(first.sync, reason);
  markDisrupted(first.sync, reason);
  pressure.next = now + podCleanupMs;
  return pressure.next;
}

/** Checks the hard eviction thresholds, and reclaims each resource whose threshold is crossed. */
export function syncNodePressure(host: HostState, context: KubeletContext): RequeueAt {
  if (host.runtime === 'hollow') return undefined;
  return earliest(evictionResources.map((resource) => syncPressure(host, context, resource)));
}
