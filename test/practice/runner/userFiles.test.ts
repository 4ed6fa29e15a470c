// Tests where checks look for the user's files, and how they report a file on the wrong host.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/runner/prepare.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../labs/learner.ts';

const check = (id: string, more: object) => ({
  id,
  kind: 'file',
  title: id,
  weight: 50,
  as: 'word',
  conditions: [{ that: 'value == "right"', expect: 'right' }],
  ...more,
});

const lab = {
  id: 'demo',
  title: 'Demo',
  profile: 'standard',
  task: 'Write the files.',
  hosts: ['node01'],
  prepare: [],
  given: ['notes/list.txt'],
  files: { 'notes/list.txt': 'apple\n' },
  checks: [check('own', { path: 'notes/list.txt' }), check('node', { path: '/opt/report.txt', host: 'node01' })],
} as unknown as Lab;

/** Returns the findings after running a script, with the given files in the working directory. */
async function found(
  script: string,
  directory: Record<string, string> = { 'notes/list.txt': 'apple\n' },
): Promise<string[]> {
  const { state, before } = prepareLabCluster(lab, initialClusterState('standard'));
  const cluster = new Cluster(state, false);
  await runScript(cluster, script);
  return scoreLab(lab, cluster, before, (path) => directory[path]).results.map(({ passed, findings }) =>
    passed ? 'ok' : findings.map(({ expected, found }) => `${expected} | ${found}`).join(),
  );
}

const nowhere = 'file /opt/report.txt on node01 | the file does not exist';

it.each<[string, string, Record<string, string> | undefined, [string, string]]>([
  ['what was given lies in the home, too', 'cat notes/list.txt', undefined, ['right | apple', nowhere]],
  ['what was written at the base machine counts', 'echo right > notes/list.txt', undefined, ['ok', nowhere]],
  ['what was written into the working directory counts', '', { 'notes/list.txt': 'right\n' }, ['ok', nowhere]],
  [
    'the working directory goes first where it was changed',
    'echo wrong > notes/list.txt',
    { 'notes/list.txt': 'right\n' },
    ['ok', nowhere],
  ],
  [
    'an answer in the home directory of a task host counts',
    'ssh node01 "mkdir notes; echo right > notes/list.txt"',
    undefined,
    ['ok', nowhere],
  ],
  [
    'an answer in the home directory of another host does not count',
    'ssh node02 "mkdir notes; echo right > notes/list.txt"',
    undefined,
    ['right | apple', nowhere],
  ],
  [
    'right work on the wrong machine',
    'echo right > /opt/report.txt',
    undefined,
    ['right | apple', 'file /opt/report.txt on node01 | the file is on the wrong host: base:/opt/report.txt'],
  ],
  [
    'right work on another node',
    'ssh node02 "echo right > /opt/report.txt"',
    undefined,
    ['right | apple', 'file /opt/report.txt on node01 | the file is on the wrong host: node02:/opt/report.txt'],
  ],
  [
    'right work in the wrong place of the right machine',
    'ssh node01 "echo right > report.txt"',
    undefined,
    [
      'right | apple',
      'file /opt/report.txt on node01 | the file is in the wrong directory: /home/candidate/report.txt',
    ],
  ],
  [
    'a name with a typo',
    'ssh node01 "echo right > /opt/reports.txt"',
    undefined,
    ['right | apple', 'file /opt/report.txt on node01 | no such file, but there is one named reports.txt'],
  ],
  [
    'another file with nearly a short name',
    'ssh node01 "echo right > /opt/rep.txt"',
    undefined,
    ['right | apple', nowhere],
  ],
  [
    'right work in another folder',
    'rm notes/list.txt; echo right > /tmp/list.txt',
    {},
    ['file ~/notes/list.txt | the file is in the wrong directory: /tmp/list.txt', nowhere],
  ],
  ['right work at the right place', 'ssh node01 "echo right > /opt/report.txt"', undefined, ['right | apple', 'ok']],
])('%s', async (_, script, directory, wanted) => {
  expect(await found(script, directory)).toEqual(wanted);
});

it('a noninteractive editor works in a script, and an interactive one reports an error', async () => {
  const cluster = new Cluster(initialClusterState('standard'), false);
  const script =
    "kubectl create cm it --from-literal=x=before >/dev/null; KUBE_EDITOR='sed -i s/before/after/' kubectl edit cm it; kubectl get cm it -o jsonpath={.data.x}; kubectl edit cm it";
  expect(await runScript(cluster, script)).toEqual({
    stdout: 'configmap/it edited\nafter',
    stderr:
      'vi: an editor can be opened only from an interactive terminal\nerror: there was a problem with the editor "vi"\n',
    status: 1,
  });
});

it('parses an editor command containing quotes with the shell', async () => {
  const cluster = new Cluster(initialClusterState('standard'), false);
  const script = `kubectl create cm it --from-literal=x='two words' >/dev/null; KUBE_EDITOR="sed -i 's/two words/three of them/'" kubectl edit cm it; kubectl get cm it -o jsonpath={.data.x}`;
  expect(await runScript(cluster, script)).toEqual({
    stdout: 'configmap/it edited\nthree of them',
    stderr: '',
    status: 0,
  });
});
