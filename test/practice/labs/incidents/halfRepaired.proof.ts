// The evidence and the help of single incidents. help.proof.ts has the general rules for all faults.
import { expect, it } from 'vitest';
import { fileAt } from '#linux/host/index.ts';
import { askIncidentWhy, listPhantoms, readIncidentHints, runRepair } from './help.ts';
import { createIncidentWith, grade, prepareIncident } from './proof.ts';
import { incidentOf, patch } from './repairs.ts';

it('gives the hint of the fault that a workaround hides', { tags: ['nightly'] }, () => {
  const lab = incidentOf('wiki', 'run-as-root');
  const start = prepareIncident(lab);
  const field = '/spec/template/spec/securityContext/runAsNonRoot';
  const script = `kubectl run leftover --image=nginx:nope\n${patch('deployment portal -n handbook', 'replace', field, false)}`;
  const present = { ...start, state: runRepair(start, script).state };

  expect(readIncidentHints(lab, present).hints).toMatchSnapshot();
  const { verdict, others } = askIncidentWhy(lab, present);
  expect([JSON.stringify(verdict).includes('is not root'), others]).toEqual([true, ['pod/leftover -n default']]);
});

it('asks to keep a field that a fault has added, without its value', () => {
  const lab = incidentOf('tracker', 'job-deadline');
  const script = patch('cronjob inventory -n parcels', 'remove', '/spec/jobTemplate/spec/activeDeadlineSeconds');

  expect(grade(lab, runRepair(prepareIncident(lab), script))).toEqual({
    points: 60,
    findings: ['workarounds: CronJob inventory keeps the activeDeadlineSeconds: it was removed'],
  });
});

it('dates an edited manifest, and names no test Pod in the hints', () => {
  const lab = createIncidentWith('endpointslice-controller-disabled');
  const start = prepareIncident(lab);
  const [host] = start.state.hosts;
  const { at = 0 } = (host && fileAt(host, '/etc/kubernetes/manifests/kube-controller-manager.yaml')) ?? {};

  expect(Math.round((start.state.sim.now - at) / 60_000)).toBe(11);
  expect(listPhantoms(readIncidentHints(lab, start).hints, start.state)).toEqual([]);
});
