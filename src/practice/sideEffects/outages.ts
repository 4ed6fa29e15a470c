// Finds the facts about a cluster's health that no longer hold, although it has had the time to recover.

import type { Cluster } from '#cluster/index.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { isIPv4Address } from '#lib/formats/ip.ts';
import { waitUntil, withApi } from '../labs/incidents/health/observe.ts';
import type { LabCluster } from '../labs/index.ts';
import { listHealthFacts } from '../runner/healthFacts.ts';
import { createLabWorld } from '../runner/world.ts';

const name = 'side-effects';

/** The Pod needs neither the scheduler nor a schedulable node. */
function startTestPod(world: LabCluster): void {
  const { client } = world;
  if (!client.find('namespaces', name))
    client.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  world.advance(world.now);
  const spec = {
    nodeName: client.list('nodes').findLast(isReady)?.metadata.name,
    tolerations: [{ operator: 'Exists' as const }],
    containers: [{ name, image: 'nicolaka/netshoot:v0.13', command: ['sleep', '1d'] }],
  };
  client.create('pods', { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: name }, spec });
  waitUntil(world, [5, 5, 10], () => isReady(client.find('pods', name, name)));
}

/** Resolves a name from a new namespace. If the test itself cannot run, DNS does not count as broken. */
function isDnsBroken(world: LabCluster): boolean {
  withApi(() => {
    if (!world.client.find('pods', name, name)) startTestPod(world);
    return [];
  });
  const dig = ['dig', '+short', '+search', '+time=1', '+tries=1', 'kubernetes.default'];
  const { status, stdout } = world.kubectl(['exec', '-n', name, name, '--', ...dig], {});
  // dig exits with 9 if no server responds.
  return status === 9 || (status === 0 && !stdout.split('\n').some(isIPv4Address));
}

/** The node monitor takes most of this time to notice a stopped kubelet. */
const settleMs = 60_000;

/** In seconds. With `settleMs`, they outlast the longest backoff of a container and its next start. */
const waits = [10, 20, 60, 120, 150];

/** Returns the expected facts that do not hold at any time that is sampled. It advances `copy`. */
export function findOutages(copy: Cluster, expected: readonly string[]): string[] {
  const world = createLabWorld(copy);
  let missing = [...expected];
  const hasRecovered = (): boolean => {
    const facts = listHealthFacts(copy);
    missing = missing.filter((fact) => (fact === 'dns' ? isDnsBroken(world) : !facts.includes(fact)));
    return missing.length === 0;
  };
  world.retryNow();
  world.advance(world.now + settleMs);
  return waitUntil(world, waits, hasRecovered) || hasRecovered() ? [] : missing;
}
