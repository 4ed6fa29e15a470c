// The context and helpers shared by the steps of one Pod sync.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Container, Pod, PodSpec } from '#kubernetes/apis/types.ts';
import { type Client, type ComponentContext, ConnectionRefusedError, recordEvent } from '#kubernetes/client/index.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import { type ContainerSlot, type HostPod, type HostState, nodeNameOf } from '#linux/host/index.ts';
import type { HostProgramRunner } from '../containers/index.ts';
import { createKubeletRuntimeService, type KubeletRuntimeService } from '../runtime/kubeletService.ts';
import { logFailedAttempt, logOngoingFault } from './journal.ts';
import { kubeletVerbosityOf } from './settings.ts';

/** Returns the network client for a Pod on a node. */
export type PodNetworkFactory = (pod: Pod | undefined, ip: string, node: string) => NetworkClient;

export interface KubeletContext extends ComponentContext {
  /** Without it, containers have no network access. */
  network?: PodNetworkFactory | undefined;
  /** Reads the objects that the kubelet has cached, which works while the API server is unreachable. */
  cache?: Client | undefined;
  /** Set if programs are caught up only because an input is about to change, so that nothing reads their logs now. */
  isUnobserved?: boolean | undefined;
  /** Lets commands in a container run the node's programs after chroot. */
  runHostProgram?: HostProgramRunner | undefined;
}

export interface PodSyncContext {
  host: HostState;
  context: KubeletContext;
  /** The only way to create, start, stop or remove the Pod's sandbox and containers. */
  runtime: KubeletRuntimeService;
  now: Instant;
  /** The Pod from the API or, for a static Pod, from its manifest. */
  pod: Pod;
  spec: PodSpec;
  record: HostPod;
  /** The times at which the Pod must be synced again, even without a watch event. */
  requeueTimes: Instant[];
}

export const createPodSyncContext = (
  host: HostState,
  pod: Pod,
  record: HostPod,
  context: KubeletContext,
): PodSyncContext => ({
  host,
  context,
  runtime: createKubeletRuntimeService(host, context.now),
  now: context.now,
  pod,
  spec: pod.spec,
  record,
  requeueTimes: [],
});

/** A container configuration error, reported as CreateContainerConfigError. */
export class ContainerConfigError extends Error {
  readonly reason: string = 'CreateContainerConfigError';
}

/** The runtime failed to create the container. */
export class ContainerCreateError extends ContainerConfigError {
  override readonly reason = 'CreateContainerError';
}

export type ContainerKind = 'init' | 'sidecar' | 'main' | 'ephemeral';

export const containerKindOf = (spec: PodSpec, container: Container): ContainerKind => {
  if ((spec.ephemeralContainers ?? []).some((c) => c.name === container.name)) return 'ephemeral';
  if ((spec.initContainers ?? []).some((c) => c.name === container.name))
    return container.restartPolicy === 'Always' ? 'sidecar' : 'init';
  return 'main';
};

export const allContainers = (spec: PodSpec): Container[] => [
  ...(spec.initContainers ?? []),
  ...(spec.containers ?? []),
  ...(spec.ephemeralContainers ?? []),
];

export function slotOf({ record }: PodSyncContext, container: Container): ContainerSlot {
  const known = getOwn(record.containers, container.name);
  if (known) return known;
  const fresh: ContainerSlot = { restarts: 0, waiting: { reason: 'ContainerCreating' }, probes: {} };
  record.containers[container.name] = fresh;
  return fresh;
}

/** Whether the Pod's priority is system-cluster-critical or higher. */
export const isSystemCritical = (spec: PodSpec): boolean => (spec.priority ?? 0) >= 2_000_000_000;

export const isRunning = (slot: ContainerSlot | undefined, now: Instant): boolean =>
  Boolean(slot?.run && !(slot.run.exit && slot.run.exit.at <= now));
