// The output of `kubectl describe persistentvolume`.
import { goValue } from '#lib/go/goFormat.ts';
import { storageClassText } from '../../describe/claims.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { writeLabelsAndAnnotations } from '../../describe/metadata.ts';
import { writePersistentSource } from '../../describe/volumes.ts';
import { formatAccessModes, formatTimeSince } from '../../support/columns.ts';
import { formatQuantityCell } from '../../support/quantities.ts';
import type { NodeSelectorRequirement, PersistentVolume, VolumeNodeAffinity } from '../../types.ts';

const requirementText = ({ key, operator, values = [] }: NodeSelectorRequirement): string =>
  `${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(', ')}]` : ''}`;

function writeAffinity(out: DescribeWriter, affinity: VolumeNodeAffinity | undefined): void {
  const terms = affinity?.required?.nodeSelectorTerms;
  out.field('Node Affinity', affinity?.required ? '' : '<none>');
  if (!affinity?.required) return;
  out.field('Required Terms', terms?.length ? '' : '<none>', 1);
  (terms ?? []).forEach(({ matchExpressions = [] }, i) =>
    out.fields(`Term ${i}`, matchExpressions.map(requirementText), '    '),
  );
}

export const persistentVolumeDescriber: Describer<PersistentVolume> = {
  resource: 'persistentvolumes',
  describe(volume, out, { now }) {
    const { metadata, spec, status = {} } = volume;
    const claim = spec.claimRef;
    out.field('Name', metadata.name);
    writeLabelsAndAnnotations(out, volume);
    out.field('Finalizers', goValue(metadata.finalizers ?? []));
    out.field('StorageClass', storageClassText(volume));
    out.field(
      'Status',
      metadata.deletionTimestamp
        ? `Terminating (lasts ${formatTimeSince(metadata.deletionTimestamp, now)})`
        : (status.phase ?? ''),
    );

    out.field('Claim', claim ? `${claim.namespace ?? ''}/${claim.name ?? ''}` : '');
    out.field('Reclaim Policy', spec.persistentVolumeReclaimPolicy ?? '');
    out.field('Access Modes', formatAccessModes(spec.accessModes));
    if (spec.volumeMode !== undefined) out.field('VolumeMode', spec.volumeMode);
    out.field('Capacity', formatQuantityCell(spec.capacity?.storage));
    writeAffinity(out, spec.nodeAffinity);
    out.field('Message', status.message ?? '');
    writePersistentSource(out, spec);
  },
};
