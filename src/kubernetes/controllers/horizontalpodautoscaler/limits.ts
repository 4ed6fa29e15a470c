// Constrains an HPA's recommendation by its stabilization windows, replica bounds and scaling policies.
import type { Instant } from '#lib/sim/index.ts';
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerBehavior, HPAScalingRules } from '../../apis/types.ts';
import { type HpaHistory, recordRecommendation, type ScaleEvent } from './history.ts';

interface ConditionReason {
  reason: string;
  message: string;
}

export interface NormalizedReplicas {
  replicas: number;
  /** Reason and message for the AbleToScale condition. */
  able: ConditionReason;
  /** Status, reason and message for the ScalingLimited condition. */
  limited: ConditionReason & { holds: boolean };
}

const withinRange: ConditionReason = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
};
const tooMany: ConditionReason = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
};
const tooFew: ConditionReason = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
};
const tooFast: ConditionReason = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
};
const tooFastDown: ConditionReason = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
};
const ready: ConditionReason = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' };
const stabilizedUp: ConditionReason = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
};
const stabilizedDown: ConditionReason = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
};

/** --horizontal-pod-autoscaler-downscale-stabilization, in seconds. */
const downWindow = 300;

interface Bounds {
  current: number;
  min: number;
  max: number;
}

/** Returns the replica count that results from a recommendation, and the reasons for any adjustment. */
export function normalizeDesiredReplicas(
  hpa: HorizontalPodAutoscaler,
  current: number,
  proposed: number,
  history: HpaHistory,
  now: Instant,
): NormalizedReplicas {
  const bounds: Bounds = { current, min: hpa.spec.minReplicas ?? 1, max: hpa.spec.maxReplicas };
  const { behavior } = hpa.spec;
  const stabilized = stabilize(behavior, current, proposed, history, now);
  const able = stabilized === proposed ? ready : behavior && proposed >= current ? stabilizedUp : stabilizedDown;
  const [replicas, limitReason] = behavior
    ? applyBehaviorLimits(behavior, bounds, stabilized, history, now)
    : applyDefaultLimits(bounds, stabilized);
  return { replicas, able, limited: { ...limitReason, holds: replicas !== stabilized } };
}

/**
 * Applies the stabilization windows: uses the highest recent recommendation when scaling down and the lowest when
 * scaling up.
 */
function stabilize(
  behavior: HorizontalPodAutoscalerBehavior | undefined,
  current: number,
  proposed: number,
  history: HpaHistory,
  now: Instant,
): number {
  const windows = {
    up: (behavior?.scaleUp?.stabilizationWindowSeconds ?? 0) * 1000,
    down: (behavior?.scaleDown?.stabilizationWindowSeconds ?? downWindow) * 1000,
  };
  const since = (window: number): number[] =>
    history.recommendations.filter(({ at }) => at > now - window).map(({ replicas }) => replicas);
  const lowest = Math.min(proposed, ...since(windows.up));
  const highest = Math.max(proposed, ...since(windows.down));
  recordRecommendation(history, proposed, now, Math.max(windows.up, windows.down, downWindow * 1000));
  if (!behavior) return highest;
  return Math.min(Math.max(current, lowest), highest);
}

/**
 * Without `spec.behavior`, one step scales up to at most twice the current count or four replicas, whichever is more.
 */
function applyDefaultLimits({ current, min, max }: Bounds, desired: number): [number, ConditionReason] {
  const fastest = Math.max(2 * current, 4);
  if (desired < min) return [min, tooFew];
  if (max > fastest && desired > fastest) return [fastest, tooFast];
  return desired > max ? [max, tooMany] : [desired, withinRange];
}

function applyBehaviorLimits(
  { scaleUp, scaleDown }: HorizontalPodAutoscalerBehavior,
  { current, min, max }: Bounds,
  desired: number,
  history: HpaHistory,
  now: Instant,
): [number, ConditionReason] {
  if (desired > current) {
    const most = Math.max(current, computePolicyLimit(scaleUp, current, history, now, 1));
    if (most < max && desired > most) return [most, tooFast];
    if (desired > max) return [max, tooMany];
  } else if (desired < current) {
    const least = Math.min(current, computePolicyLimit(scaleDown, current, history, now, -1));
    if (least > min && desired < least) return [least, tooFastDown];
    if (desired < min) return [min, tooFew];
  }
  return [desired, withinRange];
}

const sumSince = (events: readonly ScaleEvent[], from: Instant): number =>
  events.reduce((sum, { at, change }) => (at > from ? sum + change : sum), 0);

/**
 * Returns the replica limit that one direction's policies allow, relative to the count at the start of each policy's
 * period.
 */
function computePolicyLimit(
  rules: HPAScalingRules | undefined,
  current: number,
  history: HpaHistory,
  now: Instant,
  direction: 1 | -1,
): number {
  if (!rules?.policies?.length || rules.selectPolicy === 'Disabled') return current;
  const sizes: number[] = rules.policies.map(({ type, value, periodSeconds }) => {
    const from = now - periodSeconds * 1000;
    const start = current - sumSince(history.ups, from) + sumSince(history.downs, from);
    if (type === 'Pods') return start + direction * value;
    const size = start * (1 + (direction * value) / 100);
    return direction > 0 ? Math.ceil(size - 1e-9) : Math.trunc(size + 1e-9);
  });
  const wantsLeast = rules.selectPolicy === 'Min';
  return wantsLeast === direction > 0 ? Math.min(...sizes) : Math.max(...sizes);
}
