// Reads the status conditions of an object of any kind, and builds the one that several components write.
import { formatTime } from './object.ts';

type ConditionHolder<Condition> = { metadata?: unknown; status?: { conditions?: readonly Condition[] } } | undefined;

export const conditionOf = <Condition extends { type: string }>(
  object: ConditionHolder<Condition>,
  type: string,
): Condition | undefined => object?.status?.conditions?.find((condition) => condition.type === type);

export const isReady = (object: ConditionHolder<{ type: string; status: string }>): boolean =>
  conditionOf(object, 'Ready')?.status === 'True';

/** Marks a Pod that is stopped through no fault of its own. */
export const buildDisruptionCondition = (reason: string, message: string, now: number) => ({
  type: 'DisruptionTarget',
  status: 'True',
  reason,
  message,
  lastProbeTime: null,
  lastTransitionTime: formatTime(now),
});
