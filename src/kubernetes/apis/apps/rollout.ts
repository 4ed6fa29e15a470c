// Types and helpers for `kubectl rollout`: status, revision history and rollback.

import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import { formatSelector, fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts';
import { strategicMergePatch } from '../../apimachinery/strategicMerge.ts';
import { patchLookupForKind } from '../schema.ts';

/** Lists objects with the permissions of the requesting user. */
export interface RolloutReader {
  list(resource: string, options: { namespace?: string | undefined; labelSelector?: string }): KubeObject[];
}

export interface RolloutStatus {
  /** One line of output, or an empty string. */
  text: string;
  done: boolean;
}

/** One revision of a workload's Pod template. */
export interface WorkloadRevision {
  number: number;
  /** The value of the change-cause annotation; '' if it is not set. */
  changeCause: string;
  template: Json;
  /** The object that represents the revision: a ReplicaSet, or the workload as it was at that revision. */
  object: Json;
}

/** The patch that rolls a workload back to a revision. */
export interface RollbackPlan {
  type: 'json' | 'strategic';
  patch: Json;
  /** True if the workload already has that template. */
  isCurrent: boolean;
  /** The error message if the rollback is not allowed. */
  refusal?: string;
}

/** The rollout behavior of one kind. All implementations are listed in rollouts.ts. */
export interface RolloutHandler {
  /** The qualified resource name, for example `deployments.apps`. */
  readonly resource: string;
  /** Throws if the rollout has failed permanently. `revision` is the expected revision, or 0 for any. */
  status(object: Json, revision: number): RolloutStatus;
  history(object: KubeObject, reader: RolloutReader): WorkloadRevision[];
  /** Returns the revision before the newest. Throws if there is none. */
  previous(object: Json, history: readonly WorkloadRevision[]): WorkloadRevision;
  restoration(object: KubeObject, revision: WorkloadRevision): RollbackPlan;
  /** The text printed before the template when `undo` previews a rollback. */
  readonly preview: string;
  /** Returns the reason why the workload cannot be restarted now, if any. */
  restartRefusal?(object: Json): string | undefined;
  readonly isPausable?: boolean;
}

export const changeCauseAnnotation = 'kubernetes.io/change-cause';

/** Lists the objects that match a workload's selector and are controlled by it. */
export function listControlledObjects(object: KubeObject, resource: string, reader: RolloutReader): KubeObject[] {
  const { namespace, uid } = object.metadata;
  return reader
    .list(resource, { namespace, labelSelector: formatSelector(fromLabelSelector(object.spec.selector)) })
    .filter((each) => controllerOf(each)?.uid === uid);
}

/** Builds the status of an unfinished rollout from a message. */
export const waitingStatus = (text: string): RolloutStatus => ({ text: `${text}\n`, done: false });
export const finishedStatus = (text: string): RolloutStatus => ({ text: `${text}\n`, done: true });

export function requireRollingUpdate(object: Json): void {
  if (object.spec.updateStrategy?.type !== 'RollingUpdate')
    throw new Error('rollout status is only available for RollingUpdate strategy type');
}

/** Returns the ControllerRevision patch that matches the workload's current template. */
export const revisionDataOf = (object: KubeObject): Json => ({
  spec: { template: { ...deepCopy(object.spec.template), $patch: 'replace' } },
});

/** History and rollback for kinds that store their revisions as ControllerRevisions. */
export const controllerRevisionHistory = {
  preview: 'will roll back to ',
  history(object: KubeObject, reader: RolloutReader): WorkloadRevision[] {
    const schema = patchLookupForKind(object.apiVersion, object.kind);
    return listControlledObjects(object, 'controllerrevisions.apps', reader)
      .map((each) => {
        const past = strategicMergePatch(object, each.data, schema);
        return {
          number: each.revision,
          changeCause: each.metadata.annotations?.[changeCauseAnnotation] ?? '',
          template: past.spec.template,
          object: past,
        };
      })
      .sort((a, b) => a.number - b.number);
  },
  previous(_: Json, history: readonly WorkloadRevision[]): WorkloadRevision {
    const found = history.at(-2);
    if (!found) throw new Error('no last revision to roll back to');
    return found;
  },
  restoration(object: KubeObject, revision: WorkloadRevision): RollbackPlan {
    const patch = { spec: { template: { ...revision.template, $patch: 'replace' } } };
    return { type: 'strategic', patch, isCurrent: deepEqual(patch, revisionDataOf(object)) };
  },
};
