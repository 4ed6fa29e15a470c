// Registry of the kinds that support `kubectl rollout`, by resource name.
import { daemonSetRollout } from './apps/daemonset/rollout.ts';
import { deploymentRollout } from './apps/deployment/rollout.ts';
import type { RolloutHandler } from './apps/rollout.ts';
import { statefulSetRollout } from './apps/statefulset/rollout.ts';

export type { RolloutHandler, WorkloadRevision } from './apps/rollout.ts';

const rollouts: readonly RolloutHandler[] = [deploymentRollout, daemonSetRollout, statefulSetRollout];

/** Returns the rollout implementation for a resource, or undefined if it has none. */
export const rolloutOf = (resource: string): RolloutHandler | undefined =>
  rollouts.find((each) => each.resource === resource);
