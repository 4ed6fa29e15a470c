// Propagates changes between simulation steps: from the hosts to the components, and from etcd to the watchers.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import { syncApiServerRegistrations } from './apiServers.ts';
import { haveEtcdMembersChanged, hasLowEtcdQuota } from './etcd/changes.ts';
import { syncEtcdMembers, checkEtcdQuota } from './etcd/members.ts';
import { syncElectionCandidates } from './election/candidates.ts';
import { handleCandidateExit } from './election/elector.ts';
import {
  type EnqueueReconcile,
  failUnstartableUnits,
  recheckKubeletConnections,
  runningBalancers,
} from './hostLifecycle.ts';
import { syncKubeletAccess } from './kubeletAccess.ts';
import { runningPrograms } from './health.ts';
import { recordObjectChange } from './recording.ts';
import { retainProxyRules } from './network.ts';
import { checkEtcdConnections } from './withoutEtcd.ts';
import type { ClusterState } from './state.ts';
import type { Etcd } from '#kubernetes/etcd/index.ts';
import type { ClusterNetwork } from '#kubernetes/network/index.ts';
import type { HostState } from '#linux/host/index.ts';
import { isServing, servingHosts } from './profiles/etcdConnection.ts';
import type { ComponentManager } from './componentManager.ts';

export interface DispatchDeps {
  /** False if, since the last dispatch, only the API was used and no time passed. */
  mayHaveHostChanges: boolean;
  state: ClusterState;
  etcd: Etcd;
  server: ApiServer;
  components: ComponentManager;
  enqueue: EnqueueReconcile;
  network(): ClusterNetwork;
  /** Discards the cached network after etcd's data is replaced. */
  resetNetwork(): void;
  /** Creates the API server's bootstrap objects if etcd is empty. */
  ensureBootstrapped(): void;
}

/**
 * Enqueues reconciles for components that watch objects written since the last dispatch, and for components that just
 * started.
 */
export function dispatchChanges(deps: DispatchDeps): void {
  const { state, etcd, server, components } = deps;
  etcd.expire(state.sim.now);
  if (deps.mayHaveHostChanges) syncHostPrograms(deps);
  // No watch events are delivered while no API server is serving.
  if (state.dispatched === etcd.revision || !isServing(state.hosts)) return;
  const changes = server.changesAfter(state.dispatched);
  state.dispatched = etcd.revision;
  if (hasLowEtcdQuota(state.hosts)) checkEtcdQuota(state);
  for (const { resource, change } of changes) {
    if (state.recording) recordObjectChange(state.recording, state.sim.now, formatGroupResource(resource), change);
    components.notifyWatchers(resource, change);
  }
}

/** A cheap test that is false on a healthy cluster. */
const mayLockOutKubelets = (hosts: readonly HostState[], server: ApiServer): boolean =>
  hosts.some((host) => host.apiFailure || host.kernel?.filter) ||
  !server.options.flags().authorizationModes.includes('Node');

/** Reacts to programs that have started or stopped on the hosts. */
function syncHostPrograms(deps: DispatchDeps): void {
  const { state, etcd, server, components, enqueue } = deps;
  if (haveEtcdMembersChanged(state) && syncEtcdMembers(state, enqueue)) {
    etcd.open(state.etcd);
    for (const host of state.hosts) delete host.apiServer;
    deps.resetNetwork();
  }
  if (isServing(state.hosts)) deps.ensureBootstrapped();
  const { hosts } = state;
  const lost = ({ name }: HostState): void => components.handleDisconnect(`kubelet/${name}`);
  failUnstartableUnits(hosts, state.sim.now, enqueue, lost);
  checkEtcdConnections(hosts, state.sim.now, enqueue);
  syncElectionCandidates(hosts, state.sim.now, enqueue, (...identity) =>
    components.contain(identity[1], () => handleCandidateExit(server, hosts, identity)),
  );
  components.contain('kube-proxy', () => retainProxyRules(hosts, deps.network, state.sim.now));
  if (mayLockOutKubelets(hosts, server) && isServing(hosts)) syncKubeletAccess(state, server, components, enqueue);
  const programs = [
    ...servingHosts(hosts).map(({ name }) => `kube-apiserver/${name}`),
    ...runningPrograms(hosts),
    ...runningBalancers(hosts),
  ].join(' ');
  if (programs === state.programs) return;
  state.programs = programs;
  recheckKubeletConnections(hosts, lost);
  syncApiServerRegistrations(hosts, server, enqueue, (action) => components.contain('kube-apiserver', action));
  components.startAndStop();
}
