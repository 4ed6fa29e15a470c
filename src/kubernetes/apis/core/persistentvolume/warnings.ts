// Warnings for deprecated and non-functional PersistentVolume fields.
import { getOwn, type Json } from '#lib/json.ts';
import { betaNodeLabels } from '../../support/nodeLabels.ts';

/** In upstream's order. Upstream prints `storageos` as `storageOS`. */
const removedSources: readonly (readonly [field: string, displayed: string, text: string])[] = [
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
];

export const storageClassAnnotationWarning = (object: Json): string[] =>
  object.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] === undefined
    ? []
    : [
        'metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead',
      ];

function nodeAffinityWarnings(spec: Json): string[] {
  const terms: Json[] = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return terms.flatMap((term, i) =>
    (term.matchExpressions ?? []).flatMap((e: Json, j: number) => {
      const reason = getOwn(betaNodeLabels, e.key);
      return reason
        ? [`spec.nodeAffinity.required.nodeSelectorTerms[${i}].matchExpressions[${j}].key: ${e.key} is ${reason}`]
        : [];
    }),
  );
}

export function persistentVolumeWarnings(volume: Json): string[] {
  const { spec, metadata } = volume;
  const warnings = storageClassAnnotationWarning(volume);
  if (metadata.annotations?.['volume.beta.kubernetes.io/mount-options'] !== undefined) {
    warnings.push(
      'metadata.annotations[volume.beta.kubernetes.io/mount-options]: deprecated since v1.31; use "mountOptions" attribute instead',
    );
  }
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    warnings.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    );
  }
  warnings.push(...nodeAffinityWarnings(spec));
  for (const [field, displayed, reason] of removedSources)
    if (spec[field]) warnings.push(`spec.${displayed}: ${reason}`);
  return warnings;
}
