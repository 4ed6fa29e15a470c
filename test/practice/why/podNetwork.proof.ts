// Explains a cluster without a working Pod network.
import { expect, it } from 'vitest';
import { verifyChain } from '#practice/diagnosis/why/evidence.ts';
import { explainSymptoms } from '#practice/diagnosis/why/explain.ts';
import { generateTask } from '#practice/families/index.ts';
import { drawValues, withValues } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { createProofRuns } from '../labs/learner.ts';
import { formatChain, listMissingEvidence } from './evidence.ts';
import { expectSentences } from './sentences.ts';

it('names the pool that the Calico operator rejects', () => {
  const template = generateTask({ family: 'gen-cluster', level: 2, seed: 70 });
  const lab = withValues(template, drawValues(template, 0));
  const { cluster } = createProofRuns(lab).fork();
  runScript(cluster, `${lab.wrong['plugin-default-cidr.sh']}\nsleep 60`);
  // The base host has no kubeconfig for a new cluster, so the commands have to run on the control plane node.
  const explanation = verifyChain(cluster.state, explainSymptoms(cluster.state));
  expectSentences(explanation);
  expect(listMissingEvidence(cluster.state, explanation)).toEqual([]);
  expect(formatChain(explanation)).toMatchSnapshot();
});
