// Tests incidents as a user meets them: traces of the injection, hints, progress, upgrades and exams.
import { expect, it } from 'vitest';
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { IncidentCatalog, Lab } from '#practice/labs/index.ts';
import { planExam } from '#practice/session/exams/plan.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { Candidate } from '../../session/exams/candidate.ts';
import { initialClusterState } from '../learner.ts';
import { brokenState, createIncident, createIncidentWith, gradeAfter, healthyState } from './proof.ts';

const catalog = readIncidentCatalog();

const catalogOf = (...ids: string[]): IncidentCatalog => ({
  ...catalog,
  applications: catalog.applications.filter(({ id }) => id === 'tracker'),
  faults: catalog.faults.filter(({ id }) => ids.includes(id)),
});

const run = async (state: ClusterState, script: string): Promise<string> =>
  (await runScript(new Cluster(state, false), script)).stdout;

it.each([
  ['kubelet-server-port', 'for host in base node01 node02; do ssh $host sudo cat /root/.bash_history; done; id'],
  ['corefile-syntax', 'kubectl get cm coredns -n kube-system -o jsonpath={.metadata.managedFields}'],
])('%s leaves no trace in: %s', async (id, script) => {
  const lab = createIncidentWith(id);
  const healthy = await run(healthyState(lab), script);
  expect(healthy).not.toBe('');
  expect(await run(brokenState(lab), script)).toBe(healthy);
});

it('leaves no Events of the injection', async () => {
  const script = 'kubectl get events -A --field-selector reason=ScalingReplicaSet 2>&1';
  expect(await run(brokenState(createIncidentWith('scaled-to-zero')), script)).toBe('No resources found\n');
});

it('leaves no Events of a control plane fault for the user to find after the repair', async () => {
  const lab = createIncidentWith('apiserver-flag');
  const script = `${lab.incident.faults[0]?.repair}
    kubectl get events -A --field-selector reason=Killing 2>&1`;
  expect(await run(brokenState(lab), script)).toBe('No resources found\n');
});

it('runs the CronJob on schedule while the incident ages', async () => {
  const script = 'kubectl get jobs -A -o jsonpath={.items[*].status.startTime}';
  expect(await run(brokenState(createIncidentWith('service-port')), script)).toBe('2026-11-21T10:13:00Z');
});

it('has restart counts and Events that agree with the age of the fault', async () => {
  const state = brokenState(createIncidentWith('container-command'));
  const fields = '{.metadata.creationTimestamp} {.status.containerStatuses[0].restartCount}';
  const pods = await run(state, `kubectl get pods -A -o jsonpath='{range .items[*]}${fields}{"\\n"}{end}'`);
  const [created = '', restarts] =
    pods
      .split('\n')
      .find((line) => / [1-9]/.test(line))
      ?.split(' ') ?? [];
  // The container restarts after 1, 10, 20, 40, 80 and 160 seconds, and then every five minutes.
  expect(Number(restarts)).toBe(6 + Math.floor(((state.sim.now - Date.parse(created)) / 1000 - 315) / 300));
  const first = await run(
    state,
    'kubectl get events -A --field-selector reason=BackOff -o jsonpath={.items[0].firstTimestamp}',
  );
  expect(Date.parse(first) - Date.parse(created)).toBeLessThan(30_000);
});

it('has a FailedScheduling Event for every unschedulable Pod', async () => {
  const state = brokenState(createIncidentWith('node-selector'));
  const pending = await run(
    state,
    'kubectl get pods -A --field-selector spec.nodeName= -o jsonpath={.items[*].metadata.name}',
  );
  const events = await run(
    state,
    'kubectl get events -A --field-selector reason=FailedScheduling -o jsonpath={..involvedObject.name}',
  );
  expect(pending).not.toBe('');
  expect(new Set(events.split(' '))).toEqual(new Set(pending.split(' ')));
});

it('avoids the fault of the previous incident when it chooses a seed', () => {
  const incidents = catalogOf('service-protocol', 'service-port');
  const session = new Session(createMemorySessionStore([], initialClusterState, () => 0, { incidents }));
  const start = (): string | undefined => {
    const seed = session.progress.freshIncidentSeed({ level: 1, seed: 1 });
    return session.start(`incident-1-${seed}`).lab.incident?.faults[0]?.id;
  };
  expect([start(), start()].sort()).toEqual(['service-port', 'service-protocol']);
});

it('gives hints for the lowest open fault, and keeps working after the catalog changes', async () => {
  const incidents = catalogOf('coredns-stopped', 'service-protocol');
  const store = createMemorySessionStore([], initialClusterState, () => 0, { incidents });
  const session = new Session(store);
  const { lab } = session.start('incident-2-1');
  const [dns, service] = lab.incident?.faults ?? [];
  const type = (script = ''): unknown => store.withCluster((cluster) => runScript(cluster, script));
  incidents.faults = catalog.faults;
  expect(session.reset().lab).toEqual(lab);

  const method = { number: 1, of: 3, text: expect.stringContaining(dns?.firstLook?.command ?? '') };
  const layer = { number: 2, of: 3, text: dns?.hints.slice(0, 2).join('\n\n') };
  const cause = { number: 3, of: 3, text: dns?.hints[2] };
  expect([1, 2, 3, 3].map(() => session.hint())).toMatchObject([method, layer, cause, cause]);
  await type(dns?.repair);
  // Both faults have the same symptom, so its method is not repeated.
  expect(session.hint()).toMatchObject({ ...layer, text: service?.hints.slice(0, 2).join('\n\n') });
  await type(service?.repair);
  expect(session.hint().text).toMatch(/^The evidence of the original causes is gone\./);

  expect(session.check().points).toBe(100);
  const { incidents: counts, attempts } = session.progress.view();
  expect(counts).toEqual({ tried: 1, solved: 1 });
  expect(attempts).toMatchObject([{ lab: 'incident-2-1', points: 100, hints: 5 }]);
});

it('uses incidents for half of the troubleshooting tasks of a random exam', () => {
  const store = createMemorySessionStore(readLabs(), initialClusterState, () => 0, { incidents: catalog });
  const tasks = planExam(store, 'random', 1, {}).tasks.filter(({ domain }) => domain === 'troubleshooting');
  expect(tasks.length).toBeGreaterThan(1);
  expect(tasks.filter(({ lab }) => lab.startsWith('incident-'))).toHaveLength(Math.floor(tasks.length / 2));
});

it('earns points for a repaired rollout while a node is down', () => {
  const lab = createIncident({ level: 2, seed: 261930 });
  const state = brokenState(lab);
  const repair = lab.incident.faults.find(({ id }) => id === 'image-pull-never')?.repair ?? '';

  expect([gradeAfter(lab, state, 'true').points, gradeAfter(lab, state, repair).points]).toEqual([0, 50]);
});

it('can be solved on the hosts of an exam task', async () => {
  const task = { n: 1, lab: 'incident-2-1', weight: 100, minutes: 12, domain: 'troubleshooting' } as const;
  const plan = { id: 'one', title: 'One incident', minutes: 600, pass: 66, tasks: [task] };
  const candidate = new Candidate([], plan, { incidents: catalogOf('kubelet-stopped', 'service-protocol') });
  const host = candidate.open(1);
  const { lab } = candidate.session.exam.running().tasks[0] as { lab: Lab };
  await candidate.solve(host, lab.solution);
  candidate.leave();
  const report = candidate.session.exam.finish();
  expect(report.tasks[0]?.results.flatMap(({ findings }) => findings)).toEqual([]);
  expect(report.score).toBe(100);
});
