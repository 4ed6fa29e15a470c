// Tests that `why` prints only links whose command shows its evidence on the user's present state.
import { beforeAll, expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import type { ClusterState } from '#cluster/index.ts';
import { createCheckContext, explainCheck } from '#practice/diagnosis/why/checks.ts';
import { copyCluster } from '#practice/diagnosis/why/context.ts';
import { verifySteps } from '#practice/diagnosis/why/evidence.ts';
import type { ConvergeSpec } from '#practice/labs/checks/converge.ts';
import type { Lab } from '#practice/labs/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { demonstrate, sentence, step, stepWithAlternatives } from '#practice/why/steps.ts';
import { formatChain } from './evidence.ts';
import { newSandbox, runSetup } from './sandbox.ts';
import { expectSentences } from './sentences.ts';

let state: ClusterState;

beforeAll(() => {
  const cluster = newSandbox();
  runSetup(cluster, 'kubectl create deployment web --image=nginx:1.29\nsleep 30');
  state = cluster.state;
});

const text = sentence('objects.missing');

it.each([
  ['kubectl get deployment web', '1/1', true],
  ['kubectl get deployment web', '0/1', false],
  ['kubectl get deployment api', 'api', false],
  ['kubectl get deployment api', 'NotFound', true],
  ['cat /etc/hostname', '', true],
  ['cat /etc/missing', '', false],
])('verifies that %s prints %j: %s', (command, evidence, isShown) => {
  expect(verifySteps(state, [step(text, command, evidence)])).toHaveLength(isShown ? 1 : 0);
});

it('uses the first alternative that shows the evidence, and changes nothing', () => {
  const saved = JSON.stringify(state);
  const commands = ['kubectl delete deployment web', 'kubectl get deployments', 'kubectl get all'];
  const steps = stepWithAlternatives(
    text,
    commands.map((command) => demonstrate(command, '1/1')),
  );
  expect(verifySteps(state, steps).map(({ command }) => command)).toEqual(['kubectl get deployments']);
  expect(JSON.stringify(state)).toBe(saved);
});

const restart = 'kubectl rollout restart deployment web';
const cordon = 'kubectl cordon node01 node02';

it.each([
  ['now', `${cordon}\nkubectl delete pods -l app=web`, restart],
  ['only after a restart', cordon, restart],
  ['only after another test', cordon, 'kubectl scale deployment web --replicas=2'],
])('explains a check that changes its copy, and fails %s', (_, mistake, first) => {
  const spec: ConvergeSpec = {
    id: 'available',
    kind: 'converge',
    title: 'web is available',
    weight: 100,
    resource: 'deployments.apps',
    namespace: 'default',
    name: 'web',
    first: [first],
    conditions: [{ that: 'rolloutComplete(object, object.spec.replicas)', expect: 'a complete rollout' }],
  };
  const lab = { ...(readLab('ca-rbac-sa-deployer') as Lab), checks: [spec] };
  const cluster = copyCluster(state);
  runSetup(cluster, `${mistake}\nsleep 30`);
  const [result] = scoreLab(lab, cluster, { objects: {}, files: {} }, () => undefined).results;
  const chain = result && explainCheck(spec, result, lab, createCheckContext(cluster.state));
  if (!chain) throw new Error('The check has no cause.');
  expectSentences(chain);
  expect(formatChain(chain).replace(/web-\S+/g, 'web-xxxxx')).toMatchSnapshot();
});
