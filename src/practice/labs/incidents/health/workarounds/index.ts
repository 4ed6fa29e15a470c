// The health check for repairs that make the symptoms disappear and leave the cause.
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { type IncidentBaseline, listRequired } from '../baseline.ts';
import { limitScore } from '../limit.ts';
import { withApi } from '../observe.ts';
import { describeExistence } from '../safeguards/inventory.ts';
import type { HealthTarget } from '../target.ts';
import { compareApplication } from './application.ts';
import { type ApplicationVersions, readApplicationObjects } from './objects.ts';
import { checkManagedPaths } from './paths.ts';
import {
  checkImageAliases,
  checkPullPolicies,
  checkServiceSelectors,
  checkWebhookBackends,
  checkWorkerTaints,
} from './remaining.ts';
import { compareRouting, findBypassedRoutes } from './routing.ts';

function findRemainingFailures(
  world: LabCluster,
  baseline: IncidentBaseline,
  versions: ApplicationVersions,
): Finding[] {
  const required = listRequired(baseline, ({ inventory }) => inventory.objects);
  const ownServices = versions.healthy.map(({ kind, ...metadata }) => describeExistence(kind, { metadata }));
  return [
    ...checkServiceSelectors(world, [...required, ...ownServices]),
    ...findBypassedRoutes(versions),
    ...checkWebhookBackends(world),
    ...checkWorkerTaints(world),
    ...checkImageAliases(world),
    ...checkPullPolicies(versions.current),
    ...checkManagedPaths(world),
  ];
}

/** While a symptom remains, only the user's own changes are reported, because anything else would show its cause. */
export function checkWorkarounds(
  world: LabCluster,
  target: HealthTarget,
  baseline: IncidentBaseline | undefined,
  hasSymptoms: boolean,
): readonly Finding[] {
  const healthy = baseline?.healthy.application;
  const broken = baseline?.broken.application;
  if (!baseline || !healthy || !broken) return [];
  return withApi(() => {
    const versions = { healthy, broken, current: readApplicationObjects(world, target.namespace) };
    return [
      ...compareApplication(versions, target, !hasSymptoms),
      ...compareRouting(versions),
      ...(hasSymptoms ? [] : findRemainingFailures(world, baseline, versions)),
    ].map(limitScore);
  });
}
