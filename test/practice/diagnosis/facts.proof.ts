// The diagnosis decides from what the checks have read and from trials, and not from the wording of a task or a line.
import { expect, it } from 'vitest';
import { findUserChanges } from '#practice/diagnosis/readChanges.ts';
import { forkCluster, recordLines } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { Lab } from '#practice/labs/index.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';

const check = (id: string, weight: number, resource: string, that: string) => ({
  ...{ id, title: id, kind: 'object', weight, resource, namespace: 'default', name: 'web' },
  conditions: [{ that, expect: id }],
});

const scale = 'kubectl scale deployment web --replicas=3';
const expose = 'kubectl expose deployment web --port=80 --type=NodePort';

const scripted = new ScriptedTask({
  ...(reviewLabs[0] as Lab),
  task: 'The cluster has 3 nodes. Run more than one replica of `web` in `default`, and expose port 80 as a NodePort Service.',
  prepare: ['kubectl create deployment web --image=nginx:1.29 --replicas=0'],
  solution: `${scale}\n${expose}\n`,
  wrong: {},
  checks: [
    check('redundant', 30, 'deployments.apps', 'object.spec.replicas > 1'),
    check('type', 45, 'services', 'object.spec.type == "NodePort"'),
    check('port', 25, 'services', 'object.spec.ports[0].port == 80'),
  ],
});

const save = 'kubectl get deployment web -o yaml > d.yaml';
const edit = "sed -i 's/replicas: 0/replicas: 2/' d.yaml";
const draft = `${expose} --dry-run=client -o yaml > service`;

it.each<[string, string[]]>([
  ['a number that only the context has', [scale.replace('3', '1'), expose]],
  ['a required value without backticks', [expose.replace('NodePort', 'LoadBalancer')]],
  ['a line that ends with another write', [`${scale.replace('3', '1')} && ${expose}`]],
  [
    'a line that writes one object twice',
    [`${expose.replace(' --type=NodePort', '')} && kubectl annotate service web a=b`],
  ],
  ['a dry run before another write', [`${scale} --dry-run=server && ${expose}`]],
  ['a misspelled verb before another write', [`${scale.replace('scale', 'sacle')}; kubectl create configmap notes`]],
  ['an unapplied file with another value than the solution', [expose, save, edit]],
  ['an unapplied file with a stale version', [save, 'kubectl annotate deployment web a=b', edit]],
  [
    'two unapplied files next to a scratch manifest',
    ['kubectl create configmap a --dry-run=client -o yaml > a.yaml', draft, save, edit],
  ],
  ['an unapplied file that would gain nothing', [expose, save, edit.replace('2', '1')]],
  ['a backup from before the mistake', [scale, save, scale.replace('3', '1')]],
  ['nothing in a saved listing', [save, 'kubectl get services > web']],
])('diagnoses %s', (_, lines) => {
  const { diagnosis } = scripted.diagnoseScript(lines.join('\n'));
  const text = formatDiagnosis(diagnosis).replace(/\n {2}Keys: .*/, '');
  const gain = diagnosis?.gain ?? diagnosis?.slipGain;
  expect(`${text}\nSlip: ${diagnosis?.slip?.kind}. Gain: ${gain}.`).toMatchSnapshot();
});

it.each([
  ['mkdir web; touch replicas web/services /tmp/web', []],
  ['kubectl label deployment web a=b; kubectl set env deployment web A=b; kubectl create configmap web', []],
  [scale.replace('3', '1'), ['redundant']],
])('finds the failed checks that `%s` touches', (line, ids) => {
  const { task } = scripted;
  const { state } = recordLines(task, [line]);
  const saved = listFailures(task, forkCluster(state)).map(({ inputs: _, ...result }) => result);
  expect(saved.filter(findUserChanges(task, state).affects).map(({ id }) => id)).toEqual(ids);
});
