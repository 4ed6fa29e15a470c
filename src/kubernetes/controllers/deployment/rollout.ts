// A Deployment and its ReplicaSets during one reconcile, with helpers to read and scale them.

import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf } from '../../apimachinery/object.ts';
import type { Deployment, Pod, ReplicaSet } from '../../apis/types.ts';
import type { ComponentContext } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { claimObjects } from '../shared/owners.ts';
import { desiredReplicasAnnotation, maxReplicasAnnotation, maxSurge, replicasOf } from './replicaCounts.ts';

export const deploymentControllerName = 'deployment-controller';
const recordEvent = eventRecorderFor(deploymentControllerName);

export class DeploymentRollout {
  /** The Deployment as last written. */
  deployment: Deployment;
  private readonly sets: ReplicaSet[];
  /** UID of the ReplicaSet that has the Deployment's template, once identified. */
  newUid: string | undefined;

  constructor(
    readonly context: ComponentContext,
    deployment: Deployment,
  ) {
    this.deployment = deployment;
    const selector = fromLabelSelector(deployment.spec.selector);
    const candidates = context.client.list('replicasets.apps', { namespace: deployment.metadata.namespace });
    this.sets = claimObjects(context.client, candidates, {
      resource: 'replicasets.apps',
      owner: deployment,
      matches: (labels) => selector.matches(labels ?? {}),
    });
  }

  get all(): readonly ReplicaSet[] {
    return this.sets;
  }

  get newSet(): ReplicaSet | undefined {
    return this.sets.find((set) => set.metadata.uid === this.newUid);
  }

  get oldSets(): ReplicaSet[] {
    return this.sets.filter((set) => set.metadata.uid !== this.newUid);
  }

  /** Adds a created or updated ReplicaSet to the local list, replacing any older copy. */
  remember(set: ReplicaSet): ReplicaSet {
    const at = this.sets.findIndex((known) => known.metadata.uid === set.metadata.uid);
    if (at < 0) this.sets.push(set);
    else this.sets[at] = set;
    return set;
  }

  /**
   * Sets a ReplicaSet's replica count and its desired-replicas and max-replicas annotations. Records an Event and
   * returns true if the count changed.
   */
  scale(set: ReplicaSet, size: number): boolean {
    const { deployment, context } = this;
    const before = replicasOf(set);
    const desired = replicasOf(deployment);
    this.remember(
      context.client.update('replicasets.apps', set, (draft) => {
        draft.spec.replicas = size;
        draft.metadata.annotations = {
          ...draft.metadata.annotations,
          [desiredReplicasAnnotation]: String(desired),
          [maxReplicasAnnotation]: String(desired + maxSurge(deployment)),
        };
      }),
    );

    if (size === before) return false;
    const message = `Scaled ${size > before ? 'up' : 'down'} replica set ${set.metadata.name} from ${before} to ${size}`;
    recordEvent(deployment, 'Normal', 'ScalingReplicaSet', message, context);
    return true;
  }

  /** Returns a ReplicaSet's Pods, including terminating ones. */
  podsOf(set: ReplicaSet): Pod[] {
    return this.context.client
      .list('pods', { namespace: set.metadata.namespace })
      .filter((pod) => controllerOf(pod)?.uid === set.metadata.uid);
  }
}
