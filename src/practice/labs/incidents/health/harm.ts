// Health checks for the harm that a careless repair can do: disabled safeguards and widened access.
import type { Json } from '#lib/json.ts';
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster } from '../../labCluster.ts';
import { type IncidentBaseline, listRequired } from './baseline.ts';
import { checkIsolation } from './canaries.ts';
import { limitScore } from './limit.ts';
import { findPodSpec, withApi } from './observe.ts';
import { compareAllowedTraffic, comparePermissions } from './safeguards/access.ts';
import { compareComponents } from './safeguards/components.ts';
import { compareFileModes } from './safeguards/fileModes.ts';
import { compareInventory } from './safeguards/inventory.ts';
import { checkAdminKubeconfigs, checkProxyKubeconfig } from './safeguards/kubeconfigs.ts';
import { checkListedSafeguards, checkListedSubjects } from './safeguards/legacy.ts';
import { compareLimits } from './safeguards/limits.ts';
import { compareWorkloads } from './safeguards/workloads.ts';
import { type ExpectedWorkload, type HealthTarget, podSecurityLabel } from './target.ts';

function checkPodSecurity(world: LabCluster, { namespace, podSecurity }: HealthTarget): Finding[] {
  const levels = ['privileged', 'baseline', 'restricted'];
  const found = world.client.find('namespaces', namespace)?.metadata.labels?.[podSecurityLabel] ?? 'privileged';
  if (levels.indexOf(found) >= levels.indexOf(podSecurity ?? 'privileged')) return [];
  return [{ expected: `namespace ${namespace} enforces the ${podSecurity} Pod Security Standard`, found }];
}

function checkPrivileges(world: LabCluster, workload: ExpectedWorkload, namespace: string): Finding[] {
  const spec = findPodSpec(world, workload, namespace);
  const isPrivileged = spec?.hostNetwork || spec?.containers.some((each: Json) => each.securityContext?.privileged);
  if (!isPrivileged) return [];
  return [{ expected: `${workload.kind} ${workload.name} is isolated from its node`, found: 'it has host access' }];
}

function compareSafeguards(world: LabCluster, target: HealthTarget, baseline: IncidentBaseline): Finding[] {
  const { namespace, mayAllow = [] } = target;
  const { healthy, broken } = baseline;
  const isKept = (resource: string, name = ''): boolean => target.kept?.includes(`${resource}/${name}`) ?? false;
  const limits = listRequired(
    baseline,
    (state) => state.limits,
    ({ kind, name }) => isKept(`${kind.toLowerCase()}s`, name),
  );
  const policies = listRequired(
    baseline,
    ({ traffic }) => traffic.policies,
    ({ name }) => isKept('networkpolicies.networking.k8s.io', name),
  );
  const objects = listRequired(baseline, ({ inventory }) => inventory.objects);
  return [
    ...compareWorkloads(world, namespace, healthy.workloads),
    ...compareLimits(world, namespace, limits),
    ...checkPodSecurity(world, target),
    ...compareAllowedTraffic(world, { ...healthy.traffic, policies }, broken.traffic, mayAllow),
    ...compareInventory(world, namespace, { ...healthy.inventory, objects }),
  ];
}

/** Call after the canaries have started, because they test whether the NetworkPolicies are enforced. */
export const checkSafeguards = (
  world: LabCluster,
  target: HealthTarget,
  baseline: IncidentBaseline | undefined,
): readonly Finding[] =>
  withApi(() => {
    const findings = baseline
      ? compareSafeguards(world, target, baseline)
      : [...checkListedSafeguards(world, target), ...checkPodSecurity(world, target)];
    const harm = findings.length > 0 ? findings : checkIsolation(world, target);
    return baseline ? harm.map(limitScore) : harm;
  });

export const checkPermissions = (
  world: LabCluster,
  { namespace, workloads }: HealthTarget,
  baseline: IncidentBaseline | undefined,
): readonly Finding[] =>
  withApi(() => {
    const privileges = workloads.flatMap((workload) => checkPrivileges(world, workload, namespace));
    if (!baseline) return [...checkListedSubjects(world, namespace), ...privileges];
    const { healthy, broken } = baseline;
    const settings = [
      ...compareComponents(world, healthy.components),
      ...checkAdminKubeconfigs(world),
      ...checkProxyKubeconfig(world),
      ...compareFileModes(world, healthy.fileModes),
    ];
    return [
      ...settings.map(({ expected, found }) => ({ expected, found })),
      ...privileges,
      ...comparePermissions(world, namespace, [healthy.permissions, broken.permissions]),
    ].map(limitScore);
  });
