// Default values for StatefulSets.
import type { Json } from '#lib/json.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';

/** A volume claim template is stored as a complete PersistentVolumeClaim. */
function defaultClaim(claim: Json): void {
  setDefaults(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: {}, spec: {} });
  setDefaults(claim.spec, { volumeMode: 'Filesystem' });
  claim.status = { phase: 'Pending', ...claim.status };
}

export function applyStatefulSetDefaults(set: Json): void {
  set.spec ??= {};
  const { spec } = set;
  applyTemplateDefaults(spec.template);
  spec.podManagementPolicy ||= 'OrderedReady';
  spec.updateStrategy ??= {};

  const { updateStrategy } = spec;
  // rollingUpdate is defaulted only if the type is unset too.
  if (!updateStrategy.type) updateStrategy.rollingUpdate ??= {};
  updateStrategy.type ||= 'RollingUpdate';
  if (updateStrategy.type === 'RollingUpdate' && updateStrategy.rollingUpdate)
    setDefaults(updateStrategy.rollingUpdate, { partition: 0 });
  spec.persistentVolumeClaimRetentionPolicy ??= {};
  setDefaults(spec.persistentVolumeClaimRetentionPolicy, { whenDeleted: 'Retain', whenScaled: 'Retain' });
  setDefaults(spec, { replicas: 1, revisionHistoryLimit: 10 });
  for (const claim of spec.volumeClaimTemplates ?? []) defaultClaim(claim);
}
