// Waits for objects to become ready or to be deleted.

import { formatSelector, selectorFromSet } from '#kubernetes/apimachinery/index.ts';
import type { Json } from '#lib/json.ts';
import type { Program } from '../call.ts';
import type { HelmKubeClient, ResourceInfo } from './client.ts';
import { computeHookStatus, computeJobCompletionStatus, computeResourceStatus, type KstatusResult } from './status.ts';

/**
 * The --wait strategy: wait for all applied objects using kstatus (`watcher`) or Helm 3's logic (`legacy`), or wait
 * only for hooks.
 */
export type HelmWaitStrategy = 'watcher' | 'legacy' | 'hookOnly';

type StatusRule = (object: Json, now: number) => KstatusResult;

const defaultTimeoutMs = 30_000;

const missing: KstatusResult = { status: 'NotFound', message: 'Resource not found' };

/**
 * Marks an in-progress ReplicaSet or StatefulSet as failed if any of its Pods have failed, because it would never
 * become ready.
 */
function applyPodFailures(cluster: HelmKubeClient, object: Json, condition: KstatusResult): KstatusResult {
  if (condition.status !== 'InProgress' || !['ReplicaSet', 'StatefulSet'].includes(object.kind)) return condition;
  const pods: Json[] = cluster.pods(
    object.metadata.namespace,
    formatSelector(selectorFromSet(object.spec.selector.matchLabels ?? {})),
  ).items;
  const now = cluster.environment.now();
  const failedPods = pods.filter(
    (pod) =>
      computeResourceStatus({ apiVersion: 'v1', kind: 'Pod', ...pod }, now).status === 'Failed' &&
      pod.status?.phase !== 'Pending',
  );
  return failedPods.length > 0 ? { status: 'Failed', message: `${failedPods.length} pods have failed` } : condition;
}

function readStatus(cluster: HelmKubeClient, info: ResourceInfo, rule: StatusRule): KstatusResult {
  const object = cluster.find(info);
  return object ? applyPodFailures(cluster, object, rule(object, cluster.environment.now())) : missing;
}

const nameOf = ({ mapping, namespace, name }: ResourceInfo): string => `${mapping.kind}/${namespace}/${name}`;

/**
 * Rechecks the objects after each cluster change until none is pending. Returns the last statuses and whether the
 * timeout expired.
 */
function* watch(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  rule: StatusRule,
  isPending: (condition: KstatusResult) => boolean,
  timeout: number,
): Program<{ seen: KstatusResult[]; timedOut: boolean }> {
  const end = cluster.environment.now() + (timeout || defaultTimeoutMs);
  for (;;) {
    const seen = infos.map((info) => readStatus(cluster, info, rule));
    const timedOut = cluster.environment.now() >= end;
    if (timedOut || !seen.some(isPending)) return { seen, timedOut };
    yield { for: 'change', until: end };
  }
}

const deadlineExceededMessage = 'context deadline exceeded';

/** Throws an error with one line for each object that is not in the expected state, and one for an expired timeout. */
function throwIfIncomplete(
  infos: readonly ResourceInfo[],
  seen: readonly KstatusResult[],
  timedOut: boolean,
  problem: string,
  isExpected: (condition: KstatusResult) => boolean,
): void {
  const wrong = infos.flatMap((info, i) => {
    const { status, message } = seen[i] as KstatusResult;
    return isExpected({ status, message })
      ? []
      : [`resource ${nameOf(info)} ${problem}. status: ${status}, message: ${message}`];
  });
  const lines = [...wrong, ...(timedOut ? [deadlineExceededMessage] : [])];
  if (lines.length > 0) throw new Error(lines.join('\n'));
}

/**
 * Waits until each object is ready or has failed, since a failed object will not become ready. Throws unless all are
 * ready.
 */
function* waitForStatus(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  rule: StatusRule,
  timeout: number,
): Program<void> {
  const { seen, timedOut } = yield* watch(
    cluster,
    infos,
    rule,
    ({ status }) => status !== 'Current' && status !== 'Failed',
    timeout,
  );
  throwIfIncomplete(infos, seen, timedOut, 'not ready', ({ status }) => status === 'Current');
}

/** Waits like Helm 3, which polls every two seconds and reports only that the timeout expired. */
function* waitLegacy(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  rule: StatusRule,
  timeout: number,
): Program<void> {
  const { timedOut } = yield* watch(cluster, infos, rule, ({ status }) => status !== 'Current', timeout);
  if (timedOut) throw new Error(deadlineExceededMessage);
}

/** Waits for applied objects to become ready. Paused Deployments are skipped. */
export function* waitUntilReady(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  { strategy, jobs, timeout }: { strategy: HelmWaitStrategy; jobs: boolean; timeout: number },
): Program<void> {
  if (strategy === 'hookOnly') return;
  const waited = infos.filter(({ object }) => !(object.kind === 'Deployment' && object.spec?.paused));
  const rule: StatusRule = (object, now) =>
    jobs && object.kind === 'Job' ? computeJobCompletionStatus(object) : computeResourceStatus(object, now);
  yield* strategy === 'legacy'
    ? waitLegacy(cluster, waited, rule, timeout)
    : waitForStatus(cluster, waited, rule, timeout);
}

/** Waits for the resources of a hook. Jobs and Pods must succeed. */
export const waitForHook = (cluster: HelmKubeClient, infos: readonly ResourceInfo[], timeout: number): Program<void> =>
  waitForStatus(cluster, infos, computeHookStatus, timeout);

export function* waitUntilDeleted(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  { strategy, timeout }: { strategy: HelmWaitStrategy; timeout: number },
): Program<void> {
  if (strategy === 'hookOnly') return;
  const { seen, timedOut } = yield* watch(
    cluster,
    infos,
    computeResourceStatus,
    ({ status }) => status !== 'NotFound',
    timeout,
  );
  if (strategy === 'legacy' && timedOut) throw new Error(deadlineExceededMessage);
  throwIfIncomplete(infos, seen, timedOut, 'still exists', ({ status }) => status === 'NotFound');
}
