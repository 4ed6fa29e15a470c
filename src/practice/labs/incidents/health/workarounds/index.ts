// The health check for repairs that make the symptoms disappear and leave the cause.
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';
import { type IncidentBaseline, listRequired } from '../baseline.ts';
import { limitScore } from '../limit.ts';
import { recoverySteps, waitUntil, withApi } from '../observe.ts';
import { describeExistence } from '../safeguards/inventory.ts';
import type { HealthTarget } from '../target.ts';
import { compareApplication } from './application.ts';
import { type ApplicationVersions, readApplicationObjects } from './objects.ts';
import {
  checkImageAliases,
  checkOtherWorkloads,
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
  // A Pod of another team can still be in a back-off from before the repair.
  const isRecovered = waitUntil(world, recoverySteps, () => checkOtherWorkloads(world, required).length === 0);
  return [
    ...(isRecovered ? [] : checkOtherWorkloads(world, required)),
    ...checkServiceSelectors(world, [...required, ...ownServices]),
    ...findBypassedRoutes(versions),
    ...checkWebhookBackends(world),
    ...checkWorkerTaints(world),
    ...checkImageAliases(world),
  ];
}

/** While a symptom remains, only the user's own changes are reported, because anything else would show its cause. */
export function checkWorkarounds(
  world: LabCluster,
  target: HealthTarget,
  baseline: IncidentBaseline | undefined,
  hasSymptoms: boolean,
): readonly Finding[] {
  const [healthy, broken] = [baseline?.healthy.application, baseline?.broken.application];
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
