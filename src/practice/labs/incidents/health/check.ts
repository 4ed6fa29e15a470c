// The `health` check, which grades one aspect of an incident. It is generated, and is not part of the lab format.
import type { CheckContext, CheckKind, CheckSpec } from '../../checks/kind.ts';
import { type HealthAspect, healthAspects } from './aspects.ts';
import { loadIncidentBaseline, readHealthyBaseline } from './baseline.ts';
import { HealthExamination } from './examination.ts';
import { computeBootFingerprints } from './fingerprints.ts';
import type { HealthTarget } from './target.ts';

export interface HealthCheckSpec extends CheckSpec {
  id: HealthAspect;
  target: HealthTarget;
  /** The incident's symptoms are in other aspects, so this one earns points only once one of those passes. */
  kept: boolean;
}

/** `goals` are the aspects that the incident's faults break. */
export const createHealthChecks = (target: HealthTarget, goals: readonly HealthAspect[]): HealthCheckSpec[] =>
  (Object.keys(healthAspects) as HealthAspect[]).map((id) => ({
    id,
    kind: 'health',
    ...healthAspects[id],
    target,
    kept: !goals.includes(id),
  }));

/** All checks of one grading run share an examination. */
const examinations = new WeakMap<CheckContext, HealthExamination>();

export const health: CheckKind<HealthCheckSpec> = {
  kind: 'health',
  description: 'One aspect of the health of an application and its cluster',
  fields: {},
  required: [],
  protects: ({ kept }) => kept,
  remember: ({ id }, { world }) => (id === 'reboot' ? { file: JSON.stringify(computeBootFingerprints(world)) } : {}),
  baseline: ({ id, target }, world) =>
    id === 'safeguards' && target.kept ? readHealthyBaseline(world, target) : undefined,
  run({ id, target }, context) {
    const examination =
      examinations.get(context) ??
      new HealthExamination(
        context.world.fork(),
        target,
        JSON.parse(context.before.files.reboot ?? '{}'),
        loadIncidentBaseline(context.before),
      );
    examinations.set(context, examination);
    return examination.findings(id);
  },
};
