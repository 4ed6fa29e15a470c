// The flannel manifest. flannel provides only a Pod network: NetworkPolicies are enforced only if its chart adds the
// policy agent.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  configMap,
  envVars,
  fieldRefEnvVars,
  hostPathVolumes,
  mounts,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from './objects.ts';

const namespace = 'kube-flannel';

/** The CNI configuration that flannel writes to /etc/cni/net.d on each node. */
export const flannelConfig = `{
  "name": "cbr0",
  "cniVersion": "0.3.1",
  "plugins": [
    {
      "type": "flannel",
      "delegate": {
        "hairpinMode": true,
        "isDefaultGateway": true
      }
    },
    {
      "type": "portmap",
      "capabilities": {
        "portMappings": true
      }
    }
  ]
}
`;

const netConfig = (network: string): string => `{
  "Network": "${network}",
  "EnableNFTables": false,
  "Backend": {
    "Type": "vxlan"
  }
}
`;

/** The kube-network-policies container, which the chart adds when `netpol.enabled` is set. */
const policyAgent: Json = {
  name: 'kube-network-policies',
  image: 'registry.k8s.io/networking/kube-network-policies:v1.0.0',
  command: ['/bin/netpol', '--hostname-override=$(MY_NODE_NAME)', '--v=2'],
  env: fieldRefEnvVars({ MY_NODE_NAME: 'spec.nodeName' }),
  resources: { requests: { cpu: '100m', memory: '50Mi' } },
  securityContext: { capabilities: { add: ['NET_ADMIN'] }, privileged: true },
  volumeMounts: mounts({ 'lib-modules': '/lib/modules ro' }),
};

const policyRules = [
  rule([''], ['pods', 'nodes', 'namespaces'], ['get', 'list', 'watch']),
  rule([''], ['nodes/status'], ['patch']),
  rule(['networking.k8s.io'], ['networkpolicies'], ['list', 'watch']),
  rule(['policy.networking.k8s.io'], ['adminnetworkpolicies', 'baselineadminnetworkpolicies'], ['list', 'watch']),
];
const ownRules = [
  rule([''], ['pods'], ['get']),
  rule([''], ['nodes'], ['get', 'list', 'watch']),
  rule([''], ['nodes/status'], ['patch']),
];

const linux = {
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/os', operator: 'In', values: ['linux'] }] }],
    },
  },
};

/** Releases before v0.28 install the configuration with `cp`. Later ones use install-conf and have health endpoints. */
const isOlder = (version: string): boolean => Number(/^v0\.(\d+)/.exec(version)?.[1]) < 28;

function agent(image: string, old: boolean): Json {
  const probe = (path: string, initialDelaySeconds: number, periodSeconds: number): Json => ({
    httpGet: { path, port: 'healthz' },
    initialDelaySeconds,
    periodSeconds,
  });
  const health = {
    ports: [{ name: 'healthz', containerPort: 8081, protocol: 'TCP' }],
    livenessProbe: probe('/healthz', 10, 30),
    readinessProbe: probe('/readyz', 5, 10),
  };
  return {
    name: 'kube-flannel',
    image,
    command: ['/opt/bin/flanneld'],
    args: ['--ip-masq', '--kube-subnet-mgr', ...(old ? [] : ['--healthz-port=8081'])],
    ...(old ? {} : health),
    env: [
      ...fieldRefEnvVars({ POD_NAME: 'metadata.name', POD_NAMESPACE: 'metadata.namespace' }),
      ...envVars({ EVENT_QUEUE_DEPTH: '5000', ...(old ? {} : { CONT_WHEN_CACHE_NOT_READY: 'false' }) }),
    ],
    resources: { requests: { cpu: '100m', memory: '50Mi' } },
    securityContext: { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] }, privileged: false },
    volumeMounts: mounts({
      run: '/run/flannel',
      'flannel-cfg': '/etc/kube-flannel/',
      'xtables-lock': '/run/xtables.lock',
    }),
  };
}

function podSpec(version: string, plugin: string, policies: boolean): Json {
  const image = `ghcr.io/flannel-io/flannel:${version}`;
  const old = isOlder(version);
  const from = '/etc/kube-flannel/cni-conf.json';
  const to = '/etc/cni/net.d/10-flannel.conflist';
  return {
    affinity: linux,
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    serviceAccountName: 'flannel',
    tolerations: [{ effect: 'NoSchedule', operator: 'Exists' }],
    initContainers: [
      {
        name: 'install-cni-plugin',
        image: `ghcr.io/flannel-io/flannel-cni-plugin:${plugin}`,
        command: ['cp'],
        args: ['-f', '/flannel', '/opt/cni/bin/flannel'],
        volumeMounts: mounts({ 'cni-plugin': '/opt/cni/bin' }),
      },
      {
        name: 'install-cni',
        image,
        ...(old
          ? { command: ['cp'], args: ['-f', from, to] }
          : { command: ['/opt/bin/install-conf'], args: [from, to] }),
        volumeMounts: mounts({ cni: '/etc/cni/net.d', 'flannel-cfg': '/etc/kube-flannel/' }),
      },
    ],
    containers: [agent(image, old), ...(policies ? [policyAgent] : [])],
    volumes: [
      ...hostPathVolumes({
        run: '/run/flannel',
        'cni-plugin': '/opt/cni/bin',
        cni: '/etc/cni/net.d',
        'xtables-lock': '/run/xtables.lock FileOrCreate',
      }),
      { name: 'flannel-cfg', configMap: { name: 'kube-flannel-cfg' } },
      ...(policies ? hostPathVolumes({ 'lib-modules': '/lib/modules' }) : []),
    ],
  };
}

export interface FlannelOptions {
  version: string;
  /** The image tag of the CNI plugin. */
  plugin: string;
  network?: string;
  policies?: boolean;
}

export function flannel({
  version,
  plugin,
  network = '10.244.0.0/16',
  policies = false,
}: FlannelOptions): KubeObject[] {
  const own = { 'k8s-app': 'flannel' };
  const labels = { tier: 'node', app: 'flannel', ...own };
  return [
    namespaceObject(namespace, { ...own, 'pod-security.kubernetes.io/enforce': 'privileged' }),
    clusterRole('flannel', policies ? policyRules : ownRules, own),
    roleBinding('flannel', 'flannel', ['flannel', namespace], { labels: own }),
    account('flannel', namespace, own),
    configMap(
      'kube-flannel-cfg',
      namespace,
      { 'cni-conf.json': flannelConfig, 'net-conf.json': netConfig(network) },
      labels,
    ),
    workload(
      'DaemonSet',
      buildMetadata('kube-flannel-ds', namespace, labels),
      { app: 'flannel' },
      podSpec(version, plugin, policies),
      { template: { metadata: { labels: { tier: 'node' } } } },
    ),
  ];
}
