// The output of `kubectl describe namespace`, including ResourceQuotas and LimitRanges.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { ignoreNotFound } from '../../../apimachinery/status.ts';
import { writeConditionsWithTransitionTime } from '../../describe/conditions.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { sortedKeys, writeLabelsAndAnnotations } from '../../describe/metadata.ts';
import { writeLimits, writeScopes } from '../../describe/quotas.ts';
import { formatQuantityCell } from '../../support/quantities.ts';
import type { LimitRange, Namespace, ResourceQuota } from '../../types.ts';

function writeQuota(out: DescribeWriter, quota: ResourceQuota): void {
  const { hard, used } = quota.status ?? {};
  out.field('Name', quota.metadata.name, 1);
  writeScopes(out, quota, 1, '*');
  out.row(1, 'Resource', 'Used', 'Hard');
  out.row(1, '--------', '---', '---');
  for (const name of sortedKeys(hard))
    out.row(1, name, formatQuantityCell(used?.[name]), formatQuantityCell(hard?.[name]));
}

function writeQuotas(out: DescribeWriter, quotas: readonly ResourceQuota[]): void {
  out.piece('\n');
  if (quotas.length === 0) {
    out.row(0, 'No resource quota.');
    return;
  }
  out.row(0, 'Resource Quotas');
  for (const quota of [...quotas].sort((a, b) => byCodePoint(a.metadata.name, b.metadata.name))) writeQuota(out, quota);
}

function writeLimitRanges(out: DescribeWriter, ranges: readonly LimitRange[]): void {
  out.piece('\n');
  if (ranges.length === 0) {
    out.row(0, 'No LimitRange resource.');
    return;
  }
  out.row(0, 'Resource Limits');
  writeLimits(out, ranges, ' ');
}

export const namespaceDescriber: Describer<Namespace> = {
  resource: 'namespaces',
  events: 'none',
  describe(namespace, out, { reader }) {
    const { metadata, status } = namespace;
    const quotas = ignoreNotFound(() => reader.list('resourcequotas', { namespace: metadata.name }));
    const ranges = ignoreNotFound(() => reader.list('limitranges', { namespace: metadata.name }));
    out.field('Name', metadata.name);
    writeLabelsAndAnnotations(out, namespace);
    out.field('Status', status?.phase ?? '');
    if (status?.conditions?.length) writeConditionsWithTransitionTime(out, status.conditions);
    if (quotas) writeQuotas(out, quotas);
    if (ranges) writeLimitRanges(out, ranges);
  },
};
