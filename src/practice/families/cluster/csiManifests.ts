// The manifests of a CSI driver that a task provides: csi-driver-host-path with its sidecars, under a drawn name.
import type { PodSpec } from '#kubernetes/apis/types.ts';
import { coreManifest, type Manifest, namespaceManifest, toYaml } from '../manifests.ts';
import type { StorageApp } from '../storage/volumes.ts';

export interface CsiSpec extends StorageApp {
  /** The name of the driver's namespace, DaemonSet and RBAC objects. */
  plugin: string;
  driver: string;
  className: string;
  tier: string;
  /** Why the DaemonSet does not run on `node`. */
  obstacle?: 'taint' | 'selector';
  node: string;
  retains: boolean;
  isDefault: boolean;
}

export const tiers = ['ssd', 'hdd', 'nvme'];
const images = 'registry.k8s.io/sig-storage';

function listPermissions({ plugin }: CsiSpec): Manifest[] {
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const metadata = { name: plugin };
  const read = ['get', 'list', 'watch'];
  const rules = [
    { apiGroups: [''], resources: ['persistentvolumes'], verbs: [...read, 'create', 'patch', 'update', 'delete'] },
    { apiGroups: [''], resources: ['persistentvolumeclaims'], verbs: [...read, 'update'] },
    { apiGroups: [''], resources: ['events'], verbs: ['list', 'watch', 'create', 'update', 'patch'] },
    { apiGroups: [''], resources: ['nodes'], verbs: read },
    { apiGroups: ['storage.k8s.io'], resources: ['storageclasses', 'csinodes'], verbs: read },
  ];
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: plugin };
  return [
    namespaceManifest(plugin),
    coreManifest('ServiceAccount', plugin, plugin),
    { apiVersion, kind: 'ClusterRole', metadata, rules },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata,
      roleRef,
      subjects: [{ kind: 'ServiceAccount', name: plugin, namespace: plugin }],
    },
  ];
}

function pluginManifest({ plugin, driver, obstacle }: CsiSpec): Manifest {
  const env = [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }];
  const socket = { name: 'socket', mountPath: '/csi' };
  const address = '--csi-address=/csi/csi.sock';
  const sockets = `/var/lib/kubelet/plugins/${plugin}`;
  const paths = {
    socket: sockets,
    registration: '/var/lib/kubelet/plugins_registry',
    pods: '/var/lib/kubelet/pods',
    data: '/var/lib/csi-hostpath-data',
  };
  const spec: PodSpec = {
    serviceAccountName: plugin,
    ...(obstacle === 'selector' && { nodeSelector: { [`${driver}/enabled`]: 'true' } }),
    containers: [
      {
        name: 'csi-provisioner',
        image: `${images}/csi-provisioner:v6.3.0`,
        args: [address, '--node-deployment=true'],
        env,
        volumeMounts: [socket],
      },
      {
        name: 'node-driver-registrar',
        image: `${images}/csi-node-driver-registrar:v2.17.0`,
        args: [address, `--kubelet-registration-path=${sockets}/csi.sock`],
        volumeMounts: [socket, { name: 'registration', mountPath: '/registration' }],
      },
      {
        name: 'driver',
        image: `${images}/hostpathplugin:v1.17.1`,
        args: [
          `--drivername=${driver}`,
          '--endpoint=unix:///csi/csi.sock',
          '--nodeid=$(NODE_NAME)',
          ...tiers.map((tier) => `--capacity=${tier}=20Gi`),
        ],
        env,
        securityContext: { privileged: true },
        volumeMounts: [
          socket,
          { name: 'pods', mountPath: paths.pods, mountPropagation: 'Bidirectional' },
          { name: 'data', mountPath: '/csi-data-dir' },
        ],
      },
    ],
    volumes: Object.entries(paths).map(([name, path]) => ({ name, hostPath: { path, type: 'DirectoryOrCreate' } })),
  };
  const labels = { app: plugin };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: plugin, namespace: plugin },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

export const listDriverFiles = (spec: CsiSpec): Record<string, string> => ({
  'csi/1-rbac.yaml': toYaml(...listPermissions(spec)),
  'csi/2-driver.yaml': toYaml({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: spec.driver },
    spec: { attachRequired: false, podInfoOnMount: true },
  }),
  'csi/3-plugin.yaml': toYaml(pluginManifest(spec)),
});
