// Verifies a lab without bash: the untouched lab must score 0, each solution 100, and each wrong answer less than 100,
// for every value in its lists. `cka-lab lab test` runs all of these proofs, and the tests select among them.
import {
  allLabVariants,
  declaredReleaseOf,
  type Lab,
  pinRelease,
  type PreparedLabCluster,
  prepareLabCluster,
  type SessionStore,
} from '#practice/session/labs/index.ts';
import { copyClusterState } from '#practice/session/world.ts';
import { createClusterState } from '../cluster/index.ts';
import { getChosenRelease } from '../content/release.ts';
import { type LabProofResult, type ProofOptions, type ProofScript, proveScript, scriptsOf } from './scriptProof.ts';
import { proveSteps } from './stepProof.ts';

/** A proof that is independent of the lab's other proofs. */
export interface LabProof {
  kind: ProofScript['kind'] | 'steps';
  name: string;
  /** Takes ownership of `start`, a copy of the lab's starting state. */
  run(start: PreparedLabCluster, options?: ProofOptions): Iterable<LabProofResult>;
}

/** Lists the proofs of a lab whose values have been substituted. */
export function listProofs(lab: Lab): LabProof[] {
  if (lab.steps) return [{ kind: 'steps', name: 'steps', run: (start, options) => proveSteps(lab, start, options) }];
  return scriptsOf(lab, 'solution.sh').map((script) => ({
    kind: script.kind,
    name: script.name,
    run: (start, options) => [proveScript(lab, start, script, options)],
  }));
}

/** Runs every proof of a lab, using each value in its lists at least once. */
export function* proveLab(
  template: Lab,
  createState: SessionStore['createCluster'] = (profile, release) => createClusterState(profile, Date.now(), release),
): Generator<LabProofResult> {
  const labs = allLabVariants(pinRelease(template, getChosenRelease()));
  for (const [i, lab] of labs.entries()) {
    const prepared = prepareLabCluster(lab, createState(lab.profile, declaredReleaseOf(lab)));
    for (const proof of listProofs(lab))
      for (const result of proof.run({ ...prepared, state: copyClusterState(prepared.state) }))
        yield labs.length === 1 ? result : { ...result, name: `${result.name}, values ${i + 1}` };
  }
}
