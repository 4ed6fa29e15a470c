// Finds the object of a write request in a state, and compares two versions of it.

import type { ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { WriteRequest } from '#lib/effects.ts';
import { deepEqual } from '#lib/json.ts';
import { toWritten } from '../../../diagnosis/compare/objects.ts';

/** The request for a custom resource does not always name its kind. */
const hasKind = (object: KubeObject, { kind, resource }: WriteRequest): boolean =>
  object.kind === kind || (kind === resource && resource.endsWith(`.${object.apiVersion.split('/')[0]}`));

/** An object that is being deleted counts as gone. */
export const findObject = (state: ClusterState, write: WriteRequest): KubeObject | undefined =>
  listStoredObjects(state).find((object) => {
    const { name, namespace, deletionTimestamp } = object.metadata;
    return (
      name === write.name &&
      (namespace ?? '') === (write.namespace ?? '') &&
      hasKind(object, write) &&
      !deletionTimestamp
    );
  });

export const isSameTarget = (a: WriteRequest, b: WriteRequest): boolean =>
  a.resource === b.resource && a.name === b.name && (a.namespace ?? '') === (b.namespace ?? '');

export const describeWrite = ({ kind, name }: WriteRequest): string => `${kind} ${name}`;

/** The decision on a CertificateSigningRequest is the only status that a user writes. */
export const readDecision = (object: KubeObject | undefined): string | undefined =>
  object?.kind === 'CertificateSigningRequest' ? object.status?.conditions?.[0]?.type : undefined;

/** The Pod template is compared as it is stored, because a restart changes only a generated annotation. */
export const isUnchanged = (a: KubeObject | undefined, b: KubeObject | undefined): boolean =>
  a?.metadata.uid === b?.metadata.uid &&
  deepEqual(toWritten(a), toWritten(b)) &&
  deepEqual(a?.spec?.template, b?.spec?.template) &&
  readDecision(a) === readDecision(b);
