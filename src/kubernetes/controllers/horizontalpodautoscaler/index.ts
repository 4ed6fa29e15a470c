// HorizontalPodAutoscaler controller: scales each target according to its metrics. Mirrors
// pkg/controller/podautoscaler/horizontal.go.
import { errorMessage } from '#lib/errors.ts';
import { deepCopy, deepEqual, parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatSelector, fromLabelSelector } from '../../apimachinery/labels.ts';
import { formatTime, type KubeObject, keyOf, splitKey } from '../../apimachinery/object.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import { ApiError } from '../../apimachinery/status.ts';
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerStatus, HPAScalingRules } from '../../apis/types.ts';
import { type Component, type ComponentContext, featuresOf, watchResource } from '../../client/index.ts';
import { tryRecordEvent } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';
import { resourceOfKind } from '../shared/resources.ts';
import { getOrCreateHistory, type HpaHistory, type HpaHistoryByKey, recordScaleEvent } from './history.ts';
import { normalizeDesiredReplicas } from './limits.ts';
import { type HpaScaleTarget, MetricError, proposeReplicas, type ReplicaProposal } from './metrics.ts';
import { findScaleTarget, listRivalAutoscalers } from './scaleTarget.ts';

const source = 'horizontal-pod-autoscaler';
const resource = 'horizontalpodautoscalers.autoscaling';
/** Sync period in milliseconds, counted from the creation of an HPA. */
const syncPeriodMs = 15_000;

/** A usage ratio within this distance of 1 causes no scaling (--horizontal-pod-autoscaler-tolerance). */
const defaultTolerance = 0.1;

export const horizontalPodAutoscaler = (memory: HpaHistoryByKey): Component => ({
  name: 'horizontal-pod-autoscaler-controller',
  credential: controllerCredential('horizontal-pod-autoscaler'),
  watches: [
    watchResource(resource, ({ type, object, old }) =>
      type === 'MODIFIED' && object.metadata.generation === old?.metadata.generation ? [] : [keyOf(object)],
    ),
  ],
  stop: () => {
    for (const key of Object.keys(memory)) delete memory[key];
  },
  reconcile(key, context) {
    const { namespace, name } = splitKey(key);
    const hpa = context.client.find(resource, name, namespace);
    if (!hpa) {
      delete memory[key];
      return undefined;
    }

    const created = parseTime(hpa.metadata.creationTimestamp);
    const elapsed = context.now - created;
    const isPeriodic = elapsed >= syncPeriodMs && elapsed % syncPeriodMs === 0;
    if (isPeriodic || hasUnobservedSpec(hpa, context)) new HpaSync(hpa, memory, context).run();
    return nextSyncTime(created, context.now);
  },
});

/** Whether the HPA is new or was changed, in a release that does not wait for the next periodic sync. */
const hasUnobservedSpec = ({ metadata, status }: HorizontalPodAutoscaler, context: ComponentContext): boolean =>
  featuresOf(context).hpaSyncsChangesAtOnce && (metadata.generation ?? 0) > (status?.observedGeneration ?? 0);

const nextSyncTime = (created: Instant, now: Instant): Instant =>
  created + (Math.floor((now - created) / syncPeriodMs) + 1) * syncPeriodMs;

/** One sync of an HPA: reads the target and its metrics, scales the target and writes the status. */
class HpaSync {
  private readonly status: Partial<HorizontalPodAutoscalerStatus>;

  constructor(
    private readonly hpa: HorizontalPodAutoscaler,
    private readonly memory: HpaHistoryByKey,
    private readonly context: ComponentContext,
  ) {
    this.status = deepCopy(hpa.status ?? {});
  }

  run(): void {
    const target = this.target();
    if (target) this.scale(target);
    Object.assign(this.status, this.observedGeneration());
    if (deepEqual(this.status, this.hpa.status)) return;
    this.context.client.updateStatus(resource, this.hpa, (draft) => {
      draft.status = this.status as HorizontalPodAutoscalerStatus;
    });
  }

