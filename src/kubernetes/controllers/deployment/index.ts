// Deployment controller: rolls out the Pod template by scaling ReplicaSets. Mirrors
// pkg/controller/deployment/deployment_controller.go.

import type { RequeueAt } from '#lib/sim/index.ts';
import { conditionOf } from '../../apimachinery/conditions.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf, formatTime, splitKey } from '../../apimachinery/object.ts';
import type { Deployment, Pod, ReplicaSet } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';
import { keysOfOwners, type OwnerKind } from '../shared/owners.ts';
import { hasProgressDeadline, setCondition } from './conditions.ts';
import { computeProportionalSizes, desiredReplicasAnnotation, isRolling, replicasOf } from './replicaCounts.ts';
import { syncRevision } from './revision.ts';
import { DeploymentRollout, deploymentControllerName } from './rollout.ts';
import { writeReplicaCounts } from './status.ts';
import { cleanUpOldReplicaSets, rolloutRecreate, rolloutRolling } from './strategies.ts';

const recordEvent = eventRecorderFor(deploymentControllerName);

const deployments: OwnerKind<'deployments.apps'> = {
  resource: 'deployments.apps',
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  selects: (owner, labels) => fromLabelSelector(owner.spec.selector).matches(labels ?? {}),
};

export const deployment: Component = {
  name: deploymentControllerName,
  credential: controllerCredential(deploymentControllerName),
  watches: [
    { resource: deployments.resource },
    watchResource('replicasets.apps', keysOfOwners(deployments)),
    // The Recreate strategy waits until the last old Pod is deleted.
    watchResource('pods', keysOfDeletedPod),
  ],
  reconcile,
};

function keysOfDeletedPod(change: ObjectChange<Pod>, { client }: ComponentContext): string[] {
  const { namespace } = change.object.metadata;
  const set = controllerOf(change.object);
  if (change.type !== 'DELETED' || set?.kind !== 'ReplicaSet') return [];
  const replicaSet = client.find('replicasets.apps', set.name, namespace);
  const owner = replicaSet && controllerOf(replicaSet);
  return owner?.kind === deployments.kind ? [`${namespace}/${owner.name}`] : [];
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const object = context.client.find(deployments.resource, name, namespace);
  if (!object) return undefined;
  if (selectsEverything(object)) {
    const message = 'This deployment is selecting all pods. A non-empty selector is required.';
    recordEvent(object, 'Warning', 'SelectingAll', message, context);
    return undefined;
  }

  const rollout = new DeploymentRollout(context, object);
  if (object.metadata.deletionTimestamp) {
    syncRevision(rollout, false);
    writeReplicaCounts(rollout);
    return undefined;
  }

  syncPausedCondition(rollout);
  if (object.spec.paused || isBeingScaled(rollout)) return syncScaling(rollout);

  return isRolling(object) ? rolloutRolling(rollout) : rolloutRecreate(rollout);
}

const selectsEverything = ({ spec }: Deployment): boolean =>
  Object.keys(spec.selector?.matchLabels ?? {}).length === 0 && !spec.selector?.matchExpressions?.length;

/**
 * Records pausing and resuming in the Progressing condition, so that paused time does not count toward the progress
 * deadline.
 */
function syncPausedCondition(rollout: DeploymentRollout): void {
  const { deployment: object, context } = rollout;
  const current = conditionOf(object, 'Progressing');
  if (!hasProgressDeadline(object) || current?.reason === 'ProgressDeadlineExceeded') return;
  const marked = current?.reason === 'DeploymentPaused';
  if (Boolean(object.spec.paused) === marked) return;
  const [reason, message] = object.spec.paused
    ? ['DeploymentPaused', 'Deployment is paused']
    : ['DeploymentResumed', 'Deployment is resumed'];
  rollout.deployment = context.client.updateStatus(deployments.resource, object, (draft) => {
    draft.status = {
      ...draft.status,
      conditions: setCondition(
        draft.status?.conditions ?? [],
        { type: 'Progressing', status: 'Unknown', reason, message },
        context.now,
      ),
    };
  });
}

const isBeingScaled = (rollout: DeploymentRollout): boolean =>
  rollout.all.some((set) => {
    const desired = set.metadata.annotations?.[desiredReplicasAnnotation];
    return replicasOf(set) > 0 && desired !== undefined && Number(desired) !== replicasOf(rollout.deployment);
  });

/** Scales without rolling out: either the only active ReplicaSet, or all active ones proportionally. */
function syncScaling(rollout: DeploymentRollout): RequeueAt {
  syncRevision(rollout, false);
  scaleReplicaSets(rollout);
  if (rollout.deployment.spec.paused) cleanUpOldReplicaSets(rollout);
  writeReplicaCounts(rollout);
  return undefined;
}

function scaleReplicaSets(rollout: DeploymentRollout): void {
  const { deployment: object, newSet } = rollout;
  const desired = replicasOf(object);
  const active = rollout.all.filter((set) => replicasOf(set) > 0);
  if (active.length <= 1) {
    const latest =
      active[0] ??
      newSet ??
      [...rollout.oldSets].sort((a, b) => (creationTimestampOf(a) < creationTimestampOf(b) ? 1 : -1))[0];
    if (latest && (active.length === 1 || replicasOf(latest) !== desired)) rollout.scale(latest, desired);
    return;
  }
  if (newSet && isSaturated(object, newSet)) {
    for (const set of rollout.oldSets) if (replicasOf(set) > 0) rollout.scale(set, 0);
    return;
  }
  if (!isRolling(object)) return;
  for (const [set, size] of computeProportionalSizes(object, active)) rollout.scale(set, size);
}

const creationTimestampOf = (set: ReplicaSet): string => set.metadata.creationTimestamp ?? formatTime(0);

const isSaturated = (object: Deployment, set: ReplicaSet): boolean =>
  replicasOf(set) === replicasOf(object) &&
  Number(set.metadata.annotations?.[desiredReplicasAnnotation]) === replicasOf(object) &&
  (set.status?.availableReplicas ?? 0) === replicasOf(object);
