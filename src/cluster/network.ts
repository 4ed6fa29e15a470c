// Assembles the cluster network from API objects, listeners, NetworkPolicy enforcement and RBAC permissions.
import { servePublishedUrl } from '#kubernetes/addons/published.ts';
import { forbidden } from '#kubernetes/apimachinery/status.ts';
import { formatForbiddenMessage } from '#kubernetes/apiserver/authorization/index.ts';
import type { ApiServer, ApiServerDeps } from '#kubernetes/apiserver/index.ts';
import { serviceAccountUser } from '#kubernetes/apiserver/users.ts';
import { ApiClient } from '#kubernetes/client/index.ts';
import { resolveContainerHostname } from '#node/containers/index.ts';
import { allMachines, type ClusterState } from './state.ts';
import { type ClusterNetwork, createClusterNetwork, type ServiceProxyRule } from '#kubernetes/network/index.ts';
import {
  findCommandLine,
  captureExchange,
  type HostState,
  isCapturing,
  canDropPackets,
  findPacketDrop,
  findHostOfNode,
  nodeNameOf,
  readFile,
  observedClientIp,
} from '#linux/host/index.ts';
import { findRunningInstance } from './profiles/programs.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import type { ClusterListeners } from './listeners.ts';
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

const watched = [
  { kind: 'Service', group: '', resource: 'services' },
  { kind: 'EndpointSlice', group: 'discovery.k8s.io', resource: 'endpointslices' },
] as const;

/** Returns client-go's error for each of Services and EndpointSlices that a ServiceAccount may not list. */
function listWatchErrors(server: ApiServer, namespace: string, name: string): string[] {
  return watched.flatMap(({ kind, group, resource }) => {
    const attributes = {
      user: serviceAccountUser(namespace, name),
      verb: 'list',
      isResource: true,
      path: '',
      group,
      resource,
      subresource: '',
      namespace: undefined,
      name: undefined,
    };
    const { allowed, reason } = server.authorize(attributes);
    if (allowed) return [];
    const { message } = forbidden({ group, resource }, '', formatForbiddenMessage(attributes, reason));
    return [`failed to list *v1.${kind}: ${message}`];
  });
}

/**
 * Service rules outlive the kube-proxy that wrote them: a host keeps them until it reboots or another kube-proxy
 * starts.
 */
export function retainProxyRules(hosts: readonly HostState[], network: () => ClusterNetwork, now: Instant): void {
  for (const host of hosts) {
    if (host.runtime === 'hollow' || findCommandLine(host, 'kube-proxy')) delete host.portals;
    else host.portals ??= network().serviceRules(nodeNameOf(host), now);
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
      const ip = resolveContainerHostname(
        { file, network: reach(host), ip: host?.facts.address ?? '' },
        name,
        state.sim.now,
      );
      return ip === undefined ? { dnsServer: /^nameserver\s+(\S+)/m.exec(servers)?.[1] ?? '127.0.0.1' } : { ip };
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
      const host = state.hosts.find(({ facts }) => facts.address === ip);
      return host && nodeNameOf(host);
    },
    staleRulesOn: (node) => findHostOfNode(state.hosts, node)?.portals as readonly ServiceProxyRule[] | undefined,
    enforces: (node) =>
      state.hosts.some(
        (host) => nodeNameOf(host) === node && policyAgents.some((program) => findCommandLine(host, program)),
      ),
    pages: servePublishedUrl,
    watchErrors: (namespace, account) => listWatchErrors(server, namespace, account),
    observedSourceIp: (flow) => observedClientIp(allMachines(state), { ...flow, outcome: 'open', exchanges: [] }),
    wires() {
      const machines = allMachines(state);
      if (!isCapturing(machines) && !canDropPackets(machines) && !state.overheard) return undefined;
      const all = (flow: NetworkFlow): void => {
        captureExchange(machines, flow);
        recordTraffic(state, flow);
      };
      return { record: all, lost: (flow) => findPacketDrop(machines, flow) };
    },
  });
}
