// ClusterRoleBinding: grants a ClusterRole to subjects across the whole cluster.
import type { Kind } from '../../kind.ts';
import type { ClusterRoleBinding } from '../../types.ts';
import { applyBindingDefaults, bindingRow, validateBinding, validateRoleRefUnchanged } from '../rules.ts';

export const clusterRoleBinding: Kind<ClusterRoleBinding> = {
  resource: 'clusterrolebindings.rbac.authorization.k8s.io',
  nameRule: 'pathSegment',
  applyDefaults: applyBindingDefaults,
  validate: (object) => validateBinding(object, false),
  validateUpdate: validateRoleRefUnchanged,
  row: (object, { now }) => bindingRow(object, now),
};
