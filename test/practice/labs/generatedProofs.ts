// Runs the generated proofs of `cka-lab lab test` on a built-in lab or drill, for which their warnings are failures.
import { expect, it } from 'vitest';
import { generatedProofs } from '#app/proofs/generated.ts';
import type { ProofRuns } from '#app/proofs/runs.ts';
import type { ProofOptions } from '#app/proofs/scriptProof.ts';
import { revealedMistakes } from './savedRevealedMistakes.ts';
import type { Tier } from '../../sampling.ts';
import { findRevealedMistakes } from './revealedMistakes.ts';

/** Reuses the result of the verification proof. Only some seeds of a generated task have an entry. */
export function expectSavedVerification(runs: ProofRuns): void {
  const { id } = runs.lab;
  const saved = revealedMistakes[id];
  if (saved) expect(findRevealedMistakes(runs), `run \`npm run verifications -- ${id}\``).toEqual(saved);
}

/** Call after defining the tests of the scripts, whose runs these proofs reuse. */
export function defineGeneratedProofs(tier: Tier, getRuns: () => ProofRuns, run?: ProofOptions['run']): void {
  for (const proof of generatedProofs)
    it(proof.name, tier, () => {
      const results = [...proof.run(getRuns(), { stopsEarly: true, ...(run && { run }) })];
      expect(results.filter(({ passed }) => !passed).map(({ name, details }) => [name, ...details])).toEqual([]);
      if (proof.kind === 'verification') expectSavedVerification(getRuns());
    });
}
