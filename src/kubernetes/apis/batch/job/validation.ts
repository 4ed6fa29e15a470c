// Create and update validation of Jobs.

import { deepEqual, type Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  FieldPath as Path,
  required,
  specPath,
  tooLong,
} from '../../../apimachinery/fieldErrors.ts';
import { isDNS1123Label } from '../../../apimachinery/names.ts';
import { toGoPodSpec, toGoPodTemplate } from '../../core/pod/goShapes.ts';
import { validatePodTemplate } from '../../core/pod/spec.ts';
import { selectorMismatchMessage, tryParseLabelSelector } from '../../core/pod/templateOwner.ts';
import {
  validateDns1123Subdomain,
  validateImmutableField,
  validateNonNegative,
  validateOptionalOneOf,
} from '../../support/checks.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { toGoSelector, validateImmutableSelector, validateLabelSelector } from '../../validation/labels.ts';
import { controllerUidLabel, jobNameLabel, legacyLabels } from './defaults.ts';
import { podFailurePolicyShape, successPolicyShape, validateFailurePolicy, validateSuccessPolicy } from './policies.ts';

/**
 * The fields that must be non-negative. They are checked before the further rules for maxFailedIndexes and managedBy.
 */
const counters = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
];
const limits = {
  parallelism: 100000,
  failedIndexes: 100000,
  manyCompletions: 100000,
  parallelismOfMany: 10000,
  failedIndexesOfMany: 10000,
  managedBy: 63,
};
const modes = ['NonIndexed', 'Indexed'];
const httpPath = /^[A-Za-z0-9/\-._~%!$&'()*+,;=:]+$/;

/** Validates a domain-prefixed path such as `example.com/controller`. */
function validateManagedBy(at: FieldPath, name: string | undefined): FieldError[] {
  if (name === undefined) return [];
  if (name === '') return [required(at)];

  const slash = name.indexOf('/');
  const host = name.slice(0, Math.max(slash, 0));
  const path = name.slice(slash + 1);
  const long = name.length > limits.managedBy ? [tooLong(at, limits.managedBy)] : [];
  if (slash < 0 || !host || !path)
    return [invalidValue(at, name, 'must be a domain-prefixed path (such as "acme.io/foo")'), ...long];

  const wrongPath = httpPath.test(path)
    ? []
    : [invalidValue(at, path, `Invalid path (regex used for validation is '${httpPath.source.slice(1, -1)}')`)];
  return [...validateDns1123Subdomain(at, host), ...wrongPath, ...long];
}

/** Limits parallelism and maxFailedIndexes for Jobs with very many completions and backoffLimitPerIndex. */
function validateHighCompletions(at: FieldPath, spec: Json): FieldError[] {
  const { completions, backoffLimitPerIndex, maxFailedIndexes, parallelism } = spec;
  if (!(completions > limits.manyCompletions) || backoffLimitPerIndex === undefined) return [];
  const text = (most: number): string =>
    `must be less than or equal to ${most} when completions are above ${limits.manyCompletions} and used with backoff limit per index`;
  return [
    ...(maxFailedIndexes === undefined
      ? [
          required(
            at.child('maxFailedIndexes'),
            `must be specified when completions is above ${limits.manyCompletions}`,
          ),
        ]
      : []),
    ...(parallelism > limits.parallelismOfMany
      ? [invalidValue(at.child('parallelism'), parallelism, text(limits.parallelismOfMany))]
      : []),
    ...(maxFailedIndexes > limits.failedIndexesOfMany
      ? [invalidValue(at.child('maxFailedIndexes'), maxFailedIndexes, text(limits.failedIndexesOfMany))]
      : []),
  ];
}

function validateIndexed(at: FieldPath, spec: Json): FieldError[] {
  const { completions, parallelism, maxFailedIndexes } = spec;
  const failedAt = at.child('maxFailedIndexes');
  return [
    ...(completions === undefined ? [required(at.child('completions'), 'when completion mode is Indexed')] : []),
    ...(parallelism > limits.parallelism
      ? [
          invalidValue(
            at.child('parallelism'),
            parallelism,
            `must be less than or equal to ${limits.parallelism} when completion mode is Indexed`,
          ),
        ]
      : []),
    ...(completions !== undefined && maxFailedIndexes > completions
      ? [invalidValue(failedAt, maxFailedIndexes, 'must be less than or equal to completions')]
      : []),
    ...(maxFailedIndexes > limits.failedIndexes
      ? [invalidValue(failedAt, maxFailedIndexes, `must be less than or equal to ${limits.failedIndexes}`)]
      : []),
    ...validateHighCompletions(at, spec),
  ];
}

function validateMode(at: FieldPath, spec: Json): FieldError[] {
  const mode = spec.completionMode;
  if (mode === 'Indexed') return validateIndexed(at, spec);
  if (mode !== undefined && mode !== 'NonIndexed') return [notSupported(at.child('completionMode'), mode, modes)];
  return ['backoffLimitPerIndex', 'maxFailedIndexes']
    .filter((field) => spec[field] !== undefined)
    .map((field) => invalidValue(at.child(field), spec[field], 'requires indexed completion mode'));
}

function validateRestartPolicy(at: FieldPath, policy: string | undefined, failurePolicy: Json): FieldError[] {
  if (!policy || policy === 'Always') return [required(at, 'valid values: "OnFailure", "Never"')];
  if (policy !== 'OnFailure' && policy !== 'Never') return [notSupported(at, policy, ['OnFailure', 'Never'])];
  return failurePolicy && policy !== 'Never'
    ? [invalidValue(at, policy, 'only "Never" is supported when podFailurePolicy is specified')]
    : [];
}

function validateReplacement(at: FieldPath, spec: Json): FieldError[] {
  const policy = spec.podReplacementPolicy;
  if (policy === undefined) return [];
  if (spec.podFailurePolicy) return policy === 'Failed' ? [] : [notSupported(at, policy, ['Failed'])];
  return validateOptionalOneOf(at, policy, ['Failed', 'TerminatingOrFailed']);
}

/** Validates the spec of a Job or of a CronJob's jobTemplate. */
export function validateJobSpec(at: FieldPath, spec: Json): FieldError[] {
  const template = at.child('template');
  return [
    ...counters.flatMap((field) => validateNonNegative(at.child(field), spec[field])),
    ...(spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined
      ? [required(at.child('backoffLimitPerIndex'), 'when maxFailedIndexes is specified')]
      : []),
    ...validateManagedBy(at.child('managedBy'), spec.managedBy),
    ...validateMode(at, spec),
    ...validateFailurePolicy(at.child('podFailurePolicy'), spec),
    ...validateSuccessPolicy(at.child('successPolicy'), spec),
    ...validateReplacement(at.child('podReplacementPolicy'), spec),
    ...validatePodTemplate(template, spec.template),
    ...validateRestartPolicy(
      template.child('spec', 'restartPolicy'),
      spec.template?.spec?.restartPolicy,
      spec.podFailurePolicy,
    ),
  ];
}

/** A generated selector must match the generated UID and name labels, and the template must carry those labels. */
function validateGenerated({ metadata, spec }: Json): FieldError[] {
  if (spec.manualSelector || !spec.selector) return [];
  const nameless = metadata.uid ? [] : [required(Path.root('metadata').child('uid'))];
  const labels = spec.template?.metadata?.labels ?? {};
  const at = specPath.child('template', 'metadata', 'labels');
  const expected = {
    [legacyLabels.uid]: metadata.uid,
    [legacyLabels.name]: metadata.name,
    [controllerUidLabel]: metadata.uid,
    [jobNameLabel]: metadata.name,
  };
  const errors = Object.entries(expected).flatMap(([key, value]) => {
    if (labels[key] === undefined) return [required(at.key(key), `must be '${value}'`)];
    return labels[key] === value ? [] : [invalidValue(at.key(key), labels, `must be '${value}'`)];
  });
  const generated = tryParseLabelSelector(spec.selector)?.matches(expected) ?? true;
  return generated
    ? [...nameless, ...errors]
    : [
        ...nameless,
        ...errors,
        invalidValue(specPath.child('selector'), toGoSelector(spec.selector), '`selector` not auto-generated'),
      ];
}

function validateSelector(spec: Json): FieldError[] {
  const at = specPath.child('selector');
  const labels = spec.template?.metadata?.labels;
  const isMatch = spec.selector ? tryParseLabelSelector(spec.selector)?.matches(labels) : false;
  const mismatch =
    isMatch === false
      ? [invalidValue(specPath.child('template', 'metadata', 'labels'), labels ?? null, selectorMismatchMessage)]
      : [];
  return [...(spec.selector ? validateLabelSelector(at, spec.selector) : [required(at)]), ...mismatch];
}

/** The hostnames of an Indexed Job's Pods include their index and must be valid DNS labels. */
function validateHostnames({ metadata, spec }: Json): FieldError[] {
  if (spec.completionMode !== 'Indexed' || !(spec.completions > 0)) return [];
  const longest = `${metadata.name ?? ''}-${spec.completions - 1}`;
  return isDNS1123Label(longest).length > 0
    ? [
        invalidValue(
          Path.root('metadata').child('name'),
          metadata.name ?? '',
          `will not able to create pod with invalid DNS label: ${longest}`,
        ),
      ]
    : [];
}

export const validateJob = (job: Json): FieldError[] => [
  ...validateGenerated(job),
  ...validateJobSpec(specPath, job.spec),
  ...validateSelector(job.spec),
  ...validateHostnames(job),
];

/** Only an Indexed Job can change completions, and only together with parallelism. */
function validateCompletions(spec: Json, old: Json): FieldError[] {
  const at = specPath.child('completions');
  if (spec.completionMode !== 'Indexed') return validateImmutableField(at, spec.completions, old.completions);
  if (spec.completions === undefined || spec.completions === old.completions || spec.completions === spec.parallelism)
    return [];
  return [invalidValue(at, spec.completions, 'can only be modified in tandem with parallelism')];
}

/** Returns the old template with the mutable scheduling fields and metadata taken from the new one. */
function withSchedulingOf(old: Json, template: Json): Json {
  const spec = { ...old.spec };
  const take = (field: string, value: Json): void => {
    if (value === undefined) delete spec[field];
    else spec[field] = value;
  };
  for (const field of ['nodeSelector', 'tolerations', 'schedulingGates']) take(field, template.spec?.[field]);

  const { nodeAffinity: _, ...others } = old.spec?.affinity ?? {};
  const nodeAffinity = template.spec?.affinity?.nodeAffinity;
  const affinity = { ...others, ...(nodeAffinity ? { nodeAffinity } : {}) };
  take('affinity', Object.keys(affinity).length > 0 || template.spec?.affinity ? affinity : undefined);
  return { ...old, metadata: template.metadata, spec };
}

/** Returns the old Pod spec with the container resources taken from the new one. */
function withResourcesOf(old: Json, spec: Json): Json {
  const sized = { ...old };
  for (const field of ['containers', 'initContainers']) {
    const now: Json[] = spec[field] ?? [];
    if (!old[field] || now.length !== old[field].length) continue;
    sized[field] = (old[field] as Json[]).map((container, i) =>
      container.name === now[i].name ? { ...container, resources: now[i].resources } : container,
    );
  }
  return sized;
}

/** Whether a Job is suspended with no active Pods, and either never started or has the Suspended condition. */
function mayChangePods({ spec, status = {} }: Json): boolean {
  const resting = (status.conditions ?? []).some(
    (condition: Json) => condition.type === 'Suspended' && condition.status === 'True',
  );
  return Boolean(spec.suspend) && (status.startTime === undefined || resting) && (status.active ?? 0) === 0;
}

function validateTemplateChange(job: Json, oldJob: Json): FieldError[] {
  const { template } = job.spec;
  const old = oldJob.spec.template;
  if (!mayChangePods(oldJob))
    return deepEqual(template, old)
      ? []
      : [invalidValue(specPath.child('template'), toGoPodTemplate(template), 'field is immutable')];
  const expected = withResourcesOf(withSchedulingOf(old, template).spec, template.spec);
  // Normalizes a spec so that undefined resources compare equal to absent ones.
  const normalize = (spec: Json): Json => JSON.parse(JSON.stringify(spec));
  return deepEqual(normalize(template.spec), normalize(expected))
    ? []
    : [invalidValue(specPath.child('template.spec'), toGoPodSpec(template.spec), 'field is immutable')];
}

/** The immutable fields, with the Go struct layout used to print them in errors. */
const immutableFields: readonly (readonly [field: string, shape?: GoStruct])[] = [
  ['completionMode'],
  ['podFailurePolicy', podFailurePolicyShape],
  ['backoffLimitPerIndex'],
  ['managedBy'],
  ['successPolicy', successPolicyShape],
];

function validateImmutableFields(spec: Json, old: Json): FieldError[] {
  const displayed = (value: Json, shape?: GoStruct): Json => (shape && value ? toGoStruct(value, shape) : value);
  return immutableFields.flatMap(([field, shape]) =>
    validateImmutableField(specPath.child(field), displayed(spec[field], shape), displayed(old[field], shape)),
  );
}

export function validateJobUpdate(job: Json, old: Json): FieldError[] {
  return [
    ...validateCompletions(job.spec, old.spec),
    ...validateImmutableSelector(specPath.child('selector'), job.spec.selector, old.spec.selector),
    ...validateTemplateChange(job, old),
    ...validateImmutableFields(job.spec, old.spec),
  ];
}

export function validateJobStatusUpdate({ status = {} }: Json): FieldError[] {
  return ['active', 'succeeded', 'failed', 'ready', 'terminating'].flatMap((field) =>
    validateNonNegative(Path.root('status').child(field), status[field]),
  );
}

const many = { completions: 100000, parallelism: 10000 };
const manyText =
  'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail';

/** Returns the warnings for a Job spec or a CronJob's jobTemplate, excluding Pod template warnings. */
export const jobSpecWarnings = (at: string, spec: Json): string[] =>
  spec?.completionMode === 'Indexed' && spec.completions > many.completions && spec.parallelism > many.parallelism
    ? [`${at}: ${manyText}`]
    : [];
