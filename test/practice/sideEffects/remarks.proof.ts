// Tests the remark on each kind of damage, and what its command shows.
import { expect, it } from 'vitest';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { getTask } from '../../tasks/catalog.ts';
import { createProofRuns } from '../labs/learner.ts';
import { formatRemarks, listSideEffects } from './remarks.ts';

const lab = getTask('ca-rbac-node-viewers').load(0);

function solveWith(step: string, task = lab) {
  const runs = createProofRuns(task);
  const run = runs.fork();
  runScript(run.cluster, `${lab.solution}\n${step}`);
  return { effects: listSideEffects(runs, run), cluster: run.cluster };
}

const hash =
  '$(kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].metadata.labels.pod-template-hash})';
const policy =
  '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {k8s-app: kube-dns}}}}';

it.each([
  [
    'a removed scheduler',
    'ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp',
    /^CONTAINER .*\n$/,
  ],
  ['a disabled kubelet', 'ssh node01 sudo systemctl disable --now kubelet', /^inactive\n$/],
  ['a deleted Service', 'kubectl delete service metrics-server -n kube-system', /^NAME.*\nkube-dns .*\n$/],
  ['no default StorageClass', 'kubectl delete storageclasses --all', /^$/],
  ['a cordoned node', 'kubectl cordon node02', /SchedulingDisabled/],
  ['no add-ons', 'kubectl scale deployment --all -n kube-system --replicas=0', / 0\/0 /],
  ['isolated DNS', `printf -- '---\\n${policy}' | kubectl create -n kube-system -f -`, /no servers could be reached/],
  ['a deleted ConfigMap', 'kubectl delete configmap coredns -n kube-system', / 1\/2 /],
  [
    'a selector of one revision',
    `kubectl set selector service kube-dns -n kube-system pod-template-hash=${hash}`,
    /Endpoints: *\n/,
  ],
])('names %s', (_, step, evidence) => {
  const { effects, cluster } = solveWith(step);
  expect(`${formatRemarks(effects)}\n${formatRemarks(effects, 'ko')}`).toMatchSnapshot();
  expect(runScript(cluster, `sleep 60; ${effects[0]?.command}`).stdout).toMatch(evidence);
});

it.each([
  'ssh node01 sudo reboot',
  'kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false',
  "kubectl get cm coredns -n kube-system -o yaml | sed 's/cache 30/cache 20/' | kubectl replace -f -",
])('is silent right after %s', (step) => {
  expect(solveWith(step).effects).toEqual([]);
});

it.each([
  ['does the same', `${lab.solution}\nkubectl cordon node01`],
  ['fails', 'kubectl create configmap other'],
  ['is missing', ''],
])('is silent if the solution %s', (_, solution) => {
  expect(solveWith('kubectl cordon node01', { ...lab, solution }).effects).toEqual([]);
});

it('names what the setup has broken, and only the solution repairs', () => {
  const prepare = [...lab.prepare, 'kubectl cordon node02'];
  const { effects } = solveWith('', { ...lab, prepare, solution: `${lab.solution}\nkubectl uncordon node02` });
  expect(effects.map(({ command }) => command)).toEqual(['kubectl get node node02']);
});
