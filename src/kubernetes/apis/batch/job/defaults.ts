// Default values for Jobs, and the selector generated from a Job's UID.
import type { Json } from '#lib/json.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';
import { sortedMap } from '../../support/goStructs.ts';

export const controllerUidLabel = 'batch.kubernetes.io/controller-uid';
export const jobNameLabel = 'batch.kubernetes.io/job-name';
/** The older, unprefixed label keys. Pods still carry both forms. */
export const legacyLabels = { uid: 'controller-uid', name: 'job-name' } as const;

export function applyJobDefaults(job: Json): void {
  job.spec ??= {};
  const { spec } = job;
  applyTemplateDefaults(spec.template);
  if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1;
  setDefaults(spec, {
    parallelism: 1,
    backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : 2147483647,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
  });
  for (const rule of spec.podFailurePolicy?.rules ?? [])
    for (const pattern of rule.onPodConditions ?? []) pattern.status ||= 'True';
}

/** Labels the Pod template with the Job's UID and name and selects by the UID, unless manualSelector is set. */
export function generateSelector(job: Json): void {
  const { spec, metadata } = job;
  spec.template.metadata ??= {};
  if (!spec.manualSelector) {
    const { name = '' } = metadata;
    const names = {
      [jobNameLabel]: name,
      [legacyLabels.name]: name,
      [controllerUidLabel]: metadata.uid,
      [legacyLabels.uid]: metadata.uid,
    };
    spec.template.metadata.labels = sortedMap({ ...names, ...spec.template.metadata.labels });
    spec.selector ??= {};
    spec.selector.matchLabels = sortedMap({ [controllerUidLabel]: metadata.uid, ...spec.selector.matchLabels });
  }
  // A Job without labels inherits those of its template, including the generated ones.
  const labels = spec.template.metadata.labels;
  if (labels && Object.keys(metadata.labels ?? {}).length === 0) metadata.labels = { ...labels };
}
