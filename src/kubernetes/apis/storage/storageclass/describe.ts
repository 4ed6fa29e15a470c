// The output of `kubectl describe storageclass`.
import { formatLabels } from '../../../apimachinery/labels.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { formatTrueFalse } from '../../describe/metadata.ts';
import type { StorageClass, TopologySelectorLabelRequirement, TopologySelectorTerm } from '../../types.ts';
import { isDefaultStorageClass } from './defaultClass.ts';

const requirementText = ({ key, values = [] }: TopologySelectorLabelRequirement): string =>
  `${key} in${values.length > 0 ? ` [${values.join(', ')}]` : ''}`;

function writeTopologies(out: DescribeWriter, topologies: TopologySelectorTerm[]): void {
  out.field('AllowedTopologies', topologies.length === 0 ? '<none>' : '');
  topologies.forEach(({ matchLabelExpressions = [] }, i) =>
    out.fields(`Term ${i}`, matchLabelExpressions.map(requirementText), '  '),
  );
}

export const storageClassDescriber: Describer<StorageClass> = {
  resource: 'storageclasses.storage.k8s.io',
  describe(storageClass, out) {
    const {
      metadata,
      provisioner,
      parameters,
      allowVolumeExpansion,
      mountOptions = [],
      reclaimPolicy,
      volumeBindingMode,
      allowedTopologies,
    } = storageClass;
    out.field('Name', metadata.name);
    out.field('IsDefaultClass', isDefaultStorageClass(storageClass) ? 'Yes' : 'No');
    out.field('Annotations', formatLabels(metadata.annotations));
    out.field('Provisioner', provisioner);
    out.field('Parameters', formatLabels(parameters));
    out.field(
      'AllowVolumeExpansion',
      allowVolumeExpansion === undefined ? '<unset>' : formatTrueFalse(allowVolumeExpansion),
    );

    if (mountOptions.length === 0) out.field('MountOptions', '<none>');
    else out.heading('MountOptions');
    for (const option of mountOptions) out.row(1, option);
    if (reclaimPolicy !== undefined) out.field('ReclaimPolicy', reclaimPolicy);
    if (volumeBindingMode !== undefined) out.field('VolumeBindingMode', volumeBindingMode);
    if (allowedTopologies) writeTopologies(out, allowedTopologies);
  },
};
