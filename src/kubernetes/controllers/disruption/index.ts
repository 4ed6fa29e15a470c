// Disruption controller: computes each PodDisruptionBudget's healthy Pods and allowed disruptions. Mirrors
// pkg/controller/disruption/disruption.go.

import { deepEqual, parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant, type RequeueAt } from '#lib/sim/index.ts';
import { conditionOf, isReady } from '../../apimachinery/conditions.ts';
import { scaledValue } from '../../apimachinery/intOrString.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf, formatTime, type KubeObject, keyOf, splitKey } from '../../apimachinery/object.ts';
import type {
  Condition,
  Deployment,
  Pod,
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../apis/types.ts';
import {
  type Client,
  type Component,
  type ComponentContext,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { formatGoLabelSelector } from '../shared/goLabelSelector.ts';
import { controllerCredential } from '../shared/identity.ts';
import { resourceOfKind } from '../shared/resources.ts';

const source = 'controllermanager';
const recordEvent = eventRecorderFor(source);
const resource = 'poddisruptionbudgets.policy';
/** How long a Pod counts as disrupted after its eviction was granted, even if it has not been deleted yet. */
const deletionTimeoutMs = 120_000;

export const disruption: Component = {
  name: 'disruption-controller',
  credential: controllerCredential('disruption-controller'),
  watches: [
    { resource },
    watchResource('pods', keysOfPod),
    // Percentages in a budget are relative to the replica counts of these workloads.
    ...(['deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'replicationcontrollers'] as const).map(
      (scaled) => watchResource(scaled, keysOfScaled),
    ),
  ],
  reconcile,
};

const selects = (budget: PodDisruptionBudget, labels: Record<string, string> | undefined): boolean =>
  Boolean(budget.spec.selector) && fromLabelSelector(budget.spec.selector).matches(labels);

function keysOfPod({ object, old }: ObjectChange<Pod>, { client }: ComponentContext): string[] {
  const budgets = client.list(resource, { namespace: object.metadata.namespace });
  return budgets
    .filter((budget) => selects(budget, object.metadata.labels) || (old && selects(budget, old.metadata.labels)))
    .map(keyOf);
}

function keysOfScaled(
  { object, old }: ObjectChange<Deployment | ReplicaSet | StatefulSet | ReplicationController>,
  { client }: ComponentContext,
): string[] {
  return object.spec?.replicas === old?.spec?.replicas
    ? []
    : client.list(resource, { namespace: object.metadata.namespace }).map(keyOf);
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const { client, now } = context;
  const budget = client.find(resource, name, namespace);
  if (!budget) return undefined;

  const pods = client.list('pods', { namespace }).filter((pod) => selects(budget, pod.metadata.labels));
  if (pods.length === 0) recordNoPodsEvent(budget, context);

  const { expected, desired } = getExpectedPodCount(budget, pods, client);
  const isScaled = typeof budget.spec.minAvailable !== 'number';
  const { disrupted, again } = pruneDisruptedPods(budget, pods, context);
  const healthy = pods.filter(
    (pod) => !pod.metadata.deletionTimestamp && !Object.hasOwn(disrupted, pod.metadata.name) && isReady(pod),
  ).length;
  const allowed = expected === 0 ? 0 : Math.max(0, healthy - desired);
  const status: PodDisruptionBudgetStatus = {
    conditions: conditions(budget, allowed, now),
    currentHealthy: healthy,
    desiredHealthy: desired,
    ...(Object.keys(disrupted).length > 0 ? { disruptedPods: disrupted } : {}),
    disruptionsAllowed: allowed,
    expectedPods: expected,
    observedGeneration: budget.metadata.generation,
  };
  if (!deepEqual(status, budget.status)) {
    if (isScaled && pods.some((pod) => !controllerOf(pod))) recordUnmanagedPodsEvent(budget, context);
    client.updateStatus(resource, budget, (draft) => {
      draft.status = status;
    });
  }

  return again;
}

/** Records the NoPods Event, unless the status already shows no Pods. */
function recordNoPodsEvent(budget: PodDisruptionBudget, context: ComponentContext): void {
  if (budget.status?.observedGeneration === budget.metadata.generation && budget.status?.expectedPods === 0) return;
  recordEvent(budget, 'Normal', 'NoPods', 'No matching pods found', context);
}

/** Warns about Pods without a controller, which have no replica count to base the budget on. */
function recordUnmanagedPodsEvent(budget: PodDisruptionBudget, context: ComponentContext): void {
  const hint = 'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.';
  const message = `Pods selected by this PodDisruptionBudget (selector: ${formatGoLabelSelector(budget.spec.selector!)}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. ${hint}`;
  recordEvent(budget, 'Warning', 'UnmanagedPods', message, context);
}

/** Returns the expected number of Pods and the number that must be healthy. */
function getExpectedPodCount(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  client: Client,
): { expected: number; desired: number } {
  const { maxUnavailable, minAvailable } = budget.spec;
  if (maxUnavailable !== undefined && maxUnavailable !== null) {
    const expected = expectedScale(pods, client);
    return { expected, desired: Math.max(0, expected - scaledValue(maxUnavailable, expected, true)) };
  }
  if (typeof minAvailable === 'number') return { expected: pods.length, desired: minAvailable };
  const expected = expectedScale(pods, client);
  return { expected, desired: scaledValue(minAvailable ?? 0, expected, true) };
}

/** Sums the replicas of the Pods' controllers, using the Deployment in place of its ReplicaSets. */
function expectedScale(pods: readonly Pod[], client: Client): number {
  const scales = new Map<string, number>();
  for (const pod of pods) {
    const owner = scaledOwner(pod, client);
    if (owner) scales.set(owner.metadata.uid ?? '', owner.spec.replicas ?? 0);
  }
  return [...scales.values()].reduce((sum, n) => sum + n, 0);
}

function scaledOwner(object: KubeObject, client: Client): KubeObject | undefined {
  const ref = controllerOf(object);
  const at = ref && resourceOfKind(client, ref);
  const owner = at && client.find(at.resource, ref.name, object.metadata.namespace);
  if (!owner || owner.metadata.uid !== ref?.uid) return undefined;
  return scaledOwner(owner, client) ?? (owner.spec?.replicas === undefined ? undefined : owner);
}

function pruneDisruptedPods(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  context: ComponentContext,
): { disrupted: Record<string, string>; again: RequeueAt } {
  const disrupted: Record<string, string> = {};
  let again: RequeueAt;
  for (const [name, since] of Object.entries(budget.status?.disruptedPods ?? {})) {
    const until = afterAwakeTime(context, parseTime(since), deletionTimeoutMs);
    if (until <= context.now || !pods.some((pod) => pod.metadata.name === name && !pod.metadata.deletionTimestamp))
      continue;
    disrupted[name] = since;
    again = Math.min(again ?? until, until);
  }
  return { disrupted, again };
}

function conditions(budget: PodDisruptionBudget, allowed: number, now: Instant): Condition[] {
  const known = conditionOf(budget, 'DisruptionAllowed');
  const status = allowed > 0 ? 'True' : 'False';
  const next = {
    type: 'DisruptionAllowed',
    status,
    reason: allowed > 0 ? 'SufficientPods' : 'InsufficientPods',
    message: '',
    observedGeneration: budget.metadata.generation,
    lastTransitionTime: known?.status === status ? known.lastTransitionTime : formatTime(now),
  };
  return [...(budget.status?.conditions ?? []).filter((c) => c.type !== next.type), next];
}
