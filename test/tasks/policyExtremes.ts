// Proves that a task on NetworkPolicies pays little for policies that allow everything, or nothing.
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { ProofRun, ProofRuns } from '#app/proofs/runs.ts';
import type { NetworkPolicy } from '#kubernetes/apis/types.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';

const listPolicies = ({ cluster }: ProofRun): NetworkPolicy[] =>
  JSON.parse(runScript(cluster, 'kubectl get networkpolicies -A -o json').stdout).items;

function replaceRules({ metadata, spec }: NetworkPolicy, rules: readonly object[]): string {
  const fields = Object.fromEntries((spec?.policyTypes ?? []).map((type) => [type.toLowerCase(), rules]));
  return `kubectl patch networkpolicy ${metadata.name} -n ${metadata.namespace} --type=merge -p '${JSON.stringify({ spec: fields })}'`;
}

/** Replaces the rules of the policies that the solution wrote. */
export function expectPolicyExtremesToFail(runs: ProofRuns): void {
  if (!['network-policies', 'egress-policies'].some((skill) => runs.lab.skills?.includes(skill))) return;

  const { state } = runs.byName.get('solution.sh')!.cluster;
  const initial = listPolicies(runs.fork());
  const written = listPolicies(runs.fork(state)).filter((each) => !initial.some((old) => isDeepStrictEqual(old, each)));
  // The task is to install a plugin that enforces an existing policy.
  if (written.length === 0 && runs.lab.domain === 'cluster-architecture') return;

  const gradeRules = (rules: readonly object[]): number => {
    const run = runs.fork(state);
    runScript(run.cluster, written.map((policy) => replaceRules(policy, rules)).join('\n'));
    return run.grade().points;
  };

  expect(gradeRules([{}]), 'points for allowing everything').toBeLessThan(50);
  if (written.some(({ spec }) => spec?.ingress ?? spec?.egress))
    expect(gradeRules([]), 'points for allowing nothing').toBeLessThan(66);
}
