// The configuration of a host's kube-proxy, which determines the kernel tables that hold the Service rules.
import { readKubeProxyConfig } from '#kubernetes/componentconfig/kubeProxy.ts';
import type { DeclaredConfig } from '#lib/settings/index.ts';
import { type HostState, podNetworkOf } from '#linux/host/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';

/** The configuration that kube-proxy read when it started. */
const proxyConfigOn = ({ pods }: HostState): DeclaredConfig<'kube-proxy'> | undefined =>
  Object.values(pods)
    .flatMap(({ containers }) => Object.values(containers['kube-proxy']?.run?.past?.read ?? {}))
    .map(readKubeProxyConfig)
    .findLast(Boolean);

export function proxyModeOn({ host, environment }: HostMachine): string {
  environment.catchUp();
  return proxyConfigOn(host)?.mode || 'iptables';
}

/** The IPv4 range whose traffic kube-proxy does not masquerade. */
export const proxyClusterCidrOn = (host: HostState): string =>
  String(proxyConfigOn(host)?.clusterCIDR ?? '')
    .split(',')
    .find((range) => range.includes('.')) ?? podNetworkOf(host);
