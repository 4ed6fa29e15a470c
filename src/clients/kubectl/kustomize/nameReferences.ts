// The fields of built-in kinds that refer to other objects by name. Kustomize renames neither an IngressClass's references
// nor those of Gateway API's kinds.

/** The path of the Pod spec in each kind that has one. */
const podSpecs: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  Deployment: 'spec/template/spec',
  ReplicaSet: 'spec/template/spec',
  ReplicationController: 'spec/template/spec',
  DaemonSet: 'spec/template/spec',
  StatefulSet: 'spec/template/spec',
  Job: 'spec/template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
};

export interface NameReference {
  /** The referenced kind. */
  target: { kind: string; group?: string };
  /** The referring kind. `path` is its field that holds the name. */
  kind: string;
  path: string;
}

function inPods(
  target: NameReference['target'],
  paths: readonly string[],
  without: readonly string[] = [],
): NameReference[] {
  const kinds = Object.entries(podSpecs).filter(([kind]) => !without.includes(kind));
  return kinds.flatMap(([kind, spec]) => paths.map((path) => ({ target, kind, path: `${spec}/${path}` })));
}

const referencesTo = (
  target: NameReference['target'],
  referrers: readonly [kind: string, path: string][],
): NameReference[] => referrers.map(([kind, path]) => ({ target, kind, path }));

const inContainers = (path: string): string[] => ['containers', 'initContainers'].map((field) => `${field}/${path}`);
const rbac = 'rbac.authorization.k8s.io';
const nginx = 'metadata/annotations/nginx.ingress.kubernetes.io\\/';

export const nameReferences: readonly NameReference[] = [
  ...['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'].flatMap((kind) =>
    referencesTo({ kind }, [['HorizontalPodAutoscaler', 'spec/scaleTargetRef/name']]),
  ),
  ...inPods(
    { kind: 'ConfigMap' },
    [
      'volumes/configMap/name',
      'volumes/projected/sources/configMap/name',
      ...inContainers('env/valueFrom/configMapKeyRef/name'),
      ...inContainers('envFrom/configMapRef/name'),
    ],
    ['ReplicationController'],
  ),
  ...referencesTo({ kind: 'ConfigMap' }, [
    ['Node', 'spec/configSource/configMap'],
    ['Role', 'rules/resourceNames'],
    ['ClusterRole', 'rules/resourceNames'],
    ['Ingress', `${nginx}fastcgi-params-configmap`],
  ]),
  ...inPods(
    { kind: 'Secret' },
    [
      'volumes/secret/secretName',
      'volumes/projected/sources/secret/name',
      'imagePullSecrets/name',
      ...inContainers('env/valueFrom/secretKeyRef/name'),
      ...inContainers('envFrom/secretRef/name'),
    ],
    ['ReplicationController'],
  ),
  ...referencesTo({ kind: 'Secret' }, [
    ['Ingress', 'spec/tls/secretName'],
    ['Ingress', 'metadata/annotations/ingress.kubernetes.io\\/auth-secret'],
    ['Ingress', `${nginx}auth-secret`],
    ['Ingress', `${nginx}auth-tls-secret`],
    ['ServiceAccount', 'imagePullSecrets/name'],
    ['StorageClass', 'parameters/secretName'],
    ['StorageClass', 'parameters/adminSecretName'],
    ['StorageClass', 'parameters/userSecretName'],
    ['StorageClass', 'parameters/secretRef'],
    ['Role', 'rules/resourceNames'],
    ['ClusterRole', 'rules/resourceNames'],
    ['PersistentVolume', 'spec/azureFile/secretName'],
  ]),
  ...referencesTo({ kind: 'Service' }, [
    ['StatefulSet', 'spec/serviceName'],
    ['Ingress', 'spec/rules/http/paths/backend/serviceName'],
    ['Ingress', 'spec/backend/serviceName'],
    ['Ingress', 'spec/rules/http/paths/backend/service/name'],
    ['Ingress', 'spec/defaultBackend/service/name'],
    ['APIService', 'spec/service/name'],
    ['ValidatingWebhookConfiguration', 'webhooks/clientConfig/service'],
    ['MutatingWebhookConfiguration', 'webhooks/clientConfig/service'],
  ]),
  ...referencesTo({ kind: 'Role', group: rbac }, [['RoleBinding', 'roleRef/name']]),
  ...referencesTo({ kind: 'ClusterRole', group: rbac }, [
    ['RoleBinding', 'roleRef/name'],
    ['ClusterRoleBinding', 'roleRef/name'],
  ]),
  ...referencesTo({ kind: 'ServiceAccount' }, [
    ['RoleBinding', 'subjects'],
    ['ClusterRoleBinding', 'subjects'],
  ]),
  ...inPods({ kind: 'ServiceAccount' }, ['serviceAccountName'], ['PodTemplate', 'ReplicaSet']),
  ...inPods(
    { kind: 'PersistentVolumeClaim' },
    ['volumes/persistentVolumeClaim/claimName'],
    ['PodTemplate', 'ReplicaSet'],
  ),
  ...referencesTo({ kind: 'PersistentVolume' }, [
    ['PersistentVolumeClaim', 'spec/volumeName'],
    ['ClusterRole', 'rules/resourceNames'],
  ]),
  ...referencesTo({ kind: 'StorageClass', group: 'storage.k8s.io' }, [
    ['PersistentVolume', 'spec/storageClassName'],
    ['PersistentVolumeClaim', 'spec/storageClassName'],
    ['StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'],
  ]),
  ...inPods(
    { kind: 'PriorityClass', group: 'scheduling.k8s.io' },
    ['priorityClassName'],
    ['PodTemplate', 'ReplicaSet'],
  ),
  ...referencesTo({ kind: 'ValidatingAdmissionPolicy' }, [['ValidatingAdmissionPolicyBinding', 'spec/policyName']]),
];
