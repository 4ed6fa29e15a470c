// Tests that a solution fails its proof if it leaves an image that cannot be pulled.
import { expect, it } from 'vitest';
import { proveScript, solutionOf } from '#app/proofs/scriptProof.ts';
import { configMapExists, createRuns } from './fixture.ts';

const deploy = (image: string): string => `kubectl create deployment web -n mill --image=${image}`;
const paused = [
  deploy('nginx:1.30'),
  'kubectl rollout pause deployment web -n mill',
  'kubectl set image deployment web -n mill nginx=nginx:1.99',
];
const failure = ['The image nginx:1.99 cannot be pulled.'];

it.each([
  ['a current image', { solution: deploy('nginx:1.31') }, []],
  ['a missing tag', { solution: deploy('nginx:1.99') }, failure],
  ['a CronJob', { solution: 'kubectl create cronjob web --image=nginx:1.99 --schedule=@yearly' }, failure],
  ['a resumed rollout', { prepare: paused, solution: 'kubectl rollout resume deployment web -n mill' }, failure],
  ['a failure of the setup', { prepare: [deploy('nginx:1.99')], solution: 'true' }, []],
  ['an exemption', { solution: deploy('nginx:1.99'), exemptions: [{ proof: 'images', reason: 'R' }] }, []],
])('examines a solution with %s', (_, fields, expected) => {
  const solution = `${fields.solution}\nkubectl create configmap done -n mill`;
  const runs = createRuns({ ...fields, solution, checks: [configMapExists('done')] });
  const { passed, details } = proveScript(runs, solutionOf(runs.lab));
  expect({ passed, details }).toEqual({ passed: expected.length === 0, details: expected });
});
