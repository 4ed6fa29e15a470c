// Kubelet admission: decides whether to accept a new Pod. A rejected Pod is marked Failed and none of its containers
// run.

import { formatTime } from '#kubernetes/apimachinery/object.ts';
import { qosClass } from '#kubernetes/apis/core/pod/index.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import type { Pod, PodStatus } from '#kubernetes/apis/types.ts';
import { recordEvent } from '#kubernetes/client/index.ts';
import { findAdmissionFailures } from '#kubernetes/scheduler/index.ts';
import { parseTime } from '#lib/json.ts';
import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import { type HostPod, type HostState, nodeNameOf } from '#linux/host/index.ts';
import type { PodAdmitAttributes, PodRejection } from './admissionTypes.ts';
import { podForRecord } from './catchUp.ts';
import { logFailedAttempt } from './journal.ts';
import { getNodeAnyWay } from './node.ts';
import { ifReachable, isSystemCritical } from './podSyncContext.ts';
import { preemptForCriticalPod } from './preemption.ts';
import { forbiddenSysctl } from './sysctls.ts';

type AdmitHandler = (attributes: PodAdmitAttributes) => PodRejection | undefined;

const sysctls: AdmitHandler = ({ host, pod }) => {
  const message = forbiddenSysctl(host, pod.spec);
  return message === undefined ? undefined : { reason: 'SysctlForbidden', message };
};

