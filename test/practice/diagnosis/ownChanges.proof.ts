// In an incident, the diagnosis names the user's own harmful change, and never a fault that they have not touched.
// @module-tag nightly
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { findStandingChanges } from '#practice/diagnosis/incident/standingChanges.ts';
import { forkCluster, recordLines, splitScript } from '#practice/diagnosis/scripts.ts';
import { countPoints, listFailures } from '#practice/diagnosis/trial.ts';
import { scoreFindings } from '#practice/labs/grade.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { sentence } from '#practice/why/steps.ts';
import { expectMasked } from '../../masks.ts';
import {
  createIncident,
  createIncidentWith,
  drawValuesOf,
  getFault,
  grade,
  prepareIncident,
} from '../labs/incidents/proof.ts';
import { sampleDiagnosis } from './sample.ts';
import { formatDiagnosis, ScriptedTask } from './scripts.ts';

function diagnoseIncident(fault: string, script: string): string {
  const lab = createIncidentWith(fault);
  const lines = `kubectl create configmap notes\n${script}\nsleep 60`;
  return formatDiagnosis(new ScriptedTask(lab, prepareIncident(lab)).diagnoseScript(lines).diagnosis);
}

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

/** The backup on the same line must not be named as the cause. */
const editApiServer = (change: string): string =>
  `ssh controlplane sudo cp ${manifest} /tmp/; ssh controlplane sudo sed -i ${change} ${manifest}`;

it.each([
  ['a misspelled flag value', 'node-authorizer', editApiServer('s/mode=RBAC/mode=Nodes,RBAC/')],
  [
    'a misspelled label',
    'kube-proxy-selector',
    "kubectl label nodes -l '!network.example.com/proxy' network.example.com/proxy=ture",
  ],
  ['a harmful change elsewhere', 'service-target-port', 'kubectl scale deployment coredns -n kube-system --replicas=0'],
  ['another wrong value', 'apiserver-etcd-port', editApiServer("-E '/etcd-servers/s/[0-9]+$/4001/'")],
  [
    'a copy that the repair has left behind',
    'apiserver-etcd-port',
    `ssh controlplane sudo sed -i.bak -E '/etcd-servers/s/[0-9]+$/2379/' ${manifest}`,
  ],
])('names %s', (_, fault, script) => {
  expectMasked(diagnoseIncident(fault, script)).toMatchSnapshot();
});

function diagnoseSeed(seed: number, script: string): string {
  const lab = createIncident({ level: 1, seed });
  return formatDiagnosis(new ScriptedTask(lab, prepareIncident(lab)).diagnoseScript(`${script}\nsleep 60`).diagnosis);
}

it('names a second wrong value that only new Pods show', () => {
  const patch = '[{"op": "replace", "path": "/spec/limits/0/default/cpu", "value": "30m"}]';
  expectMasked(
    diagnoseSeed(622755, `kubectl patch limitrange cpu -n bookshop --type=json -p '${patch}'`),
  ).toMatchSnapshot();
});

it('undoes a guess, and lists the changes that still stand', () => {
  const lab = createIncidentWith('database-password');
  const { front } = drawValuesOf(getFault('database-password'));
  const patch = '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 81}]';
  const scripted = new ScriptedTask(lab, prepareIncident(lab));
  const work = recordLines(scripted.task, [`kubectl patch svc ${front} -n ${lab.namespace} --type=json -p '${patch}'`]);
  const { diagnosis = expect.unreachable() } = scripted.diagnoseWork(work);
  const listed = { ...diagnosis, ...findStandingChanges({ task: scripted.task, work }) };
  expectMasked([diagnosis, listed].map(formatDiagnosis).join('\n')).toMatchSnapshot();
});

it('names the change that blocks the repair of a fault', () => {
  const lab = createIncidentWith('apiserver-flag');
  const scripted = new ScriptedTask(lab, prepareIncident(lab));
  const path = '/etc/kubernetes/manifests/etcd.yaml';
  const work = recordLines(scripted.task, [
    `ssh controlplane sudo mv ${path} /tmp/`,
    'ssh node01 sudo touch /etc/notes',
  ]);
  const obstacle = { text: sentence('hints.onlyNewPods'), where: [{ host: 'controlplane', path }] };
  const blocking = findStandingChanges({ task: scripted.task, work }, obstacle);
  expectMasked(formatDiagnosis({ ...sampleDiagnosis, ...blocking })).toMatchSnapshot();
});

it('says that a repair is only partial', () => {
  const patch = '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 53}]';
  const script = `kubectl patch service kube-dns -n kube-system --type=json -p '${patch}'`;
  expectMasked(diagnoseIncident('kube-dns-port', script)).toMatchSnapshot();
});

it('says that only a restart is missing', () => {
  const lab = createIncidentWith('max-pods');
  const [first = ''] = splitScript(lab.incident.faults[0]?.repair ?? '');
  const { diagnosis } = new ScriptedTask(lab, prepareIncident(lab)).diagnoseScript(`${first}\nsleep 60`);
  expectMasked(formatDiagnosis(diagnosis)).toMatchSnapshot();
});

it('names a module that is not loaded at boot, and not a parameter that came with it', () => {
  const script = 'for node in node01 node02; do ssh $node sudo modprobe br_netfilter; done';
  expectMasked(diagnoseIncident('bridge-module', script)).toMatchSnapshot();
});

it('does not call a unit that came up by itself a part of the repair', () => {
  const script = "for node in node01 node02; do ssh $node 'cd /etc/kubernetes/pki; sudo cp ca.crt ca.pem'; done";
  expect(diagnoseIncident('kubelet-client-ca', script)).not.toContain('verdict.partial');
});

it('says nothing about a complete repair of one of several faults', () => {
  const lab = createIncident({ level: 3, seed: 9607 });
  const [{ repair = '' } = {}] = lab.incident.faults;
  expect(new ScriptedTask(lab, prepareIncident(lab)).diagnoseScript(`${repair}\nsleep 60`).text).toBe('');
});

it('finds the repair of every fault in the solution, as consecutive commands', () => {
  const join = (script: string): string => splitScript(script.trim()).join('\n');
  const missing = readIncidentCatalog().faults.filter(({ id }) => {
    const { solution, incident } = createIncidentWith(id);
    return incident.faults.some(({ repair }) => !join(solution).includes(join(repair)));
  });
  expect(missing.map(({ id }) => id)).toEqual([]);
});

it.each([
  ['a field', 'kube-proxy-selector', 'daemonset kube-proxy'],
  ['a line', 'cluster-zone', 'configmap coredns'],
])('says nothing about a harmless change of an object whose fault is in %s', (_, fault, object) => {
  expect(diagnoseIncident(fault, `kubectl annotate ${object} -n kube-system seen=yes`)).toBe('none');
});

it('counts the points for a repaired symptom whose check still fails', () => {
  const catalog = readIncidentCatalog();
  const faults = ['job-deadline', 'node-taint'].map(getFault);
  const lab = createIncident(
    { level: 2, seed: 324671 },
    { ...catalog, faults, applications: catalog.applications.slice(0, 1) },
  );
  const { state, before } = prepareIncident(lab);
  const task = { lab, before, start: state };
  const cluster = forkCluster(state);
  runScript(cluster, lab.incident.faults.find(({ id }) => id === 'job-deadline')!.repair);
  const failures = listFailures(task, cluster);
  const { points } = grade(lab, cluster);
  expect(points).toBeGreaterThan(scoreFindings(lab, failures).points);
  expect(countPoints(task, cluster.state, failures)).toBe(points);
});
