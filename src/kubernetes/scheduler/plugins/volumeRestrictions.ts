// Rejects every node while another Pod uses one of this Pod's ReadWriteOncePod PVCs.
import type { Pod } from '../../apis/types.ts';
import type { SchedulerPlugin } from '../framework.ts';

const claimNamesOf = (pod: Pod): string[] =>
  (pod.spec.volumes ?? [])
    .map((v) => v.persistentVolumeClaim?.claimName)
    .filter((name): name is string => Boolean(name));

const claimInUse =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod';

export const volumeRestrictions: SchedulerPlugin = {
  name: 'VolumeRestrictions',
  prepare: ({ pod, lister, nodes }) => {
    const namespace = pod.metadata.namespace;
    const exclusiveClaims = claimNamesOf(pod).filter((name) =>
      lister.find('persistentvolumeclaims', name, namespace)?.spec?.accessModes?.includes('ReadWriteOncePod'),
    );
    if (!exclusiveClaims.length) return undefined;
    const usesClaim = (other: Pod) =>
      other.metadata.namespace === namespace && claimNamesOf(other).some((name) => exclusiveClaims.includes(name));
    return nodes.some(({ pods }) => pods.some(usesClaim)) ? { filter: () => ({ reasons: [claimInUse] }) } : undefined;
  },
};
