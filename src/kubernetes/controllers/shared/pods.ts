// Pod helpers for controllers: whether a Pod is active, ready or available, and building a Pod from a template.

import { deepCopy, parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant, type SleepHistory } from '#lib/sim/index.ts';
import { conditionOf } from '../../apimachinery/conditions.ts';
import type { KubeObject, OwnerReference } from '../../apimachinery/object.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { Pod, PodTemplateSpec } from '../../apis/types.ts';

export const isActive = (pod: Pod): boolean => !isPodTerminal(pod) && !pod.metadata.deletionTimestamp;

/** Whether a Pod is being deleted and has not reached a terminal phase. */
export const isPodTerminating = (pod: Pod): boolean => Boolean(pod.metadata.deletionTimestamp) && !isPodTerminal(pod);

/** The current time and the calling controller's suspended periods. */
type ClockContext = SleepHistory & { now: Instant };

/** Returns when a ready Pod satisfies minReadySeconds, or undefined if it is not ready. */
function availableAt(pod: Pod, minReadySeconds: number, clock: ClockContext): Instant | undefined {
  const ready = conditionOf(pod, 'Ready');
  if (ready?.status !== 'True') return undefined;
  if (!minReadySeconds) return 0;
  const since = parseTime(ready.lastTransitionTime);
  return Number.isNaN(since) ? undefined : afterAwakeTime(clock, since, minReadySeconds * 1000);
}

export function isAvailable(pod: Pod, minReadySeconds: number, clock: ClockContext): boolean {
  const at = availableAt(pod, minReadySeconds, clock);
  return at !== undefined && at <= clock.now;
}

/** Returns the next instant at which one of the Pods satisfies minReadySeconds. */
export function nextAvailability(
  pods: readonly Pod[],
  minReadySeconds: number,
  clock: ClockContext,
): Instant | undefined {
  if (!minReadySeconds) return undefined;
  const later = pods
    .map((pod) => availableAt(pod, minReadySeconds, clock))
    .filter((at): at is Instant => at !== undefined && at > clock.now);
  return later.length > 0 ? Math.min(...later) : undefined;
}

/** Builds a Pod from its owner's template. Uses generateName if `name` is omitted. */
export function podFromTemplate(
  template: PodTemplateSpec,
  owner: KubeObject,
  reference: OwnerReference,
  name?: string,
): NewPod {
  const { labels, annotations, finalizers } = template.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(name ? { name } : { generateName: `${owner.metadata.name}-` }),
      namespace: owner.metadata.namespace,
      ...(labels ? { labels: { ...labels } } : {}),
      ...(annotations ? { annotations: { ...annotations } } : {}),
      ...(finalizers ? { finalizers: [...finalizers] } : {}),
      ownerReferences: [reference],
    },
    spec: deepCopy(template.spec),
  };
}

/** A Pod that has not been created yet. It has no name if it uses `generateName`. */
export type NewPod = Omit<Pod, 'metadata'> & Required<Pick<PodTemplateSpec, 'metadata'>>;
