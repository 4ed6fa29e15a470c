// Checks look ahead, so a task can be solved while its cluster is still recovering. This measures for how long.
import type { Cluster } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { listHealthFacts, listWorkloads } from '../../runner/healthFacts.ts';

/** The seconds at which the cluster is observed. They outlast the longest backoff of a container, five minutes. */
const sampleTimes = [0, 1, 2, 4, 6, 8, 10, 15, 20, 25, ...Array.from({ length: 34 }, (_, i) => 30 + 10 * i)];

/** A fact must hold in this many final samples, which a container that keeps crashing does not achieve. */
const finalSamples = 4;

const listFacts = (cluster: Cluster): string[] => [
  ...listHealthFacts(cluster),
  ...listWorkloads(cluster.state)
    .filter(({ spec, status = {} }) => {
      const desired = status.desiredNumberScheduled ?? spec.replicas;
      const counts = [
        status.numberReady ?? status.readyReplicas,
        status.updatedNumberScheduled ?? status.updatedReplicas,
      ];
      return counts.every((count = 0) => count >= desired) && !status.unavailableReplicas;
    })
    .map(({ metadata }) => `rolled out ${metadata.uid}`),
  ...listStoredObjects(cluster.state, 'Pod')
    .filter((pod) => !pod.metadata.ownerReferences && isReady(pod))
    .map(({ metadata }) => `ready ${metadata.uid}`),
];

/** Returns the milliseconds until everything works that is going to work by itself. Advances `copy`. */
export function measureRecovery(copy: Cluster): number {
  const start = copy.now;
  const samples = sampleTimes.map((seconds) => {
    copy.advance(start + seconds * 1000);
    return new Set(listFacts(copy));
  });

  const [first = [], ...others] = samples.slice(-finalSamples);
  const lasting = [...first].filter((fact) => others.every((sample) => sample.has(fact)));
  const lastIncomplete = samples.findLastIndex((sample) => lasting.some((fact) => !sample.has(fact)));
  return (sampleTimes[lastIncomplete + 1] ?? 0) * 1000;
}
