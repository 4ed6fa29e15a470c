// Tests where the user and a lab's author see the notices about settings that are not simulated.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { proveScript, solutionOf } from '#app/proofs/scriptProof.ts';
import { takeUnseenNotices } from '#cluster/notices.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { node, programs } from '../../shipped/package.ts';
import { configMapExists, createLab, createRuns } from '../proofs/fixture.ts';

const home = mkdtempSync(join(tmpdir(), 'notices-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

function stderrOf(program: 'cka-lab' | 'kubectl', ...args: string[]): string {
  const env = { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab') };
  return spawnSync(node, [programs[program], ...args], { env, encoding: 'utf8' }).stderr;
}

const limit = (subject: string): string => `${subject} is not simulated. This is a limit of the lab.`;
const kubeletLimit = limit('the kubelet setting podsPerCore=2');
const changeKubelet = 'echo podsPerCore: 2 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet';

it('the next command prints a notice on standard error, once', { tags: ['nightly'] }, () => {
  expect(stderrOf('cka-lab', 'ssh', 'root@node01', changeKubelet)).toBe(`cka-lab: ${kubeletLimit}\n`);
  expect(stderrOf('cka-lab', 'ssh', 'root@node01', 'systemctl restart kubelet')).toBe('');
  stderrOf('kubectl', 'create', 'service', 'clusterip', 'web', '--tcp=80');
  expect(
    stderrOf('kubectl', 'patch', 'service', 'web', '-p', '{"spec":{"trafficDistribution":"PreferSameNode"}}'),
  ).toBe(`cka-lab: ${limit('the Service field spec.trafficDistribution')}\n`);
  expect(stderrOf('kubectl', 'get', 'nodes')).toBe('');
});

const fields = {
  prepare: [`ssh node01 '${changeKubelet}'`],
  checks: [configMapExists('a')],
  solution: 'kubectl create configmap a -n mill',
};

it("a lab's setup is reported only if the lab is played", () => {
  const lab = createLab(fields);
  const played = { ...lab, source: { directory: '/lab', warnings: [], missing: [] } };
  expect(
    [lab, played].map((each) => takeUnseenNotices(prepareLabCluster(each, initialClusterState(lab.profile)).state)),
  ).toEqual(['', `cka-lab: ${kubeletLimit}\n`]);
});

it('the proof of a lab warns about its settings', () => {
  const runs = createRuns(fields);
  expect(proveScript(runs, solutionOf(runs.lab))).toMatchObject({ passed: true, warnings: [kubeletLimit] });
});
