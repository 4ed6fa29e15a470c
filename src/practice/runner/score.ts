// Grades a lab against the current state of the cluster and the user's files.

import { findRecoveryTime, setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import { hasConnectedKubelet } from '#cluster/health.ts';
import type { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { Json } from '#lib/json.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { givenFilesOf, gradeLab, type Lab, type LabScore, type LabSnapshot, taskHosts } from '../labs/index.ts';
import { createAnswerFileReader } from './userFiles.ts';
import { createLabWorld } from './world.ts';

/** Long enough for a leader election and the node monitor's grace period. */
const nodeMonitorLimitMs = 90_000;

/** A Node stays Ready for a while without its kubelet. Waits until the kubelet is back or the Node shows its absence. */
function waitForNodeMonitor(cluster: Cluster): void {
  const { state } = cluster;
  // Values are decoded on first use, so test the key first.
  const hasStaleNode = (): boolean =>
    Object.keys(state.etcd.keys).some((key) => {
      const node: Json = key.startsWith('/registry/minions/') ? state.etcd.keys[key]?.value : undefined;
      return isReady(node) && !hasConnectedKubelet(node.metadata.name, state.hosts);
    });
  const limit = cluster.now + nodeMonitorLimitMs;
  while (cluster.now < limit && cluster.transport && hasStaleNode()) cluster.advance(cluster.now + 5000);
}

/** `directory` reads a file in the working directory. */
export function scoreLab(
  lab: Lab,
  cluster: Cluster,
  before: LabSnapshot,
  directory: (path: string) => string | undefined,
): LabScore {
  const { hosts } = cluster.state;
  const names = taskHosts(lab);
  const reader = createAnswerFileReader(
    givenFilesOf(lab),
    directory,
    workHostOf(cluster.state),
    hosts.filter(({ name }) => names.includes(name)),
  );
  return runCancelable(() => {
    const copy = openClusterCopy(cluster.state);
    const world = createLabWorld(copy, { isGrader: true });
    // A correct edit counts even if the API server is still restarting. The checks' own restarts are quick.
    const recoveredAt = findRecoveryTime(world.hosts, world.now);
    if (recoveredAt > world.now) world.advance(recoveredAt);
    setSlowApiServer(world.hosts, false);
    waitForNodeMonitor(copy);
    return gradeLab(lab, world, before, reader);
  });
}
