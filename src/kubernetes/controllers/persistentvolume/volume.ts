// Syncs one PersistentVolume: updates its phase and reclaims it once released. Mirrors syncVolume in
// pkg/controller/volume/persistentvolume/pv_controller.go.
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { PersistentVolume } from '../../apis/types.ts';
import type { ComponentContext } from '../../client/index.ts';
import { boundByControllerAnnotation, provisionedByAnnotation } from '../shared/claims.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { pvcResource, pvResource, setVolumePhase } from './bind.ts';
import { pvControllerName } from './claim.ts';
import { recycleVolume } from './recycle.ts';

const recordEvent = eventRecorderFor(pvControllerName);

export function syncVolume(volume: PersistentVolume, context: ComponentContext): void {
  const { client } = context;
  const ref = volume.spec.claimRef;
  if (!ref?.uid) {
    setVolumePhase(client, volume, 'Available');
    return;
  }

  const named = client.find(pvcResource, ref.name!, ref.namespace);
  const claim = named?.metadata.uid === ref.uid ? named : undefined;
  if (!claim) {
    release(volume, context);
    return;
  }

  if (!claim.spec.volumeName) return; // syncClaim completes the binding
  if (claim.spec.volumeName === volume.metadata.name) {
    setVolumePhase(client, volume, 'Bound');
    return;
  }

  if (
    volume.metadata.annotations?.[provisionedByAnnotation] &&
    volume.spec.persistentVolumeReclaimPolicy === 'Delete'
  ) {
    release(volume, context);
    return;
  }

  unbind(volume, context);
}

/**
 * Makes a volume Available after its PVC was deleted or bound elsewhere. A claimRef set by the user keeps its name, so
 * the volume stays reserved.
 */
function unbind(volume: PersistentVolume, { client }: ComponentContext): void {
  const free = client.update(pvResource, volume, (draft) => {
    if (draft.metadata.annotations?.[boundByControllerAnnotation]) {
      delete draft.spec.claimRef;
      delete draft.metadata.annotations[boundByControllerAnnotation];
    } else {
      delete draft.spec.claimRef!.uid;
      delete draft.spec.claimRef!.resourceVersion;
    }
  });
  setVolumePhase(client, free, 'Available');
}

function release(volume: PersistentVolume, context: ComponentContext): void {
  const { client } = context;
  if (volume.status?.phase === 'Failed') return;

  const released = setVolumePhase(client, volume, 'Released');
  if (volume.spec.persistentVolumeReclaimPolicy === 'Recycle' && recycleVolume(released, context))
    unbind(released, context);
  if (volume.spec.persistentVolumeReclaimPolicy !== 'Delete') return;
  if (volume.metadata.annotations?.[provisionedByAnnotation]) return; // the external provisioner deletes it

  const deletionError = getDeletionError(volume);
  if (!deletionError) {
    ignoreNotFound(() => client.delete(pvResource, volume.metadata.name));
    return;
  }

  setVolumePhase(client, released, 'Failed', deletionError);
  recordEvent(volume, 'Warning', 'VolumeFailedDelete', deletionError, context);
}

/** Returns why the controller cannot delete the volume's backing storage, or undefined if it can. */
function getDeletionError(volume: PersistentVolume): string | undefined {
  const path = volume.spec.hostPath?.path;
  if (path === undefined)
    return `error getting deleter volume plugin for volume "${volume.metadata.name}": no deletable volume plugin matched`;
  return /^\/tmp\/.+/.test(path) ? undefined : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
}
