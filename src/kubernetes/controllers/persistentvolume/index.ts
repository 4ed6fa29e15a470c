// PersistentVolume controller: binds PVCs to PersistentVolumes and reclaims volumes whose PVC was deleted.
import { parseTime } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { bindCompletedAnnotation } from '../shared/claims.ts';
import { controllerCredential } from '../shared/identity.ts';
import { pvcResource, pvResource } from './bind.ts';
import { syncClaim } from './claim.ts';
import { keysOfRecycler } from './recycle.ts';
import { isSyncTime, nextSyncTime } from './resync.ts';
import { syncVolume } from './volume.ts';

export const persistentVolumeBinder: Component = {
  name: 'persistentvolume-binder-controller',
  credential: controllerCredential('persistent-volume-binder'),
  watches: [
    watchResource(pvcResource, keysOfClaim),
    watchResource(pvResource, keysOfVolume),
    watchResource('pods', keysOfRecycler),
    watchResource('storageclasses.storage.k8s.io', (_, { client }) => keysOfUnboundClaims(client.list(pvcResource))),
  ],
  reconcile,
};

// Keys are `claim <key>`, `volume <name>`, and `round <key>` for a PVC to sync at the next periodic resync. Upstream
// does not sync PVCs immediately when a PersistentVolume or StorageClass is added.
function keysOfClaim({ type, object }: ObjectChange<PersistentVolumeClaim>, { client }: ComponentContext): string[] {
  const own = type === 'DELETED' ? [] : [`claim ${keyOf(object)}`];
  const theirs = client
    .list(pvResource)
    .filter(
      ({ metadata, spec }) => metadata.name === object.spec.volumeName || spec.claimRef?.uid === object.metadata.uid,
    );
  return [...own, ...theirs.map((volume) => `volume ${volume.metadata.name}`)];
}

function keysOfVolume({ type, object }: ObjectChange<PersistentVolume>, { client }: ComponentContext): string[] {
  const { claimRef } = object.spec;
  const own = type === 'DELETED' ? [] : [`volume ${object.metadata.name}`];
  const claims = client.list(pvcResource);
  // A PVC that has lost the claimRef binds the volume again, or becomes Lost if another PVC was faster.
  const displaced = claims
    .filter(({ metadata, spec }) => spec.volumeName === object.metadata.name && metadata.uid !== claimRef?.uid)
    .filter(({ metadata }) => metadata.annotations?.[bindCompletedAnnotation])
    .map((claim) => `round ${keyOf(claim)}`);

  if (claimRef?.uid) return [...own, `claim ${claimRef.namespace}/${claimRef.name}`, ...displaced];
  return [...own, ...displaced, ...keysOfUnboundClaims(claims)];
}

const keysOfUnboundClaims = (all: readonly PersistentVolumeClaim[]): string[] =>
  all.filter((claim) => !claim.metadata.annotations?.[bindCompletedAnnotation]).map((claim) => `round ${keyOf(claim)}`);

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const space = key.indexOf(' ');
  const { namespace, name } = splitKey(key.slice(space + 1));
  if (key.startsWith('volume ')) {
    const volume = context.client.find(pvResource, name);
    if (volume) syncVolume(volume, context);
    return undefined;
  }

  const claim = context.client.find(pvcResource, name, namespace);
  if (!claim) return undefined;

  const created = parseTime(claim.metadata.creationTimestamp);
  if (key.startsWith('round ')) {
    if (!isSyncTime(created, context.now)) return nextSyncTime(created, context.now);
    syncClaim(claim, context);
    return undefined; // later resyncs use the `claim` key
  }

  return syncClaim(claim, context);
}
