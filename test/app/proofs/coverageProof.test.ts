// Tests that the coverage proof finds checks that no run fails.
import { expect, it, vi } from 'vitest';
import { proveCoverage } from '#app/proofs/coverageProof.ts';
import { proveScript, scriptsOf } from '#app/proofs/scriptProof.ts';
import { configMapExists, createRuns, prove } from './fixture.ts';

const passes = ['PASS coverage: each check can fail'];
const noSecrets = { kind: 'absent', resource: 'secrets', namespace: 'mill', expect: 'no Secrets' };
const lab = { checks: [configMapExists('done'), noSecrets], solution: 'kubectl create configmap done -n mill' };
const wrong = 'kubectl create secret generic done -n mill';

it('reports a check that never fails, even if it is protective', () => {
  expect(prove('coverage', lab)).toEqual([
    'WARN coverage: the check "c2" never fails; add a wrong answer that it detects',
  ]);
});

it('passes once a wrong answer fails that check', () => {
  expect(prove('coverage', { ...lab, wrong })).toEqual(passes);
});

it('does not require an unchanged check to fail', () => {
  const checks = [configMapExists('done'), { kind: 'unchanged', resource: 'namespaces', name: 'mill' }];
  expect(prove('coverage', { ...lab, checks })).toEqual(passes);
});

it('counts a widened solution', () => {
  const mayGain = [{ verbs: ['get'], resources: ['pods'], namespace: 'mill' }];
  const solution = [
    lab.solution,
    'kubectl create role reader -n mill --verb=get --resource=pods',
    'kubectl create rolebinding ada -n mill --role=reader --user=ada',
  ].join('\n');
  const checks = [configMapExists('done'), { kind: 'authz', user: 'ada', mayGain }];
  expect(prove('coverage', { checks, solution })).toEqual(passes);
});

it('grades the slow checks that a wrong answer skipped, without running it again', () => {
  const conditions = [{ that: 'size(objects) == 0', expect: 'no Secrets' }];
  const slow = { kind: 'converge', resource: 'secrets', namespace: 'mill', within: 5, conditions };
  const runs = createRuns({ ...lab, checks: [configMapExists('done'), slow], wrong });
  for (const script of scriptsOf(runs.lab)) proveScript(runs, script, { stopsEarly: true });
  expect(runs.byName.get('wrong/second.sh')?.hasFailed('c2')).toBe(false);
  const run = vi.fn(() => '');
  expect(proveCoverage(runs, { run })).toMatchObject([{ passed: true }]);
  expect(run).not.toHaveBeenCalled();
});
