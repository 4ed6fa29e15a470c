// The registry of generated proofs, which look for holes in a lab's checks that its own scripts do not show.
import { proveCoverage } from './coverageProof.ts';
import { proveFindings } from './findingsProof.ts';
import { proveProtection } from './protectionProof.ts';
import type { ProofRuns } from './runs.ts';
import type { LabProofResult, ProofOptions } from './scriptProof.ts';
import { proveStability } from './stabilityProof.ts';
import { proveVerification } from './verificationProof.ts';
import { proveWidening } from './widening/index.ts';

export interface GeneratedProof {
  kind: 'widening' | 'protection' | 'findings' | 'verification' | 'stability' | 'coverage';
  name: string;
  /** Yields nothing if the proof does not apply to the lab. */
  run(runs: ProofRuns, options: ProofOptions): Iterable<LabProofResult>;
}

/** Coverage comes last, because it reuses the verdicts of the other proofs. */
export const generatedProofs: readonly GeneratedProof[] = [
  { kind: 'widening', name: 'a widened solution loses points', run: proveWidening },
  { kind: 'protection', name: 'a forbidden change to a container loses points', run: proveProtection },
  { kind: 'findings', name: 'the findings name what differs', run: proveFindings },
  { kind: 'verification', name: 'the Verify step reveals each mistake', run: proveVerification },
  { kind: 'stability', name: 'the score survives two hours and test objects', run: proveStability },
  { kind: 'coverage', name: 'each check can fail', run: proveCoverage },
];
