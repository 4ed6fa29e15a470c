// Computes the replica count that each HPA metric proposes. Mirrors pkg/controller/podautoscaler/replica_calculator.go.
import { errorMessage } from '#lib/errors.ts';
import type { Instant } from '#lib/sim/index.ts';
import { parseQuantity, Quantity } from '../../apimachinery/quantity.ts';
import type { MetricSpec, MetricStatus, MetricValueStatus, Pod } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';
import { formatGoLabelSelector } from '../shared/goLabelSelector.ts';
import { groupPodsByMetrics, type PodMetricGroups, type ResourceMetricQuery } from './pods.ts';

export interface ReplicaProposal {
  replicas: number;
  /** The metric's description in Event and condition messages. */
  name: string;
  /** The entry for `status.currentMetrics`. */
  current: MetricStatus;
}

/**
 * A failure to read a metric. Carries the Event reason, and the message and metric name used in Events and conditions.
 */
export class MetricError extends Error {
  constructor(
    readonly reason: string,
    message: string,
    readonly metric: string,
  ) {
    super(message);
  }
}

export interface HpaScaleTarget {
  pods: readonly Pod[];
  labelSelector: string;
  /** `spec.replicas` of the scale target. */
  replicas: number;
  namespace: string;
  /** How far the usage ratio may be below or above 1 without causing scaling. */
  tolerance: { down: number; up: number };
  now: Instant;
}

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

export function proposeReplicas(metric: MetricSpec, target: HpaScaleTarget, client: Client): ReplicaProposal {
  const { type } = metric;

  if (type !== 'Resource' && type !== 'ContainerResource') {
    const { message, metric: name } = describeUnservedMetric(metric, target.namespace);
    throw new MetricError(`FailedGet${type}Metric`, message, name);
  }
  const { name: resource, target: requested } = type === 'Resource' ? metric.resource! : metric.containerResource!;
  const container = type === 'Resource' ? undefined : metric.containerResource!.container;
  const word = type === 'Resource' ? 'resource' : 'container resource';
  const isUtilization = requested.averageValue === undefined;
  try {
    const counted = groupPodsByMetrics(
      target.pods,
      { resource, container },
      target.namespace,
      target.labelSelector,
      client,
      target.now,
    );
    const { replicas, current } = isUtilization
      ? calculateByUtilization({ resource, container }, requested.averageUtilization!, counted, target)
      : calculateByAverageValue(resource, requested.averageValue!, counted, target);
    const identity = { name: resource, ...(container === undefined ? {} : { container }) };
    return {
      replicas,
      name: isUtilization ? `${resource} ${word} utilization (percentage of request)` : `${resource} ${word}`,
      current: { type, [lowerFirst(type)]: { ...identity, current } },
    };
  } catch (error) {
    const subject = isUtilization ? 'utilization' : 'usage';
    throw new MetricError(
      `FailedGet${type}Metric`,
      `failed to get ${resource} ${subject}: ${errorMessage(error)}`,
      type === 'Resource' ? `${resource} resource` : `${resource} container`,
    );
  }
}

interface UnservedMetric {
  message: string;
  metric: string;
}

/** Builds the error for a custom or external metric. The simulator does not serve those APIs. */
function describeUnservedMetric({ type, pods, object, external }: MetricSpec, namespace: string): UnservedMetric {
  const { metric } = (type === 'Pods' ? pods : type === 'Object' ? object : external)!;
  const none =
    'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';
  if (type === 'Pods') return { message: `unable to get metric ${metric.name}: ${none}`, metric: 'pods' };
  if (type === 'Object')
    return {
      message: `unable to get metric ${metric.name}: ${object!.describedObject.kind} on ${namespace} ${object!.describedObject.name}/${none}`,
      metric: 'object',
    };
  const selector = metric.selector ? formatGoLabelSelector(metric.selector) : 'nil';
  const missing = `unable to fetch metrics from external metrics API: the server could not find the requested resource (get ${metric.name}.external.metrics.k8s.io)`;
  return {
    message: `unable to get external metric ${namespace}/${metric.name}/${selector}: ${missing}`,
    metric: `${metric.name} external`,
  };
}

