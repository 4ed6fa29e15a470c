// Admission plugins that set the default StorageClass and IngressClass, add protection finalizers to PVs and PVCs, and
// check PVC expansion.
import { findNewest, type KubeObject } from '../../apimachinery/object.ts';
import { parseQuantity } from '../../apimachinery/quantity.ts';
import { forbidden } from '../../apimachinery/status.ts';
import { isDefaultStorageClass } from '../../apis/storage/storageclass/defaultClass.ts';
import type { PersistentVolumeClaim } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

const isDefault = (annotation: string) => (object: KubeObject) => object.metadata.annotations?.[annotation] === 'true';

export const defaultStorageClass: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  mutate(request) {
    if (request.operation !== 'CREATE' || !isRequestFor(request, 'persistentvolumeclaims') || request.subresource)
      return;
    const { object } = request;
    if (
      object.spec.storageClassName !== undefined ||
      object.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] !== undefined
    )
      return;
    const found = findNewest(
      createAdmissionReader(request).list('storageclasses.storage.k8s.io').filter(isDefaultStorageClass),
    );
    if (found) object.spec.storageClassName = found.metadata.name;
  },
};

export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  mutate(request) {
    if (request.operation !== 'CREATE' || !isRequestFor(request, 'ingresses.networking.k8s.io') || request.subresource)
      return;
    const { object } = request;
    if (
      object.spec.ingressClassName !== undefined ||
      object.metadata.annotations?.['kubernetes.io/ingress.class'] !== undefined
    )
      return;
    const found = findNewest(
      createAdmissionReader(request)
        .list('ingressclasses.networking.k8s.io')
        .filter(isDefault('ingressclass.kubernetes.io/is-default-class')),
    );
    if (found) object.spec.ingressClassName = found.metadata.name;
  },
};

const protections: Readonly<Record<string, string>> = {
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
  persistentvolumes: 'kubernetes.io/pv-protection',
};

export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  mutate({ operation, resourceText, object, subresource }) {
    const finalizer = protections[resourceText];
    if (operation !== 'CREATE' || subresource || !finalizer || object.metadata.finalizers?.includes(finalizer)) return;
    object.metadata.finalizers = [...(object.metadata.finalizers ?? []), finalizer];
  },
};

const requested = (claim: PersistentVolumeClaim | undefined): string => claim?.spec.resources?.requests?.storage ?? '0';

function allowsExpansion(request: AdmissionRequest<PersistentVolumeClaim>): boolean {
  const name = request.object.spec.storageClassName;
  return name
    ? (createAdmissionReader(request).find('storageclasses.storage.k8s.io', name)?.allowVolumeExpansion ?? false)
    : false;
}

export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  validate(request) {
    if (request.operation !== 'UPDATE' || !isRequestFor(request, 'persistentvolumeclaims') || request.subresource)
      return;
    const { object, old } = request;
    if (parseQuantity(requested(object)).compare(parseQuantity(requested(old))) <= 0) return;
    if (old?.status?.phase !== 'Bound')
      throw forbidden(request.resource, request.name, 'Only bound persistent volume claims can be expanded');
    if (!allowsExpansion(request))
      throw forbidden(
        request.resource,
        request.name,
        'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
      );
  },
};
