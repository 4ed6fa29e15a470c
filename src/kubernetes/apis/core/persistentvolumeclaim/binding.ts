// Annotations and references that link a PVC, its StorageClass and its PV, for use in binding, provisioning and
// mounting.
import type { KubeObject } from '../../../apimachinery/object.ts';

export const selectedNodeAnnotation = 'volume.kubernetes.io/selected-node';
export const provisionerAnnotation = 'volume.kubernetes.io/storage-provisioner';
export const betaProvisionerAnnotation = 'volume.beta.kubernetes.io/storage-provisioner';
export const provisionedByAnnotation = 'pv.kubernetes.io/provisioned-by';
export const boundByControllerAnnotation = 'pv.kubernetes.io/bound-by-controller';
export const bindCompletedAnnotation = 'pv.kubernetes.io/bind-completed';
const betaClassAnnotation = 'volume.beta.kubernetes.io/storage-class';

export const classOf = (object: KubeObject): string =>
  object.metadata.annotations?.[betaClassAnnotation] ?? object.spec.storageClassName ?? '';
/** Whether a PVC has no storage class set at all, as opposed to an explicitly empty one. */
export const isStorageClassUnset = (claim: KubeObject): boolean =>
  claim.metadata.annotations?.[betaClassAnnotation] === undefined &&
  (claim.spec.storageClassName ?? undefined) === undefined;

export function isBoundTo(volume: KubeObject, claim: KubeObject): boolean {
  const ref = volume.spec.claimRef;
  return (
    Boolean(ref) &&
    ref.name === claim.metadata.name &&
    ref.namespace === claim.metadata.namespace &&
    (!ref.uid || ref.uid === claim.metadata.uid)
  );
}

export const claimReference = ({ metadata }: KubeObject): Record<string, unknown> => ({
  kind: 'PersistentVolumeClaim',
  namespace: metadata.namespace,
  name: metadata.name,
  uid: metadata.uid,
  apiVersion: 'v1',
  resourceVersion: metadata.resourceVersion,
});
