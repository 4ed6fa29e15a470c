// The `health` check, which grades one aspect of an incident. It is generated, and is not part of the lab format.
import type { CheckContext, CheckKind, CheckSpec } from '../../checks/kind.ts';
import { type SymptomName, symptoms } from '../symptoms.ts';
import { type HealthAspect, healthAspects } from './aspects.ts';
import { loadIncidentBaseline, readHealthyBaseline } from './baseline.ts';
import { checkRecovered, HealthExamination, isSymptomAspect } from './examination.ts';
import { checkMetrics } from './exercise.ts';
import { computeBootFingerprints } from './fingerprints.ts';
import { limitScore } from './limit.ts';
import type { HealthTarget } from './target.ts';

export interface HealthCheckSpec extends CheckSpec {
  id: HealthAspect;
  target: HealthTarget;
  /** The incident's symptoms are in other aspects, so this one earns points only once one of those passes. */
  kept: boolean;
  /** The aspects of the symptoms. An incident of an earlier release lacks them, and only harm limits its score. */
  goals?: readonly HealthAspect[];
  /** Set if the ticket reports several symptoms. The repair of any one of them earns points. */
  reported?: readonly SymptomName[];
}

const aspects = Object.keys(healthAspects) as HealthAspect[];

export function createHealthChecks(target: HealthTarget, symptomsOfFaults: readonly SymptomName[]): HealthCheckSpec[] {
  const goals: HealthAspect[] = symptomsOfFaults.map((name) => symptoms[name].aspect);
  const reported = [...new Set(symptomsOfFaults)];
  return aspects.map((id) => ({
    id,
    kind: 'health',
    ...healthAspects[id],
    target,
    kept: !goals.includes(id),
    goals,
    ...(reported.length > 1 && { reported }),
  }));
}

/** All checks of one grading run share an examination. */
const examinations = new WeakMap<CheckContext, HealthExamination>();

function getExamination({ target, reported }: HealthCheckSpec, context: CheckContext): HealthExamination {
  return examinations.getOrInsertComputed(
    context,
    () =>
      new HealthExamination(
        context.world.fork(),
        target,
        JSON.parse(context.before.files.reboot ?? '{}'),
        loadIncidentBaseline(context.before),
        reported,
      ),
  );
}

export const health: CheckKind<HealthCheckSpec> = {
  kind: 'health',
  description: 'One aspect of the health of an application and its cluster',
  fields: {},
  required: [],
  protects: ({ kept }) => kept,
  isPartlyMet: (spec, context) => getExamination(spec, context).isPartlyRepaired(),
  isSymptom: ({ id }) => isSymptomAspect(id),
  remember: ({ id }, { world }) => (id === 'reboot' ? { file: JSON.stringify(computeBootFingerprints(world)) } : {}),
  baseline: ({ id, target }, world) =>
    id === 'safeguards' && target.kept ? readHealthyBaseline(world, target) : undefined,
  // The other aspects are tested with new Pods and Jobs.
  observe: ({ id, target }, { world }) =>
    id === 'application' ? checkRecovered(world, target) : id === 'operations' ? checkMetrics(world) : [],
  run(spec, context) {
    const findings = getExamination(spec, context).findings(spec.id);
    return spec.goals ? findings.map(limitScore) : findings;
  },
};
