// converge: conditions that must become true and stay true, and how a failed `first` command is reported.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf, gradeScript } from './fixture.ts';

const steps = [
  'kubectl exec web -- cat /lost',
  "{run: 'kubectl exec web -- cat /lost', expect: a readable /lost}",
  "{run: 'kubectl exec web -- test -e /lost', expect: the file /lost, found: it is missing}",
  'kubectl exec web -- true',
];

const checks = steps.map(
  (step, i) => `
  - id: check-${i}
    kind: converge
    title: The file exists
    weight: 25
    resource: pods
    namespace: default
    name: web
    first:
      - ${step}
    conditions:
      - {that: object.status.phase == "Running", expect: a running Pod}`,
);

it("reports a failed command without showing the grader's command line", async () => {
  expect(
    await gradeScript({ checks: checks.join(''), prepare: ['kubectl run web --image=nginx:1.29', 'settle'] }, 'true'),
  ).toEqual({
    'check-0': ['The file exists: cat: /lost: No such file or directory'],
    'check-1': ['a readable /lost: cat: /lost: No such file or directory'],
    'check-2': ['the file /lost: it is missing'],
    'check-3': 'passed',
  });
});

const world = clusterAfter(['kubectl run brief --image=busybox:1.37 --restart=Never -- sleep 30']);

it.each([
  ['Running', { within: 20, hold: 5 }, []],
  ['Running', { within: 20, hold: 60 }, ['Running | Succeeded']],
  ['Succeeded', { within: 60 }, []],
  ['Succeeded', { within: 20 }, ['Succeeded | Running']],
])('waits for the phase %s with %j, on a copy of the cluster', (phase, times, findings) => {
  const { now } = world;
  const conditions = [{ that: `object.status.phase == "${phase}"`, expect: phase }];
  const spec = { resource: 'pods', namespace: 'default', name: 'brief', conditions, ...times };
  expect(findingsOf(world, 'converge', spec)).toEqual(findings);
  expect(world.now).toBe(now);
});
