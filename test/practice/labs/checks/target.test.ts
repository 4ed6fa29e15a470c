// Targets with `when`, which are read from the recorded history.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf, gradeScript } from './fixture.ts';

const checks = `
  - id: past
    kind: object
    title: The past
    weight: 100
    resource: configmaps
    namespace: default
    name: new
    when: ever
    with:
      start: {resource: configmaps, selector: '!hidden', namespace: default, when: start}
      ever: {resource: configmaps, namespace: default, when: ever}
      current: {resource: configmaps, namespace: default}
    conditions:
      - that: 'false'
        expect: versions
        found: '[[object], start, ever, current].map(all, all.filter(o, has(o.data.v)).map(o, o.metadata.name + o.data.v))'
`;
const create = (name: string, version: number): string =>
  `kubectl create configmap ${name} --from-literal=v=${version}`;

it('sees the objects at the start, and the last versions of deleted objects', async () => {
  const script = [
    `kubectl patch configmap old -p '{"data":{"v":"2"}}'`,
    create('new', 1),
    'kubectl delete configmap new',
    create('new', 2),
    'kubectl delete configmap new old',
  ];
  expect(await gradeScript({ checks, prepare: [create('old', 1)] }, script.join('\n'))).toEqual({
    past: ['versions: new2; old1; old2, new1, new2; none'],
  });
});

it('reports an object that never existed', async () => {
  expect(await gradeScript({ checks }, 'true')).toEqual({
    past: ['ConfigMap new in namespace default: it does not exist'],
  });
});

it('uses the current state if the target was not recorded', () => {
  const world = clusterAfter([create('old', 1)]);
  const conditions = [{ that: 'object.data.v == "1"', expect: 'it' }];
  const fields = { resource: 'configmaps', namespace: 'default', name: 'old', when: 'start', conditions };
  expect(findingsOf(world, 'object', fields)).toEqual([]);
  world.record([{ resource: 'secrets' }]);
  expect(findingsOf(world, 'object', fields)).toEqual([]);
});
