// Proves a lab or a generated task as `cka-lab lab test` does, except that a warning counts as a failure.
import { expect } from 'vitest';
import { type LabProof, listProofs } from '#app/proofs/lab.ts';
import type { ProofRuns } from '#app/proofs/runs.ts';
import { ensureScriptRun, type ProofOptions, scriptsOf } from '#app/proofs/scriptProof.ts';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { expectSecretKept } from '../practice/diagnosis/secrets.ts';
import { listContradictions } from '../practice/families/statedValues.ts';
import { createProofRuns } from '../practice/labs/learner.ts';
import { findRevealedMistakes } from '../practice/labs/revealedMistakes.ts';
import { revealedMistakes } from '../practice/labs/savedRevealedMistakes.ts';
import { expectLabHintsToGrow } from '../practice/session/hints/growth.ts';
import { listSideEffects } from '../practice/sideEffects/remarks.ts';
import type { Task } from './catalog.ts';
import { expectPolicyExtremesToFail } from './policyExtremes.ts';
import type { TaskProver } from './prover.ts';

/** A user who follows a solution waits in real time. This is less than the two longest back-offs of a container. */
const maxSolutionMs = 150_000;

/** Returns the name and the details of each result that fails or has a warning. */
export const listFailedProofs = (runs: ProofRuns, proofs: readonly LabProof[], options?: ProofOptions): string[][] =>
  proofs
    .flatMap((proof) => [...proof.run(runs, { stopsEarly: true, ...options })])
    .filter(({ passed, warnings = [] }) => !passed || warnings.length > 0)
    .map(({ name, points, details, warnings = [] }) => [`${name}: ${points ?? '?'} points`, ...details, ...warnings]);

export const listProofsOfKind = ({ lab }: ProofRuns, kind: LabProof['kind']): LabProof[] =>
  listProofs(lab, true).filter((proof) => proof.kind === kind);

/** An empty list of failures proves nothing unless the scripts have run. */
export function expectScriptsRan({ lab, byName }: ProofRuns): void {
  const others = (['also', 'wrong'] as const).flatMap((kind) =>
    Object.keys(lab[kind]).map((name) => `${kind}/${name}`),
  );
  expect([...byName.keys()]).toEqual(expect.arrayContaining(['solution.sh', ...others]));
}

/** These show that the task scores 0 at the start, and 100 after its solution. */
const isBasic = ({ kind }: LabProof): boolean => ['untouched', 'solution', 'steps'].includes(kind);

export function createLabProver({ id, kind, load }: Task, seed: number): TaskProver {
  const lab = load(seed);
  const runs = createProofRuns(lab);
  // The variants of a written lab share their checks, which the generated proofs examine.
  const hasOwnChecks = kind === 'goal' || seed === 0;
  const proofs = listProofs(lab, hasOwnChecks);
  const expectProofsToPass = (some: readonly LabProof[]): void =>
    expect(listFailedProofs(runs, some), `${lab.id}\n${lab.task}\n`).toEqual([]);

  function prove(): void {
    expectProofsToPass(proofs.filter(isBasic));
    if (lab.steps) return;

    expect(runs.byName.has('solution.sh')).toBe(true);
    if (kind === 'goal') expect(listContradictions(lab)).toEqual([]);
    else {
      const waited = runs.byName.get('solution.sh')!.cluster.now - runs.start.state.sim.now;
      expect(waited, 'milliseconds that the solution waits').toBeLessThanOrEqual(maxSolutionMs);
    }
    if (hasOwnChecks) expectPolicyExtremesToFail(runs);
  }

  function proveInDepth(): undefined {
    if (lab.steps) return;
    // The generated proofs read the verdicts of the scripts, and this test can run without `prove`.
    expectProofsToPass(proofs.filter(({ name }) => !runs.byName.has(name)));
    expectScriptsRan(runs);

    // Only some seeds of a goal have an entry.
    const saved = hasOwnChecks && revealedMistakes[lab.id];
    if (saved) expect(findRevealedMistakes(runs), `run \`npm run update -- ${id}\``).toEqual(saved);

    for (const script of scriptsOf(lab).filter((each) => each.kind === 'also'))
      expect(listSideEffects(runs, ensureScriptRun(runs, script, {})), `side effects of ${script.name}`).toEqual([]);
    if (!hidesFault(lab)) return;

    expectSecretKept(lab, runs.start);
    expectLabHintsToGrow(lab, runs.start);
  }

  return { prove, proveInDepth };
}
