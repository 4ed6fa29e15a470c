// Verifies a lab without bash: the untouched lab must score 0, each solution 100, and each wrong answer less than 100,
// for every value in its lists.
import type { ClusterState } from '#cluster/index.ts';
import { allLabVariants, type Lab, prepareLabCluster } from '#practice/session/index.ts';
import { createClusterState } from './lab.ts';
import { type LabProofResult, proveScript, scriptsOf } from './scriptProof.ts';
import { proveSteps } from './stepProof.ts';

type CreateClusterState = (profile: Lab['profile']) => ClusterState;

/** Runs every script of a lab whose values have been substituted. */
async function* proveScripts(
  lab: Lab,
  createState: CreateClusterState = (profile) => createClusterState(profile, Date.now()),
): AsyncGenerator<LabProofResult> {
  const prepare = () => prepareLabCluster(lab, createState(lab.profile));
  if (lab.steps) yield* proveSteps(lab, prepare());
  else for (const script of scriptsOf(lab, 'solution.sh')) yield await proveScript(lab, prepare(), script);
}

/** Runs every script of a lab, using each value in its lists at least once. */
export async function* proveLab(template: Lab, createState?: CreateClusterState): AsyncGenerator<LabProofResult> {
  const labs = allLabVariants(template);
  for (const [i, lab] of labs.entries()) {
    for await (const proof of proveScripts(lab, createState))
      yield labs.length === 1 ? proof : { ...proof, name: `${proof.name}, values ${i + 1}` };
  }
}
