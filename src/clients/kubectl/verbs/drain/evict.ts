// Evicts Pods concurrently. Each eviction is retried until the PodDisruptionBudget allows it, and the Pod is then
// polled until it is gone.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError, isNotFound, isReason } from '#kubernetes/apimachinery/status.ts';
import { errorMessage } from '#lib/errors.ts';
import { formatGoDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, Program } from '../../call.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import { exceedsSkipWaitTimeout } from './filters.ts';
import { printOperationResult } from './nodes.ts';

const retryDelay = 5000;
const pollIntervalMs = 1000;

/** The progress of one Pod's eviction. */
interface PodEviction {
  pod: KubeObject;
  step: 'evict' | 'wait' | 'done';
  /** The time of the next attempt or poll. */
  at: number;
  error?: Error;
}

interface DrainContext {
  call: KubectlCall;
  /** --timeout in milliseconds; infinite when it was 0. */
  timeout: number;
  end: number;
}

const isNamespaceTerminating = (error: unknown): boolean =>
  isReason(error, 'Forbidden') &&
  ((error as ApiError).status.details?.causes ?? []).some(({ reason }) => reason === 'NamespaceTerminating');

export const podPath = ({ metadata }: KubeObject, subresource = ''): string =>
  `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}${subresource}`;

/** Builds DeleteOptions from --grace-period and --dry-run. */
export function deleteOptions({ flags }: KubectlCall): Json {
  const grace = flags.int('grace-period');
  return {
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    ...(getDryRunStrategy({ flags }) === 'server' ? { dryRun: ['All'] } : {}),
  };
}

function fail(eviction: PodEviction, error: Error): void {
  eviction.step = 'done';
  eviction.error = error;
}

function sendEviction({ call }: DrainContext, pod: KubeObject): void {
  const { name, namespace } = pod.metadata;
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace },
    deleteOptions: deleteOptions(call),
  };
  call.factory.request('POST', podPath(pod, '/eviction'), {
    body,
    query: getDryRunStrategy(call) === 'server' ? { dryRun: 'All' } : {},
  });
}

/** Refetches the Pod, falling back to the known version on failure. */
function refreshPod({ call }: DrainContext, pod: KubeObject): KubeObject {
  const { code, body } = call.factory.response('GET', podPath(pod));
  return code < 400 ? body : pod;
}

/** Handles a rejected eviction, which is either retried or final. */
function handleEvictionError(drain: DrainContext, eviction: PodEviction, error: unknown): void {
  const { call } = drain;
  const { name, namespace, deletionTimestamp } = eviction.pod.metadata;
  const message = errorMessage(error);
  const again = `(will retry after ${formatGoDuration(retryDelay)}): ${message}`;
  if (isNotFound(error)) eviction.step = 'done';
  else if (isReason(error, 'TooManyRequests'))
    call.printError(`error when evicting pods/${goQuote(name)} -n ${goQuote(namespace ?? '')} ${again}`);
  else if (isNamespaceTerminating(error) && deletionTimestamp) eviction.step = 'wait';
  else if (isNamespaceTerminating(error))
    call.printError(
      `error when evicting pod ${goQuote(name)} from terminating namespace ${goQuote(namespace ?? '')} ${again}`,
    );
  else if (error instanceof ApiError)
    fail(eviction, new Error(`error when evicting pods/${goQuote(name)} -n ${goQuote(namespace ?? '')}: ${message}`));
  else throw error;
  if (eviction.step === 'evict') eviction.at = call.environment.now() + retryDelay;
}

function evict(drain: DrainContext, eviction: PodEviction): void {
  const { call, end, timeout } = drain;
  if (eviction.at > 0) eviction.pod = refreshPod(drain, eviction.pod);
  const { name, namespace } = eviction.pod.metadata;
  const isDryRun = getDryRunStrategy(call) === 'server';
  call.print(`evicting pod ${namespace}/${name}${isDryRun ? ' (server dry run)' : ''}`);
  if (call.environment.now() >= end) {
    fail(
      eviction,
      new Error(
        `error when evicting pods/${goQuote(name)} -n ${goQuote(namespace ?? '')}: global timeout reached: ${formatGoDuration(timeout)}`,
      ),
    );
    return;
  }
  try {
    sendEviction(drain, eviction.pod);
    eviction.step = isDryRun ? 'done' : 'wait';
  } catch (error) {
    handleEvictionError(drain, eviction, error);
  }
}

/** Whether the Pod is gone, or has been terminating for too long to wait for. */
export function checkPodDeleted(call: KubectlCall, pod: KubeObject, done: string, failed: string): boolean {
  const { code, body } = call.factory.response('GET', podPath(pod));
  if (code === 404 || (code < 400 && body.metadata.uid !== pod.metadata.uid)) {
    printOperationResult(call, pod, done);
    return true;
  }
  if (code >= 400) {
    printOperationResult(call, pod, failed);
    throw new ApiError(body);
  }
  if (!exceedsSkipWaitTimeout(body, call)) return false;
  call.environment.stdout(
    `pod ${goQuote(pod.metadata.name)} has DeletionTimestamp older than ${call.flags.int('skip-wait-for-delete-timeout')} seconds, skipping\n`,
  );
  return true;
}

function waitFor({ call, end }: DrainContext, eviction: PodEviction): void {
  const { name, namespace } = eviction.pod.metadata;
  const explain = (reason: string): Error =>
    new Error(
      `error when waiting for pod ${goQuote(name)} in namespace ${goQuote(namespace ?? '')} to terminate: ${reason}`,
    );
  try {
    if (checkPodDeleted(call, eviction.pod, 'evicted', 'eviction failed')) eviction.step = 'done';
    else if (call.environment.now() >= end) fail(eviction, explain('context deadline exceeded'));
    else eviction.at = Math.min(call.environment.now() + pollIntervalMs, end);
  } catch (error) {
    fail(eviction, explain(errorMessage(error)));
  }
}

/** Evicts the Pods and returns the errors. */
export function* evictAll(call: KubectlCall, pods: readonly KubeObject[], timeout: number): Program<Error[]> {
  const drain: DrainContext = { call, timeout, end: call.environment.now() + timeout };
  const all: PodEviction[] = pods.map((pod) => ({ pod, step: 'evict', at: 0 }));
  for (;;) {
    for (const eviction of all) {
      if (eviction.step === 'evict' && eviction.at <= call.environment.now()) evict(drain, eviction);
      if (eviction.step === 'wait' && eviction.at <= call.environment.now()) waitFor(drain, eviction);
    }
    const pending = all.filter(({ step }) => step !== 'done');
    if (pending.length === 0) return all.flatMap(({ error }) => (error ? [error] : []));
    yield { for: 'instant', at: Math.min(...pending.map(({ at }) => at)) };
  }
}
