// Propagates changes between simulation steps: from the hosts to the components, and from etcd to the watchers.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import type { Etcd } from '#kubernetes/etcd/index.ts';
import type { ClusterNetwork } from '#kubernetes/network/index.ts';
import { mayHaveApiClientChanges } from './apiClients/changes.ts';
import { syncApiClients } from './apiClients/index.ts';
import { abandonNode } from './apiClients/kubelets.ts';
import { syncApiServerRegistrations } from './apiServers.ts';
import type { ComponentManager } from './componentManager.ts';
import { syncElectionCandidates } from './election/candidates.ts';
import { handleCandidateExit } from './election/elector.ts';
import { hasLowEtcdQuota, haveEtcdMembersChanged, mayLogEtcdAlarm } from './etcd/changes.ts';
import { checkEtcdQuota, syncEtcdMembers } from './etcd/members.ts';
import { updateQuotaLogs } from './etcd/quotaLog.ts';
import { runningPrograms } from './health.ts';
import { type EnqueueReconcile, failUnstartableUnits, runningBalancers } from './hostLifecycle.ts';
import { retainProxyRules } from './network.ts';
import { isServing, servingHosts } from './profiles/etcdConnection.ts';
import { recordObjectChange } from './recording.ts';
import type { ClusterState } from './state.ts';
import { checkEtcdConnections } from './withoutEtcd.ts';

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
  if (hasLowEtcdQuota(state.hosts)) {
    checkEtcdQuota(state);
    updateQuotaLogs(state);
  }

  for (const { resource, change } of changes) {
    if (state.recording) recordObjectChange(state.recording, state.sim.now, formatGroupResource(resource), change);
    components.notifyWatchers(resource, change);
  }
}

/** Reacts to programs that have started or stopped on the hosts. */
function syncHostPrograms(deps: DispatchDeps): void {
  const { state, etcd, server, components, enqueue } = deps;
  if (haveEtcdMembersChanged(state) && syncEtcdMembers(state, enqueue)) {
    etcd.open(state.etcd);
    for (const host of state.hosts) delete host.apiServer;
    deps.resetNetwork();
  }

  if (mayLogEtcdAlarm(state)) updateQuotaLogs(state);
  if (isServing(state.hosts)) deps.ensureBootstrapped();

  const { hosts } = state;
  failUnstartableUnits(hosts, state.sim.now, enqueue, (host, previous) =>
    components.contain(`kubelet/${host.name}`, () => abandonNode(host, previous, deps)),
  );

  checkEtcdConnections(hosts, state.sim.now, enqueue);
  syncElectionCandidates(hosts, state.sim.now, enqueue, (...identity) =>
    components.contain(identity[1], () => handleCandidateExit(server, hosts, identity)),
  );

  const programs = [
    ...servingHosts(hosts).map(({ name }) => `kube-apiserver/${name}`),
    ...runningPrograms(hosts),
    ...runningBalancers(hosts),
  ].join(' ');
  const hasProgramChanges = programs !== state.programs;
  if (hasProgramChanges || mayHaveApiClientChanges(state, server)) syncApiClients(deps, hasProgramChanges);
  else components.contain('kube-proxy', () => retainProxyRules(hosts, deps.network, state.sim.now));
  if (!hasProgramChanges) return;

  state.programs = programs;
  syncApiServerRegistrations(hosts, server, enqueue, (action) => components.contain('kube-apiserver', action));
  components.startAndStop();
}
