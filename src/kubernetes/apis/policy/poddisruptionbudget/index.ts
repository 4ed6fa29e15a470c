// PodDisruptionBudget: how many of the selected Pods must remain available during evictions.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, notSupported, specPath } from '../../../apimachinery/fieldErrors.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { validateNonNegative } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import type { PodDisruptionBudget } from '../../types.ts';
import { validateIfSet } from '../../validation/each.ts';
import { validateAtMost100Percent, validatePositiveIntOrPercent } from '../../validation/intOrPercent.ts';
import { toGoSelector, validateLabelSelector } from '../../validation/labels.ts';

const specShape: GoStruct = [
  ['MinAvailable', 'minAvailable', null],
  ['Selector', 'selector', null, toGoSelector],
  ['MaxUnavailable', 'maxUnavailable', null],
  ['UnhealthyPodEvictionPolicy', 'unhealthyPodEvictionPolicy', null],
];

const evictionPolicies = ['AlwaysAllow', 'IfHealthyBudget'];

function validateBudget({ spec = {} }: Json): FieldError[] {
  const both = spec.minAvailable !== undefined && spec.maxUnavailable !== undefined;
  const policy = spec.unhealthyPodEvictionPolicy;
  return [
    ...(both
      ? [invalidValue(specPath, toGoStruct(spec, specShape), 'minAvailable and maxUnavailable cannot be both set')]
      : []),
    ...['minAvailable', 'maxUnavailable'].flatMap((field) =>
      validateIfSet(specPath.child(field), spec[field], (at, value) => [
        ...validatePositiveIntOrPercent(at, value),
        ...validateAtMost100Percent(at, value),
      ]),
    ),
    ...validateLabelSelector(specPath.child('selector'), spec.selector),
    ...(policy === undefined || evictionPolicies.includes(policy)
      ? []
      : [notSupported(specPath.child('unhealthyPodEvictionPolicy'), policy, evictionPolicies)]),
  ];
}

function budgetRow(budget: PodDisruptionBudget, { now }: TableContext): TableRowCell[] {
  const amount = (value: number | string | undefined): string => (value === undefined ? 'N/A' : String(value));
  return [
    budget.metadata.name,
    amount(budget.spec?.minAvailable),
    amount(budget.spec?.maxUnavailable),
    budget.status?.disruptionsAllowed ?? 0,
    ageOf(budget, now),
  ];
}

export const podDisruptionBudget: Kind<PodDisruptionBudget> = {
  resource: 'poddisruptionbudgets.policy',
  nameRule: 'pathSegment',
  generation: 'spec',
  validate: validateBudget,
  validateStatusUpdate: ({ status = {} }) =>
    ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'].flatMap((field) =>
      validateNonNegative(FieldPath.root('status').child(field), status[field]),
    ),
  row: budgetRow,
};
