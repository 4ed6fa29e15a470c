// Checks fixed lists of safeguards and subjects, for open incidents of earlier releases, which have no baseline.
import type { Json } from '#lib/json.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { findPodSpec } from '../observe.ts';
import type { ExpectedWorkload, HealthTarget } from '../target.ts';

function checkContainers(world: LabCluster, workload: ExpectedWorkload, namespace: string): Finding[] {
  const containers: Json[] = findPodSpec(world, workload, namespace)?.containers ?? [];
  const missing: string[] = workload.probes.filter((field) => !containers.some((container) => container[field]));
  if (workload.hasMemoryLimit && !containers.some(({ resources }) => resources?.limits?.memory))
    missing.push('memory limit');
  return missing.map((what) => ({ expected: `${workload.kind} ${workload.name} has a ${what}`, found: 'it has none' }));
}

/** A PodDisruptionBudget may be replaced by another one for the same workload, which has the same name. */
function hasPolicy(world: LabCluster, policy: string, namespace: string): boolean {
  const [resource = '', name = ''] = policy.split('/');
  if (world.client.find<string>(resource, name, namespace)) return true;
  return (
    resource === 'poddisruptionbudgets.policy' &&
    world.client.list(resource, { namespace }).some(({ spec }) => spec?.selector?.matchLabels?.app === name)
  );
}

/** No application or component in the list of subjects needs any of these. */
const excessiveRequests = [
  { verb: 'list', group: '', resource: 'secrets' },
  { verb: 'create', group: 'apps', resource: 'deployments' },
  { verb: 'delete', group: '', resource: 'services' },
];

function listSubjects(world: LabCluster, namespace: string): { user: string; groups: string[] }[] {
  const serviceAccount = (within: string, name: string) => ({
    user: `system:serviceaccount:${within}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${within}`, 'system:authenticated'],
  });
  return [
    ...world.client
      .list('serviceaccounts', { namespace })
      .map(({ metadata }) => serviceAccount(namespace, metadata.name)),
    ...['coredns', 'kube-proxy', 'metrics-server'].map((name) => serviceAccount('kube-system', name)),
    serviceAccount('local-path-storage', 'local-path-provisioner-service-account'),
    { user: 'system:kube-scheduler', groups: ['system:authenticated'] },
    { user: `system:node:${world.hosts.at(-1)?.name}`, groups: ['system:nodes', 'system:authenticated'] },
    { user: 'system:anonymous', groups: ['system:unauthenticated'] },
  ];
}

function checkSubject(world: LabCluster, subject: { user: string; groups: string[] }, namespace: string): Finding[] {
  const allowed = excessiveRequests.find(
    (request) =>
      world.client.create('subjectaccessreviews.authorization.k8s.io', {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SubjectAccessReview',
        metadata: {},
        spec: { ...subject, resourceAttributes: { ...request, namespace } },
      }).status?.allowed,
  );
  if (!allowed) return [];
  return [{ expected: `${subject.user} cannot ${allowed.verb} ${allowed.resource}`, found: 'it can', slip: 'allowed' }];
}

export const checkListedSafeguards = (world: LabCluster, target: HealthTarget): Finding[] => [
  ...target.workloads.flatMap((workload) => checkContainers(world, workload, target.namespace)),
  ...target.policies
    .filter((policy) => !hasPolicy(world, policy, target.namespace))
    .map((policy) => ({ expected: `${policy} exists`, found: 'it was deleted' })),
];

export const checkListedSubjects = (world: LabCluster, namespace: string): Finding[] =>
  listSubjects(world, namespace)
    .flatMap((subject) => checkSubject(world, subject, namespace))
    .slice(0, 1);
