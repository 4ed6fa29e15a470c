// Makes mistakes with the network, the nodes and the control plane in the sandbox, and compares the whole answer.
import { beforeAll, expect, it } from 'vitest';
import type { ClusterState } from '#cluster/index.ts';
import { commandOnHost, copyCluster } from '#practice/diagnosis/why/context.ts';
import { verifyChain } from '#practice/diagnosis/why/evidence.ts';
import { explainCommand, explainSymptoms } from '#practice/diagnosis/why/explain.ts';
import { formatChain, listMissingEvidence } from './evidence.ts';
import { application, hostMistakes } from './hostMistakes.ts';
import { newSandbox, runSetup } from './sandbox.ts';
import { expectSentences } from './sentences.ts';

let healthy: ClusterState;

beforeAll(() => {
  const cluster = newSandbox();
  runSetup(cluster, application);
  healthy = cluster.state;
});

it('finds nothing before a mistake', () => {
  expect(formatChain(explainSymptoms(healthy))).toBe('No cause (healthy)');
});

it.each(Object.entries(hostMistakes))('explains %s', (_, [setup, command]) => {
  const cluster = copyCluster(healthy);
  runSetup(cluster, setup);
  const { state } = cluster;
  const explanation = verifyChain(
    state,
    command ? explainCommand(state, commandOnHost('base', command)) : explainSymptoms(state),
  );
  expectSentences(explanation);
  expect(listMissingEvidence(state, explanation)).toEqual([]);
  expect(formatChain(explanation).replace(/-[a-z\d]{8,10}-[a-z\d]{5}\b/g, '-xxxxx')).toMatchSnapshot();
});
