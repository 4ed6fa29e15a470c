// Creates the PVCs of generic ephemeral volumes. Each is owned by its Pod and deleted with it. Mirrors
// pkg/controller/volume/ephemeral.
import { controllerReference, keyOf, splitKey } from '../../apimachinery/object.ts';
import { internalError } from '../../apimachinery/status.ts';
import { checkEphemeralClaimOwner, claimNameOf } from '../../apis/core/pod/claims.ts';
import type { PersistentVolumeClaim, Pod, Volume } from '../../apis/types.ts';
import { type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';

const recordEvent = eventRecorderFor('ephemeral_volume');

const claims = 'persistentvolumeclaims';
const ephemeralVolumesOf = (pod: Pod): Volume[] => (pod.spec.volumes ?? []).filter((volume) => volume.ephemeral);

export const ephemeralVolume: Component = {
  name: 'ephemeral_volume',
  credential: controllerCredential('ephemeral-volume-controller'),
  watches: [
    watchResource('pods', ({ type, object }) =>
      type === 'ADDED' && ephemeralVolumesOf(object).length > 0 ? [keyOf(object)] : [],
    ),
    watchResource(claims, ({ type, object }, { client }) =>
      type === 'DELETED'
        ? keysOfPodsUsingClaim(object, client.list('pods', { namespace: object.metadata.namespace }))
        : [],
    ),
  ],
  reconcile(key, context) {
    const { namespace, name } = splitKey(key);
    const pod = context.client.find('pods', name, namespace);
    if (pod && !pod.metadata.deletionTimestamp)
      for (const volume of ephemeralVolumesOf(pod)) ensureClaim(pod, volume, context);
    return undefined;
  },
};

const keysOfPodsUsingClaim = (claim: PersistentVolumeClaim, pods: readonly Pod[]): string[] =>
  pods
    .filter((pod) => ephemeralVolumesOf(pod).some((volume) => claimNameOf(pod, volume) === claim.metadata.name))
    .map(keyOf);

function ensureClaim(pod: Pod, volume: Volume, context: ComponentContext): void {
  const { client } = context;
  const name = claimNameOf(pod, volume) as string;
  const claim = client.find(claims, name, pod.metadata.namespace);
  const reason = claim ? checkEphemeralClaimOwner(pod, volume, claim) : undefined;
  if (reason) {
    recordEvent(pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${reason}`, context);
    throw internalError(reason);
  }

  if (claim) return;
  const { metadata, spec } = volume.ephemeral!.volumeClaimTemplate!;
  const { labels, annotations } = metadata ?? {};
  client.create(claims, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name,
      namespace: pod.metadata.namespace,
      ...(labels ? { labels } : {}),
      ...(annotations ? { annotations } : {}),
      ownerReferences: [controllerReference(pod)],
    },
    spec,
  });
}
