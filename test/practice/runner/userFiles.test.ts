// Tests where checks look for the user's files, and how they report a file on the wrong host.

import { expect, it } from 'vitest';
import { migrateSaved } from '#app/store/migrations.ts';
import { stampHomeFiles } from '#cluster/homeFiles.ts';
import { Cluster } from '#cluster/index.ts';
import { addUserFiles } from '#practice/diagnosis/files.ts';
import type { Lab } from '#practice/labs/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState, prepareLabCached } from '../labs/learner.ts';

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
  const { state, before } = prepareLabCached(lab);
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

const readFrom = (place: string): string => `wrong; the copies of notes/list.txt differ, and the grader read ${place}`;
const onNode = (word: string): string => `ssh node01 "mkdir -p notes; echo ${word} > notes/list.txt"`;

// Each step is saved a second after the one before it. `local` is a write to the working directory.
it.each<[string[], string | undefined]>([
  [['local wrong', 'echo right > notes/list.txt'], undefined],
  [['echo wrong > notes/list.txt', 'local right'], undefined],
  [['local right', 'echo wrong > notes/list.txt'], readFrom('base:/home/candidate/notes/list.txt')],
  [
    ['echo right > notes/list.txt', 'sleep 3600', 'local wrong'],
    readFrom('the one in the working directory on your computer'),
  ],
  [['echo wrong > notes/list.txt', 'local wrong'], 'wrong'],
  [['echo wrong > notes/list.txt', onNode('right')], undefined],
  [['echo right > notes/list.txt', onNode('wrong')], readFrom('node01:/home/candidate/notes/list.txt')],
  [['echo wrong > notes/list.txt', onNode('wrong'), 'local right'], undefined],
  [['echo right > draft', 'local wrong', 'mv draft notes/list.txt'], undefined],
  [['local right', ': > notes/list.txt'], undefined],
])('grades the copy that was written last: %j', (steps, finding) => {
  const { state, before } = prepareLabCached(lab);
  const cluster = new Cluster(state, false);
  let local = { text: 'apple\n', at: 0 };
  for (const [i, step] of steps.entries()) {
    const at = (i + 1) * 1000;
    if (step.startsWith('local ')) local = { text: `${step.slice(6)}\n`, at };
    else runScript(cluster, `sleep 1; ${step}`);
    stampHomeFiles(state, at);
  }

  const read = (_: string, until = Number.POSITIVE_INFINITY) => (local.at <= until ? local.text : undefined);
  const [result] = scoreLab(lab, cluster, before, read).results;
  expect(result?.findings[0]?.found).toBe(finding);

  // The diagnosis grades a state that includes the working directory.
  addUserFiles(lab, state, { names: ['notes/list.txt'], read });
  expect(scoreLab(lab, cluster, before, () => undefined).results[0]?.passed).toBe(finding === undefined);
});

it('prefers the working directory to a file that an earlier release saved', () => {
  const { state, before } = prepareLabCached(lab);
  runScript(new Cluster(state, false), 'echo wrong > notes/list.txt');
  const migrated = migrateSaved('cluster', state, { format: 14 });
  stampHomeFiles(migrated, 2000);

  const read = (_: string, until = Number.POSITIVE_INFINITY) => (until >= 1000 ? 'right\n' : undefined);
  expect(scoreLab(lab, new Cluster(migrated, false), before, read).results[0]?.passed).toBe(true);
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
