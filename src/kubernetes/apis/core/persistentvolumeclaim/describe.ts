// The output of `kubectl describe persistentvolumeclaim`, including the Pods that use the PVC.
import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import { storageClassText, writeClaimSpec } from '../../describe/claims.ts';
import { writeConditionsWithProbeTime } from '../../describe/conditions.ts';
import type { DescribeReader, Describer } from '../../describe/contract.ts';
import { writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { formatTimeSince } from '../../support/columns.ts';
import type { PersistentVolumeClaim, Pod } from '../../types.ts';

/** Returns the names of the Pods that mount or own the PVC. */
function listPodsUsingClaim(reader: DescribeReader, { metadata }: PersistentVolumeClaim): string[] {
  const mounts = (pod: Pod): boolean =>
    (pod.spec.volumes ?? []).some((volume) => volume.persistentVolumeClaim?.claimName === metadata.name);
  const owners = (metadata.ownerReferences ?? []).filter(({ kind }) => kind === 'Pod').map(({ uid }) => uid);
  const pods = reader.list('pods', { namespace: metadata.namespace });
  const using = pods.filter((pod) => mounts(pod) || owners.includes(pod.metadata.uid ?? ''));
  return using.map((pod) => pod.metadata.name).sort(byCodePoint);
}

export const persistentVolumeClaimDescriber: Describer<PersistentVolumeClaim> = {
  resource: 'persistentvolumeclaims',
  describe(claim, out, { reader, now }) {
    const { metadata, spec, status = {} } = claim;
    const usedBy = listPodsUsingClaim(reader, claim);
    writeName(out, claim);
    out.field('StorageClass', storageClassText(claim));
    out.field(
      'Status',
      metadata.deletionTimestamp
        ? `Terminating (lasts ${formatTimeSince(metadata.deletionTimestamp, now)})`
        : (status.phase ?? ''),
    );

    out.field('Volume', spec.volumeName ?? '');
    writeLabelsAndAnnotations(out, claim);
    out.field('Finalizers', goValue(metadata.finalizers ?? []));
    writeClaimSpec(out, { spec, status });
    out.fields('Used By', usedBy);
    writeConditionsWithProbeTime(out, status.conditions, 'LastProbeTime');
  },
};
