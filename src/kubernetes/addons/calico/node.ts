// The calico-node DaemonSet, including the init container that installs the CNI plugin. Shared by the manifest and the
// operator.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import {
  type AddonLabels,
  buildMetadata,
  envVars,
  fieldRefEnvVars,
  hostPathVolumes,
  mounts,
  rule,
  workload,
} from '../objects.ts';

/** Images are hosted on quay.io since Calico 3.31. */
export const calicoImageOf = (name: string, version: string): string =>
  `${Number(version.split('.')[1]) >= 31 ? 'quay.io' : 'docker.io'}/calico/${name}:${version}`;

/** The CNI configuration template for /etc/cni/net.d, with placeholders for per-node values. */
export const networkConfig = `{
  "name": "k8s-pod-network",
  "cniVersion": "0.3.1",
  "plugins": [
    {
      "type": "calico",
      "log_level": "info",
      "log_file_path": "/var/log/calico/cni/cni.log",
      "datastore_type": "kubernetes",
      "nodename": "__KUBERNETES_NODE_NAME__",
      "mtu": __CNI_MTU__,
      "ipam": {
          "type": "calico-ipam"
      },
      "policy": {
          "type": "k8s"
      },
      "kubernetes": {
          "kubeconfig": "__KUBECONFIG_FILEPATH__"
      }
    },
    {
      "type": "portmap",
      "snat": true,
      "capabilities": {"portMappings": true}
    },
    {
      "type": "bandwidth",
      "capabilities": {"bandwidth": true}
    }
  ]
}`;

const crd = 'crd.projectcalico.org';
const ipamResources = 'blockaffinities ipamblocks ipamhandles'.split(' ');
const read = ['get', 'list', 'watch'];

export const nodeRules: Json[] = [
  rule([''], ['pods', 'nodes', 'namespaces', 'configmaps'], ['get']),
  rule(['discovery.k8s.io'], ['endpointslices'], ['watch', 'list']),
  rule([''], ['endpoints', 'services'], ['watch', 'list', 'get']),
  rule([''], ['nodes/status'], ['patch', 'update']),
  rule(['networking.k8s.io'], ['networkpolicies'], ['watch', 'list']),
  rule([''], ['pods', 'namespaces', 'serviceaccounts', 'nodes'], ['list', 'watch']),
  rule([''], ['pods/status'], ['patch']),
  rule([''], ['serviceaccounts/token'], ['create']),
  rule(
    [crd],
    'felixconfigurations bgppeers bgpfilters bgpconfigurations ippools ipreservations ipamblocks globalnetworkpolicies globalnetworksets networkpolicies networksets clusterinformations hostendpoints blockaffinities caliconodestatuses'.split(
      ' ',
    ),
    read,
  ),
  rule([crd], ['ippools', 'felixconfigurations', 'clusterinformations'], ['create', 'update']),
  rule([crd], ['caliconodestatuses'], ['update']),
  rule([crd], ipamResources, ['get', 'list', 'create', 'update', 'delete']),
  rule([crd], ['ipamconfigs'], ['get']),
  rule(['apps'], ['daemonsets'], ['get']),
];

/** RBAC rules for the CNI plugin, which calls the API with a separate kubeconfig. */
export const pluginRules: Json[] = [
  rule([''], ['pods', 'nodes', 'namespaces'], ['get']),
  rule([''], ['pods/status'], ['patch']),
  rule([crd], ipamResources, ['get', 'list', 'create', 'update', 'delete']),
  rule([crd], ['ipamconfigs', 'clusterinformations', 'ippools'], ['get', 'list']),
];

export const controllerRules: Json[] = [
  rule([''], ['nodes', 'pods'], read),
  rule([crd], ['ipreservations'], ['list']),
  rule([crd], ipamResources, ['get', 'list', 'create', 'update', 'delete', 'watch']),
  rule(
    [crd],
    ['ippools', 'hostendpoints', 'clusterinformations', 'kubecontrollersconfigurations'],
    ['get', 'list', 'create', 'update', 'delete', 'watch'],
  ),
];

export interface CalicoNodeOptions {
  version: string;
  namespace: string;
  /** The source of the CNI_NETWORK_CONFIG variable. */
  config: Json;
  /** Environment variables for calico-node in addition to the common ones. */
  env: Json[];
}

const exec = (...words: string[]): Json => ({
  exec: { command: ['/bin/calico-node', ...words] },
  periodSeconds: 10,
  timeoutSeconds: 10,
});

