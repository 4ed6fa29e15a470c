// Uses a finalizer to delay the deletion of a PVC while a scheduled Pod uses it, and reports whether a PVC is unused.
// Mirrors pkg/controller/volume/pvcprotection.

import { formatTime, splitKey } from '../../apimachinery/object.ts';
import { claimNameOf } from '../../apis/core/pod/claims.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { PersistentVolumeClaim, Pod } from '../../apis/types.ts';
import { type Component, type ComponentContext, featuresOf, watchResource } from '../../client/index.ts';
import { addFinalizer, hasFinalizer, removeFinalizer } from '../shared/finalizers.ts';
import { controllerCredential } from '../shared/identity.ts';

const finalizer = 'kubernetes.io/pvc-protection';
const resource = 'persistentvolumeclaims';

/** Returns the names of the PVCs that a Pod uses. A terminated Pod no longer uses those of its ephemeral volumes. */
const claimsOf = (pod: Pod): string[] =>
  (pod.spec?.volumes ?? []).flatMap((volume) =>
    volume.ephemeral && isPodTerminal(pod) ? [] : (claimNameOf(pod, volume) ?? []),
  );

const inUse = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' };
const unused = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' };

/** Unlike for deletion, a Pod that is not scheduled yet counts, and a terminated one does not. */
function updateUnusedCondition(claim: PersistentVolumeClaim, { client, now }: ComponentContext): void {
  const { name, namespace } = claim.metadata;
  const isUsed = client.list('pods', { namespace }).some((pod) => !isPodTerminal(pod) && claimsOf(pod).includes(name));
  const condition = { type: 'Unused', lastTransitionTime: formatTime(now), ...(isUsed ? inUse : unused) };
  const conditions = claim.status?.conditions ?? [];
  const existing = conditions.find(({ type }) => type === condition.type);
  if (existing?.status === condition.status) return;
  client.updateStatus(resource, claim, (draft) => {
    const updated = existing
      ? conditions.map((each) => (each === existing ? condition : each))
      : [...conditions, condition];
    draft.status = { ...draft.status, conditions: updated };
  });
}

export const pvcProtection: Component = {
  name: 'persistentvolumeclaim-protection-controller',
  credential: controllerCredential('pvc-protection-controller'),
  watches: [
    { resource },
    watchResource('pods', ({ type, object }, context) => {
      const claims = (object.spec.volumes ?? []).flatMap((volume) => claimNameOf(object, volume) ?? []);
      const keysOf = (names: string[]): string[] => names.map((name) => `${object.metadata.namespace}/${name}`);
      if (claims.length === 0) return [];
      const isGone = type === 'DELETED' || isPodTerminal(object);
      if (featuresOf(context).pvcUnusedCondition) return isGone || type === 'ADDED' ? keysOf(claims) : [];
      return isGone ? keysOf(claimsOf(object)) : [];
    }),
  ],
  reconcile(key, context) {
    const { client } = context;
    const { namespace, name } = splitKey(key);
    const claim = client.find(resource, name, namespace);
    if (!claim) return undefined;
    if (!claim.metadata.deletionTimestamp) {
      if (!hasFinalizer(claim, finalizer)) addFinalizer(client, resource, claim, finalizer);
      else if (claim.status?.phase === 'Bound' && featuresOf(context).pvcUnusedCondition)
        updateUnusedCondition(claim, context);
      return undefined;
    }

    const used = client.list('pods', { namespace }).some((pod) => pod.spec.nodeName && claimsOf(pod).includes(name));
    if (!used && hasFinalizer(claim, finalizer)) removeFinalizer(client, resource, claim, finalizer);
    return undefined;
  },
};
