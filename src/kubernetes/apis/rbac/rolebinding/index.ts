// RoleBinding: grants a Role or ClusterRole to subjects within one namespace.
import type { Kind } from '../../kind.ts';
import type { RoleBinding } from '../../types.ts';
import { applyBindingDefaults, bindingRow, validateBinding, validateRoleRefUnchanged } from '../rules.ts';

export const roleBinding: Kind<RoleBinding> = {
  resource: 'rolebindings.rbac.authorization.k8s.io',
  nameRule: 'pathSegment',
  applyDefaults: applyBindingDefaults,
  validate: (object) => validateBinding(object, true),
  validateUpdate: validateRoleRefUnchanged,
  row: (object, { now }) => bindingRow(object, now),
};