export const hasExited = (slot: ContainerSlot | undefined, now: Instant): boolean =>
  Boolean(slot?.run?.exit && slot.run.exit.at <= now);

export const isMemoryIntensive = (record: HostPod | undefined): boolean =>
  record !== undefined && Object.values(record.containers).some(({ run }) => run?.isMemoryIntensive);

export interface PodEvent {
  type?: 'Normal' | 'Warning';
  reason: string;
  message: string;
  container?: Container;
}

const lists = ['containers', 'initContainers', 'ephemeralContainers'] as const;

/**
 * Records a Pod Event; warnings also go to the journal. Skipped on hollow nodes, dropped while the API server is
 * unreachable.
 */
export function recordPodEvent(sync: PodSyncContext, { type = 'Normal', reason, message, container }: PodEvent): void {
  if (sync.host.runtime === 'hollow') return;
  if (type === 'Warning') logPodWarning(sync, reason, message, container);
  const list = container && lists.find((each) => (sync.spec[each] ?? []).includes(container));
  const fieldPath = container && list ? { fieldPath: `spec.${list}{${container.name}}` } : {};
  ifReachable(() =>
    recordEvent(sync.context, 'kubelet', {
      involvedObject: sync.pod,
      type,
      reason,
      message,
      host: nodeNameOf(sync.host),
      ...fieldPath,
    }),
  );
}

/** Writes a Pod warning to the host's journal. */
function logPodWarning(
  { host, now, pod: { metadata }, record }: PodSyncContext,
  reason: string,
  message: string,
  container: Container | undefined,
): void {
  const about = { pod: `${metadata.namespace}/${metadata.name}`, podUID: record.uid };
  const [, probeType, output] = /^(\w+) probe failed: (.*)$/s.exec(message) ?? [];
  if (reason === 'Unhealthy' && probeType !== undefined) {
    if (kubeletVerbosityOf(host) < 1) return;
    logFailedAttempt(host, now, 'I', 'prober.go:120', 'Probe failed', {
      probeType,
      ...about,
      containerName: container?.name ?? '',
      probeResult: 'failure',
      output: output ?? '',
    });
  } else if (!container || !logWaitingContainer(host, now, record, container.name))
    logFailedAttempt(host, now, 'E', ...syncErrorMessage, { err: message, ...about });
}

const syncErrorMessage = ['pod_workers.go:1324', 'Error syncing pod, skipping'] as const;
/** How often a real kubelet syncs a Pod whose last sync failed, in milliseconds. */
const failedSyncIntervalMs = 12_000;

/** Logs why a container cannot start. Returns false if it is not waiting because of an error. */
export function logWaitingContainer(host: HostState, now: Instant, record: HostPod, name: string): boolean {
  const { reason, message } = getOwn(record.containers, name)?.waiting ?? {};
  if (message === undefined) return false;
  logOngoingFault(host, now, failedSyncIntervalMs, 'E', ...syncErrorMessage, {
    err: `failed to "StartContainer" for ${JSON.stringify(name)} with ${reason}: ${JSON.stringify(message)}`,
    pod: `${record.namespace}/${record.name}`,
    podUID: record.uid,
  });
  return true;
}

/**
 * Calls the API and returns undefined if the server is unreachable or returns an error status, so that the kubelet
 * can continue without it. Any other error is a bug and is rethrown.
 */
export function ifReachable<T>(request: () => T): T | undefined {
  try {
    return request();
  } catch (error) {
    if (error instanceof ConnectionRefusedError || error instanceof ApiError) return undefined;
    throw error;
  }
}

/**
 * Calls the API and returns `away` if the server is unreachable, as opposed to undefined for a missing object. All
 * other errors are rethrown.
 */
export function tryApiRequest<T>(request: () => T): T | 'away' {
  try {
    return request();
  } catch (error) {
    if (error instanceof ConnectionRefusedError) return 'away';
    throw error;
  }
}
