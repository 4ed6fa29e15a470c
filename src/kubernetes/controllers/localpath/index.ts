// Rancher's local-path provisioner: creates a hostPath PersistentVolume on the selected node for a PVC, and deletes it
// once released.

import type { RequeueAt } from '#lib/sim/index.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreApiError, ignoreNotFound, internalError } from '../../apimachinery/status.ts';
import type { NewObject, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import {
  claimReference,
  classOf,
  provisionedByAnnotation,
  provisionerAnnotation,
  selectedNodeAnnotation,
} from '../shared/claims.ts';
import { tryRecordEvent } from '../shared/events.ts';

const provisioner = 'rancher.io/local-path';

export { provisioner as localPathProvisionerName };

const root = '/opt/local-path-provisioner';
const account = 'system:serviceaccount:local-path-storage:local-path-provisioner-service-account';

const findRunningContainer = (pod: Pod | undefined): string | undefined =>
  pod?.status?.containerStatuses?.find(
    ({ image, state }) => state?.running && image?.includes('local-path-provisioner'),
  )?.containerID;

function hasProvisionerStarted({ type, object, old }: ObjectChange<Pod>): boolean {
  const container = type === 'MODIFIED' ? findRunningContainer(object) : undefined;
  return container !== undefined && container !== findRunningContainer(old);
}

export const localPathProvisioner: Component = {
  name: 'local-path-provisioner',
  credential: {
    kind: 'component',
    user: account,
    groups: ['system:serviceaccounts', 'system:serviceaccounts:local-path-storage', 'system:authenticated'],
  },
  // The default backoff of sig-storage-lib-external-provisioner.
  retry: { base: 15_000, longest: 1_000_000 },
  watches: [
    watchResource('persistentvolumeclaims', ({ type, object }) =>
      type === 'DELETED' ? [] : [`claim ${object.metadata.namespace}/${object.metadata.name}`],
    ),
    watchResource('persistentvolumes', ({ type, object }) =>
      type === 'DELETED' ? [] : [`volume ${object.metadata.name}`],
    ),
    // During a rollout, one instance is always running. The new one has no backoffs, and lists the PVCs.
    watchResource('pods', (change, { client }) =>
      hasProvisionerStarted(change)
        ? client.list('persistentvolumeclaims').map((claim) => `claim ${keyOf(claim)}`)
        : [],
    ),
  ],
  reconcile(key, context) {
    const { namespace, name } = splitKey(key.slice(key.indexOf(' ') + 1));
    return key.startsWith('volume ') ? reclaim(name, context) : provision(namespace, name, context);
  },
};

function reclaim(name: string, { client }: ComponentContext): RequeueAt {
  const volume = client.find('persistentvolumes', name);
  const owned =
    volume?.metadata.annotations?.[provisionedByAnnotation] === provisioner && !volume.metadata.deletionTimestamp;
  if (owned && volume.status?.phase === 'Released' && volume.spec.persistentVolumeReclaimPolicy === 'Delete')
    ignoreNotFound(() => client.delete('persistentvolumes', name));
  return undefined;
}

function provision(namespace: string | undefined, name: string, context: ComponentContext): RequeueAt {
  const { client } = context;
  const claim = client.find('persistentvolumeclaims', name, namespace);
  if (
    !claim ||
    claim.spec.volumeName ||
    claim.metadata.deletionTimestamp ||
    claim.metadata.annotations?.[provisionerAnnotation] !== provisioner
  )
    return undefined;

  const storageClass = client.find('storageclasses.storage.k8s.io', classOf(claim));
  const node = claim.metadata.annotations?.[selectedNodeAnnotation];
  if (storageClass?.provisioner !== provisioner || (!node && storageClass.volumeBindingMode === 'WaitForFirstConsumer'))
    return undefined;

  const recordEvent = (reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal'): void =>
    tryRecordEvent(context, provisioner, { involvedObject: claim, type, reason, message });
  recordEvent('Provisioning', `External provisioner is provisioning volume for claim "${namespace}/${name}"`);

  const cause = findProvisioningError(claim)?.message;
  if (cause || !node) {
    const message = `failed to provision volume with StorageClass "${storageClass.metadata.name}": ${cause}`;
    recordEvent('ProvisioningFailed', message, 'Warning');
    throw internalError(message);
  }

  const volume = buildVolume(claim, storageClass, node);
  ignoreApiError('AlreadyExists', () => client.create('persistentvolumes', volume));
  recordEvent('ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`);
  return undefined;
}

const singleNodeAccessModes = ['ReadWriteOnce', 'ReadWriteOncePod'];

/**
 * Returns why a PVC cannot be provisioned, with the PVC's field if one is at fault. A node-local directory cannot be
 * shared between nodes, and a new volume cannot match a selector.
 */
export function findProvisioningError({
  metadata,
  spec,
}: PersistentVolumeClaim): { message: string; field?: string } | undefined {
  if (spec.selector) return { message: 'claim.Spec.Selector is not supported', field: 'spec.selector' };
  if (!spec.accessModes!.every((mode) => singleNodeAccessModes.includes(mode)))
    return {
      message: 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes',
      field: 'spec.accessModes',
    };
  return metadata.annotations?.[selectedNodeAnnotation]
    ? undefined
    : { message: 'configuration error, no node was specified' };
}

function buildVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  node: string,
): NewObject<PersistentVolume> {
  const { uid, namespace, name } = claim.metadata;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: `pvc-${uid}`,
      annotations: { 'local.path.provisioner/selected-node': node, [provisionedByAnnotation]: provisioner },
    },
    spec: {
      accessModes: claim.spec.accessModes,
      capacity: { storage: claim.spec.resources!.requests!.storage! },
      claimRef: claimReference(claim),
      hostPath: { path: `${root}/pvc-${uid}_${namespace}_${name}`, type: 'DirectoryOrCreate' },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] },
          ],
        },
      },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: 'Filesystem',
    },
  };
}
