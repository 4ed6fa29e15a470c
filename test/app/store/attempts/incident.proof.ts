// Tests when the review of an incident reports its evidence and its repair.
// @module-tag nightly
import { expect, it } from 'vitest';
import { reviewJson } from '#app/cli/text/reviewText.ts';
import { diagnoseGradedAttempt } from '#practice/session/review/diagnosis.ts';
import { RecordedAttempt } from '#practice/session/review/grading.ts';
import { createIncidentWith } from '../../../practice/labs/incidents/proof.ts';
import { AttemptFixture } from './fixture.ts';

it('times the repair from the first output that shows the evidence', async () => {
  const lab = { ...createIncidentWith('service-protocol'), id: 'ts-incident' };
  const { evidence, repair } = lab.incident.faults[0] as (typeof lab.incident.faults)[number];
  const user = new AttemptFixture([lab]);
  user.session.start(lab.id);
  // The pattern is `/UDP`, which counts only in the output of a command about Services.
  await user.type('echo 53/UDP', `${evidence.run} > /dev/null`);
  user.wait(120);
  await user.type(evidence.run.replace('kubectl get service', 'k get svc'));
  expect(user.review().faults).toEqual([]);
  user.wait(180);
  await user.type(repair.trim(), 'k get nodes');
  const { faults, points } = user.review();
  expect([points, faults]).toMatchObject([
    100,
    [{ fault: 'service-protocol', evidence: { command: 3 }, repair: { command: 4 } }],
  ]);
  expect(Math.floor((faults[0]?.timeToRepair ?? 0) / 60_000)).toBe(3);
  const { symptom, steps, cause } = JSON.parse(reviewJson(user.review())).faults[0].chain;
  expect([symptom, steps.at(-1).host, cause.text]).toEqual([
    expect.stringMatching(/^timeout 10 curl /),
    'base',
    expect.stringMatching(/^The client uses TCP, but port 80 of Service \S+ is UDP\.$/),
  ]);
});

it('reports the chain of a failed test whose symptom needs test Pods', async () => {
  const lab = { ...createIncidentWith('kubelet-cluster-dns'), id: 'ts-incident' };
  const user = new AttemptFixture([lab]);
  user.session.startTest(lab.id);
  await user.type('k get nodes');
  const { results } = user.session.submit();
  const attempt = new RecordedAttempt(user.store, user.store.attempts!, user.session.reviews.resolve());

  const { chain } = diagnoseGradedAttempt(user.store, attempt, results);
  expect(chain?.cause?.where[0]).toMatchObject({ path: '/var/lib/kubelet/config.yaml', field: 'clusterDNS' });
  expect(chain?.steps).toHaveLength(1);
  expect(JSON.stringify(chain)).not.toMatch(/test-client|test-server/);
});
