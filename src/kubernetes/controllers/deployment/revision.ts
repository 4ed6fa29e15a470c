// Finds or creates the ReplicaSet that has the Deployment's template, and assigns revision numbers. Mirrors part of
// pkg/controller/deployment/sync.go.

import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { deepCopy, deepEqual } from '#lib/json.ts';
import { conditionOf } from '../../apimachinery/conditions.ts';
import { hashText } from '../../apimachinery/hash.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import { ApiError, isNamespaceTerminating, isReason } from '../../apimachinery/status.ts';
import { hashLabel, withoutHash } from '../../apis/apps/deployment/rollout.ts';
import type { Deployment, NewObject, PodTemplateSpec, ReplicaSet } from '../../apis/types.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { isControlledBy } from '../shared/owners.ts';
import { type DeploymentConditionUpdate, hasProgressDeadline, setCondition } from './conditions.ts';
import {
  byCreation,
  computeNewReplicaSetSize,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  maxSurge,
  replicasOf,
} from './replicaCounts.ts';
import { type DeploymentRollout, deploymentControllerName } from './rollout.ts';

const recordEvent = eventRecorderFor(deploymentControllerName);

const revisionAnnotation = 'deployment.kubernetes.io/revision';
const historyAnnotation = 'deployment.kubernetes.io/revision-history';
const historyLimit = 2000;

/** Annotations that a ReplicaSet does not inherit from its Deployment. */
const notCopied = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  revisionAnnotation,
  historyAnnotation,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  'deprecated.deployment.rollback.to',
]);

export const revisionOf = (object: Deployment | ReplicaSet): number =>
  Number.parseInt(object.metadata.annotations?.[revisionAnnotation] ?? '0', 10) || 0;

const sameTemplate = (a: PodTemplateSpec, b: PodTemplateSpec): boolean => deepEqual(withoutHash(a), withoutHash(b));

/**
 * Identifies the new ReplicaSet and updates the revision annotations. With `create`, creates the ReplicaSet if it is
 * missing.
 */
export function syncRevision(rollout: DeploymentRollout, create: boolean): void {
  const { deployment } = rollout;
  const existing = [...rollout.all]
    .sort(byCreation)
    .find((set) => sameTemplate(set.spec.template, deployment.spec.template));
  rollout.newUid = existing?.metadata.uid;
  const revision = Math.max(0, ...rollout.oldSets.map(revisionOf)) + 1;
  if (existing) {
    updateExistingReplicaSet(rollout, existing, revision);
    return;
  }
  if (create) createNewReplicaSet(rollout, revision);
}

function updateExistingReplicaSet(rollout: DeploymentRollout, existing: ReplicaSet, revision: number): void {
  const { deployment, context } = rollout;
  const set = rollout.remember(
    context.client.update('replicasets.apps', existing, (draft) => {
      draft.metadata.annotations = buildReplicaSetAnnotations(deployment, draft, revision);
      if (deployment.spec.minReadySeconds) draft.spec.minReadySeconds = deployment.spec.minReadySeconds;
      else delete draft.spec.minReadySeconds;
    }),
  );
  const found: DeploymentConditionUpdate = {
    type: 'Progressing',
    status: 'True',
    reason: 'FoundNewReplicaSet',
    message: `Found new replica set "${set.metadata.name}"`,
  };
  const missing = hasProgressDeadline(deployment) && !conditionOf(deployment, 'Progressing');
  writeRevision(rollout, String(revisionOf(set)), missing ? found : undefined);
}

function buildReplicaSetAnnotations(
  deployment: Deployment,
  set: NewObject<ReplicaSet>,
  revision: number,
): Record<string, string> {
  const annotations: Record<string, string> = { ...set.metadata.annotations };
  for (const [name, value] of Object.entries(deployment.metadata.annotations ?? {}))
    if (!notCopied.has(name)) annotations[name] = value;
  const old = annotations[revisionAnnotation];
  if (Number(old ?? 0) < revision) {
    annotations[revisionAnnotation] = String(revision);
    if (old) annotations[historyAnnotation] = appendHistory(annotations[historyAnnotation], old);
  }
  return annotations;
}

function appendHistory(history: string | undefined, revision: string): string {
  const list = history ? [...history.split(','), revision] : [revision];
  while (list.join(',').length > historyLimit && list.length > 1) list.shift();
  return list.join(',');
}