const sumOf = (amounts: Iterable<number>): number => [...amounts].reduce((sum, amount) => sum + amount, 0);
const formatAverage = (used: ReadonlyMap<Pod, number>, resource: string): string =>
  Quantity.ofMillis(
    Math.trunc(sumOf(used.values()) / used.size),
    resource === 'memory' ? 'BinarySI' : 'DecimalSI',
  ).toString();

/**
 * Returns the replica count for the usage ratio. Pods that are unready or lack metrics are assumed to have the usage
 * that minimizes the change.
 */
function calculateReplicas(
  { used, unready, missing }: PodMetricGroups,
  ratioOf: (used: ReadonlyMap<Pod, number>) => number,
  full: (pod: Pod) => number,
  { replicas, tolerance }: HpaScaleTarget,
): number {
  const isNear = (ratio: number): boolean => ratio >= 1 - tolerance.down && ratio <= 1 + tolerance.up;
  const ratio = ratioOf(used);
  const countsUnready = unready.length > 0 && ratio > 1;
  if (!countsUnready && missing.length === 0) return isNear(ratio) ? replicas : Math.ceil(ratio * used.size - 1e-9);

  const all = new Map(used);
  if (ratio !== 1) for (const pod of missing) all.set(pod, ratio < 1 ? full(pod) : 0);
  if (countsUnready) for (const pod of unready) all.set(pod, 0);

  const adjustedRatio = ratioOf(all);
  if (isNear(adjustedRatio) || (ratio < 1 && adjustedRatio > 1) || (ratio > 1 && adjustedRatio < 1)) return replicas;

  const size = Math.ceil(adjustedRatio * all.size - 1e-9);
  return (adjustedRatio < 1 && size > replicas) || (adjustedRatio > 1 && size < replicas) ? replicas : size;
}

/** Returns a Pod's request for the measured resource, in milli-units. */
function requestOf(pod: Pod, { resource, container }: ResourceMetricQuery): number {
  const sidecars = (pod.spec.initContainers ?? []).filter((each) => each.restartPolicy === 'Always');
  const counted = [...pod.spec.containers, ...sidecars].filter(
    (each) => container === undefined || each.name === container,
  );
  return counted.reduce((sum, each) => {
    const request = each.resources?.requests?.[resource];
    if (request === undefined)
      throw new Error(`missing request for ${resource} in container ${each.name} of Pod ${pod.metadata.name}`);
    return sum + parseQuantity(request).milliValue();
  }, 0);
}

interface ReplicaCalculation {
  replicas: number;
  current: MetricValueStatus;
}

function calculateByUtilization(
  measure: ResourceMetricQuery,
  requested: number,
  counted: PodMetricGroups,
  target: HpaScaleTarget,
): ReplicaCalculation {
  const requests = new Map(target.pods.map((pod) => [pod, requestOf(pod, measure)]));
  const request = (pod: Pod): number => requests.get(pod) ?? 0;
  const utilization = (used: ReadonlyMap<Pod, number>): number =>
    Math.trunc((sumOf(used.values()) * 100) / sumOf([...used.keys()].map(request)));
  const full = (pod: Pod): number => (Math.max(100, requested) * request(pod)) / 100;
  const replicas = calculateReplicas(counted, (used) => utilization(used) / requested, full, target);
  return {
    replicas,
    current: {
      averageUtilization: utilization(counted.used),
      averageValue: formatAverage(counted.used, measure.resource),
    },
  };
}

function calculateByAverageValue(
  resource: string,
  requested: string,
  counted: PodMetricGroups,
  target: HpaScaleTarget,
): ReplicaCalculation {
  const value = parseQuantity(requested).milliValue();
  const replicas = calculateReplicas(
    counted,
    (used) => Math.trunc(sumOf(used.values()) / used.size) / value,
    () => value,
    target,
  );
  return { replicas, current: { averageValue: formatAverage(counted.used, resource) } };
}
