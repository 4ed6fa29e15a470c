// Rejects nodes that would exceed a CSI driver's volume limit in their CSINode.
import type { Pod } from '../../apis/types.ts';
import type { SchedulerLister, SchedulerPlugin } from '../framework.ts';

/** Returns `driver/handle` for each CSI volume bound to one of the Pod's PVCs. */
function attachmentsOf(pod: Pod, lister: SchedulerLister): Set<string> {
  const out = new Set<string>();
  for (const volume of pod.spec.volumes ?? []) {
    const name = volume.persistentVolumeClaim?.claimName;
    const claim = name ? lister.find('persistentvolumeclaims', name, pod.metadata.namespace) : undefined;
    const csi = claim?.spec?.volumeName && lister.find('persistentvolumes', claim.spec.volumeName)?.spec?.csi;
    if (csi) out.add(`${csi.driver}/${csi.volumeHandle}`);
  }
  return out;
}

export const nodeVolumeLimits: SchedulerPlugin = {
  name: 'NodeVolumeLimits',
  prepare: ({ pod, lister }) => {
    const requested = attachmentsOf(pod, lister);
    if (!requested.size) return undefined;
    return {
      filter: (info) => {
        const drivers = lister.find('csinodes.storage.k8s.io', info.name)?.spec?.drivers ?? [];
        const attached = new Set([...requested, ...info.pods.flatMap((other) => [...attachmentsOf(other, lister)])]);
        const over = drivers.some(
          ({ name, allocatable }) =>
            allocatable?.count !== undefined &&
            [...attached].filter((id) => id.startsWith(`${name}/`)).length > allocatable.count,
        );
        return over ? { reasons: ['node(s) exceed max volume count'] } : undefined;
      },
    };
  },
};
