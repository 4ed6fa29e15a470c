// One quick case for each explainer in src/practice/diagnosis/explain/. sentences.proof.ts has all mistakes of these tasks.
import { it } from 'vitest';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { expectMasked } from '../../masks.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';
import { applyMistake, createTask, tinyTasks } from './tinyTasks.ts';

const scripted = new Map<string, ScriptedTask>();

it.each([
  ['proven', 'Service', 'a stated value'],
  ['unapplied', 'Service', 'a manifest that is not applied'],
  ['namespace', 'ConfigMap', 'no namespace'],
  ['gaps', 'ConfigMap', 'a missing argument'],
  ['nearMiss, slipKinds and slipGain', 'Secret', 'another name'],
])('%s: %s with %s', (_, name, mistake) => {
  const task = tinyTasks[name]!;
  const { diagnosis } = scripted
    .getOrInsertComputed(name, () => createTask(task))
    .diagnoseScript(applyMistake(task, task.mistakes[mistake]!));
  expectMasked(formatDiagnosis(diagnosis)).toMatchSnapshot();
});

it.each([
  ['ownChanges', 'has(object.data) && object.data.size == "3"', ''],
  ['observed', 'has(object.data) && object.data.size == "5"', 'kubectl get configmap web'],
])('%s: a change without a solution that passes', (_, that, solution) => {
  const target = {
    resource: 'configmaps',
    namespace: 'default',
    name: 'web',
    conditions: [{ that, expect: 'the size' }],
  };
  const task = new ScriptedTask({
    ...reviewLabs[0]!,
    solution,
    prepare: ['kubectl create configmap web --from-literal=size=3'],
    checks: [{ id: 'size', kind: 'object', title: 'It has the size', weight: 100, ...target }],
  });
  const { diagnosis } = task.diagnoseScript(`kubectl patch configmap web -p '{"data": {"size": "4"}}'`);
  expectMasked(formatDiagnosis(diagnosis)).toMatchSnapshot();
});
