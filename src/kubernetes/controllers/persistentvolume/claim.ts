// Syncs one PVC: binds it, leaves it Pending or marks it Lost. Mirrors syncClaim in
// pkg/controller/volume/persistentvolume/pv_controller.go.
import { parseTime } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { claimNameOf } from '../../apis/core/pod/claims.ts';
import type { PersistentVolumeClaim, Pod, StorageClass } from '../../apis/types.ts';
import type { ComponentContext, EventToRecord } from '../../client/index.ts';
import {
  betaProvisionerAnnotation,
  bindCompletedAnnotation,
  boundByControllerAnnotation,
  classOf,
  findDefaultStorageClass,
  isBoundTo,
  isStorageClassUnset,
  provisionerAnnotation,
  selectedNodeAnnotation,
} from '../shared/claims.ts';
import { tryRecordEvent } from '../shared/events.ts';
import { bindVolumeToClaim, pvcResource, pvResource, setClaimPhase } from './bind.ts';
import { findBestMatchForClaim, findVolumeMismatch } from './match.ts';
import { nextResync } from './resync.ts';

export const pvControllerName = 'persistentvolume-controller';

export function syncClaim(claim: PersistentVolumeClaim, context: ComponentContext): RequeueAt {
  if (claim.metadata.annotations?.[bindCompletedAnnotation]) {
    syncBoundClaim(claim, context);
    return undefined;
  }
  return claim.spec.volumeName ? syncPreboundClaim(claim, context) : syncUnboundClaim(claim, context);
}

type ClaimEvent = Omit<EventToRecord, 'involvedObject'>;

/**
 * Keeps the PVC Pending and records the reason as an Event, at most once per sync period. Returns the next resync time.
 */
function keepPending(
  claim: PersistentVolumeClaim,
  event: ClaimEvent | undefined,
  context: ComponentContext,
): RequeueAt {
  const { client, now } = context;
  if (event) {
    const selector = `involvedObject.uid=${claim.metadata.uid},reason=${event.reason}`;
    const recorded = client
      .list('events', { namespace: claim.metadata.namespace, fieldSelector: selector })
      .filter((e) => e.message === event.message);
    if (!recorded.some((e) => now - parseTime(e.lastTimestamp) < 15_000))
      tryRecordEvent(context, pvControllerName, { involvedObject: claim, ...event });
  }
  if (claim.status?.phase !== 'Pending') setClaimPhase(client, claim, 'Pending');
  return nextResync(parseTime(claim.metadata.creationTimestamp), now);
}

const warning = (reason: string, message: string): ClaimEvent => ({ type: 'Warning', reason, message });
const normal = (reason: string, message: string): ClaimEvent => ({ type: 'Normal', reason, message });

function syncUnboundClaim(claim: PersistentVolumeClaim, context: ComponentContext): RequeueAt {
  const { client } = context;
  const storageClass = client.find('storageclasses.storage.k8s.io', classOf(claim));
  const waits = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
  const volume = findBestMatchForClaim(client.list(pvResource), claim, waits);
  if (volume) {
    bindVolumeToClaim(client, volume, claim);
    return undefined;
  }

  const byDefault = isStorageClassUnset(claim) ? findDefaultStorageClass(client) : undefined;
  if (byDefault) {
    client.update(pvcResource, claim, (draft) => {
      draft.spec.storageClassName = byDefault.metadata.name;
    });
    return undefined;
  }

  if (waits && !claim.metadata.annotations?.[selectedNodeAnnotation])
    return keepPending(claim, consumerEvent(claim, context), context);
  if (classOf(claim)) return provision(claim, storageClass, context);

  return keepPending(
    claim,
    normal('FailedBinding', 'no persistent volumes available for this claim and no storage class is set'),
    context,
  );
}

function consumerEvent(claim: PersistentVolumeClaim, { client }: ComponentContext): ClaimEvent {
  const uses = (pod: Pod): boolean =>
    (pod.spec.volumes ?? []).some((volume) => claimNameOf(pod, volume) === claim.metadata.name);
  const waiting = client
    .list('pods', { namespace: claim.metadata.namespace })
    .filter((pod) => !pod.spec.nodeName && uses(pod))
    .map((pod) => pod.metadata.name);
  if (waiting.length === 0)
    return normal('WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
  return normal(
    'WaitForPodScheduled',
    `waiting for ${waiting.length > 1 ? 'pods' : 'pod'} ${waiting.join(',')} to be scheduled`,
  );
}

/** Annotates the PVC for the external provisioner of its StorageClass. */
function provision(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
  context: ComponentContext,
): RequeueAt {
  if (!storageClass)
    return keepPending(
      claim,
      warning('ProvisioningFailed', `storageclass.storage.k8s.io "${classOf(claim)}" not found`),
      context,
    );
  const { provisioner } = storageClass;
  if (provisioner.startsWith('kubernetes.io/'))
    return keepPending(claim, warning('ProvisioningFailed', `no volume plugin matched name: ${provisioner}`), context);
  const marked = context.client.update(pvcResource, claim, (draft) => {
    draft.metadata.annotations = {
      ...draft.metadata.annotations,
      [betaProvisionerAnnotation]: provisioner,
      [provisionerAnnotation]: provisioner,
    };
  });
  const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`;
  return keepPending(marked, normal('ExternalProvisioning', message), context);
}

/** Syncs an unbound PVC that sets `spec.volumeName`. */
function syncPreboundClaim(claim: PersistentVolumeClaim, context: ComponentContext): RequeueAt {
  const { client } = context;
  const volume = client.find(pvResource, claim.spec.volumeName!);
  if (!volume) return keepPending(claim, undefined, context);
  if (!volume.spec.claimRef) {
    const reason = findVolumeMismatch(volume, claim);
    if (reason)
      return keepPending(
        claim,
        warning('VolumeMismatch', `Cannot bind to requested volume "${volume.metadata.name}": ${reason}`),
        context,
      );
  } else if (!isBoundTo(volume, claim)) {
    const chosenByUser = !claim.metadata.annotations?.[boundByControllerAnnotation];
    return keepPending(
      claim,
      chosenByUser
        ? warning('FailedBinding', `volume "${volume.metadata.name}" already bound to a different claim.`)
        : undefined,
      context,
    );
  }
  bindVolumeToClaim(client, volume, claim);
  return undefined;
}

function syncBoundClaim(claim: PersistentVolumeClaim, context: ComponentContext): void {
  const { client } = context;
  const name = claim.spec.volumeName;
  const volume = name ? client.find(pvResource, name) : undefined;
  if (!name) {
    markClaimLost(
      claim,
      'ClaimLost',
      'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
      context,
    );
    return;
  }
  if (!volume) {
    markClaimLost(
      claim,
      'ClaimLost',
      'Bound claim has lost its PersistentVolume. Data on the volume is lost!',
      context,
    );
    return;
  }
  if (volume.spec.claimRef?.uid && !isBoundTo(volume, claim)) {
    markClaimLost(
      claim,
      'ClaimMisbound',
      'Two claims are bound to the same volume, this one is bound incorrectly',
      context,
    );
    return;
  }
  bindVolumeToClaim(client, volume, claim);
}

function markClaimLost(claim: PersistentVolumeClaim, reason: string, message: string, context: ComponentContext): void {
  if (claim.status?.phase === 'Lost') return;
  setClaimPhase(context.client, claim, 'Lost');
  tryRecordEvent(context, pvControllerName, { involvedObject: claim, ...warning(reason, message) });
}
