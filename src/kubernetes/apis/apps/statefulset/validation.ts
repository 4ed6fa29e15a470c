// Create and update validation of StatefulSets.

import { deepEqual, type Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { goClaimSpec, validateClaimSpec } from '../../core/persistentvolumeclaim/validation.ts';
import { validatePodAnnotations } from '../../core/pod/annotations.ts';
import { validatePodTemplate } from '../../core/pod/spec.ts';
import { validateSelectorAndTemplate } from '../../core/pod/templateOwner.ts';
import { validateDns1123Label, validateImmutableField, validateNonNegative } from '../../support/checks.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { type FieldValidator, validateEach } from '../../validation/each.ts';
import {
  getIntOrPercentValue,
  validateAtMost100Percent,
  validatePositiveIntOrPercent,
} from '../../validation/intOrPercent.ts';
import { validateAnnotations, validateImmutableSelector, validateLabels } from '../../validation/labels.ts';

const rollingShape: GoStruct = [
  ['Partition', 'partition', 0],
  ['MaxUnavailable', 'maxUnavailable', null],
];
const strategyShape: GoStruct = [
  ['Type', 'type', ''],
  ['RollingUpdate', 'rollingUpdate', null, rollingShape],
];

function validateManagement(at: FieldPath, policy: string): FieldError[] {
  if (!policy) return [required(at)];
  return policy === 'OrderedReady' || policy === 'Parallel'
    ? []
    : [invalidValue(at, policy, "must be 'OrderedReady' or 'Parallel'")];
}

function validateRollingUpdate(at: FieldPath, rolling: Json): FieldError[] {
  const errors = validateNonNegative(at.child('partition'), rolling.partition);
  const most = rolling.maxUnavailable;
  if (most === undefined) return errors;
  errors.push(...validatePositiveIntOrPercent(at.child('maxUnavailable'), most));
  if (getIntOrPercentValue(most) === 0) errors.push(invalidValue(at.child('maxUnavailable'), most, 'cannot be 0'));
  return [...errors, ...validateAtMost100Percent(at.child('maxUnavailable'), most)];
}

function validateStrategy(at: FieldPath, strategy: Json, allowsRecreate: boolean): FieldError[] {
  const { type, rollingUpdate } = strategy;
  if (!type) return [required(at)];
  if (type === 'OnDelete' || (type === 'Recreate' && allowsRecreate))
    return rollingUpdate
      ? [
          invalidValue(
            at.child('rollingUpdate'),
            toGoStruct(rollingUpdate, rollingShape),
            "only allowed for updateStrategy 'RollingUpdate'",
          ),
        ]
      : [];
  if (type === 'RollingUpdate')
    return rollingUpdate ? validateRollingUpdate(at.child('rollingUpdate'), rollingUpdate) : [];

  const names = allowsRecreate ? "'RollingUpdate', 'OnDelete', or 'Recreate'" : "'RollingUpdate' or 'OnDelete'";
  return [invalidValue(at, toGoStruct(strategy, strategyShape), `must be ${names}`)];
}

const retention = ['Retain', 'Delete'];

function validateRetention(at: FieldPath, policy: Json): FieldError[] {
  return ['whenDeleted', 'whenScaled'].flatMap((field) =>
    policy && !retention.includes(policy[field]) ? [notSupported(at.child(field), policy[field] ?? '', retention)] : [],
  );
}

/**
 * Returns the template as the Pods will use it: without hostname and subdomain, which are set per Pod, and with a
 * volume for each PVC template.
 */
function withClaims(template: Json, claims: Json[]): Json {
  const { subdomain: _, hostname: __, volumes = [], ...spec } = template?.spec ?? {};
  const names = claims.map((claim) => claim.metadata?.name ?? '');
  const own = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (volumes as Json[]).filter((volume) => !names.includes(volume.name ?? ''));
  return { ...template, spec: { ...spec, volumes: claims.length > 0 ? [...own, ...others] : volumes } };
}

interface SpecValidationOptions {
  /** Immutable fields are not validated again on update. */
  isUpdate?: boolean;
  /** Skips Pod template validation, so that an already invalid template can remain invalid. */
  skipPods?: boolean;
}

function validateSpec(
  { spec }: Json,
  { featureGates }: Release,
  { isUpdate = false, skipPods = false }: SpecValidationOptions = {},
): FieldError[] {
  const claims: Json[] = spec.volumeClaimTemplates ?? [];
  // Labels and annotations are validated even if the Pod template is skipped.
  const checkTemplate: FieldValidator = (at, template) => {
    const metadata = template?.metadata;
    return [
      ...(skipPods ? [] : validatePodTemplate(at, withClaims(template, claims))),
      ...validateLabels(at.child('labels'), metadata?.labels),
      ...validateAnnotations(at.child('annotations'), metadata?.annotations),
      ...validatePodAnnotations(at.child('annotations'), metadata?.annotations, template?.spec ?? {}),
    ];
  };
  return [
    ...validateManagement(specPath.child('podManagementPolicy'), spec.podManagementPolicy),
    ...validateStrategy(
      specPath.child('updateStrategy'),
      spec.updateStrategy ?? {},
      featureGates.enabled.includes('StatefulSetRecreateStrategy'),
    ),
    ...validateRetention(
      specPath.child('persistentVolumeClaimRetentionPolicy'),
      spec.persistentVolumeClaimRetentionPolicy,
    ),
    ...(isUpdate
      ? []
      : validateEach(specPath.child('volumeClaimTemplates'), claims, (item, claim) =>
          validateClaimSpec(item.child('spec'), claim.spec),
        )),
    ...validateNonNegative(specPath.child('replicas'), spec.replicas),
    ...validateNonNegative(specPath.child('minReadySeconds'), spec.minReadySeconds),
    ...validateNonNegative(specPath.child('ordinals', 'start'), spec.ordinals?.start),
    ...(isUpdate || !spec.serviceName ? [] : validateDns1123Label(specPath.child('serviceName'), spec.serviceName)),
    ...validateSelectorAndTemplate(
      spec,
      specPath,
      { owner: 'statefulset', kind: 'StatefulSet', unreadable: '' },
      checkTemplate,
    ),
  ];
}

export const validateStatefulSet = (set: Json, release: Release): FieldError[] => validateSpec(set, release);

const mutable = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
];
const immutableFields = (spec: Json): Json =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => !mutable.includes(field)));