  private target(): KubeObject | undefined {
    const { client } = this.context;
    const { scaleTargetRef } = this.hpa.spec;
    try {
      const at = findScaleTarget(client, scaleTargetRef);
      if (!at)
        throw new Error(
          `no matches for kind "${scaleTargetRef.kind}" in group "${scaleTargetRef.apiVersion?.split('/')[0] ?? ''}"`,
        );
      if (!at.isScalable) throw new Error('the server could not find the requested resource');
      const found = client.get(at.resource, scaleTargetRef.name, this.hpa.metadata.namespace);
      this.condition(
        'AbleToScale',
        true,
        'SucceededGetScale',
        "the HPA controller was able to get the target's current scale",
      );
      return found;
    } catch (error) {
      this.condition(
        'AbleToScale',
        false,
        'FailedGetScale',
        `the HPA controller was unable to get the target's current scale: ${errorMessage(error)}`,
      );
      this.recordEvent('Warning', 'FailedGetScale', errorMessage(error));
      return undefined;
    }
  }

  private scale(target: KubeObject): void {
    const current: number = target.spec.replicas ?? 0;
    const history = getOrCreateHistory(this.memory, keyOf(this.hpa), current, this.context.now);
    const { minReplicas = 1, maxReplicas } = this.hpa.spec;
    this.status.currentReplicas = target.status?.replicas ?? 0;
    this.status.desiredReplicas ??= 0;
    if (current === 0 && minReplicas !== 0) {
      this.status.desiredReplicas = 0;
      this.condition(
        'ScalingActive',
        false,
        'ScalingDisabled',
        'scaling is disabled since the replica count of the target is zero',
      );
    } else if (current > maxReplicas)
      this.resize(target, current, maxReplicas, 'Current number of replicas above Spec.MaxReplicas', history);
    else if (current < minReplicas)
      this.resize(target, current, minReplicas, 'Current number of replicas below Spec.MinReplicas', history);
    else this.follow(target, current, history);
  }

  private follow(target: KubeObject, current: number, history: HpaHistory): void {
    if (this.isAmbiguous(target)) return;

    const highest = this.highest(target, current);
    if (!highest) return;
    this.condition(
      'ScalingActive',
      true,
      'ValidMetricFound',
      `the HPA was able to successfully calculate a replica count from ${highest.name}`,
    );
    const { replicas, able, limited } = normalizeDesiredReplicas(
      this.hpa,
      current,
      highest.replicas,
      history,
      this.context.now,
    );
    this.condition('AbleToScale', true, able.reason, able.message);
    this.condition('ScalingLimited', limited.holds, limited.reason, limited.message);
    if (replicas === current) this.status.desiredReplicas = current;
    else
      this.resize(
        target,
        current,
        replicas,
        replicas > current ? `${highest.name} above target` : 'All metrics below target',
        history,
      );
  }

  /** An HPA does not scale while another one selects any of its Pods. */
  private isAmbiguous(target: KubeObject): boolean {
    const rivals = listRivalAutoscalers(this.context.client, this.hpa);
    if (rivals.length === 0) return false;

    const selector = formatSelector(fromLabelSelector(target.spec.selector));
    const keys = [this.hpa, ...rivals].map(keyOf).sort();
    const owners = featuresOf(this.context).hpaNamesTwoRivals
      ? `more than one HPA (e.g. [${keys.slice(0, 2).join(' ')}])`
      : `multiple HPAs: [${keys.join(' ')}]`;
    const message = `pods by selector ${selector} are controlled by ${owners}`;
    this.condition('ScalingActive', false, 'AmbiguousSelector', message);
    this.recordEvent('Warning', 'AmbiguousSelector', message);
    this.recordEvent('Warning', 'FailedComputeMetricsReplicas', message);
    return true;
  }

  private targetOf(object: KubeObject, replicas: number): HpaScaleTarget {
    const namespace = this.hpa.metadata.namespace ?? '';
    const selector = fromLabelSelector(object.spec.selector);
    const pods = this.context.client.list('pods', { namespace }).filter((pod) => selector.matches(pod.metadata.labels));
    const { scaleUp, scaleDown } = this.hpa.spec.behavior ?? {};
    const share = (rules: HPAScalingRules | undefined): number =>
      rules?.tolerance === undefined ? defaultTolerance : parseQuantity(rules.tolerance).asNumber();
    return {
      pods,
      labelSelector: formatSelector(selector),
      replicas,
      namespace,
      tolerance: { down: share(scaleDown), up: share(scaleUp) },
      now: this.context.now,
    };
  }

