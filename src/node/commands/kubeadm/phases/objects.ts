// The API objects that kubeadm creates: configuration ConfigMaps, RBAC rules for joining nodes, and bootstrap tokens.
import { createHash } from 'node:crypto';
import { formatTime, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import { buildClusterEntry } from '#kubernetes/client/kubeconfig.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { mapValues } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { serializeKubeletConfiguration } from './componentConfigs.ts';
import {
  type BootstrapToken,
  type ClusterConfiguration,
  defaultNodeGroup,
  serializeClusterConfiguration,
} from './configuration.ts';
import { adminGroup } from './kubeconfigs.ts';

export const kubeSystemNamespace = 'kube-system';
const rbac = 'rbac.authorization.k8s.io';

const configMap = (name: string, data: Record<string, string>, namespace = kubeSystemNamespace): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
});

const role = (name: string, namespace: string | undefined, rules: object[]): KubeObject => ({
  apiVersion: `${rbac}/v1`,
  kind: namespace ? 'Role' : 'ClusterRole',
  metadata: { name, ...(namespace ? { namespace } : {}) },
  rules,
});

type Grantee = readonly [kind: 'Group' | 'User', name: string];

function binding(
  name: string,
  namespace: string | undefined,
  [kind, to]: readonly ['Role' | 'ClusterRole', string],
  subjects: readonly Grantee[],
): KubeObject {
  return {
    apiVersion: `${rbac}/v1`,
    kind: namespace ? 'RoleBinding' : 'ClusterRoleBinding',
    metadata: { name, ...(namespace ? { namespace } : {}) },
    roleRef: { apiGroup: rbac, kind, name: to },
    subjects: subjects.map(([kind, name]) => ({ kind, name })),
  };
}

const bootstrapGroup: Grantee = ['Group', defaultNodeGroup];
const nodesGroup: Grantee = ['Group', 'system:nodes'];

/** Builds a Role that allows reading one object, and a RoleBinding for the subjects. */
function buildReadAccess(
  name: string,
  namespace: string,
  [resource, object]: readonly [string, string],
  subjects: readonly Grantee[],
): KubeObject[] {
  return [
    role(name, namespace, [{ apiGroups: [''], resourceNames: [object], resources: [resource], verbs: ['get'] }]),
    binding(name, namespace, ['Role', name], subjects),
  ];
}

/** Adds the hash annotation that kubeadm uses during upgrades to detect whether the user has modified the ConfigMap. */
function withConfigHash(object: KubeObject): KubeObject {
  const hash = createHash('sha256');
  for (const key of Object.keys(object.data).sort()) hash.update(object.data[key]);
  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { 'kubeadm.kubernetes.io/component-config.hash': `sha256:${hash.digest('hex')}` },
    },
  };
}

export const buildKubeadmConfigObjects = (cluster: ClusterConfiguration): KubeObject[] => [
  configMap('kubeadm-config', { ClusterConfiguration: serializeClusterConfiguration(cluster) }),
  ...buildReadAccess(
    'kubeadm:nodes-kubeadm-config',
    kubeSystemNamespace,
    ['configmaps', 'kubeadm-config'],
    [bootstrapGroup, nodesGroup],
  ),
];

/** Adds the hash annotation unless the configuration is user-supplied. */
export const signUnlessUserSupplied = (map: KubeObject, isUserSupplied: boolean): KubeObject =>
  isUserSupplied ? map : withConfigHash(map);

export const buildKubeletConfigObjects = (
  cluster: ClusterConfiguration,
  text = serializeKubeletConfiguration(cluster),
): KubeObject[] => [
  signUnlessUserSupplied(
    configMap('kubelet-config', { kubelet: text }),
    text !== serializeKubeletConfiguration(cluster),
  ),
  ...buildReadAccess(
    'kubeadm:kubelet-config',
    kubeSystemNamespace,
    ['configmaps', 'kubelet-config'],
    [nodesGroup, bootstrapGroup],
  ),
];

