// The cluster-wide KubeletConfiguration and KubeProxyConfiguration.

import { mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { Release } from '#releases/index.ts';
import { getIndexedIp } from './certificates.ts';
import type { ClusterConfiguration } from './configuration.ts';
import facts from './facts/componentConfigs.json' with { type: 'json' };

/**
 * The KubeletConfiguration as stored in the cluster. It omits the container runtime, which is specific to each node.
 */
export const kubeletConfiguration = ({ certificatesDir, networking }: ClusterConfiguration): Json => ({
  ...facts.kubelet,
  authentication: { ...facts.kubelet.authentication, x509: { clientCAFile: `${certificatesDir}/ca.crt` } },
  clusterDNS: [getIndexedIp(networking.serviceSubnet, 10)],
  clusterDomain: networking.dnsDomain,
});

/** kubeadm adds this on each node, because systemd-resolved runs there. */
export const resolverSetting = { resolvConf: '/run/systemd/resolve/resolv.conf' };

export const withDefaultProxyMode = (config: Json, { features }: Release): Json =>
  config && features.kubeadmSetsProxyMode ? { ...config, mode: config.mode || 'iptables' } : config;

export const kubeProxyConfiguration = (
  { networking: { podSubnet = '' } }: ClusterConfiguration,
  kubeadm: Release,
): Json => withDefaultProxyMode({ ...facts.kubeProxy, clusterCIDR: podSubnet }, kubeadm);

export const serializeKubeletConfiguration = (cluster: ClusterConfiguration): string =>
  toYaml(kubeletConfiguration(cluster));

/** Merges the user's configuration over the defaults. Returns undefined if the user provided none. */
export const mergeOverDefaults = (defaults: Json, given: Json | undefined): Json =>
  given && mergePatch(defaults, given);

interface Difference {
  kind: string;
  field: string;
  recommended: string;
  provided: string;
}

const getAtPath = (value: Json, path: string): Json => path.split('.').reduce((inner, name) => inner?.[name], value);

/**
 * Yields the settings that differ from kubeadm's recommended values. Without an API server address, IPv6 is assumed.
 */
export function* findNonRecommendedSettings(
  cluster: ClusterConfiguration,
  kubeadm: Release,
  address: string,
  { kubelet = {}, kubeProxy = {} }: { kubelet?: Json; kubeProxy?: Json },
): Generator<Difference> {
  const defaults = { kubeProxy: kubeProxyConfiguration(cluster, kubeadm), kubelet: kubeletConfiguration(cluster) };
  const checks = [
    ...['clusterCIDR', 'clientConnection.kubeconfig'].map((field) => [
      'KubeProxyConfiguration',
      field,
      getAtPath(defaults.kubeProxy, field),
      getAtPath(kubeProxy, field),
    ]),
    ...[
      'staticPodPath',
      'clusterDNS',
      'clusterDomain',
      'authentication.x509.clientCAFile',
      'authentication.anonymous.enabled',
      'authorization.mode',
      'authentication.webhook.enabled',
      'healthzBindAddress',
      'healthzPort',
    ].map((field) => ['KubeletConfiguration', field, getAtPath(defaults.kubelet, field), getAtPath(kubelet, field)]),
  ];
  if (!kubeadm.features.kubeadmAcceptsAnyWildcardAddress || !['0.0.0.0', '::'].includes(kubeProxy.bindAddress))
    checks.unshift([
      'KubeProxyConfiguration',
      'bindAddress',
      address.includes('.') ? '0.0.0.0' : '::',
      kubeProxy.bindAddress,
    ]);
  for (const [kind, field, recommended, provided] of checks) {
    if (
      provided === undefined ||
      provided === '' ||
      recommended === undefined ||
      recommended === '' ||
      goValue(recommended) === goValue(provided)
    )
      continue;
    yield { kind, field, recommended: goValue(recommended), provided: goValue(provided) };
  }
}
