// Decides when the Pods of a setup have reached their starting state, in which some are meant to be broken.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { listInOwnNamespaces } from '../../labs/checks/scope.ts';
import type { LabCluster } from '../../labs/index.ts';

/** A Pod that is not ready, and whose status has been the same for this long, stays as it is. */
const stuckPeriod = 10_000;
/** How long controllers may take to create the next Pod. */
const quietPeriod = 2_000;
const pollInterval = 1_000;

const listContainerStatuses = ({ status = {} }: KubeObject): Json[] => [
  ...(status.initContainerStatuses ?? []),
  ...(status.containerStatuses ?? []),
];

/** Whether a Pod's state may still change. An unscheduled Pod or a Pod in back-off counts as stable. */
export function isPodInTransition({ metadata, spec, status = {} }: KubeObject): boolean {
  if (metadata.deletionTimestamp) return true;
  const hasCondition = (type: string): boolean =>
    (status.conditions ?? []).some((condition: Json) => condition.type === type && condition.status === 'True');
  const isBackingOff = (status.containerStatuses ?? []).some(({ state }: Json) =>
    /BackOff$/.test(state?.waiting?.reason ?? ''),
  );
  const isOver = status.phase === 'Succeeded' || status.phase === 'Failed';
  return (
    hasCondition('PodScheduled') &&
    !isOver &&
    !isBackingOff &&
    !(hasCondition('Ready') && spec.restartPolicy === 'Always')
  );
}

/** The status does not show a pull, so this reads the Pod's Events. */
function listPullingImages({ spec }: KubeObject, events: readonly KubeObject[]): string[] {
  return [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ name, image }: Json) => {
    const reasons = events.flatMap(({ involvedObject, reason }) =>
      involvedObject.fieldPath?.endsWith(`{${name}}`) ? [reason] : [],
    );
    return reasons.includes('Pulling') && !reasons.includes('Pulled') && !reasons.includes('Failed') ? [image] : [];
  });
}

/** A slow node can take long to create a Pod. One that cannot, such as for a missing volume, reports a warning. */
const isBeingCreated = (pod: KubeObject, events: readonly KubeObject[]): boolean =>
  pod.spec.nodeName !== undefined &&
  listContainerStatuses(pod).every(({ state }) =>
    ['ContainerCreating', 'PodInitializing'].includes(state?.waiting?.reason),
  ) &&
  !events.some(({ type, reason }) => type === 'Warning' && reason !== 'FailedScheduling');

export class PodWatcher {
  /** The last status of each Pod by UID, and when it was first seen. */
  private readonly statuses = new Map<string | undefined, { text: string; since: Instant }>();
  private readonly reported = new Set<string>();

  constructor(
    private readonly world: LabCluster,
    private readonly report: (text: string) => void,
  ) {}

  /** Waits until every Pod of the lab is ready, finished or stuck, or until `limit`. */
  settle(limit: Instant): void {
    const { world } = this;
    if (!world.ownObjects?.().length) return;
    for (let busyAt = world.now; world.now < Math.min(limit, busyAt + quietPeriod);) {
      world.advance(world.now + pollInterval);
      if (this.poll()) busyAt = world.now;
    }
  }

  /** Returns whether a Pod is still starting or stopping. */
  private poll(): boolean {
    const pods: KubeObject[] = listInOwnNamespaces(this.world, 'pods').filter(
      (pod) => isPodInTransition(pod) || !pod.spec.nodeName,
    );
    const allEvents: KubeObject[] = pods.length > 0 ? listInOwnNamespaces(this.world, 'events') : [];
    const awaited = pods.filter((pod) => {
      const events = allEvents.filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid);
      const images = listPullingImages(pod, events);
      for (const image of images) this.reportOnce(`Waiting for the image ${image} to be pulled...`);
      return this.hasChangedRecently(pod) || images.length > 0 || isBeingCreated(pod, events);
    });
    if (awaited.length === 0) awaited.push(...this.listUnobservedWorkloads());
    const namespaces = [...new Set(awaited.flatMap(({ metadata }) => metadata.namespace ?? []))];
    if (namespaces.length > 0) this.reportOnce(`Waiting for the Pods in ${joinWithAnd(namespaces)} to start...`);
    return awaited.length > 0;
  }

  /** A busy controller has not yet created the Pods of these. */
  private listUnobservedWorkloads(): KubeObject[] {
    return ['deployments.apps', 'replicasets.apps', 'statefulsets.apps']
      .flatMap((resource): KubeObject[] => listInOwnNamespaces(this.world, resource))
      .filter(({ metadata, status }) => status?.observedGeneration !== metadata.generation);
  }

  private hasChangedRecently(pod: KubeObject): boolean {
    // A container that has crashed goes through the same states again and again.
    const text = JSON.stringify([
      pod.metadata.deletionTimestamp,
      pod.spec.nodeName,
      listContainerStatuses(pod).map(({ state = {}, ready, restartCount }) =>
        restartCount > 0 ? 'restarted' : [Object.keys(state), ready],
      ),
    ]);
    const known = this.statuses.get(pod.metadata.uid);
    const since = known?.text === text ? known.since : this.world.now;
    this.statuses.set(pod.metadata.uid, { text, since });
    return this.world.now - since < stuckPeriod;
  }

  private reportOnce(text: string): void {
    if (!this.reported.has(text)) this.report(text);
    this.reported.add(text);
  }
}
