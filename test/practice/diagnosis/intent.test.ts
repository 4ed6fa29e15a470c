// Tests the rules that keep a diagnosis to the facts, without a search.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { labelDiagnosis } from '#app/ui/text/diagnosis.ts';
import type { ClusterState } from '#cluster/index.ts';
import { untouched } from '#practice/diagnosis/blame/index.ts';
import type { Difference } from '#practice/diagnosis/compare/difference.ts';
import { phrase } from '#practice/diagnosis/phrases.ts';
import { listReaders } from '#practice/diagnosis/search/restarts.ts';
import { describeAnswer } from '#practice/diagnosis/text/answers.ts';
import { findLesson } from '#practice/diagnosis/text/lessons.ts';
import { guideOf } from '#practice/labs/incidents/layers.ts';
import { sampleDiagnosis } from './sample.ts';

it.each([
  ['mistake', false, 'Why it fails:'],
  ['mistake', true, 'Mistake:'],
  ['irreversible', false, 'Mistake:'],
] as const)('labels the kind %s, with isSubmitted %s', (kind, isSubmitted, label) => {
  expect(labelDiagnosis({ ...sampleDiagnosis, kind }, loadTranslations('en'), isSubmitted)).toBe(label);
});

it.each([
  ['/etc/kubernetes/kubelet.conf', ['kubelet']],
  ['/etc/default/kubelet', ['kubelet']],
  ['/etc/kubernetes/kubelet.conf.bak', []],
  ['/root/kubelet.conf', []],
])('finds the units that read %s', (subject, units) => {
  const state = {
    hosts: [{ name: 'node01', units: { kubelet: {} } }],
    base: { name: 'base' },
  } as unknown as ClusterState;
  expect(listReaders(state, { host: 'node01', subject }).map((reader) => reader.subject)).toEqual(units);
});

it.each([
  ['command', ['sleep infinity'], ['sleep', 'infinity'], 'lesson.commandWords'],
  ['args', ['sleep 5'], ['sleep', '5'], 'lesson.commandWords'],
  ['args', ['sleep 5'], undefined, undefined],
  ['command', ['sh', '-c', 'sleep 5'], ['sleep', '6'], undefined],
])('selects the lesson for %s: %j', (key, mine, reference, lesson) => {
  const edit = { type: 'field', subject: 'Pod/default/web', path: ['spec', 'containers', 0, key], mine, reference };
  expect(findLesson(edit as Difference, untouched())?.key).toBe(lesson);
});

it.each([
  ['api', 'ssh controlplane sudo crictl ps -a'],
  ['metrics', 'kubectl get pods,services,endpointslices -n kube-system -l k8s-app=metrics-server'],
])('has its own command for a fault of the control plane with the symptom %s', (symptom, command) => {
  expect(guideOf({ layer: 'control-plane', symptom }).overview).toBe(command);
});

it('does not quote the empty sections of an unfinished kubeconfig', () => {
  const head = 'apiVersion: v1\nkind: Config\nusers:\n- name: ines\n';
  const whole = `${head}clusters:\n- name: main\ncontexts:\n- name: ines\ncurrent-context: ines\n`;
  const begun = `${head}clusters: null\ncontexts: null\ncurrent-context: ""\n`;
  expect(describeAnswer(begun, whole, phrase('item.constraints')).key).toBe('answer.incomplete');
});
