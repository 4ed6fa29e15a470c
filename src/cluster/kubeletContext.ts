// The context in which code outside the kubelet reads what a host knows about its Pods.
import { ApiClient } from '#kubernetes/client/index.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import type { KubeletContext } from '#node/kubelet/index.ts';
import { kubeletCacheCredential } from './components.ts';
import type { Cluster } from './index.ts';

/** Works while no API server is serving. */
export const createKubeletContext = (host: HostState, cluster: Cluster): KubeletContext => ({
  now: cluster.now,
  seed: cluster.state.seed,
  sleeps: cluster.state.sim.sleeps ?? [],
  client: new ApiClient(cluster.server, kubeletCacheCredential(nodeNameOf(host)), 'kubelet'),
  network: (pod, ip, node) => cluster.network.from(pod, ip, node),
});
