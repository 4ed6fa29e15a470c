// Liveness of control plane components and kubelets, as reported by Leases and ComponentStatuses.
import type { LeaseIdentity } from '#kubernetes/apiserver/leases.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import { identityRenewIntervalMs } from './apiServers.ts';
import { leaderRenewInterval, listLeaderKeys } from './election/candidates.ts';
import { runningInstalledComponents } from './instances.ts';
import { isServing } from './profiles/etcdConnection.ts';
import { findRunningInstance, isRunning } from './profiles/programs.ts';

export const hasConnectedKubelet = (nodeName: string, hosts: readonly HostState[]): boolean =>
  hosts.some((host) => nodeNameOf(host) === nodeName && isRunning('kubelet', [host]) && !host.apiError);

/** Returns a Lease's renewal interval in milliseconds, or undefined if its holder is not renewing it. */
export function leaseRenewInterval(
  { metadata: { name, namespace, labels = {} }, spec }: LeaseIdentity,
  hosts: readonly HostState[],
): number | undefined {
  if (namespace === 'kube-node-lease') return isServing(hosts) && hasConnectedKubelet(name, hosts) ? 10_000 : undefined;
  if (name.startsWith('apiserver-') && namespace === 'kube-system')
    return hosts.some((host) => host.apiServer && host.name === labels['kubernetes.io/hostname'])
      ? identityRenewIntervalMs
      : undefined;
  return leaderRenewInterval(spec?.holderIdentity ?? '', hosts);
}

/**
 * An API server checks its etcd and the components on the same host. The host of the queried API server must be first
 * in `hosts`.
 */
export function isComponentHealthy(component: string, hosts: readonly HostState[]): boolean {
  if (component === 'etcd-0') return isServing(hosts);
  const program = component === 'scheduler' ? 'kube-scheduler' : 'kube-controller-manager';
  const apiServerHost = findRunningInstance('kube-apiserver', hosts)?.host;
  return apiServerHost !== undefined && isRunning(program, [apiServerHost]);
}

/** Lists the running programs that host components, excluding the API server. */
export function runningPrograms(hosts: readonly HostState[]): string[] {
  return [
    ...listLeaderKeys(hosts),
    ...(isRunning('local-path-provisioner', hosts) ? ['local-path-provisioner'] : []),
    ...runningInstalledComponents(hosts),
    ...hosts.filter((host) => isRunning('kubelet', [host])).map(({ name }) => `kubelet/${name}`),
  ];
}
