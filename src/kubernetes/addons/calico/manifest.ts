// The calico.yaml manifest, which installs Calico without the operator.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { account, buildMetadata, clusterRole, configMap, envVars, roleBinding } from '../objects.ts';
import { calicoDefinitions } from './definitions.ts';
import { controllerRules, kubeControllers, networkConfig, nodeDaemonSet, nodeRules, pluginRules } from './node.ts';

const namespace = 'kube-system';

/** Builds an environment variable that is read from the `calico-config` ConfigMap. */
const envFromConfig = (name: string, key: string): Json => ({
  name,
  valueFrom: { configMapKeyRef: { name: 'calico-config', key } },
});

/** If no pool CIDR is set, calico-node creates a pool from kubeadm's Pod subnet. */
const env = [
  envFromConfig('CALICO_NETWORKING_BACKEND', 'calico_backend'),
  ...envVars({
    CLUSTER_TYPE: 'k8s,bgp',
    IP: 'autodetect',
    CALICO_IPV4POOL_IPIP: 'Always',
    CALICO_IPV4POOL_VXLAN: 'Never',
    CALICO_IPV6POOL_VXLAN: 'Never',
  }),
  ...['FELIX_IPINIPMTU', 'FELIX_VXLANMTU', 'FELIX_WIREGUARDMTU'].map((name) => envFromConfig(name, 'veth_mtu')),
];

const rulesByServiceAccount = {
  'calico-kube-controllers': controllerRules,
  'calico-node': nodeRules,
  'calico-cni-plugin': pluginRules,
};

export function calico(version: string): KubeObject[] {
  const labels = { 'k8s-app': 'calico-kube-controllers' };
  const config = { valueFrom: { configMapKeyRef: { name: 'calico-config', key: 'cni_network_config' } } };
  return [
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: buildMetadata('calico-kube-controllers', namespace, labels),
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
    ...Object.keys(rulesByServiceAccount).map((name) => account(name, namespace)),
    configMap('calico-config', namespace, {
      typha_service_name: 'none',
      calico_backend: 'bird',
      veth_mtu: '0',
      cni_network_config: networkConfig,
    }),
    ...calicoDefinitions(),
    ...Object.entries(rulesByServiceAccount).map(([name, rules]) => clusterRole(name, rules)),
    ...Object.keys(rulesByServiceAccount).map((name) => roleBinding(name, name, [name, namespace])),
    nodeDaemonSet({ version, namespace, config, env }, { 'k8s-app': 'calico-node' }),
    kubeControllers(version, namespace),
  ];
}

/** Adds the commented-out CALICO_IPV4POOL_CIDR variable, which users uncomment and edit. */
export const addCommentedPoolCidr = (manifest: string): string =>
  manifest.replace(
    /^( +)- name: CALICO_DISABLE_FILE_LOGGING$/m,
    '$1# - name: CALICO_IPV4POOL_CIDR\n$1#   value: "192.168.0.0/16"\n$&',
  );