function agent({ version, env }: CalicoNodeOptions): Json {
  return {
    name: 'calico-node',
    image: calicoImageOf('node', version),
    env: [
      ...envVars({ DATASTORE_TYPE: 'kubernetes', WAIT_FOR_DATASTORE: 'true' }),
      ...fieldRefEnvVars({ NODENAME: 'spec.nodeName' }),
      ...env,
      ...envVars({
        CALICO_DISABLE_FILE_LOGGING: 'true',
        FELIX_DEFAULTENDPOINTTOHOSTACTION: 'ACCEPT',
        FELIX_IPV6SUPPORT: 'false',
        FELIX_HEALTHENABLED: 'true',
      }),
    ],
    lifecycle: { preStop: { exec: { command: ['/bin/calico-node', '-shutdown'] } } },
    livenessProbe: { ...exec('-felix-live', '-bird-live'), initialDelaySeconds: 10, failureThreshold: 6 },
    readinessProbe: exec('-felix-ready', '-bird-ready'),
    resources: { requests: { cpu: '250m' } },
    securityContext: { privileged: true },
    volumeMounts: mounts({
      'cni-net-dir': '/host/etc/cni/net.d',
      'lib-modules': '/lib/modules ro',
      'xtables-lock': '/run/xtables.lock',
      'var-run-calico': '/var/run/calico',
      'var-lib-calico': '/var/lib/calico',
      policysync: '/var/run/nodeagent',
      'cni-log-dir': '/var/log/calico/cni ro',
    }),
  };
}

const installer = ({ version, config }: CalicoNodeOptions): Json => ({
  name: 'install-cni',
  image: calicoImageOf('cni', version),
  command: ['/opt/cni/bin/install'],
  env: [
    ...envVars({ CNI_CONF_NAME: '10-calico.conflist' }),
    { name: 'CNI_NETWORK_CONFIG', ...config },
    ...fieldRefEnvVars({ KUBERNETES_NODE_NAME: 'spec.nodeName' }),
    ...envVars({ CNI_MTU: '0', SLEEP: 'false' }),
  ],
  securityContext: { privileged: true },
  volumeMounts: mounts({ 'cni-bin-dir': '/host/opt/cni/bin', 'cni-net-dir': '/host/etc/cni/net.d' }),
});

export function nodeDaemonSet(options: CalicoNodeOptions, labels: AddonLabels): KubeObject {
  const pod = {
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    hostNetwork: true,
    tolerations: [
      { effect: 'NoSchedule', operator: 'Exists' },
      { key: 'CriticalAddonsOnly', operator: 'Exists' },
      { effect: 'NoExecute', operator: 'Exists' },
    ],
    serviceAccountName: 'calico-node',
    terminationGracePeriodSeconds: 0,
    priorityClassName: 'system-node-critical',
    initContainers: [installer(options)],
    containers: [agent(options)],
    volumes: hostPathVolumes({
      'lib-modules': '/lib/modules',
      'var-run-calico': '/var/run/calico DirectoryOrCreate',
      'var-lib-calico': '/var/lib/calico DirectoryOrCreate',
      'xtables-lock': '/run/xtables.lock FileOrCreate',
      'cni-bin-dir': '/opt/cni/bin DirectoryOrCreate',
      'cni-net-dir': '/etc/cni/net.d',
      'cni-log-dir': '/var/log/calico/cni',
      policysync: '/var/run/nodeagent DirectoryOrCreate',
    }),
  };
  return workload('DaemonSet', buildMetadata('calico-node', options.namespace, labels), labels, pod, {
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
  });
}

/** Builds the calico-kube-controllers Deployment, which releases the addresses of deleted Pods and nodes. */
export function kubeControllers(version: string, namespace: string): KubeObject {
  const labels = { 'k8s-app': 'calico-kube-controllers' };
  const check = (flag: string): Json => ({ exec: { command: ['/usr/bin/check-status', flag] }, periodSeconds: 10 });
  const pod = {
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    tolerations: [
      { key: 'CriticalAddonsOnly', operator: 'Exists' },
      { key: 'node-role.kubernetes.io/master', effect: 'NoSchedule' },
      { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
    ],
    serviceAccountName: 'calico-kube-controllers',
    priorityClassName: 'system-cluster-critical',
    containers: [
      {
        name: 'calico-kube-controllers',
        image: calicoImageOf('kube-controllers', version),
        env: envVars({ ENABLED_CONTROLLERS: 'node', DATASTORE_TYPE: 'kubernetes' }),
        livenessProbe: { ...check('-l'), initialDelaySeconds: 10, failureThreshold: 6, timeoutSeconds: 10 },
        readinessProbe: check('-r'),
      },
    ],
  };
  return workload('Deployment', buildMetadata('calico-kube-controllers', namespace, labels), labels, pod, {
    replicas: 1,
    strategy: { type: 'Recreate' },
  });
}
