// script: a lab's script runs as root on a copy of the cluster, and its exit status decides.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([]);

function run(text: string, fields: object = {}): { findings: string[]; output: string } {
  let output = '';
  const context = {
    files: { 'verify.sh': text },
    onOutput(_id: string, printed: string) {
      output = printed;
    },
  };
  return { findings: findingsOf(world, 'script', { file: 'verify.sh', ...fields }, context), output };
}

it('passes on exit status 0, and shows the output', () => {
  expect(run('echo $(whoami) $(hostname)', { host: 'node01' })).toEqual({ findings: [], output: 'root node01' });
});

it('fails on any other status', () => {
  expect(run('echo missing >&2; exit 3')).toEqual({
    findings: ['verify.sh exits with status 0 | verify.sh exited with status 3'],
    output: 'missing',
  });
});

it('fails after the timeout', () => {
  expect(run('sleep 6', { timeout: 5 }).findings).toEqual([
    'verify.sh exits with status 0 | verify.sh timed out after 5 seconds',
  ]);
});

it('does not change the original cluster', () => {
  expect(run('kubectl create namespace scratch').findings).toEqual([]);
  expect(world.client.find('namespaces', 'scratch')).toBeUndefined();
});
