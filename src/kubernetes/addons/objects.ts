// Builders for the API objects in add-on manifests.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';

export type AddonLabels = Readonly<Record<string, string>>;

const rbac = 'rbac.authorization.k8s.io/v1';

export const buildMetadata = (name: string, namespace?: string, labels?: AddonLabels): KubeObject['metadata'] => ({
  name,
  ...(namespace ? { namespace } : {}),
  ...(labels ? { labels: { ...labels } } : {}),
});

export const namespaceObject = (name: string, labels?: AddonLabels): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: buildMetadata(name, undefined, labels),
});
export const account = (name: string, namespace: string, labels?: AddonLabels): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: buildMetadata(name, namespace, labels),
});
export const configMap = (
  name: string,
  namespace: string,
  data: Readonly<Record<string, string>>,
  labels?: AddonLabels,
): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: buildMetadata(name, namespace, labels),
  data,
});

export const rule = (apiGroups: string[], resources: string[], verbs: string[]): Json => ({
  apiGroups,
  resources,
  verbs,
});
export const clusterRole = (name: string, rules: Json[], labels?: AddonLabels): KubeObject => ({
  apiVersion: rbac,
  kind: 'ClusterRole',
  metadata: buildMetadata(name, undefined, labels),
  rules,
});

/** Binds a role to a ServiceAccount, cluster-wide or in the namespace given by `in`. */
export function roleBinding(
  name: string,
  to: string,
  [serviceAccount, namespace]: [string, string],
  { labels, ...options }: { in?: string; role?: string; labels?: AddonLabels } = {},
): KubeObject {
  return {
    apiVersion: rbac,
    kind: options.in ? 'RoleBinding' : 'ClusterRoleBinding',
    metadata: buildMetadata(name, options.in, labels),
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: options.role ?? 'ClusterRole', name: to },
    subjects: [{ kind: 'ServiceAccount', name: serviceAccount, namespace }],
  };
}

/** Builds volumeMounts from `name: path` entries, or `name: path ro` for read-only mounts. */
export const mounts = (mountPaths: Readonly<Record<string, string>>): Json[] =>
  Object.entries(mountPaths).map(([name, mount]) => {
    const [mountPath, readOnly] = mount.split(' ');
    return { name, mountPath, ...(readOnly ? { readOnly: true } : {}) };
  });

/** Builds hostPath volumes from `name: path` or `name: path Type` entries. */
export const hostPathVolumes = (mountPaths: Readonly<Record<string, string>>): Json[] =>
  Object.entries(mountPaths).map(([name, mount]) => {
    const [path, type] = mount.split(' ');
    return { name, hostPath: { path, ...(type ? { type } : {}) } };
  });

/** Builds Downward API environment variables from `name: fieldPath` entries. */
export const fieldRefEnvVars = (paths: Readonly<Record<string, string>>): Json[] =>
  Object.entries(paths).map(([name, fieldPath]) => ({ name, valueFrom: { fieldRef: { fieldPath } } }));
export const envVars = (values: Readonly<Record<string, string>>): Json[] =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

/** Builds a workload whose selector matches the given Pod labels. */
export const workload = (
  kind: 'DaemonSet' | 'Deployment',
  metadata: KubeObject['metadata'],
  labels: AddonLabels,
  pod: Json,
  spec: Json = {},
): KubeObject => ({
  apiVersion: 'apps/v1',
  kind,
  metadata,
  spec: {
    ...spec,
    selector: { matchLabels: { ...labels } },
    template: { metadata: { labels: { ...labels, ...spec.template?.metadata?.labels } }, spec: pod },
  },
});
