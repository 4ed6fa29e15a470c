// FlowSchema: assigns API requests to a priority level.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, notSupported, required } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Subdomain } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { FlowSchema } from '../../types.ts';
import { validateEach } from '../../validation/each.ts';
import { validateFlowSchemaRule } from './rules.ts';

const specAt = FieldPath.root('spec');
const maxMatchingPrecedence = 10000;

function validatePrecedence(name: string, value = 0): FieldError[] {
  const at = specAt.child('matchingPrecedence');
  if (value <= 0) return [invalidValue(at, value, 'must be a positive value')];
  if (value > maxMatchingPrecedence)
    return [invalidValue(at, value, `must not be greater than ${maxMatchingPrecedence}`)];
  return value === 1 && name !== 'exempt'
    ? [invalidValue(at, value, "only the schema named 'exempt' may have matchingPrecedence 1")]
    : [];
}

const methods = ['ByNamespace', 'ByUser'];

const validateDistinguisherMethod = (method: Json): FieldError[] =>
  method === undefined || methods.includes(method.type)
    ? []
    : [notSupported(specAt.child('distinguisherMethod', 'type'), { Type: method.type ?? '' }, methods)];

function validateFlowSchema({ metadata, spec = {} }: Json): FieldError[] {
  const level = specAt.child('priorityLevelConfiguration', 'name');
  const name = spec.priorityLevelConfiguration?.name;
  return [
    ...validatePrecedence(metadata.name, spec.matchingPrecedence),
    ...validateDistinguisherMethod(spec.distinguisherMethod),
    ...(name ? validateDns1123Subdomain(level, name) : [required(level, 'must reference a priority level')]),
    ...validateEach(specAt.child('rules'), spec.rules, validateFlowSchemaRule),
  ];
}

const defaultPrecedence = 1000;

export const flowSchema: Kind<FlowSchema> = {
  resource: 'flowschemas.flowcontrol.apiserver.k8s.io',
  generation: 'spec',
  applyDefaults: ({ spec }) => {
    if (spec) spec.matchingPrecedence ||= defaultPrecedence;
  },
  validate: validateFlowSchema,
  row: ({ metadata, spec, status }, { now }) => {
    const dangling = (status?.conditions ?? []).find((c) => c.type === 'Dangling');
    return [
      metadata.name,
      spec?.priorityLevelConfiguration?.name || '<none>',
      spec?.matchingPrecedence ?? 0,
      spec?.distinguisherMethod?.type ?? '<none>',
      ageOf({ metadata }, now),
      dangling?.status ?? '?',
    ];
  },
};