/** Writes the Deployment's revision annotation through the status subresource, as upstream does. */
function writeRevision(
  rollout: DeploymentRollout,
  revision: string,
  condition: DeploymentConditionUpdate | undefined,
): void {
  const { context } = rollout;
  rollout.deployment = context.client.updateStatus('deployments.apps', rollout.deployment, (draft) => {
    draft.metadata.annotations = { ...draft.metadata.annotations, [revisionAnnotation]: revision };
    if (condition)
      draft.status = {
        ...draft.status,
        conditions: setCondition(draft.status?.conditions ?? [], condition, context.now),
      };
  });
}

function createNewReplicaSet(rollout: DeploymentRollout, revision: number): void {
  const { deployment, context } = rollout;
  const draft = buildNewReplicaSet(rollout, revision);
  let set: ReplicaSet;
  try {
    set = context.client.create('replicasets.apps', draft);
  } catch (error) {
    if (isReason(error, 'AlreadyExists')) {
      handleNameCollision(rollout, draft, error);
      return;
    }
    if (error instanceof ApiError) recordCreateFailure(rollout, draft.metadata.name, error);
    throw error;
  }

  rollout.remember(set);
  rollout.newUid = set.metadata.uid;
  if (replicasOf(set) > 0) {
    const message = `Scaled up replica set ${set.metadata.name} from 0 to ${replicasOf(set)}`;
    recordEvent(deployment, 'Normal', 'ScalingReplicaSet', message, context);
  }

  const created: DeploymentConditionUpdate = {
    type: 'Progressing',
    status: 'True',
    reason: 'NewReplicaSetCreated',
    message: `Created new replica set "${set.metadata.name}"`,
  };
  writeRevision(rollout, String(revision), hasProgressDeadline(deployment) ? created : undefined);
}

function buildNewReplicaSet(rollout: DeploymentRollout, revision: number): NewObject<ReplicaSet> {
  const { deployment } = rollout;
  const hash = hashText(toCanonicalJson(deployment.spec.template) + (deployment.status?.collisionCount ?? ''));
  const template = deepCopy(deployment.spec.template);
  template.metadata = { ...template.metadata, labels: { ...template.metadata?.labels, [hashLabel]: hash } };

  const selector = deepCopy(deployment.spec.selector);
  selector.matchLabels = { ...selector.matchLabels, [hashLabel]: hash };

  const draft: NewObject<ReplicaSet> = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${deployment.metadata.name}-${hash}`,
      namespace: deployment.metadata.namespace,
      labels: { ...template.metadata.labels },
      ownerReferences: [controllerReference(deployment)],
    },
    spec: {
      replicas: 0,
      ...(deployment.spec.minReadySeconds ? { minReadySeconds: deployment.spec.minReadySeconds } : {}),
      selector,
      template,
    },
  };
  draft.spec.replicas = computeNewReplicaSetSize(deployment, [...rollout.all, draft], draft);

  const desired = replicasOf(deployment);
  draft.metadata.annotations = {
    ...buildReplicaSetAnnotations(deployment, draft, revision),
    [desiredReplicasAnnotation]: String(desired),
    [maxReplicasAnnotation]: String(desired + maxSurge(deployment)),
  };

  return draft;
}

/**
 * Handles AlreadyExists: reuses the ReplicaSet if it has this owner and template, and otherwise counts a hash collision
 * and rethrows.
 */
function handleNameCollision(rollout: DeploymentRollout, draft: NewObject<ReplicaSet>, error: unknown): void {
  const { deployment, context } = rollout;
  const existing = context.client.find('replicasets.apps', draft.metadata.name, draft.metadata.namespace);
  if (
    existing &&
    isControlledBy(existing, deployment) &&
    sameTemplate(existing.spec.template, deployment.spec.template)
  ) {
    rollout.remember(existing);
    rollout.newUid = existing.metadata.uid;
    return;
  }
  rollout.deployment = context.client.updateStatus('deployments.apps', deployment, (d) => {
    d.status = { ...d.status, collisionCount: (d.status?.collisionCount ?? 0) + 1 };
  });
  throw error;
}

function recordCreateFailure(rollout: DeploymentRollout, name: string, error: ApiError): void {
  const { context, deployment } = rollout;
  if (isNamespaceTerminating(error)) return;
  const message = `Failed to create new replica set "${name}": ${error.message}`;
  if (hasProgressDeadline(deployment)) {
    rollout.deployment = context.client.updateStatus('deployments.apps', deployment, (draft) => {
      const failed: DeploymentConditionUpdate = {
        type: 'Progressing',
        status: 'False',
        reason: 'ReplicaSetCreateError',
        message,
      };
      draft.status = { ...draft.status, conditions: setCondition(draft.status?.conditions ?? [], failed, context.now) };
    });
  }
  recordEvent(deployment, 'Warning', 'ReplicaSetCreateError', message, context);
}
