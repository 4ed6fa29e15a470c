// Keeps track of which clients can use the API server. A client that cannot stops syncing, logs why, and retries.
import { findRunOfProgram, isActive, setRecurringLines } from '#linux/host/index.ts';
import { acceptsOwnTokens } from '../apiServerConnectivity.ts';
import { leaderElectionProcessName, listCandidateKeys } from '../election/candidates.ts';
import { apiRetryKey, hostProcessName } from '../hostLifecycle.ts';
import { retainProxyRules } from '../network.ts';
import { describeFirewalls } from './changes.ts';
import { listContainerClients, syncContainerClient } from './containers.ts';
import type { ApiClientDeps } from './deps.ts';
import { syncKubeletClient } from './kubelets.ts';
import { invalidTokenLine } from './programs.ts';

/** How soon a client retries after a change, and the longest interval between its attempts, in milliseconds. */
const backoff = { first: 1_000, longest: 10_000 };

function updateAuthenticationLog({ state, server }: ApiClientDeps, hasRejectedClients: boolean): void {
  const lines = hasRejectedClients && !acceptsOwnTokens(server) ? [invalidTokenLine] : [];
  for (const host of state.hosts) {
    const run = host.apiServer && findRunOfProgram(host, 'kube-apiserver');
    if (run) setRecurringLines(run, lines, state.sim.now);
  }
}

/** `hasProgramChanges` is true if an API server, a load balancer or another program has started or stopped. */
export function syncApiClients(deps: ApiClientDeps, hasProgramChanges: boolean): void {
  const { state, components, enqueue } = deps;
  const { hosts, sim, apiClients: known = {} } = state;
  const firewalls = describeFirewalls(hosts);
  const hasFirewallChanges = firewalls !== known.firewalls;
  if (hasFirewallChanges) for (const key of listCandidateKeys(hosts)) enqueue(leaderElectionProcessName, key);
  const isDue = known.retryAt !== undefined && known.retryAt <= sim.now;
  const checksAll = isDue || hasProgramChanges || hasFirewallChanges;

  const kubelets = hosts.filter((host) => isActive(host, 'kubelet'));
  for (const host of kubelets) components.contain(`kubelet/${host.name}`, () => syncKubeletClient(host, deps));
  const containers = listContainerClients(hosts);
  // A client that has failed waits for its next attempt, by which time a restarted API server has published its address.
  const due = containers.filter(({ run: { api } }) => !api || (api.error ? isDue : checksAll));
  for (const isProxy of [true, false]) {
    for (const client of due.filter(({ program }) => (program === 'kube-proxy') === isProxy))
      components.contain(client.program, () => syncContainerClient(client, deps));
    // The other clients connect through the Service rules that kube-proxy writes.
    if (isProxy) components.contain('kube-proxy', () => retainProxyRules(hosts, deps.network, sim.now));
  }

  updateAuthenticationLog(
    deps,
    containers.some(({ run }) => run.api?.error?.layer === 'authentication'),
  );
  const failures = containers.flatMap(({ run }) => run.api?.error?.since ?? []);
  const isFailing = failures.length > 0 || kubelets.some(({ apiError }) => apiError);
  const delay =
    hasProgramChanges || hasFirewallChanges ? 0 : Math.min(backoff.longest, sim.now - Math.max(0, ...failures));
  const pending = isDue ? undefined : known.retryAt;
  const retryAt = Math.min(sim.now + Math.max(backoff.first, delay), pending ?? Number.POSITIVE_INFINITY);
  state.apiClients = { ...(isFailing ? { retryAt } : {}), ...(firewalls === undefined ? {} : { firewalls }) };
  if (isFailing && hosts[0]) enqueue(hostProcessName(hosts[0]), apiRetryKey, retryAt);
}
