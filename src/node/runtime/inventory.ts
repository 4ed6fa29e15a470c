// Lists the sandboxes and the running or exited containers that the runtime still has on a host.
import { sortKeys } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  type ContainerRun,
  type ContainerSlot,
  type HostPod,
  type HostState,
  processesOf,
  type Sandbox,
} from '#linux/host/index.ts';
import { type CriContainerState, CriError, type CriLabels, type Nanoseconds } from './cri.ts';

/** The label keys with which the kubelet identifies the owner of a sandbox or container. */
export const criLabelKeys = {
  container: 'io.kubernetes.container.name',
  namespace: 'io.kubernetes.pod.namespace',
  pod: 'io.kubernetes.pod.name',
  uid: 'io.kubernetes.pod.uid',
} as const;

export interface RuntimeSandbox {
  pod: HostPod;
  sandbox: Sandbox;
  isReady: boolean;
}

export interface RuntimeContainer {
  pod: HostPod;
  name: string;
  slot: ContainerSlot;
  run: ContainerRun;
  sandbox: Sandbox;
  state: CriContainerState;
}

/** Returns the PID of a container's main process, or 0 if it is not running. */
export const containerPidOf = (host: HostState, now: Instant, { run }: Pick<RuntimeContainer, 'run'>): number =>
  processesOf(host, now).find((process) => process.run === run)?.pid ?? 0;

/** Returns the PID of the pause process that holds a sandbox's namespaces, or 0 if it is not running. */
export const pausePidOf = (host: HostState, now: Instant, { pod, isReady }: RuntimeSandbox): number =>
  isReady ? (processesOf(host, now).find(({ pod: uid, comm }) => uid === pod.uid && comm === 'pause')?.pid ?? 0) : 0;

export const toNanoseconds = (at: Instant): Nanoseconds => (at === 0 ? '0' : `${at}000000`);
export const nanosecondsToInstant = (nanoseconds: Nanoseconds): Instant => Number(nanoseconds.slice(0, -6));

/** For a container that failed to start, only the time of the failure is known. */
export const createdAt = ({ startedAt, exit }: ContainerRun): Instant => startedAt || (exit?.at ?? 0);

export const attemptOf = ({ slot, run }: RuntimeContainer): number =>
  run.config?.attempt ?? Math.max(0, slot.restarts - (run === slot.last ? 1 : 0));

const labelsOf = ({ name, namespace, uid }: HostPod): CriLabels => ({
  [criLabelKeys.pod]: name,
  [criLabelKeys.namespace]: namespace,
  [criLabelKeys.uid]: uid,
});

export const sandboxLabels = ({ pod, sandbox }: RuntimeSandbox): CriLabels =>
  sortKeys({ ...sandbox.config?.labels, ...labelsOf(pod) });
export const containerLabels = ({ pod, name }: RuntimeContainer): CriLabels =>
  sortKeys({ ...labelsOf(pod), [criLabelKeys.container]: name });

const hasExited = ({ exit }: ContainerRun, now: Instant): boolean => exit !== undefined && exit.at <= now;

/** A container that has neither started nor exited is in the created state. */
const stateOf = (run: ContainerRun, now: Instant): CriContainerState =>
  hasExited(run, now) ? 'CONTAINER_EXITED' : run.startedAt === 0 ? 'CONTAINER_CREATED' : 'CONTAINER_RUNNING';

/**
 * For each container name, keeps the running instance and at most one exited instance, like the kubelet's garbage
 * collection.
 */
function runsOf({ run, last }: ContainerSlot, now: Instant): ContainerRun[] {
  const newest = run && !run.removed ? [run] : [];
  const isAlone = newest.some((each) => hasExited(each, now));
  return [...newest, ...(last && !last.removed && !isAlone ? [last] : [])];
}

export function listRuntimeContainers(host: HostState, now: Instant): RuntimeContainer[] {
  return Object.values(host.pods).flatMap((pod) =>
    Object.entries(pod.containers).flatMap(([name, slot]) =>
      runsOf(slot, now).flatMap((run): RuntimeContainer[] => {
        const isOfNewest = pod.sandbox && (!pod.stopped || createdAt(run) >= pod.sandbox.readyAt);
        const sandbox = isOfNewest ? pod.sandbox : pod.stopped;
        return sandbox ? [{ pod, name, slot, run, sandbox, state: stateOf(run, now) }] : [];
      }),
    ),
  );
}

/** A stopped sandbox disappears once it has no containers and a newer one exists. */
export function listRuntimeSandboxes(host: HostState, now: Instant): RuntimeSandbox[] {
  const used = new Set(listRuntimeContainers(host, now).map(({ sandbox }) => sandbox));
  return Object.values(host.pods).flatMap((pod): RuntimeSandbox[] => {
    const { sandbox, stopped } = pod;
    return [
      ...(sandbox && sandbox.readyAt <= now ? [{ pod, sandbox, isReady: true }] : []),
      ...(stopped && (!sandbox || used.has(stopped)) ? [{ pod, sandbox: stopped, isReady: false }] : []),
    ];
  });
}

/** Finds an item by ID or unique ID prefix. */
function byId<T>(all: readonly T[], idOf: (one: T) => string, id: string): T | undefined {
  const exact = all.find((one) => idOf(one) === id);
  if (exact || id === '') return exact;
  const found = all.filter((one) => idOf(one).startsWith(id));
  return found.length === 1 ? found[0] : undefined;
}

export const findContainer = (host: HostState, now: Instant, id: string): RuntimeContainer | undefined =>
  byId(listRuntimeContainers(host, now), ({ run }) => run.id, id);
export const findSandbox = (host: HostState, now: Instant, id: string): RuntimeSandbox | undefined =>
  byId(listRuntimeSandboxes(host, now), ({ sandbox }) => sandbox.id, id);

export const rpcNotFoundError = (message: string): CriError => new CriError('NotFound', `${message}: not found`);
