// Tests each reported symptom on its own. An aspect can cover several symptoms, and the trial restart can spread one
// fault to others.
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster } from '../../labCluster.ts';
import { hasCondition } from '../../predicates/objects.ts';
import type { SymptomName } from '../symptoms.ts';
import { checkLogsAndExec, checkNewConnections, checkNewPods, checkNewVolume, listWorkers } from './canaries.ts';
import { checkEvictions, checkMetrics, checkNewJobs } from './exercise.ts';
import { checkNodes, checkResponses, checkWorkloads, withApi } from './observe.ts';
import type { HealthTarget } from './target.ts';

type SymptomTest = (world: LabCluster, target: HealthTarget) => readonly Finding[];

/** A Pod that is not running can always be evicted, so the evictions alone would pass during an outage. */
const checkBudgets: SymptomTest = ({ client }, { namespace }) =>
  client
    .list('poddisruptionbudgets.policy', { namespace })
    .filter(({ status }) => !status?.disruptionsAllowed)
    .map(({ metadata }) => ({
      expected: `PodDisruptionBudget ${metadata.name} allows a disruption`,
      found: 'it allows none',
    }));

/** A node that another fault has stopped has no metrics. */
const checkReadyNodeMetrics: SymptomTest = (world) =>
  checkMetrics(
    world,
    world.client.list('nodes').flatMap((node) => (hasCondition(node, 'Ready') ? [] : node.metadata.name)),
  );

/** A StatefulSet on a broken node, or a trial restart, would fail because of another fault. */
const checkDeployments: SymptomTest = (world, target) =>
  checkWorkloads(world, { ...target, workloads: target.workloads.filter(({ kind }) => kind === 'Deployment') });

/** The scheduler can choose a node that another fault has broken, so the new Pod gets one try on each worker node. */
const onAnyWorker =
  (test: SymptomTest): SymptomTest =>
  (world, target) => {
    const workers = listWorkers(world);
    const findings: Finding[] = [];

    for (const worker of workers) {
      const copy = world.fork();
      for (const { metadata } of copy.client.list('nodes'))
        if (metadata.name !== worker && workers.includes(metadata.name))
          copy.client.patch('nodes', metadata.name, undefined, { spec: { unschedulable: true } });

      const found = test(copy, target);
      if (found.length === 0) return [];
      findings.push(...found);
    }
    return findings;
  };

const symptomTests: Record<SymptomName, SymptomTest> = {
  api: ({ client }) => (client.list('nodes').length > 0 ? [] : [{ expected: 'the nodes', found: 'none' }]),
  node: checkNodes,
  outage: checkResponses,
  pods: checkNewPods,
  network: checkNewConnections,
  rollout: checkDeployments,
  job: onAnyWorker(checkNewJobs),
  volumes: onAnyWorker(checkNewVolume),
  logs: checkLogsAndExec,
  metrics: checkReadyNodeMetrics,
  drain: (world, target) => [...checkEvictions(world, target), ...checkBudgets(world, target)],
};

/** It advances `copy`, which must have had the time to recover. */
export function isAnySymptomGone(copy: LabCluster, target: HealthTarget, reported: readonly SymptomName[]): boolean {
  // metrics-server needs two samples.
  copy.advance(copy.now + 60_000);
  return reported.some((name) => withApi(() => symptomTests[name](copy.fork(), target)).length === 0);
}
