// Examines the workloads outside the application: those of the healthy cluster, and those that the faults added.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster } from '../../labCluster.ts';
import type { HealthFindings } from './aspects.ts';
import { type IncidentBaseline, listRequired } from './baseline.ts';
import { describePodStatus } from './errors.ts';
import { limitScore } from './limit.ts';
import { describeShortfall, recoverySteps, waitUntil, withApi } from './observe.ts';
import { describeExistence } from './safeguards/inventory.ts';
import { type HealthTarget, workloadResources } from './target.ts';
import { titleOf } from './workarounds/remaining.ts';

interface WorkloadFailure {
  finding: Finding;
  /** A Pod has not started. Any other failure that causes no symptom has been bypassed. */
  isPending: boolean;
}

function hasPendingPod({ client }: LabCluster, { metadata: { namespace }, spec }: KubeObject): boolean {
  const labelSelector = Object.entries(spec.template.metadata?.labels ?? {})
    .map((label) => label.join('='))
    .join(',');
  return client.list('pods', { namespace, labelSelector }).some(({ status }) => status?.phase === 'Pending');
}

function listFailures(world: LabCluster, required: readonly string[]): WorkloadFailure[] {
  const controllers = Object.entries(workloadResources).flatMap(([kind, resource]) =>
    world.client
      .list<string>(resource)
      .filter((object) => required.includes(describeExistence(kind, object)))
      .flatMap((object) => {
        const found = describeShortfall(world, { kind, replicas: 1 }, object);
        const expected = `${titleOf(kind, object)} is rolled out and ready`;
        return found ? [{ finding: { expected, found }, isPending: hasPendingPod(world, object) }] : [];
      }),
  );
  const pods = world.client
    .list('pods')
    .filter((pod) => pod.status?.phase !== 'Running' && required.includes(describeExistence('Pod', pod)))
    .map((pod) => ({
      finding: { expected: `${titleOf('Pod', pod)} is running`, found: `it is ${describePodStatus(world, pod)}` },
      isPending: pod.status?.phase === 'Pending',
    }));
  return [...controllers, ...pods];
}

/** Call only when no symptom remains. The distractions are not required to work. */
export function examineOtherWorkloads(world: LabCluster, _: HealthTarget, baseline?: IncidentBaseline): HealthFindings {
  if (!baseline?.healthy.application || !baseline.broken.application) return {};
  const required = listRequired(baseline, ({ inventory }) => inventory.objects);
  let failures: WorkloadFailure[] = [];
  const errors = withApi(() => {
    // A Pod of another team can still be in a back-off from before the repair.
    const isRecovered = waitUntil(world, recoverySteps, () => listFailures(world, required).length === 0);
    failures = isRecovered ? [] : listFailures(world, required);
    return [];
  });
  const select = (isPending: boolean): Finding[] =>
    failures.filter((failure) => failure.isPending === isPending).map(({ finding }) => limitScore(finding));
  return { pods: [...errors, ...select(true)], workarounds: select(false) };
}
