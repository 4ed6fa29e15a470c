// In-place Pod resize: applies a container's new resources if the node has room, and otherwise reports why not.

import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { Container, PodSpec, ResourceRequirements } from '#kubernetes/apis/types.ts';
import { deepEqual, getOwn } from '#lib/json.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { allContainers, ifReachable, isRunning, type PodSyncContext, recordPodEvent } from './podSyncContext.ts';
import { resourcesOf } from './runtimeConfig.ts';
import { stopContainerRun } from './termination.ts';

const resizableResources = ['cpu', 'memory'] as const;
type ResizableResource = (typeof resizableResources)[number];

/** Converts a quantity to millicores or bytes, the units of the kubelet's messages. */
function amount(quantity: string | number | undefined, measure: ResizableResource): number {
  if (quantity === undefined) return 0;
  const nanos = parseQuantity(quantity).nanos;
  return Number(measure === 'cpu' ? nanos / 1_000_000n : nanos / 1_000_000_000n);
}

const requested = (spec: PodSpec, measure: ResizableResource): number =>
  allContainers(spec).reduce((sum, { resources }) => sum + amount(resources?.requests?.[measure], measure), 0);

/** Why the node cannot grant the resize, either for now (Deferred) or ever (Infeasible). */
function findResizeBlocker({
  spec,
  pod,
  host,
  context,
}: PodSyncContext): { reason: 'Infeasible' | 'Deferred'; message: string } | undefined {
  const node = ifReachable(() => context.client.find('nodes', nodeNameOf(host)));
  const others = (
    ifReachable(() => context.client.list('pods', { fieldSelector: `spec.nodeName=${nodeNameOf(host)}` })) ?? []
  ).filter((other) => other.metadata.uid !== pod.metadata.uid && !isPodTerminal(other));
  for (const measure of resizableResources) {
    const capacity = amount(node?.status?.allocatable?.[measure] ?? host.facts[measure], measure);
    const wanted = requested(spec, measure);
    if (wanted > capacity)
      return {
        reason: 'Infeasible',
        message: `Node didn't have enough capacity: ${measure}, requested: ${wanted}, capacity: ${capacity}`,
      };
    const used = others.reduce((sum, other) => sum + requested(other.spec, measure), 0);
    if (wanted + used > capacity)
      return {
        reason: 'Deferred',
        message: `Node didn't have enough resource: ${measure}, requested: ${wanted}, used: ${used}, capacity: ${capacity}`,
      };
  }
  return undefined;
}

const amountOf = (resources: ResourceRequirements | undefined, measure: string): (string | null)[] => [
  resources?.requests?.[measure] ?? null,
  resources?.limits?.[measure] ?? null,
];

/** Whether the container's resizePolicy requires a restart for this change. */
const requiresRestart = (container: Container, before: ResourceRequirements | undefined): boolean =>
  (container.resizePolicy ?? []).some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      !deepEqual(amountOf(container.resources, resourceName), amountOf(before, resourceName)),
  );

function recordResizeEvent(
  sync: PodSyncContext,
  event: { type?: 'Warning'; reason: string },
  what: string,
  error?: string,
): void {
  const containers = allContainers(sync.spec).map(({ name, resources = {} }) => ({ name, resources }));
  recordPodEvent(sync, {
    ...event,
    message: `Pod resize ${what}: ${JSON.stringify({ containers, generation: sync.pod.metadata.generation ?? 0, ...(error ? { error } : {}) })}`,
  });
}

/** Applies the resources in the Pod spec to the running containers. */
export function resizePod(sync: PodSyncContext): void {
  const { record, spec, now, host } = sync;
  if (host.runtime === 'hollow' || record.manifest) return;

  const changed = allContainers(spec).filter(
    (c) =>
      getOwn(record.sizes, c.name) !== undefined &&
      isRunning(getOwn(record.containers, c.name), now) &&
      !deepEqual(getOwn(record.sizes, c.name), c.resources ?? {}),
  );
  const problem = changed.length ? findResizeBlocker(sync) : undefined;
  if (problem && !deepEqual(record.resize, problem))
    recordResizeEvent(
      sync,
      { type: 'Warning', reason: `Resize${problem.reason}` },
      `${problem.reason}`,
      problem.message,
    );

  if (problem) record.resize = problem;
  else delete record.resize;
  if (changed.length > 0 && !problem) {
    recordResizeEvent(sync, { reason: 'ResizeStarted' }, 'started');
    recordResizeEvent(sync, { reason: 'ResizeCompleted' }, 'completed');
  }

  for (const container of problem ? [] : changed) {
    const slot = getOwn(record.containers, container.name);
    const before = getOwn(record.sizes, container.name);
    record.sizes = { ...record.sizes, [container.name]: container.resources ?? {} };
    if (slot && requiresRestart(container, before))
      stopContainerRun(sync, container, slot, spec.terminationGracePeriodSeconds ?? 30);
    else if (slot?.run) sync.runtime.updateContainerResources(slot.run, resourcesOf(sync, container));
  }
}

/** The resources currently allocated to a container. */
export const allocatedResourcesOf = (
  { record }: PodSyncContext,
  container: Container,
): ResourceRequirements | undefined => getOwn(record.sizes, container.name) ?? container.resources;
