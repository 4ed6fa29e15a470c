// Lists the probes that a host's kubelet has sent to its Pods, for observers of the host's network interfaces.

import type { Instant } from '#lib/sim/index.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { probeTrafficBetween } from '#node/kubelet/index.ts';
import { nodeCredential } from './components.ts';
import type { Cluster } from './index.ts';

export function listProbeTraffic(cluster: Cluster, name: string, from: Instant, until: Instant): NetworkFlow[] {
  const { state, network, now } = cluster;
  const host = state.hosts.find((each) => each.name === name);
  if (!host) return [];
  const client = cluster.client('kubelet', nodeCredential(nodeNameOf(host), cluster.state.hosts));
  return probeTrafficBetween(
    host,
    { now, sleeps: state.sim.sleeps ?? [], seed: state.seed, client, network: network.from },
    from,
    until,
  );
}
