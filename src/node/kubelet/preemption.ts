// Kubelet preemption: evicts as few Pods as possible to free the resources that a critical Pod needs, BestEffort Pods
// first. Mirrors pkg/kubelet/preemption.

import { buildDisruptionCondition } from '#kubernetes/apimachinery/conditions.ts';
import { qosClass } from '#kubernetes/apis/core/pod/index.ts';
import type { Pod, PodSpec } from '#kubernetes/apis/types.ts';
import { type InsufficientResource, requestsOf } from '#kubernetes/scheduler/index.ts';
import type { PodAdmitAttributes, PodRejection } from './admissionTypes.ts';
import {
  createPodSyncContext,
  ifReachable,
  isSystemCritical,
  type PodSyncContext,
  recordPodEvent,
} from './podSyncContext.ts';
import { startPodTermination } from './termination.ts';

interface AdmissionRequirement {
  resource: string;
  amount: number;
}

const requestedAmount = (pod: Pod, resource: string): number =>
  resource === 'pods' ? 1 : (requestsOf(pod.spec)[resource] ?? 0);

/** The requirements that remain after these Pods are evicted. */
const subtractPods = (needs: readonly AdmissionRequirement[], pods: readonly Pod[]): AdmissionRequirement[] =>
  needs
    .map(({ resource, amount }) => ({
      resource,
      amount: pods.reduce((left, pod) => left - requestedAmount(pod, resource), amount),
    }))
    .filter(({ amount }) => amount > 0);

/** How much of the requirements remains after evicting a Pod, with each requirement weighted equally. */
const distance = (needs: readonly AdmissionRequirement[], pod: Pod): number =>
  needs.reduce(
    (sum, { resource, amount }) => sum + (Math.max(amount - requestedAmount(pod, resource), 0) / amount) ** 2,
    0,
  );

const isSmaller = (a: Pod, b: Pod): boolean =>
  requestedAmount(a, 'memory') - requestedAmount(b, 'memory') < 0 ||
  (requestedAmount(a, 'memory') === requestedAmount(b, 'memory') &&
    requestedAmount(a, 'cpu') <= requestedAmount(b, 'cpu'));

/**
 * Picks victims one at a time, each time the Pod with the smallest distance. Together, `pods` must satisfy the
 * requirements.
 */
function pickVictimsByDistance(pods: readonly Pod[], needs: readonly AdmissionRequirement[]): Pod[] {
  if (needs.length === 0) return [];
  const best = pods.reduce((a, b) => {
    const first = distance(needs, a);
    const second = distance(needs, b);
    return second < first || (second === first && isSmaller(b, a)) ? b : a;
  });
  return [
    best,
    ...pickVictimsByDistance(
      pods.filter((pod) => pod !== best),
      subtractPods(needs, [best]),
    ),
  ];
}

const preemptionMessage = 'Preempted in order to admit critical pod';

function preemptPod({ host, context }: PodAdmitAttributes, victim: Pod): void {
  const record = host.pods[victim.metadata.uid];
  if (!record) return;
  const sync = createPodSyncContext(host, victim, record, context);
  recordPodEvent(sync, { type: 'Warning', reason: 'Preempting', message: preemptionMessage });
  record.failed = { reason: 'Preempting', message: preemptionMessage };
  startPodTermination(sync, victim.spec.terminationGracePeriodSeconds ?? 30);
  markDisrupted(sync, 'Pod was preempted by Kubelet to accommodate a critical pod.');
}

/**
 * Adds the DisruptionTarget condition, so that controllers that count Pod failures can see that the Pod was not at
 * fault.
 */
export function markDisrupted({ pod, context }: PodSyncContext, message: string): void {
  const condition = buildDisruptionCondition('TerminationByKubelet', message, context.now);
  ifReachable(() =>
    context.client.updateStatus('pods', pod, (draft) => {
      draft.status!.conditions = [...(draft.status!.conditions ?? []), condition];
    }),
  );
}

/** Preempts other Pods to make room for this one. Returns a rejection if that would not free enough resources. */
export function preemptForCriticalPod(
  candidate: PodAdmitAttributes,
  others: readonly Pod[],
  shortages: readonly InsufficientResource[],
): PodRejection | undefined {
  const { pod, host } = candidate;
  const isLess = (spec: PodSpec): boolean =>
    !isSystemCritical(spec) && (spec.priority ?? 0) < (pod.spec.priority ?? Number.POSITIVE_INFINITY);
  const preemptable = others.filter((other) => !host.pods[other.metadata.uid]?.manifest && isLess(other.spec));
  const needs = shortages.map(({ resource, requested, used, capacity }) => ({
    resource,
    amount: requested - (capacity - used),
  }));
  const open = subtractPods(needs, preemptable);
  if (open.length > 0) {
    const list = open.map(({ resource, amount }) => `(res: ${resource}, q: ${amount}), `).join('');
    const problem = `preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${list}]`;
    return {
      reason: 'UnexpectedAdmissionError',
      message: `Unexpected error while attempting to recover from admission failure: ${problem}`,
    };
  }

  const of = (quality: string): Pod[] => preemptable.filter(({ spec }) => qosClass(spec) === quality);
  const bestEffort = of('BestEffort');
  const burstable = of('Burstable');
  const guaranteed = of('Guaranteed');
  const last = pickVictimsByDistance(guaranteed, subtractPods(needs, [...bestEffort, ...burstable]));
  const middle = pickVictimsByDistance(burstable, subtractPods(needs, [...bestEffort, ...last]));
  const first = pickVictimsByDistance(bestEffort, subtractPods(needs, [...middle, ...last]));
  for (const victim of [...first, ...middle, ...last]) preemptPod(candidate, victim);
  return undefined;
}
