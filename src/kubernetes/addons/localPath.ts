// Rancher's local-path-provisioner, which backs volumes with directories on the nodes.
import type { KubeObject } from '../apimachinery/object.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  configMap,
  fieldRefEnvVars,
  mounts,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from './objects.ts';

const namespace = 'local-path-storage';
const name = 'local-path-provisioner';
const all = ['get', 'list', 'watch', 'create', 'patch', 'update', 'delete'];
const config =
  '{\n  "nodePathMap": [\n    {\n      "node": "DEFAULT_PATH_FOR_NON_LISTED_NODES",\n      "paths": ["/opt/local-path-provisioner"]\n    }\n  ]\n}\n';

const podSpec = (version: string) => ({
  serviceAccountName: `${name}-service-account`,
  containers: [
    {
      name,
      image: `rancher/local-path-provisioner:${version}`,
      imagePullPolicy: 'IfNotPresent',
      command: ['local-path-provisioner', '--debug', 'start', '--config', '/etc/config/config.json'],
      volumeMounts: mounts({ 'config-volume': '/etc/config/' }),
      env: fieldRefEnvVars({ POD_NAMESPACE: 'metadata.namespace' }),
    },
  ],
  volumes: [{ name: 'config-volume', configMap: { name: 'local-path-config' } }],
});

/** The StorageClass is not the default unless `isDefault` is set. */
export const localPath = (version = 'v0.0.32', isDefault = false): KubeObject[] => [
  namespaceObject(namespace),
  account(`${name}-service-account`, namespace),
  clusterRole(`${name}-role`, [
    rule([''], ['nodes', 'persistentvolumeclaims', 'configmaps', 'pods', 'pods/log'], ['get', 'list', 'watch']),
    rule([''], ['persistentvolumes'], all),
    rule([''], ['events'], ['create', 'patch']),
    rule(['storage.k8s.io'], ['storageclasses'], ['get', 'list', 'watch']),
  ]),
  roleBinding(`${name}-bind`, `${name}-role`, [`${name}-service-account`, namespace]),
  workload('Deployment', buildMetadata(name, namespace), { app: name }, podSpec(version), { replicas: 1 }),
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name: 'local-path',
      ...(isDefault ? { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } } : {}),
    },
    provisioner: 'rancher.io/local-path',
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  },
  configMap('local-path-config', namespace, { 'config.json': config }),
];