  /**
   * Returns the proposal with the most replicas. Returns undefined if some metrics failed and the rest are absent or
   * would scale down.
   */
  private highest(object: KubeObject, current: number): ReplicaProposal | undefined {
    const target = this.targetOf(object, current);
    const metrics = this.hpa.spec.metrics ?? [];
    const failures: MetricError[] = [];
    const proposals = metrics.map((metric) => {
      try {
        return proposeReplicas(metric, target, this.context.client);
      } catch (error) {
        if (!(error instanceof MetricError)) throw error;
        failures.push(error);
        this.recordEvent('Warning', error.reason, error.message);
        return undefined;
      }
    });
    this.status.currentMetrics = proposals.map((proposal) => proposal?.current ?? { type: '' });

    const highest = proposals
      .filter((proposal) => proposal !== undefined)
      .toSorted((a, b) => b.replicas - a.replicas)[0];
    const [first] = failures;
    if (!first || (highest && highest.replicas >= current)) return highest;

    this.condition(
      'ScalingActive',
      false,
      first.reason,
      `the HPA was unable to compute the replica count: ${first.message}`,
    );

    const message = `invalid metrics (${failures.length} invalid out of ${metrics.length}), first error is: failed to get ${first.metric} metric value: ${first.message}`;
    this.recordEvent('Warning', 'FailedComputeMetricsReplicas', message);
    return undefined;
  }

  private resize(target: KubeObject, from: number, to: number, reason: string, history: HpaHistory): void {
    const { client, now } = this.context;
    const at = resourceOfKind(client, target);
    if (!at || from === to) return;

    try {
      client.replace(
        at.resource,
        {
          apiVersion: 'autoscaling/v1',
          kind: 'Scale',
          metadata: { name: target.metadata.name, namespace: target.metadata.namespace },
          spec: { replicas: to },
        },
        'scale',
      );
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.condition(
        'AbleToScale',
        false,
        'FailedUpdateScale',
        `the HPA controller was unable to update the target scale: ${error.message}`,
      );
      this.recordEvent('Warning', 'FailedRescale', `New size: ${to}; reason: ${reason}; error: ${error.message}`);
      throw error;
    }

    recordScaleEvent(history, to - from, now);
    this.status.desiredReplicas = to;
    this.status.lastScaleTime = formatTime(now);
    this.condition(
      'AbleToScale',
      true,
      'SucceededRescale',
      `the HPA controller was able to update the target scale to ${to}`,
    );

    // No HPA scales to zero here, because that needs an Object or External metric.
    if (featuresOf(this.context).hpaScaleToZero)
      this.condition('ScaledToZero', false, 'NotScaledToZero', 'the HPA controller did not scale the workload to zero');
    this.recordEvent('Normal', 'SuccessfulRescale', `New size: ${to}; reason: ${reason}`);
  }

  /** An object that was created before the upgrade to a release with generations has none until its spec changes. */
  private observedGeneration(): { observedGeneration?: number } {
    if (!featuresOf(this.context).hpaGeneration) return {};
    return { observedGeneration: this.hpa.metadata.generation ?? 0 };
  }

  private condition(type: string, holds: boolean, reason: string, message: string): void {
    const status = holds ? 'True' : 'False';
    const conditions = this.status.conditions ?? [];
    const history = conditions.find((c) => c.type === type);
    const lastTransitionTime = history?.status === status ? history.lastTransitionTime : formatTime(this.context.now);
    const next = { type, status, lastTransitionTime, reason, message, ...this.observedGeneration() };
    this.status.conditions = history ? conditions.map((c) => (c === history ? next : c)) : [...conditions, next];
  }

  private recordEvent(type: 'Normal' | 'Warning', reason: string, message: string): void {
    tryRecordEvent(this.context, source, { involvedObject: this.hpa, type, reason, message });
  }
}
