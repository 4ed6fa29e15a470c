// Tests that the stability proof finds checks that a correct answer fails later, or because of a test Pod.
import { expect, it } from 'vitest';
import { configMapExists, prove } from './fixture.ts';

const passes = ['PASS after two hours, with test Pods, with test objects'];

const noPods = {
  checks: [configMapExists('done'), { kind: 'absent', resource: 'pods', namespace: 'mill', expect: 'no Pods' }],
  solution: 'kubectl create configmap done -n mill',
};

const hasEvents = {
  checks: [
    {
      kind: 'object',
      resource: 'events',
      namespace: 'mill',
      conditions: [{ that: 'objects.exists(e, e.involvedObject.name == "web")', expect: 'an Event', found: '"none"' }],
    },
  ],
  solution: 'kubectl run web -n mill --image=nginx:1.29',
};

it('passes if the checks read only what the solution created', () => {
  expect(prove('stability', { ...noPods, checks: [configMapExists('done')] })).toEqual(passes);
});

it('reports an answer that expires', () => {
  expect(prove('stability', hasEvents)).toEqual([
    'WARN after two hours: the score drops to 0: T: Expected: an Event. Found: none',
  ]);
});

it('reports a check that counts test Pods', () => {
  expect(prove('stability', noPods)).toEqual([
    'WARN with test Pods: the score drops to 50: T: Expected: no Pods. Found: Pod tmp, Pod tmp-web',
    expect.stringMatching(/^WARN with test objects: .* Found: Pod tmp-app-/),
  ]);
});

it('reports a check that counts debug containers', { tags: ['nightly'] }, () => {
  const conditions = [{ that: 'size(object.spec.?ephemeralContainers.orValue([])) == 0', expect: 'none' }];
  const checks = [{ kind: 'object', resource: 'pods', namespace: 'mill', name: 'web', conditions }];
  expect(prove('stability', { ...hasEvents, checks })).toEqual([
    'WARN with test objects: the score drops to 0: T: Expected: none. Found: 1',
  ]);
});

it('leaves out the Pods that admission refuses', () => {
  const prepare = ['kubectl label namespace mill pod-security.kubernetes.io/enforce=restricted'];
  expect(prove('stability', { ...noPods, prepare })).toEqual(passes);
});

it('skips only the part that has an exemption', () => {
  const exemptions = [{ proof: 'test-pods', reason: 'R' }];
  expect(prove('stability', { ...noPods, exemptions })).toEqual(['PASS after two hours']);
  expect(prove('stability', { ...hasEvents, exemptions })).toEqual([expect.stringMatching(/^WARN after two hours: /)]);
});

it('leaves a solution that fails to its own proof', () => {
  expect(prove('stability', { ...noPods, solution: 'true' })).toEqual([]);
});
