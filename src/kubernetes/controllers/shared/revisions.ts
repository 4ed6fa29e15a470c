// Manages the ControllerRevisions that store the template history of a DaemonSet or StatefulSet.

import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { deepEqual } from '#lib/json.ts';
import { hashText } from '../../apimachinery/hash.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import { ignoreNotFound, isReason } from '../../apimachinery/status.ts';
import { revisionDataOf } from '../../apis/apps/rollout.ts';
import type { ControllerRevision, DaemonSet, NewObject, StatefulSet } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';
import { claimObjects } from './owners.ts';

type RevisionOwner = DaemonSet | StatefulSet;

const resource = 'controllerrevisions.apps';
export const revisionLabel = 'controller-revision-hash';

export interface ControllerRevisionOptions {
  /** The label that holds a ControllerRevision's hash. */
  hashLabel: string;
}

const byRevision = (a: ControllerRevision, b: ControllerRevision): number =>
  a.revision - b.revision || (a.metadata.name < b.metadata.name ? -1 : 1);

export function claimRevisions(client: Client, owner: RevisionOwner): ControllerRevision[] {
  const selector = fromLabelSelector(owner.spec.selector);
  const candidates = client.list(resource, { namespace: owner.metadata.namespace });
  return claimObjects(client, candidates, { resource, owner, matches: (labels) => selector.matches(labels) }).sort(
    byRevision,
  );
}

/**
 * Returns the revision of the owner's current template. Renumbers an older matching revision as the newest, or creates
 * one if none matches.
 */
export function ensureCurrentRevision(
  client: Client,
  owner: RevisionOwner,
  revisions: readonly ControllerRevision[],
  { hashLabel }: ControllerRevisionOptions,
  onCollision: (count: number) => void,
): ControllerRevision {
  const data = revisionDataOf(owner);
  const highest = revisions.at(-1)?.revision ?? 0;
  const same = revisions.filter((r) => deepEqual(r.data, data)).at(-1);
  if (same) {
    if (same.revision === highest) return same;
    return client.update(resource, same, (draft) => {
      draft.revision = highest + 1;
    });
  }

  const collisions = owner.status?.collisionCount ?? 0;
  const hash = hashText(toCanonicalJson(data) + (collisions || ''));
  const { name, namespace, annotations } = owner.metadata;
  const draft: NewObject<ControllerRevision> = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...owner.spec.template.metadata?.labels, [hashLabel]: hash },
      ...(annotations ? { annotations: { ...annotations } } : {}),
      ownerReferences: [controllerReference(owner)],
    },
    data,
    revision: highest + 1,
  };
  try {
    return client.create(resource, draft);
  } catch (error) {
    if (isReason(error, 'AlreadyExists')) onCollision(collisions + 1);
    throw error;
  }
}

export const revisionHashOf = (revision: ControllerRevision, { hashLabel }: ControllerRevisionOptions): string =>
  revision.metadata.labels?.[hashLabel] ?? '';

/** Deletes the oldest unused revisions beyond the limit. */
export function truncateHistory(
  client: Client,
  revisions: readonly ControllerRevision[],
  isLive: (revision: ControllerRevision) => boolean,
  limit: number,
): void {
  const history = revisions.filter((revision) => !isLive(revision)).sort(byRevision);
  for (const old of history.slice(0, Math.max(0, history.length - limit)))
    ignoreNotFound(() => client.delete(resource, old.metadata.name, old.metadata.namespace));
}
