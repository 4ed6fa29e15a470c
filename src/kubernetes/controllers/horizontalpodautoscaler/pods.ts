// Fetches Pod metrics for an HPA and groups the Pods into measured, unready and missing metrics.
import { withErrorPrefix } from '#lib/errors.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { type Json, parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import { ApiError } from '../../apimachinery/status.ts';
import type { Pod } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';

/**
 * Defaults of --horizontal-pod-autoscaler-cpu-initialization-period and
 * --horizontal-pod-autoscaler-initial-readiness-delay, in milliseconds.
 */
const cpuInitializationPeriodMs = 300_000;
const readinessDelay = 30_000;

/** The resource to measure, for whole Pods or for one container. */
export interface ResourceMetricQuery {
  resource: string;
  container?: string | undefined;
}

interface PodMetricSample {
  /** Usage in milli-units. */
  amount: number;
  at: Instant;
  window: number;
}

/** Returns metric samples by Pod name. */
function fetchMetrics(
  { resource, container }: ResourceMetricQuery,
  namespace: string,
  labelSelector: string,
  client: Client,
): Map<string, PodMetricSample> {
  const found = new Map<string, PodMetricSample>();
  let items: readonly KubeObject[];
  try {
    items = client.list('pods.metrics.k8s.io', { namespace, labelSelector });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const requestSuffix = ' (get pods.metrics.k8s.io)';
    throw new Error(
      `unable to fetch metrics from resource metrics API: ${error.message}${error.message.endsWith(requestSuffix) ? '' : requestSuffix}`,
    );
  }
  if (items.length === 0) throw new Error('no metrics returned from resource metrics API');
  for (const { metadata, containers, timestamp, window } of items) {
    const counted: Json[] =
      container === undefined ? containers : containers.filter(({ name }: Json) => name === container);
    if (counted.length === 0)
      throw new Error(`container ${container} not present in metrics for pod ${namespace}/${metadata.name}`);
    if (counted.some(({ usage }) => usage?.[resource] === undefined)) continue;
    const amount = counted.reduce((sum, { usage }) => sum + parseQuantity(usage[resource]).milliValue(), 0);
    found.set(metadata.name, { amount, at: parseTime(timestamp), window: parseGoDuration(window) });
  }
  return found;
}

/** Whether a Pod is still starting, in which case its CPU usage is not representative. */
function isStarting({ status }: Pod, { at, window }: PodMetricSample, now: Instant): boolean {
  const condition = status?.conditions?.find((c) => c.type === 'Ready');
  const started = parseTime(status?.startTime);
  if (!condition || Number.isNaN(started)) return true;
  const since = parseTime(condition.lastTransitionTime);
  if (started + cpuInitializationPeriodMs > now) return condition.status === 'False' || at < since + window;
  return condition.status === 'False' && started + readinessDelay > since;
}

export interface PodMetricGroups {
  /** Usage of each measured Pod, in milli-units. */
  used: Map<Pod, number>;
  unready: Pod[];
  missing: Pod[];
}

export function groupPodsByMetrics(
  pods: readonly Pod[],
  measure: ResourceMetricQuery,
  namespace: string,
  labelSelector: string,
  client: Client,
  now: Instant,
): PodMetricGroups {
  const metrics = withErrorPrefix(`unable to get metrics for resource ${measure.resource}: `, () =>
    fetchMetrics(measure, namespace, labelSelector, client),
  );
  if (pods.length === 0) throw new Error('no pods returned by selector while calculating replica count');
  const counted: PodMetricGroups = { used: new Map(), unready: [], missing: [] };
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp !== undefined || pod.status?.phase === 'Failed') continue;
    const metric = metrics.get(pod.metadata.name);
    if (pod.status?.phase === 'Pending') counted.unready.push(pod);
    else if (!metric) counted.missing.push(pod);
    else if (measure.resource === 'cpu' && isStarting(pod, metric, now)) counted.unready.push(pod);
    else counted.used.set(pod, metric.amount);
  }
  if (counted.used.size === 0) throw new Error('did not receive metrics for targeted pods (pods might be unready)');
  return counted;
}
