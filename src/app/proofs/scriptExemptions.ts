// The exemptions of the proofs that examine each wrong answer. Scripts are named as in the results, such as `wrong/a.sh`.

import { parseGeneratedId } from '#practice/families/id.ts';
import type { ProofExemption } from '#practice/labs/exemptions.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { LabProofResult } from './scriptProof.ts';

type ProofName = ProofExemption['proof'];

const exemptionsOf = ({ exemptions = [] }: Lab, name: ProofName): ProofExemption[] =>
  exemptions.filter(({ proof }) => proof === name);

export const isScriptExempt = (lab: Lab, proof: ProofName, name: string): boolean =>
  exemptionsOf(lab, proof).some(({ scripts }) => scripts?.includes(name.replace('wrong/', '')) ?? true);

function describeUnneeded({ scripts, reason }: ProofExemption, failing: readonly string[]): string[] {
  if (!scripts) return failing.length > 0 ? [] : [`no wrong script needs the exemption "${reason}"`];
  return scripts
    .filter((name) => !failing.includes(`wrong/${name}`))
    .map((name) => `wrong/${name} does not need the exemption "${reason}"`);
}

/** Each script that an exemption lists must need it. `failing` has the scripts that fail the proof. */
export function reportUnneededExemptions(lab: Lab, proof: ProofName, failing: readonly string[]): LabProofResult[] {
  // An exemption may belong to another step, or to another seed of a generated task.
  if (lab.steps || parseGeneratedId(lab.id)) return [];
  const details = exemptionsOf(lab, proof).flatMap((exemption) => describeUnneeded(exemption, failing));
  if (details.length === 0) return [];
  return [{ name: 'exemptions', isAdvisory: true, passed: false, expected: 'no unused exemption', details }];
}
