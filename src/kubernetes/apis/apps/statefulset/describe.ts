// The output of `kubectl describe statefulset`.
import { formatSelector, fromLabelSelector } from '../../../apimachinery/labels.ts';
import { writeClaimTemplates } from '../../describe/claims.ts';
import type { Describer } from '../../describe/contract.ts';
import { writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { formatPodCounts } from '../../describe/podCounts.ts';
import { writePodTemplate } from '../../describe/podTemplate.ts';
import type { StatefulSet } from '../../types.ts';

export const statefulSetDescriber: Describer<StatefulSet> = {
  resource: 'statefulsets.apps',
  describe(set, out, { reader }) {
    const { metadata, spec, status } = set;
    const counts = formatPodCounts(reader, set, spec.selector);
    writeName(out, set);
    out.field('CreationTimestamp', out.time(metadata.creationTimestamp));
    out.field('Selector', formatSelector(fromLabelSelector(spec.selector)));
    writeLabelsAndAnnotations(out, set);

    const { describesStatefulSetPolicies } = out.release.features;
    if (describesStatefulSetPolicies && spec.serviceName) out.field('Service Name', spec.serviceName);
    if (describesStatefulSetPolicies && spec.podManagementPolicy)
      out.field('Pod Management Policy', spec.podManagementPolicy);
    out.field('Replicas', `${spec.replicas} desired | ${status?.replicas ?? 0} total`);
    out.field('Update Strategy', spec.updateStrategy?.type ?? '');

    const rolling = spec.updateStrategy?.rollingUpdate;
    if (rolling?.partition !== undefined) {
      out.field('Partition', rolling.partition, 1);
      if (rolling.maxUnavailable !== undefined) out.field('MaxUnavailable', rolling.maxUnavailable, 1);
    }

    const retention = spec.persistentVolumeClaimRetentionPolicy;
    if (describesStatefulSetPolicies && retention) {
      out.heading('Persistent Volume Claim Retention Policy');
      out.field('WhenDeleted', retention.whenDeleted ?? '', 1);
      out.field('WhenScaled', retention.whenScaled ?? '', 1);
    }

    out.field('Pods Status', counts);
    writePodTemplate(out, spec.template);
    writeClaimTemplates(out, spec.volumeClaimTemplates);
  },
};