const operatingSystem: AdmitHandler = ({ pod: { metadata, spec } }) => {
  if ((metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux')
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    };
  return (spec.os?.name ?? 'linux') === 'linux'
    ? undefined
    : { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
};

/**
 * The start time of the current kubelet process. After a restart, the kubelet readmits all of its Pods, oldest first.
 */
const kubeletStartTime = ({ units }: HostState): Instant | undefined => units.kubelet?.since;

/**
 * Whether the current kubelet process has admitted the Pod. Records saved by older versions lack `taken` and count as
 * admitted.
 */
export const isAdmitted = (host: HostState, { kubeletStart }: HostPod): boolean =>
  kubeletStart === undefined || kubeletStart === kubeletStartTime(host);

/** Marks the Pod as admitted, so that it counts when later Pods are admitted. */
export function markAdmitted(host: HostState, record: HostPod): void {
  const handler = kubeletStartTime(host);
  if (handler !== undefined) record.kubeletStart = handler;
}

/**
 * The Pods that were admitted before the candidate and have not terminated. A new Pod also comes after those that a
 * restarted kubelet has yet to readmit.
 */
function listActivePods({ host, pod: candidate, context }: PodAdmitAttributes): Pod[] {
  const isNew = !host.pods[candidate.metadata.uid];
  return Object.values(host.pods).flatMap((record) => {
    const isCounted = !record.made && (isAdmitted(host, record) || (isNew && !record.stopping));
    const pod = isCounted ? podForRecord(host, record, context) : undefined;
    return pod && !isPodTerminal(pod) ? [pod] : [];
  });
}

/** Whether the Pod is static or system-critical. Other Pods are preempted to make room for such a Pod. */
const isCritical = ({ pod: { spec }, isStatic }: PodAdmitAttributes): boolean => isStatic || isSystemCritical(spec);

const predicates: AdmitHandler = (attributes) => {
  const { host, pod, isStatic, context } = attributes;
  const others = listActivePods(attributes);
  const failures = findAdmissionFailures(pod, getNodeAnyWay(host, context), others, isStatic);
  const refusal = failures
    .map((each) =>
      'plugin' in each
        ? { reason: each.plugin, message: `Predicate ${each.plugin} failed: ${each.reason}` }
        : undefined,
    )
    .find(Boolean);
  const shortages = failures.flatMap((each) => ('plugin' in each ? [] : [each]));
  const [short] = shortages;
  if (!short) return refusal;
  if (isCritical(attributes)) return refusal ?? preemptForCriticalPod(attributes, others, shortages);

  const { resource, requested, used, capacity } = short;
  return {
    reason: `OutOf${resource}`,
    message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
  };
};

const toleratesMemoryPressure = ({ tolerations = [] }: Pod['spec']): boolean =>
  tolerations.some(
    ({ key, effect, operator }) =>
      (key ? key === 'node.kubernetes.io/memory-pressure' : operator === 'Exists') &&
      (!effect || effect === 'NoSchedule'),
  );

/** A node under disk pressure admits only critical Pods. Under memory pressure alone, it rejects BestEffort Pods. */
const pressure: AdmitHandler = (attributes) => {
  const { host, pod } = attributes;
  const conditions = [
    ...(host.memoryPressure ? ['MemoryPressure'] : []),
    ...(host.diskPressure ? ['DiskPressure'] : []),
  ];
  if (conditions.length === 0 || isCritical(attributes)) return undefined;
  if (!host.diskPressure && (qosClass(pod.spec) !== 'BestEffort' || toleratesMemoryPressure(pod.spec)))
    return undefined;
  return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
};

/** In the order in which upstream calls its admit handlers. */
const admitHandlers: readonly AdmitHandler[] = [sysctls, operatingSystem, predicates];

function findRejection(attributes: PodAdmitAttributes): PodRejection | undefined {
  for (const handler of admitHandlers) {
    const refusal = handler(attributes);
    if (refusal) return refusal;
  }
  return undefined;
}

/** The status of a rejected Pod, which has no conditions and no container statuses. */
const rejectedStatus = (
  { metadata, spec, status }: Pod,
  { reason, message }: PodRejection,
  now: Instant,
): PodStatus => ({
  ...(metadata.generation ? { observedGeneration: metadata.generation } : {}),
  message: `Pod was rejected: ${message}`,
  phase: 'Failed',
  qosClass: qosClass(spec),
  reason,
  startTime: status?.startTime ?? formatTime(now),
});

/** A rejected static Pod stays rejected until the kubelet restarts or its manifest changes. */
const remainsRejected = ({ units }: HostState, { status }: Pod): boolean =>
  status?.phase === 'Failed' &&
  !status.containerStatuses &&
  parseTime(status.startTime) + 1_000 > (units.kubelet?.since ?? 0);

/**
 * Logs the rejection to the journal. The API server may be unavailable to show it, since its manifest may be the one
 * that requests too much.
 */
function logRejection(
  { host, pod: { metadata }, context }: PodAdmitAttributes,
  { reason, message }: PodRejection,
): void {
  if (reason !== 'UnexpectedAdmissionError') return;
  const what = 'unexpected error while attempting to recover from admission failure';
  logFailedAttempt(host, context.now, 'I', 'predicate.go:193', `Failed to admit pod, ${what}`, {
    pod: `${metadata.namespace}/${metadata.name}`,
    err: message.replace(/^[^:]*: /, ''),
  });
}

/**
 * Rejection takes this many milliseconds, so that a controller that keeps recreating rejected Pods cannot loop without
 * the clock advancing.
 */
const rejectionDelayMs = 1_000;

/**
 * Runs admission for a new Pod. Returns undefined if it is admitted; otherwise when to requeue it, because it is or is
 * about to be rejected. The reason is written to the status of the Pod in the API (`shown`).
 */
export function rejectIfInadmissible(
  attributes: PodAdmitAttributes,
  shown: Pod | undefined,
): { requeueAt: RequeueAt } | undefined {
  const { host, pod, isStatic, context } = attributes;
  if (isStatic && shown && remainsRejected(host, shown)) return { requeueAt: undefined };

  const refusal = pressure(attributes) ?? findRejection(attributes);
  if (!refusal) return undefined;

  const at = parseTime(shown?.metadata.creationTimestamp) + rejectionDelayMs;
  if (at > context.now) return { requeueAt: at };

  logRejection(attributes, refusal);
  if (host.runtime !== 'hollow')
    ifReachable(() =>
      recordEvent(context, 'kubelet', { involvedObject: pod, type: 'Warning', ...refusal, host: nodeNameOf(host) }),
    );

  if (shown)
    context.client.updateStatus('pods', shown, (draft) =>
      Object.assign(draft, { status: rejectedStatus(shown, refusal, context.now) }),
    );

  return { requeueAt: shown ? undefined : context.now + 10 * rejectionDelayMs };
}

/** Whether a running Pod may keep running. A restarted kubelet runs admission on it as if it were new. */
export function readmitPod(attributes: PodAdmitAttributes, record: HostPod): boolean {
  if (record.stopping || record.failed || isAdmitted(attributes.host, record)) return true;
  if (findRejection(attributes)) return false;
  markAdmitted(attributes.host, record);
  return true;
}
