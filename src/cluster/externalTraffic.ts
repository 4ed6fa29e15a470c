// Makes requests from the user's local tools to the API server visible as simulated network traffic.
import type { Transport } from '#kubernetes/client/index.ts';
import { withTrafficCapture } from '#kubernetes/network/index.ts';
import { isCapturing } from '#linux/host/index.ts';
import type { Cluster } from './index.ts';
import { allMachines } from './state.ts';

/**
 * `server` is the URL from the kubeconfig. Requests originate from the user's base host. The network is loaded only
 * while traffic is being captured or observed.
 */
export function fromOutside(cluster: Cluster, server: string, transport: Transport): Transport {
  const { state } = cluster;
  if (!isCapturing(allMachines(state)) && !state.trafficLog) return transport;
  return withTrafficCapture(
    cluster.network.wires(),
    { at: cluster.now, client: state.base.facts.address },
    server,
    transport,
  );
}
