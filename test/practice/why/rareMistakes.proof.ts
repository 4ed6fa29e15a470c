// Makes the less common mistakes in the sandbox, and compares the whole answer of `why`.
import { expect, it } from 'vitest';
import type { ClusterState } from '#cluster/index.ts';
import { copyCluster } from '#practice/diagnosis/why/context.ts';
import { application } from './hostMistakes.ts';
import { rareMistakes } from './rareMistakes.ts';
import { askWhy, expectSameBareAnswer, newSandbox, runSetup } from './sandbox.ts';

let healthy: ClusterState | undefined;

function startApplication(): ClusterState {
  const cluster = newSandbox();
  runSetup(cluster, application);
  return cluster.state;
}

for (const [name, [setup, args = '']] of Object.entries(rareMistakes))
  it(`explains ${name}`, () => {
    healthy ??= startApplication();
    const cluster = copyCluster(healthy);
    runSetup(cluster, `${setup}\nsleep 70`);
    const answer = askWhy(cluster, args);
    expect(answer).toMatchSnapshot();
    expectSameBareAnswer(cluster, args, answer);
  });
