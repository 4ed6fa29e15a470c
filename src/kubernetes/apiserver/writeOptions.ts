// Parses and validates the options of write requests: metav1.CreateOptions, UpdateOptions, PatchOptions and
// DeleteOptions.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  tooLong,
} from '../apimachinery/fieldErrors.ts';
import { invalid } from '../apimachinery/status.ts';
import { getQueryParam, type RequestContext, type ResourceContext } from './context.ts';
import { parseBooleanParam, parseIntegerParam } from './queryValues.ts';

type OptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'DeleteOptions';

const maxFieldManagerLength = 128;
/** Tests for ASCII first, because V8 takes almost a millisecond to compile the Unicode property regex. */
const isPrintable = (text: string): boolean => /^[ -~]*$/.test(text) || !/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(text);
const validations = ['', 'Ignore', 'Strict', 'Warn'];

function throwIfInvalid(kind: OptionsKind, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw invalid({ group: 'meta.k8s.io', resource: kind }, '', errors);
}

const dryRunErrors = (values: readonly string[]): FieldError[] =>
  values.every((value) => value === 'All') ? [] : [notSupported('dryRun', values, ['All'])];

const dryRunIn = (context: RequestContext): readonly string[] => [context.request.query?.dryRun ?? []].flat();

function managerErrors(manager: string): FieldError[] {
  if (manager.length > maxFieldManagerLength) return [tooLong('fieldManager', maxFieldManagerLength)];
  return isPrintable(manager)
    ? []
    : [invalidValue('fieldManager', manager, 'should only contain printable characters')];
}

function patchErrors(context: RequestContext): FieldError[] {
  const isApply = context.request.headers?.contentType === 'application/apply-patch+yaml';
  if (isApply)
    return getQueryParam(context, 'fieldManager') ? [] : [required('fieldManager', 'is required for apply patch')];
  return getQueryParam(context, 'force') === undefined
    ? []
    : [forbiddenField('force', 'may not be specified for non-apply patch')];
}

export function checkWriteOptions(context: RequestContext, kind: Exclude<OptionsKind, 'DeleteOptions'>): void {
  if (!context.request.query && kind !== 'PatchOptions') return;
  const validation = getQueryParam(context, 'fieldValidation') ?? '';
  throwIfInvalid(kind, [
    ...(kind === 'PatchOptions' ? patchErrors(context) : []),
    ...managerErrors(getQueryParam(context, 'fieldManager') ?? ''),
    ...dryRunErrors(dryRunIn(context)),
    ...(validations.includes(validation) ? [] : [notSupported('fieldValidation', validation, validations)]),
  ]);
}

export interface ParsedDeleteOptions {
  gracePeriodSeconds?: number;
  propagationPolicy?: string;
  orphanDependents?: boolean;
  preconditions?: { uid?: string; resourceVersion?: string };
  dryRun?: string[];
}

const policies = ['Foreground', 'Background', 'Orphan'];

function deleteOptionsFromQuery(context: ResourceContext): ParsedDeleteOptions {
  const grace = parseIntegerParam(context, 'gracePeriodSeconds');
  const policy = getQueryParam(context, 'propagationPolicy');
  const orphan = parseBooleanParam(context, 'orphanDependents');
  return {
    ...(grace === undefined ? {} : { gracePeriodSeconds: grace }),
    ...(policy === undefined ? {} : { propagationPolicy: policy }),
    ...(orphan === undefined ? {} : { orphanDependents: orphan }),
    dryRun: [...dryRunIn(context)],
  };
}

/** Reads DeleteOptions from the request body, or from the query if the body is empty. */
export function deleteOptionsOf(context: ResourceContext): ParsedDeleteOptions {
  const { body } = context.request;
  const hasBody = body !== null && typeof body === 'object' && Object.keys(body).length > 0;
  return validateDeleteOptions(
    hasBody ? { ...body, dryRun: [...(body.dryRun ?? []), ...dryRunIn(context)] } : deleteOptionsFromQuery(context),
  );
}

/** Validates DeleteOptions. A negative grace period becomes 1 second. */
export function validateDeleteOptions(options: Json): ParsedDeleteOptions {
  const {
    propagationPolicy: policy,
    orphanDependents,
    gracePeriodSeconds: grace,
    dryRun = [],
  } = options as ParsedDeleteOptions;
  const errors: FieldError[] = [];
  if (policy !== undefined && orphanDependents !== undefined)
    errors.push(
      invalidValue('propagationPolicy', policy, 'orphanDependents and deletionPropagation cannot be both set'),
    );
  if (policy !== undefined && !policies.includes(policy))
    errors.push(notSupported('propagationPolicy', policy, [...policies, 'nil']));
  throwIfInvalid('DeleteOptions', [...errors, ...dryRunErrors(dryRun)]);
  return grace !== undefined && grace < 0 ? { ...options, gracePeriodSeconds: 1 } : options;
}
