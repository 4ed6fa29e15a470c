// Prepares a lab, a generated task or an incident for its proofs.
import type { ProofRuns } from '#app/proofs/runs.ts';
import { createRuns } from '../practice/labs/incidents/proof.ts';
import { createProofRuns } from '../practice/labs/learner.ts';
import { getTask } from './catalog.ts';

export function createRunsOf(id: string, seed: number): ProofRuns {
  const lab = getTask(id).load(seed);
  return lab.incident ? createRuns({ ...lab, incident: lab.incident }) : createProofRuns(lab);
}
