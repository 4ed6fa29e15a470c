// A stand-in for the local-path provisioner. It has no Pod, and records no Events.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { localPathProvisionerName } from '#kubernetes/controllers/localpath/index.ts';
import type { RealApi } from './api.ts';

export const volumesDirectory = '/opt/local-path-provisioner';

export const provisionedBy = 'pv.kubernetes.io/provisioned-by';
export const requestedProvisioner = 'volume.kubernetes.io/storage-provisioner';
const selectedNode = 'volume.kubernetes.io/selected-node';

/** Whether a PVC is waiting for a volume that the local-path provisioner supports. */
export const canProvision = ({ metadata: { annotations = {} }, spec }: KubeObject): boolean =>
  annotations[requestedProvisioner] === localPathProvisionerName &&
  annotations[selectedNode] !== undefined &&
  !spec.volumeName &&
  !spec.selector &&
  spec.accessModes.every((mode: string) => mode.startsWith('ReadWriteOnce'));

/** Creates a volume only after the real controller and scheduler have asked for one. */
export async function runProvisioner(api: RealApi): Promise<void> {
  const volumes = await api.list('persistentvolumes');
  for (const { metadata, spec } of (await api.list('persistentvolumeclaims')).filter(canProvision)) {
    const { name, namespace, uid, annotations = {} } = metadata;
    const node = annotations[selectedNode];
    if (volumes.some((volume) => volume.metadata.name === `pvc-${uid}`)) continue;
    const classes = await api.list('storageclasses.storage.k8s.io');
    await api.create('persistentvolumes', {
      metadata: { name: `pvc-${uid}`, annotations: { [provisionedBy]: annotations[requestedProvisioner] } },
      spec: {
        capacity: spec.resources.requests,
        accessModes: spec.accessModes,
        storageClassName: spec.storageClassName,
        persistentVolumeReclaimPolicy: classes.find((each) => each.metadata.name === spec.storageClassName)
          ?.reclaimPolicy,
        hostPath: { path: `${volumesDirectory}/pvc-${uid}_${namespace}_${name}`, type: 'DirectoryOrCreate' },
        nodeAffinity: {
          required: {
            nodeSelectorTerms: [
              { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] },
            ],
          },
        },
        claimRef: { name, namespace, uid },
      },
    });
  }
  const isDisposable = ({ metadata, spec, status }: KubeObject): boolean =>
    Boolean(metadata.annotations?.[provisionedBy]) &&
    status.phase === 'Released' &&
    spec.persistentVolumeReclaimPolicy === 'Delete';
  for (const volume of volumes.filter(isDisposable)) await api.delete('persistentvolumes', volume);
}
