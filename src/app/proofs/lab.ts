// Verifies a lab without bash: the untouched lab must score 0, each solution 100, and each wrong answer less than 100,
// for every value in its lists. `cka-lab lab test` runs all of these proofs, and the tests select among them.

import { copyClusterState } from '#cluster/copy.ts';
import { allLabVariants, declaredReleaseOf, type Lab, pinRelease } from '#practice/labs/index.ts';
import { prepareLabCluster, type SessionStore } from '#practice/session/index.ts';
import { createClusterState } from '../cluster/index.ts';
import { getChosenRelease } from '../content/release.ts';
import { type GeneratedProof, generatedProofs } from './generated.ts';
import { ProofRuns } from './runs.ts';
import { type LabProofResult, type ProofOptions, type ProofScript, proveScript, scriptsOf } from './scriptProof.ts';
import { proveSteps } from './stepProof.ts';
import { nameWalkthroughProof, proveWalkthrough, typingSpeeds } from './walkthrough/index.ts';

/** A proof that can run alone, but is faster if it shares `runs` with the proofs before it. */
export interface LabProof {
  kind: ProofScript['kind'] | GeneratedProof['kind'] | 'steps' | 'walkthrough';
  name: string;
  run(runs: ProofRuns, options: ProofOptions): Iterable<LabProofResult>;
}

/**
 * Lists the proofs of a lab whose values have been substituted. The generated proofs examine the checks, which all
 * variants share, so only the first variant gets them.
 */
export function listProofs(lab: Lab, isFirstVariant: boolean): LabProof[] {
  const generated = isFirstVariant ? generatedProofs : [];
  const proveAllSteps: LabProof['run'] = ({ start }, options) =>
    proveSteps(lab, { ...start, state: copyClusterState(start.state) }, generated, options);
  if (lab.steps) return [{ kind: 'steps', name: 'steps', run: proveAllSteps }];
  const scripted = scriptsOf(lab).map(
    (script): LabProof => ({
      kind: script.kind,
      name: script.name,
      run: (runs, options) => [proveScript(runs, script, options)],
    }),
  );
  const typed = typingSpeeds.map(
    (speed): LabProof => ({
      kind: 'walkthrough',
      name: nameWalkthroughProof(speed),
      run: (runs) => [proveWalkthrough(runs, speed)],
    }),
  );
  return [...scripted, ...generated, ...typed];
}

/** Runs every proof of a lab, using each value in its lists at least once. */
export function* proveLab(
  template: Lab,
  createState: SessionStore['createCluster'] = (profile, release) => createClusterState(profile, Date.now(), release),
): Generator<LabProofResult> {
  const labs = allLabVariants(pinRelease(template, getChosenRelease()));
  for (const [i, lab] of labs.entries()) {
    const runs = new ProofRuns(lab, prepareLabCluster(lab, createState(lab.profile, declaredReleaseOf(lab))));
    for (const proof of listProofs(lab, i === 0))
      for (const result of proof.run(runs, {}))
        yield labs.length === 1 ? result : { ...result, name: `${result.name}, values ${i + 1}` };
  }
}
