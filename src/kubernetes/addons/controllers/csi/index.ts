// Simulates csi-provisioner, which provisions volumes for PersistentVolumeClaims that use a CSI driver's
// StorageClasses. The driver runs in the same Pod.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const csiProvisioner: Component = createAddonComponent({
  name: 'csi-provisioner',
  watches: {
    persistentvolumeclaims: '*v1.PersistentVolumeClaim',
    'storageclasses.storage.k8s.io': '*v1.StorageClass',
    persistentvolumes: '*v1.PersistentVolume',
  },
  computesBackoff: true,
  sync,
});
