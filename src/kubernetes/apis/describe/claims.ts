// `kubectl describe` output for PersistentVolumeClaims (PVCs), and for the PVC templates of ephemeral volumes and
// StatefulSets.
import { goValue } from '#lib/go/goFormat.ts';
import { formatAccessModes } from '../support/columns.ts';
import { formatQuantityCell } from '../support/quantities.ts';
import type { PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimTemplate } from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { writeAnnotations, writeLabels } from './metadata.ts';

/** Returns the StorageClass name of a PVC or PV. The beta annotation takes precedence over the field. */
export const storageClassText = ({ metadata, spec }: PersistentVolumeClaimTemplate | PersistentVolume): string =>
  metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? '';

/**
 * Writes capacity, access modes, volume mode and data source. The first two are empty unless the PVC has a volumeName.
 */
export function writeClaimSpec(
  out: DescribeWriter,
  { spec, status }: Pick<PersistentVolumeClaim, 'spec' | 'status'>,
): void {
  const bound = Boolean(spec.volumeName);
  out.field('Capacity', bound ? formatQuantityCell(status?.capacity?.storage) : '');
  out.field('Access Modes', bound ? formatAccessModes(status?.accessModes) : '');
  if (spec.volumeMode !== undefined) out.field('VolumeMode', spec.volumeMode);
  if (!spec.dataSource) return;

  const { apiGroup, kind, name } = spec.dataSource;
  out.heading('DataSource');
  if (typeof apiGroup === 'string') out.field('APIGroup', apiGroup, 1);
  out.field('Kind', kind, 1);
  out.field('Name', name, 1);
}

/** Writes the PVC template of an ephemeral volume. */
export function writeClaimTemplate(out: DescribeWriter, { metadata = {}, spec }: PersistentVolumeClaimTemplate): void {
  out.field('StorageClass', storageClassText({ metadata, spec }));
  out.field('Volume', spec.volumeName ?? '');
  writeLabels(out, metadata.labels);
  writeAnnotations(out, metadata.annotations);
  writeClaimSpec(out, { spec });
}

/** Writes a StatefulSet's volumeClaimTemplates. */
export function writeClaimTemplates(out: DescribeWriter, claims: PersistentVolumeClaim[] = []): void {
  if (claims.length === 0) out.field('Volume Claims', '<none>');
  else out.heading('Volume Claims');
  for (const claim of claims) {
    const { metadata, spec } = claim;
    const storage = spec.resources?.requests?.storage;
    out.field('Name', metadata.name, 1);
    out.field('StorageClass', storageClassText(claim), 1);
    writeLabels(out, metadata.labels, 'Labels', '  ');
    writeLabels(out, metadata.annotations, 'Annotations', '  ');
    out.field('Capacity', storage === undefined ? '<default>' : formatQuantityCell(storage), 1);
    out.field('Access Modes', goValue(spec.accessModes ?? []), 1);
  }
}
