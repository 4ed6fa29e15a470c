// A Node stays Ready for a while without its kubelet, so a lab is neither opened nor graded in that time.

import { hasConnectedKubelet } from '#cluster/health.ts';
import type { Cluster } from '#cluster/index.ts';
import { listServedObjects } from '#cluster/storedObjects.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { tryOr } from '#lib/errors.ts';

/** Long enough for a leader election and the node monitor's grace period. */
const limitMs = 90_000;

/** The Nodes cannot be listed if their encryption key is missing. */
const hasStaleNode = ({ server, state }: Cluster): boolean =>
  tryOr(() => listServedObjects(server, 'nodes'), []).some(
    (node) => isReady(node) && !hasConnectedKubelet(node.metadata.name, state.hosts),
  );

/** Waits until every kubelet is back, or its Node shows its absence. */
export function waitForNodeMonitor(cluster: Cluster): void {
  const limit = cluster.now + limitMs;
  while (cluster.now < limit && cluster.transport && hasStaleNode(cluster)) cluster.advance(cluster.now + 5000);
}
