// Applies the changes of later releases to the recorded default ClusterRoles and ClusterRoleBindings.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Release } from '#releases/index.ts';

const apiGroup = 'rbac.authorization.k8s.io';

const buildDefaultObject = (kind: string, name: string): KubeObject => ({
  apiVersion: `${apiGroup}/v1`,
  kind,
  metadata: {
    annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
    name,
  },
});

export function withRbacChanges(recorded: readonly KubeObject[], { apiChanges }: Release): KubeObject[] {
  const objects = [...recorded];
  for (const { rbac } of apiChanges) {
    for (const [name, rules] of Object.entries(rbac.rules)) {
      const at = objects.findIndex(({ kind, metadata }) => kind === 'ClusterRole' && metadata.name === name);
      const role = objects[at] ?? buildDefaultObject('ClusterRole', name);
      objects[at < 0 ? objects.length : at] = { ...role, rules: [...(role.rules ?? []), ...rules] };
    }
    for (const [name, subjects] of Object.entries(rbac.subjects)) {
      const roleRef = { apiGroup, kind: 'ClusterRole', name };
      objects.push({ ...buildDefaultObject('ClusterRoleBinding', name), roleRef, subjects });
    }
  }
  return objects;
}

/** Returns the names of the ServiceAccounts of the controllers that later releases added. */
export const addedControllerAccounts = ({ apiChanges }: Release): string[] =>
  apiChanges
    .flatMap(({ rbac }) => Object.values(rbac.subjects).flat())
    .flatMap(({ kind, name }) => (kind === 'ServiceAccount' ? [name] : []));

/** Whether a default object differs from that of the recorded release. */
export const isChangedByRelease = ({ metadata, spec }: KubeObject, { apiChanges }: Release): boolean =>
  apiChanges.some(
    ({ rbac, discovery }) =>
      Object.hasOwn(rbac.rules, metadata.name) || discovery.groups.some(({ name }) => name === spec?.group),
  );
