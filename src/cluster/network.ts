// Assembles the cluster network from API objects, listeners and NetworkPolicy enforcement.
import { servePublishedUrl } from '#kubernetes/addons/published.ts';
import type { ApiServer, ApiServerDeps } from '#kubernetes/apiserver/index.ts';
import { ApiClient } from '#kubernetes/client/index.ts';
import { type ClusterNetwork, createClusterNetwork, type ServiceProxyRule } from '#kubernetes/network/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import {
  canDropPackets,
  captureExchange,
  findCommandLine,
  findHostOfNode,
  findPacketDrop,
  findRunOfProgram,
  type HostState,
  interfaceAddressOf,
  isCapturing,
  nodeNameOf,
  observedClientIp,
  readFile,
} from '#linux/host/index.ts';
import { resolveInGo } from '#node/containers/index.ts';
import type { ClusterListeners } from './listeners.ts';
import { findRunningInstance } from './profiles/programs.ts';
import { RequestTracer } from './requestTrace/tracer.ts';
import { allMachines, type ClusterState } from './state.ts';
import { recordTraffic } from './trafficLog.ts';

/**
 * Programs that enforce NetworkPolicies on their node: kube-network-policies, calico-node and Weave's controller.
 * Flannel has none.
 */
const policyAgents = ['netpol', 'start_runit', 'weave-npc'];

export interface ClusterNetworkSources {
  server: ApiServer;
  state: ClusterState;
  listening: ClusterListeners;
  /** Changes after every write. */
  version(): number;
}

/**
 * Service rules outlive the kube-proxy that wrote them: a host keeps them until it reboots or a kube-proxy
 * syncs with the API server.
 */
export function retainProxyRules(hosts: readonly HostState[], network: () => ClusterNetwork, now: Instant): void {
  for (const host of hosts) {
    const isSyncing = findCommandLine(host, 'kube-proxy') && !findRunOfProgram(host, 'kube-proxy')?.api?.error;
    if (host.runtime === 'hollow' || isSyncing) delete host.staleServiceRules;
    else host.staleServiceRules ??= network().serviceRules(nodeNameOf(host), now);
  }
}

/**
 * The API server's outbound connections and DNS lookups. They use its host's resolver, which cannot resolve cluster DNS
 * names.
 */
export function apiServerNetworking(
  state: ClusterState,
  network: () => ClusterNetwork,
): Pick<ApiServerDeps, 'connect' | 'lookUp'> {
  const otherHost = (): HostState | undefined => findRunningInstance('kube-apiserver', state.hosts)?.host;
  const reach = (host = otherHost()): NetworkClient =>
    network().from(undefined, host?.facts.address ?? '', host && nodeNameOf(host));
  return {
    connect: (ip, port) => reach().connect(ip, port, state.sim.now),
    lookUp(name) {
      const host = otherHost();
      const servers = (host && readFile(host, '/run/systemd/resolve/resolv.conf')) ?? '';
      const file = (path: string): string | undefined =>
        path === '/etc/resolv.conf' ? servers : host && readFile(host, path);
      return resolveInGo({ file, network: reach(host), ip: host?.facts.address ?? '' }, name, state.sim.now);
    },
  };
}

export function networkIn({ server, state, listening, version }: ClusterNetworkSources): ClusterNetwork {
  return createClusterNetwork({
    // The rules written by kube-proxy stay in effect while no API server is serving.
    client: new ApiClient(
      server,
      { kind: 'component', user: 'system:kube-proxy', groups: ['system:masters'] },
      'kube-proxy',
    ),
    version,
    inPod: (pod, port, at) => listening.inPod(pod, port, at),
    onNode: (node, port, at, isLoopback) => listening.onNode(node, port, at, isLoopback),
    hostNameAt(ip) {
      const host =
        state.hosts.find(({ facts }) => facts.address === ip) ??
        state.hosts.find((each) => ['flannel.1', 'cni0'].some((link) => interfaceAddressOf(each, link) === ip));
      return host && nodeNameOf(host);
    },
    staleRulesOn: (node) =>
      findHostOfNode(state.hosts, node)?.staleServiceRules as readonly ServiceProxyRule[] | undefined,
    enforces: (node) =>
      state.hosts.some(
        (host) => nodeNameOf(host) === node && policyAgents.some((program) => findCommandLine(host, program)),
      ),
    pages: servePublishedUrl,
    tracer: new RequestTracer(state, () => allMachines(state)),
    observedSourceIp: (flow) => observedClientIp(allMachines(state), { ...flow, outcome: 'open', exchanges: [] }),
    wires() {
      const machines = allMachines(state);
      if (!isCapturing(machines) && !canDropPackets(machines) && !state.trafficLog) return undefined;
      const all = (flow: NetworkFlow): void => {
        captureExchange(machines, flow);
        recordTraffic(state, flow);
      };
      return { record: all, lost: (flow) => findPacketDrop(machines, flow) };
    },
  });
}
