// Builders for the documentation example manifests.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';

/** The objects of a manifest, or the contents of another file. */
type DocsExample = KubeObject | readonly KubeObject[] | string;
/** Examples by their path under k8s.io/examples. The path of a manifest omits `.yaml`. */
export type DocsExamples = Readonly<Record<string, DocsExample>>;
type Labels = Readonly<Record<string, string>>;

export const object = (apiVersion: string, kind: string, name: string, rest: Json): KubeObject => {
  const { metadata, ...body } = rest;
  return { apiVersion, kind, metadata: { name, ...metadata }, ...body };
};

/** Extra fields go into the Pod spec, except for `metadata`. */
export const pod = (name: string, containers: Json[], { metadata, ...more }: Json = {}): KubeObject =>
  object('v1', 'Pod', name, { metadata, spec: { ...more, containers } });

const selecting = (labels: Labels, spec: Json, { podMetadata, ...more }: Json): Json => ({
  selector: { matchLabels: labels },
  ...more,
  template: { metadata: { labels, ...podMetadata }, spec },
});

/** Builds a Deployment, ReplicaSet, DaemonSet or StatefulSet. */
export const workload = (
  kind: string,
  name: string,
  labels: Labels,
  containers: Json[],
  { metadata, pod: spec, ...more }: Json = {},
): KubeObject => object('apps/v1', kind, name, { metadata, spec: selecting(labels, { ...spec, containers }, more) });

export const deployment = (
  name: string,
  replicas: number | undefined,
  labels: Labels,
  containers: Json[],
  more: Json = {},
): KubeObject =>
  workload('Deployment', name, labels, containers, { ...(replicas === undefined ? {} : { replicas }), ...more });

export const service = (name: string, selector: Labels, ports: Json[], { metadata, ...more }: Json = {}): KubeObject =>
  object('v1', 'Service', name, { metadata, spec: { ...more, ports, selector } });
export const config = (name: string, data: Json, more: Json = {}): KubeObject =>
  object('v1', 'ConfigMap', name, { ...more, data });

export const container = (name: string, image: string, more: Json = {}): Json => ({ name, image, ...more });
export const withPorts = (...ports: number[]): Json => ({ ports: ports.map((containerPort) => ({ containerPort })) });
/** A container command that runs `line` in a shell. */
export const withShellCommand = (line: string): Json => ({ command: ['/bin/sh', '-c', line] });
export const withResources = (requests: Json, limits?: Json): Json => ({
  resources: { ...(limits ? { limits } : {}), ...(requests ? { requests } : {}) },
});
export const mounts = (...pairs: (readonly [name: string, mountPath: string])[]): Json => ({
  volumeMounts: pairs.map(([name, mountPath]) => ({ name, mountPath })),
});
/** An environment variable with a `valueFrom` source, such as `fieldRef` or `configMapKeyRef`. */
export const envValueFrom = (name: string, valueFrom: Json): Json => ({ name, valueFrom });
export const envFromField = (name: string, fieldPath: string): Json => envValueFrom(name, { fieldRef: { fieldPath } });
export const envFromKey = (name: string, source: 'configMap' | 'secret', objectName: string, key: string): Json =>
  envValueFrom(name, { [`${source}KeyRef`]: { name: objectName, key } });
export const readOnlyMount = (name: string, mountPath: string): Json => ({ name, mountPath, readOnly: true });
export const emptyDir = (name: string): Json => ({ name, emptyDir: {} });
export const hostPath = (name: string, path: string): Json => ({ name, hostPath: { path } });
export const claimVolume = (name: string, claimName: string): Json => ({ name, persistentVolumeClaim: { claimName } });
export const labeled = (labels: Labels): Json => ({ metadata: { labels } });
export const inNamespace = (namespace: string): Json => ({ metadata: { namespace } });
export const keyIn = (key: string, ...values: string[]): Json => ({ key, operator: 'In', values });

export const claimSpec = (storage: string, storageClassName?: string): Json => ({
  ...(storageClassName ? { storageClassName } : {}),
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage } },
});
export const claim = (name: string, storageClassName: string, storage: string): KubeObject =>
  object('v1', 'PersistentVolumeClaim', name, { spec: claimSpec(storage, storageClassName) });

/** `pod` goes into the Pod spec, `podMetadata` into the template, and other fields into the Job spec. */
export const job = (
  name: string,
  containers: Json[],
  { metadata, podMetadata, pod: spec, ...more }: Json = {},
): KubeObject =>
  object('batch/v1', 'Job', name, {
    metadata,
    spec: {
      ...more,
      template: {
        ...(podMetadata ? { metadata: podMetadata } : {}),
        spec: { restartPolicy: 'Never', ...spec, containers },
      },
    },
  });

const rbacGroup = 'rbac.authorization.k8s.io';

export const rule = (group: string, resources: string[], verbs: string[], resourceNames?: string[]): Json => ({
  apiGroups: [group],
  resources,
  ...(resourceNames ? { resourceNames } : {}),
  verbs,
});
/** Builds a Role if the metadata has a namespace, and a ClusterRole otherwise. */
export const role = (name: string, rules: Json[], metadata: Json = {}): KubeObject =>
  object(`${rbacGroup}/v1`, metadata.namespace ? 'Role' : 'ClusterRole', name, { metadata, rules });
/** Builds a RoleBinding in the namespace, or a ClusterRoleBinding without one. */
export const binding = (name: string, subject: Json, roleRef: Json, namespace?: string): KubeObject =>
  object(`${rbacGroup}/v1`, namespace ? 'RoleBinding' : 'ClusterRoleBinding', name, {
    ...(namespace ? inNamespace(namespace) : {}),
    subjects: [subject.kind === 'ServiceAccount' ? subject : { ...subject, apiGroup: rbacGroup }],
    roleRef: { ...roleRef, apiGroup: rbacGroup },
  });
