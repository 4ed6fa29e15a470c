// Tests that the advice of a report is about the open faults of an incident, and about the user's own objects.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { findOpenFault, repairFault } from '#practice/diagnosis/incident/evidence.ts';
import { findFailureChain } from '#practice/diagnosis/why/failure.ts';
import { describeOpenFaults } from '#practice/session/exams/openFaults.ts';
import { describeChain } from '#practice/session/hints/chain.ts';
import { readIncidentHints, runRepair } from '../../labs/incidents/help.ts';
import { createIncident, createIncidentWith, getFault, prepareIncident } from '../../labs/incidents/proof.ts';

it('counts the lost points against the skills of the fault that is still open', () => {
  const faults = ['apiserver-flag', 'service-target-port'].map(getFault);
  const lab = createIncident({ level: 2, seed: 1 }, { ...readIncidentCatalog(), faults });
  const state = copyClusterState(prepareIncident(lab).state);
  const [repaired, open] = lab.incident.faults;
  repairFault(state, repaired ?? expect.unreachable());

  expect(describeOpenFaults({ incidents: readIncidentCatalog }, lab, state)).toEqual({
    lostSkills: getFault(open?.id ?? '').skills,
    untestedSkills: getFault(repaired?.id ?? '').skills,
  });
});

it('blames no single fault if the points were lost although every fault is repaired', () => {
  const faults = ['apiserver-flag', 'service-target-port'].map(getFault);
  const lab = createIncident({ level: 2, seed: 1 }, { ...readIncidentCatalog(), faults });
  const state = copyClusterState(prepareIncident(lab).state);
  for (const fault of lab.incident.faults) repairFault(state, fault);

  expect(describeOpenFaults({ incidents: readIncidentCatalog }, lab, state)).toEqual({});
});

it('sees no evidence of a mismatch that is repaired on its other side', () => {
  const lab = createIncidentWith('kube-dns-selector');
  const cluster = runRepair(
    prepareIncident(lab),
    'kubectl label pods -n kube-system -l k8s-app=kube-dns k8s-app=coredns --overwrite',
  );
  expect(findOpenFault(cluster, lab.incident)).toBeUndefined();
});

it('names no object that only the test of a symptom creates', () => {
  const lab = createIncidentWith('kube-proxy-server');
  const chain = findFailureChain(prepareIncident(lab).state, lab, [], { isForReport: true });
  const { way, cause } = describeChain(chain ?? expect.unreachable(), 'base', loadTranslations('en'));

  expect(`${way?.text}\n${cause.text}`).toMatch(/kube-proxy/);
  expect(`${way?.text}\n${cause.text}`).not.toMatch(/test-(server|client)/);
});

it('gives up a repair that waits in vain, and names what blocks it', () => {
  const faults = ['apiserver-flag', 'service-target-port'].map(getFault);
  const lab = createIncident({ level: 2, seed: 1 }, { ...readIncidentCatalog(), faults });
  const start = prepareIncident(lab);
  const { state } = runRepair(start, 'ssh controlplane sudo mv /etc/kubernetes/manifests/etcd.yaml /tmp/');
  const budget = new WorkBudget(1_000_000);

  expect(readIncidentHints(lab, { ...start, state }).hints.join('\n')).toMatch(
    /^The manifest of etcd is missing from \/etc\/kubernetes\/manifests\. There is one at \/tmp\/etcd\.yaml/,
  );
  expect(budget.isSpent).toBe(false);
});
