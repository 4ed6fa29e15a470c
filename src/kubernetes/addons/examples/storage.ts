// Documentation examples for volumes, PersistentVolumes and StorageClasses.
import {
  claim,
  claimVolume,
  container,
  type DocsExamples,
  hostPath,
  mounts,
  object,
  pod,
  readOnlyMount,
} from './builders.ts';

const storageClass = (name: string, provisioner: string, more: object) =>
  object('storage.k8s.io/v1', 'StorageClass', name, { provisioner, ...more });
const delayedBinding = { volumeBindingMode: 'WaitForFirstConsumer' };
const inZones = (key: string, ...values: string[]) => ({
  ...delayedBinding,
  allowedTopologies: [{ matchLabelExpressions: [{ key, values }] }],
});
const projecting = (
  name: string,
  volume: string,
  path: string,
  sources: object[],
  { image = 'busybox:1.28', ...more }: Record<string, string> = {},
) =>
  pod(
    name,
    [container('container-test', image, { command: ['sleep', '3600'], volumeMounts: [readOnlyMount(volume, path)] })],
    { ...more, volumes: [{ name: volume, projected: { sources } }] },
  );
const usernameSource = { secret: { name: 'mysecret', items: [{ key: 'username', path: 'my-group/my-username' }] } };
const imageVolumePod = (mount: object) =>
  pod(
    'image-volume',
    [
      container('shell', 'debian', {
        command: ['sleep', 'infinity'],
        volumeMounts: [{ name: 'volume', mountPath: '/volume', ...mount }],
      }),
    ],
    { volumes: [{ name: 'volume', image: { reference: 'quay.io/crio/artifact:v2', pullPolicy: 'IfNotPresent' } }] },
  );
const nginxConfiguration = `user  nginx;
worker_processes  auto;
error_log  /var/log/nginx/error.log notice;
pid        /var/run/nginx.pid;

events {
    worker_connections  1024;
}

http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;
    access_log  /var/log/nginx/access.log;
    sendfile        on;
    keepalive_timeout  60;
    include /etc/nginx/conf.d/*.conf;
}
`;

const taskContainer = container('task-pv-container', 'nginx', {
  ports: [{ containerPort: 80, name: 'http-server' }],
  ...mounts(['task-pv-storage', '/usr/share/nginx/html']),
});