/**
 * Builds the public cluster-info ConfigMap, from which a joining node learns the API server URL and CA before it has
 * credentials.
 */
export function buildClusterInfo(server: string, authority: string): KubeObject {
  const kubeconfig = toYaml({
    apiVersion: 'v1',
    clusters: [buildClusterEntry({ server, authority }, '')],
    contexts: null,
    'current-context': '',
    kind: 'Config',
    users: null,
  });
  return configMap('cluster-info', { kubeconfig }, 'kube-public');
}

export const clusterInfoRules = (): KubeObject[] =>
  buildReadAccess(
    'kubeadm:bootstrap-signer-clusterinfo',
    'kube-public',
    ['configmaps', 'cluster-info'],
    [['User', 'system:anonymous']],
  );

/** Lets joining nodes read the Secret with the certificates that all control plane nodes share. */
export const certificateRules = (): KubeObject[] =>
  buildReadAccess('kubeadm:kubeadm-certs', kubeSystemNamespace, ['secrets', 'kubeadm-certs'], [bootstrapGroup]);

/**
 * The RBAC objects that let a host with a bootstrap token join as a node, each with the message that kubeadm prints for
 * it.
 */
export const bootstrapRules = (): { description: string; objects: KubeObject[] }[] => {
  const requests = 'system:certificates.k8s.io:certificatesigningrequests';
  return [
    {
      description: 'allow Node Bootstrap tokens to get nodes',
      objects: [
        role('kubeadm:get-nodes', undefined, [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }]),
        binding('kubeadm:get-nodes', undefined, ['ClusterRole', 'kubeadm:get-nodes'], [bootstrapGroup]),
      ],
    },
    {
      description:
        'allow Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
      objects: [
        binding('kubeadm:kubelet-bootstrap', undefined, ['ClusterRole', 'system:node-bootstrapper'], [bootstrapGroup]),
      ],
    },
    {
      description: 'allow the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
      objects: [
        binding(
          'kubeadm:node-autoapprove-bootstrap',
          undefined,
          ['ClusterRole', `${requests}:nodeclient`],
          [bootstrapGroup],
        ),
      ],
    },
    {
      description: 'allow certificate rotation for all node client certificates in the cluster',
      objects: [
        binding(
          'kubeadm:node-autoapprove-certificate-rotation',
          undefined,
          ['ClusterRole', `${requests}:selfnodeclient`],
          [nodesGroup],
        ),
      ],
    },
    {
      description: 'allow the API server kubelet client certificate to access the kubelet API',
      objects: [
        binding(
          'kubeadm:apiserver-kubelet-client',
          undefined,
          ['ClusterRole', 'system:kubelet-api-admin'],
          [['User', 'kube-apiserver-kubelet-client']],
        ),
      ],
    },
  ];
};

export const adminBinding = (): KubeObject =>
  binding(adminGroup, undefined, ['ClusterRole', 'cluster-admin'], [['Group', adminGroup]]);

export const tokenSecretName = (id: string): string => `bootstrap-token-${id}`;

/** Builds the Secret that stores a bootstrap token. */
export function buildBootstrapTokenSecret(
  { token, description, ttl, expires, usages = [], groups = [] }: BootstrapToken,
  now: Instant,
): KubeObject {
  const [id = '', secret = ''] = token.split('.');
  const span = ttl === undefined ? 0 : parseGoDuration(ttl);
  const end = expires ?? (span > 0 ? formatTime(now + span) : undefined);
  const data = {
    ...(groups.length > 0 ? { 'auth-extra-groups': groups.join(',') } : {}),
    ...(description ? { description } : {}),
    ...(end ? { expiration: end } : {}),
    'token-id': id,
    'token-secret': secret,
    ...Object.fromEntries([...usages].sort().map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: tokenSecretName(id), namespace: kubeSystemNamespace },
    type: 'bootstrap.kubernetes.io/token',
    data: mapValues(data, (text) => Buffer.from(text).toString('base64')),
  };
}
