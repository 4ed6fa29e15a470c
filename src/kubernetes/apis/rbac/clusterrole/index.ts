// ClusterRole: permissions that can be granted cluster-wide or in any namespace.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, required } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { createdAt } from '../../support/columns.ts';
import type { ClusterRole } from '../../types.ts';
import { validateLabelSelector } from '../../validation/labels.ts';
import { validateRules } from '../rules.ts';

function validateAggregationRule(rule: Json): FieldError[] {
  if (!rule) return [];
  const at = FieldPath.root('aggregationRule').child('clusterRoleSelectors');
  const selectors: Json[] = rule.clusterRoleSelectors ?? [];
  if (selectors.length === 0)
    return [required(at, 'at least one clusterRoleSelector required if aggregationRule is non-nil')];
  return selectors.flatMap((selector, i) => {
    const errors = validateLabelSelector(at.index(i), selector);
    return errors.length > 0 ? [...errors, invalidValue(at.index(i), null, 'invalid label selector.')] : [];
  });
}

export const clusterRole: Kind<ClusterRole> = {
  resource: 'clusterroles.rbac.authorization.k8s.io',
  nameRule: 'pathSegment',
  validate: (object) => [...validateRules(object, false), ...validateAggregationRule(object.aggregationRule)],
  row: (object) => [object.metadata.name, createdAt(object)],
};
