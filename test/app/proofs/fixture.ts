// Builds small labs in the namespace `mill`, and runs one generated proof on them.
import { type GeneratedProof, generatedProofs } from '#app/proofs/generated.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { type Lab, loadLab } from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';

export interface SmallLab {
  prepare?: string[];
  /** They share the points equally. */
  checks: object[];
  solution: string;
  /** Follows the first sentence of the task. */
  constraint?: string;
  wrong?: string;
  exemptions?: object[];
}

export function createLab({
  prepare = [],
  checks,
  solution,
  constraint = '',
  wrong = 'true',
  exemptions,
}: SmallLab): Lab {
  const document = {
    id: 'st-mill',
    title: 'T',
    domain: 'storage',
    competency: 'C',
    difficulty: 1,
    minutes: 1,
    kubernetes: 'current',
    task: `Work in \`mill\`. ${constraint}`.trim(),
    hints: ['H'],
    explanation: 'E',
    prepare: ['kubectl create namespace mill', ...prepare],
    checks: checks.map((check, i) => ({ id: `c${i + 1}`, title: 'T', weight: 100 / checks.length, ...check })),
    exemptions,
  };
  return loadLab('storage/st-mill', {
    'lab.yaml': JSON.stringify(document),
    'solution.sh': solution,
    'wrong/first.sh': 'true',
    'wrong/second.sh': wrong,
  });
}

export function createRuns(fields: SmallLab): ProofRuns {
  const lab = createLab(fields);
  return new ProofRuns(lab, prepareLabCluster(lab, initialClusterState(lab.profile)));
}

/** Returns one line for each result. */
export const prove = (kind: GeneratedProof['kind'], fields: SmallLab): string[] =>
  generatedProofs
    .filter((proof) => proof.kind === kind)
    .flatMap((proof) => [...proof.run(createRuns(fields), {})])
    .map(({ passed, name, note, details }) =>
      [`${passed ? 'PASS' : 'WARN'} ${name}`, ...(passed ? [note ?? []].flat() : details)].join(': '),
    );

export const configMapExists = (name: string) => ({
  kind: 'object',
  resource: 'configmaps',
  namespace: 'mill',
  name,
  conditions: [{ that: 'true', expect: 'the ConfigMap' }],
});
