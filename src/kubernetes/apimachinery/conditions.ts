// Reads the status conditions of an object of any kind.

type ConditionHolder<Condition> = { metadata?: unknown; status?: { conditions?: readonly Condition[] } } | undefined;

export const conditionOf = <Condition extends { type: string }>(
  object: ConditionHolder<Condition>,
  type: string,
): Condition | undefined => object?.status?.conditions?.find((condition) => condition.type === type);

export const isReady = (object: ConditionHolder<{ type: string; status: string }>): boolean =>
  conditionOf(object, 'Ready')?.status === 'True';
