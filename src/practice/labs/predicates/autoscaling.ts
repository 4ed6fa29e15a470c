// Predicates on the scaling policies of a HorizontalPodAutoscaler, which compare their combined effect.
import type { HorizontalPodAutoscaler, HPAScalingRules } from '#kubernetes/apis/types.ts';
import { deepEqual } from '#lib/json.ts';

type Direction = 'scaleUp' | 'scaleDown';
type Policies = NonNullable<HPAScalingRules['policies']>;

const defaultPolicies: Record<Direction, Policies> = {
  scaleUp: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
  scaleDown: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
};

/** Limits the work for a very large `maxReplicas`. */
const maxComparedReplicas = 50;

/** The longest period that the API server allows. A count that stays the same for longer never changes again. */
const maxPeriodSeconds = 1800;

/** The second and the new count of each step from one replica count to another, at the highest allowed rate. */
function listSteps({ policies = [], selectPolicy }: HPAScalingRules, from: number, to: number): [number, number][] {
  const sign = Math.sign(to - from);
  const steps: [second: number, replicas: number][] = [];
  let current = from;
  let lastChange = 0;
  for (let now = 0; selectPolicy !== 'Disabled' && current !== to && now <= lastChange + maxPeriodSeconds; now++) {
    const changes = policies.map(({ type, value, periodSeconds }) => {
      const start = steps.findLast(([second]) => second <= now - periodSeconds)?.[1] ?? from;
      return (type === 'Pods' ? value : Math.ceil((start * value) / 100)) - Math.abs(current - start);
    });
    const change = Math.min(
      selectPolicy === 'Min' ? Math.min(...changes) : Math.max(...changes),
      Math.abs(to - current),
    );
    if (change <= 0) continue;
    [current, lastChange] = [current + sign * change, now];
    steps.push([now, current]);
  }
  return steps;
}

const readRules = ({ spec }: HorizontalPodAutoscaler, direction: Direction): HPAScalingRules => ({
  policies: defaultPolicies[direction],
  ...spec.behavior?.[direction],
});

/** Whether the autoscaler scales as these policies would, from every count in the range. They default to the API's, and the range to its own. */
export function scalesLike(
  autoscaler: HorizontalPodAutoscaler,
  direction: Direction,
  policies: Policies = defaultPolicies[direction],
  min = autoscaler.spec.minReplicas ?? 1,
  maxReplicas = autoscaler.spec.maxReplicas,
): boolean {
  const max = Math.min(maxReplicas, min + maxComparedReplicas);
  const rules = readRules(autoscaler, direction);
  const to = direction === 'scaleUp' ? max : min;
  return Array.from({ length: max - min + 1 }, (_, i) => min + i).every((from) =>
    deepEqual(listSteps(rules, from, to), listSteps({ policies }, from, to)),
  );
}

export function describeScaling(autoscaler: HorizontalPodAutoscaler, direction: Direction): string {
  const { policies = [], selectPolicy = 'Max' } = readRules(autoscaler, direction);
  const rates = policies.map(
    ({ type, value, periodSeconds }) =>
      `${value}${type === 'Percent' ? '%' : value === 1 ? ' Pod' : ' Pods'} per ${periodSeconds} seconds`,
  );
  const selection = policies.length > 1 || selectPolicy === 'Disabled' ? `, with selectPolicy: ${selectPolicy}` : '';
  return `${direction} policies: ${rates.join(' and ')}${selection}`;
}
