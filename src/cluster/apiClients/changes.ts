// Cheap tests for the state of the API server's clients. They run on every dispatch, and are false on a healthy cluster.
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import { type HostState, hasUncheckedApiClient, isActive } from '#linux/host/index.ts';
import type { ClusterState } from '../state.ts';

/** The firewall rules of all hosts without their counters, or undefined if no host has any. */
export const describeFirewalls = (hosts: readonly HostState[]): string | undefined =>
  hosts.some(({ kernel }) => kernel?.filter)
    ? JSON.stringify(
        hosts.map(({ kernel }) => kernel?.filter),
        (key, value) => (key === 'counter' || key === 'counters' ? undefined : value),
      )
    : undefined;

const hasNewClient = (host: HostState): boolean =>
  (!host.kubeletClient?.isChecked && isActive(host, 'kubelet')) ||
  (host.runtime !== 'hollow' && hasUncheckedApiClient(host));

/** Without the Node authorizer, any change to RBAC can lock the kubelets out. */
export const mayHaveApiClientChanges = ({ hosts, sim, apiClients }: ClusterState, server: ApiServer): boolean =>
  (apiClients?.retryAt !== undefined && apiClients.retryAt <= sim.now) ||
  hosts.some(hasNewClient) ||
  describeFirewalls(hosts) !== apiClients?.firewalls ||
  !server.options.flags().authorizationModes.includes('Node');
