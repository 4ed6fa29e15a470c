// Creates and deletes a StatefulSet's Pods and PVCs and records Events. Mirrors
// pkg/controller/statefulset/stateful_pod_control.go.
import { deepEqual } from '#lib/json.ts';
import type { OwnerReference } from '../../apimachinery/object.ts';
import { ApiError, ignoreNotFound, isNamespaceTerminating } from '../../apimachinery/status.ts';
import type { NewObject, PersistentVolumeClaim, Pod, StatefulSet } from '../../apis/types.ts';
import type { ComponentContext } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { buildClaims, ordinalOf, replicasOf, startOrdinalOf } from './identity.ts';

export const statefulSetControllerName = 'statefulset-controller';
const claims = 'persistentvolumeclaims';

const recordStatefulSetEvent = eventRecorderFor(statefulSetControllerName);

export function createPod(set: StatefulSet, draft: NewObject<Pod>, context: ComponentContext): void {
  const { name } = set.metadata;
  createClaims(set, ordinalOf(set, draft), draft.metadata.name, context);
  try {
    context.client.create('pods', draft);
    recordStatefulSetEvent(
      set,
      'Normal',
      'SuccessfulCreate',
      `Create Pod ${draft.metadata.name} in StatefulSet ${name} successful`,
      context,
    );
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (isNamespaceTerminating(error)) return;
    recordStatefulSetEvent(
      set,
      'Warning',
      'FailedCreate',
      `create Pod ${draft.metadata.name} in StatefulSet ${name} failed error: ${error.message}`,
      context,
    );
    throw error;
  }
}

/** Creates the missing PVCs of an ordinal. */
export function createClaims(set: StatefulSet, ordinal: number, pod: string, context: ComponentContext): void {
  const { client } = context;
  const { name } = set.metadata;
  for (const draft of buildClaims(set, ordinal)) {
    if (client.find(claims, draft.metadata.name, draft.metadata.namespace)) continue;
    try {
      client.create(claims, draft);
      recordStatefulSetEvent(
        set,
        'Normal',
        'SuccessfulCreate',
        `Create Claim ${draft.metadata.name} Pod ${pod} in StatefulSet ${name} success`,
        context,
      );
    } catch (error) {
      if (error instanceof ApiError)
        recordStatefulSetEvent(
          set,
          'Warning',
          'FailedCreate',
          `Create Claim ${draft.metadata.name} for Pod ${pod} in StatefulSet ${name} failed error: ${error.message}`,
          context,
        );
      throw error;
    }
  }
}

export function deletePod(set: StatefulSet, pod: Pod, context: ComponentContext): void {
  ignoreNotFound(() => context.client.delete('pods', pod.metadata.name, pod.metadata.namespace));
  recordStatefulSetEvent(
    set,
    'Normal',
    'SuccessfulDelete',
    `Delete Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} successful`,
    context,
  );
}

export function recordRecreatingPodEvent(set: StatefulSet, pod: Pod, context: ComponentContext): void {
  const { namespace, name } = set.metadata;
  const [type, reason, word] =
    pod.status?.phase === 'Failed'
      ? (['Warning', 'RecreatingFailedPod', 'failed'] as const)
      : (['Normal', 'RecreatingTerminatedPod', 'terminated'] as const);
  recordStatefulSetEvent(
    set,
    type,
    reason,
    `StatefulSet ${namespace}/${name} is recreating ${word} Pod ${pod.metadata.name}`,
    context,
  );
}

/**
 * Applies persistentVolumeClaimRetentionPolicy by making the StatefulSet, or a Pod being scaled down, the owner of the
 * PVCs to delete with it.
 */
export function syncClaimOwners(set: StatefulSet, pods: readonly Pod[], { client }: ComponentContext): void {
  const policy = set.spec.persistentVolumeClaimRetentionPolicy ?? { whenDeleted: 'Retain', whenScaled: 'Retain' };
  for (const pod of pods) {
    const ordinal = ordinalOf(set, pod);
    const condemned = ordinal < startOrdinalOf(set) || ordinal >= startOrdinalOf(set) + replicasOf(set);
    const bySet = policy.whenDeleted === 'Delete' && !(condemned && policy.whenScaled === 'Delete');
    const byPod = policy.whenScaled === 'Delete' && condemned;
    for (const { metadata } of buildClaims(set, ordinal)) {
      const claim = client.find(claims, metadata.name, metadata.namespace);
      if (claim)
        setOwners(
          claim,
          [...(bySet ? [ownerReference(set)] : []), ...(byPod ? [ownerReference(pod)] : [])],
          [set, pod],
          client,
        );
    }
  }
}

const ownerReference = ({ apiVersion, kind, metadata }: Pod | StatefulSet): OwnerReference => ({
  apiVersion,
  kind,
  name: metadata.name,
  uid: metadata.uid ?? '',
});

function setOwners(
  claim: PersistentVolumeClaim,
  desired: readonly OwnerReference[],
  managed: readonly (Pod | StatefulSet)[],
  client: ComponentContext['client'],
): void {
  const others = (claim.metadata.ownerReferences ?? []).filter(
    (ref) => !managed.some(({ metadata }) => metadata.uid === ref.uid),
  );
  const next = [...others, ...desired];
  if (deepEqual(next, claim.metadata.ownerReferences ?? [])) return;
  ignoreNotFound(() =>
    client.update(claims, claim, (draft) => {
      if (next.length > 0) draft.metadata.ownerReferences = next;
      else delete draft.metadata.ownerReferences;
    }),
  );
}