export const storageExamples: DocsExamples = {
  'pods/storage/pv-volume': object('v1', 'PersistentVolume', 'task-pv-volume', {
    metadata: { labels: { type: 'local' } },
    spec: {
      storageClassName: 'manual',
      capacity: { storage: '10Gi' },
      accessModes: ['ReadWriteOnce'],
      hostPath: { path: '/mnt/data' },
    },
  }),
  'pods/storage/pv-claim': claim('task-pv-claim', 'manual', '3Gi'),
  'pods/storage/pv-pod': pod('task-pv-pod', [taskContainer], {
    volumes: [{ name: 'task-pv-storage', persistentVolumeClaim: { claimName: 'task-pv-claim' } }],
  }),
  'pods/storage/redis': pod('redis', [container('redis', 'redis', mounts(['redis-storage', '/data/redis']))], {
    volumes: [{ name: 'redis-storage', emptyDir: {} }],
  }),
  'pods/storage/projected': pod(
    'test-projected-volume',
    [
      container('test-projected-volume', 'busybox:1.28', {
        args: ['sleep', '86400'],
        volumeMounts: [{ name: 'all-in-one', mountPath: '/projected-volume', readOnly: true }],
      }),
    ],
    {
      volumes: [
        { name: 'all-in-one', projected: { sources: [{ secret: { name: 'user' } }, { secret: { name: 'pass' } }] } },
      ],
    },
  ),

  'pods/storage/nginx.conf': nginxConfiguration,
  'pods/storage/pv-duplicate': pod(
    'test',
    [
      container('test', 'nginx', {
        volumeMounts: [
          { name: 'config', mountPath: '/usr/share/nginx/html', subPath: 'html' },
          { name: 'config', mountPath: '/etc/nginx/nginx.conf', subPath: 'nginx.conf' },
        ],
      }),
    ],
    { volumes: [claimVolume('config', 'task-pv-claim')] },
  ),
  'pods/storage/projected-secret-downwardapi-configmap': projecting('volume-test', 'all-in-one', '/projected-volume', [
    usernameSource,
    {
      downwardAPI: {
        items: [
          { path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } },
          { path: 'cpu_limit', resourceFieldRef: { containerName: 'container-test', resource: 'limits.cpu' } },
        ],
      },
    },
    { configMap: { name: 'myconfigmap', items: [{ key: 'config', path: 'my-group/my-config' }] } },
  ]),
  'pods/storage/projected-secrets-nondefault-permission-mode': projecting(
    'volume-test',
    'all-in-one',
    '/projected-volume',
    [
      usernameSource,
      { secret: { name: 'mysecret2', items: [{ key: 'password', path: 'my-group/my-password', mode: 0o777 }] } },
    ],
  ),
  'pods/storage/projected-service-account-token': projecting(
    'sa-token-test',
    'token-vol',
    '/service-account',
    [{ serviceAccountToken: { audience: 'api', expirationSeconds: 3600, path: 'token' } }],
    { serviceAccountName: 'default' },
  ),
  'pods/image-volumes': imageVolumePod({}),
  'pods/image-volumes-subpath': imageVolumePod({ subPath: 'dir' }),
  'storage/rro': pod(
    'rro',
    [
      container('busybox', 'busybox', {
        args: ['sleep', 'infinity'],
        volumeMounts: [
          { ...readOnlyMount('mnt', '/mnt-rro'), mountPropagation: 'None', recursiveReadOnly: 'Enabled' },
          readOnlyMount('mnt', '/mnt-ro'),
          { name: 'mnt', mountPath: '/mnt-rw' },
        ],
      }),
    ],
    { volumes: [hostPath('mnt', '/mnt')] },
  ),

  'storage/storageclass-low-latency': storageClass('low-latency', 'csi-driver.example-vendor.example', {
    metadata: { annotations: { 'storageclass.kubernetes.io/is-default-class': 'false' } },
    reclaimPolicy: 'Retain',
    allowVolumeExpansion: true,
    mountOptions: ['discard'],
    ...delayedBinding,
    parameters: { guaranteedReadWriteLatency: 'true' },
  }),
  'storage/storageclass/pod-volume-binding': pod('task-pv-pod', [taskContainer], {
    nodeSelector: { 'kubernetes.io/hostname': 'kube-01' },
    volumes: [claimVolume('task-pv-storage', 'task-pv-claim')],
  }),
  'storage/storageclass/storageclass-local': storageClass(
    'local-storage',
    'kubernetes.io/no-provisioner',
    delayedBinding,
  ),
  'storage/storageclass/storageclass-nfs': storageClass('example-nfs', 'example.com/external-nfs', {
    parameters: { server: 'nfs-server.example.com', path: '/share', readOnly: 'false' },
  }),
  'storage/storageclass/storageclass-topology': storageClass('standard', 'example.com/example', {
    parameters: { type: 'pd-standard' },
    ...inZones('topology.kubernetes.io/zone', 'us-central-1a', 'us-central-1b'),
  }),
  'storage/storageclass/storageclass-aws-ebs': storageClass('ebs-sc', 'ebs.csi.aws.com', {
    parameters: {
      'csi.storage.k8s.io/fstype': 'xfs',
      type: 'io1',
      iopsPerGB: '50',
      encrypted: 'true',
      tagSpecification_1: 'key1=value1',
      tagSpecification_2: 'key2=value2',
    },
    ...inZones('topology.ebs.csi.aws.com/zone', 'us-east-2c'),
  }),
  'storage/storageclass/storageclass-aws-efs': storageClass('efs-sc', 'efs.csi.aws.com', {
    parameters: { provisioningMode: 'efs-ap', fileSystemId: 'fs-92107410', directoryPerms: '700' },
  }),
  'storage/storageclass/storageclass-azure-file': storageClass('azurefile', 'kubernetes.io/azure-file', {
    parameters: { skuName: 'Standard_LRS', location: 'eastus', storageAccount: 'azure_storage_account_name' },
  }),
  'storage/storageclass/storageclass-ceph-rbd': storageClass('fast', 'kubernetes.io/rbd', {
    parameters: {
      monitors: '198.19.254.105:6789',
      adminId: 'kube',
      adminSecretName: 'ceph-secret',
      adminSecretNamespace: 'kube-system',
      pool: 'kube',
      userId: 'kube',
      userSecretName: 'ceph-secret-user',
      userSecretNamespace: 'default',
      fsType: 'ext4',
      imageFormat: '2',
      imageFeatures: 'layering',
    },
  }),
  'storage/storageclass/storageclass-portworx-volume': storageClass(
    'portworx-io-priority-high',
    'kubernetes.io/portworx-volume',
    { parameters: { repl: '1', snap_interval: '70', priority_io: 'high' } },
  ),
};