const claimStatusShape: GoStruct = [
  ['Phase', 'phase', ''],
  ['AccessModes', 'accessModes', null],
  ['Capacity', 'capacity', null],
  ['Conditions', 'conditions', null],
  ['AllocatedResources', 'allocatedResources', null],
  ['AllocatedResourceStatuses', 'allocatedResourceStatuses', null],
  ['CurrentVolumeAttributesClassName', 'currentVolumeAttributesClassName', null],
  ['ModifyVolumeStatus', 'modifyVolumeStatus', null],
  ['HealthStatus', 'healthStatus', null],
];

/** Go writes the fields of the embedded metadata in the claim's own object. */
const toGoClaims = (claims: Json[] = []): Json =>
  claims.length === 0
    ? null
    : claims.map(({ metadata, spec, status }) => ({
        ...metadata,
        Spec: toGoStruct(spec, goClaimSpec),
        Status: toGoStruct(status, claimStatusShape),
      }));

const validateImmutableFields = ({ spec }: Json, { spec: old }: Json): FieldError[] => [
  ...validateImmutableSelector(specPath.child('selector'), spec.selector, old.selector),
  ...validateImmutableField(
    specPath.child('volumeClaimTemplates'),
    toGoClaims(spec.volumeClaimTemplates),
    toGoClaims(old.volumeClaimTemplates),
  ),
  ...['serviceName', 'podManagementPolicy'].flatMap((field) =>
    validateImmutableField(specPath.child(field), spec[field] ?? '', old[field] ?? ''),
  ),
];

export function validateStatefulSetUpdate(set: Json, old: Json, release: Release): FieldError[] {
  const skipPods = validateSpec(old, release, { isUpdate: true }).length > 0;
  const errors = validateSpec(set, release, { isUpdate: true, skipPods });
  if (release.features.namesImmutableStatefulSetFields) return [...errors, ...validateImmutableFields(set, old)];
  if (deepEqual(immutableFields(set.spec), immutableFields(old.spec))) return errors;
  const names = `${mutable
    .slice(0, -1)
    .map((field) => `'${field}'`)
    .join(', ')} and '${mutable.at(-1)}'`;
  return [
    ...errors,
    forbiddenField(specPath, `updates to statefulset spec for fields other than ${names} are forbidden`),
  ];
}
