// Verifies a lab without bash: the untouched lab must score 0, each solution 100, and each wrong answer less than 100,
// for every value in its lists.
import {
  allLabVariants,
  declaredReleaseOf,
  type Lab,
  pinRelease,
  prepareLabCluster,
  type SessionStore,
} from '#practice/session/labs/index.ts';
import { createClusterState } from '../cluster/index.ts';
import { getChosenRelease } from '../cluster/release.ts';
import { type LabProofResult, proveScript, scriptsOf } from './scriptProof.ts';
import { proveSteps } from './stepProof.ts';

type CreateClusterState = SessionStore['createCluster'];

/** Runs every script of a lab whose values have been substituted. */
async function* proveScripts(
  lab: Lab,
  createState: CreateClusterState = (profile, release) => createClusterState(profile, Date.now(), release),
): AsyncGenerator<LabProofResult> {
  const prepare = () => prepareLabCluster(lab, createState(lab.profile, declaredReleaseOf(lab)));
  if (lab.steps) yield* proveSteps(lab, prepare());
  else for (const script of scriptsOf(lab, 'solution.sh')) yield await proveScript(lab, prepare(), script);
}

/** Runs every script of a lab, using each value in its lists at least once. */
export async function* proveLab(template: Lab, createState?: CreateClusterState): AsyncGenerator<LabProofResult> {
  const labs = allLabVariants(pinRelease(template, getChosenRelease()));
  for (const [i, lab] of labs.entries()) {
    for await (const proof of proveScripts(lab, createState))
      yield labs.length === 1 ? proof : { ...proof, name: `${proof.name}, values ${i + 1}` };
  }
}
