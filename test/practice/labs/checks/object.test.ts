// object: conditions on one object or a list, and how a missing object is reported.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([
  'kubectl create configmap settings --from-literal=mode=fast',
  'kubectl create configmap limits --from-literal=mode=slow',
  'kubectl label configmap settings limits app=web',
]);
const check = (fields: object): string[] =>
  findingsOf(world, 'object', {
    resource: 'configmaps',
    namespace: 'default',
    name: 'settings',
    conditions: [{ that: 'true', expect: 'it' }],
    ...fields,
  });

it.each([
  [{ that: 'object.data.mode == "fast"' }, []],
  [{ that: 'object.data.mode == "slow"' }, ['it | fast']],
  [{ that: 'size(object.data) > 1', found: '"only " + object.data.mode' }, ['it | only fast']],
  [{ that: 'shortImage("docker.io/library/nginx:latest") == "nginx"' }, []],
  [{ that: 'shortImage("docker.io/bitnami/nginx:1.29") == "nginx:1.29"' }, ['it | bitnami/nginx:1.29']],
  [{ that: 'shortImage("example.com/library/nginx") == "nginx"' }, ['it | example.com/library/nginx']],
  [{ that: 'has(object.data.size)' }, ['it | this condition is not met']],
])('evaluates %j', (condition, findings) => {
  expect(check({ conditions: [{ ...condition, expect: 'it' }] })).toEqual(findings);
});

it('fails a condition that reads a missing field, even if it is negated', () => {
  expect(check({ conditions: [{ that: '!(object.data.size == "1")', expect: 'it', found: '"no size"' }] })).toEqual([
    'it | no size',
  ]);
});

it('reports every failed condition on the objects that match a selector', () => {
  const conditions = [1, 2, 3].map((count) => ({ that: `size(objects) == ${count}`, expect: `${count} of them` }));
  expect(check({ name: undefined, selector: 'app=web', conditions })).toEqual(['1 of them | 2', '3 of them | 2']);
});

it('provides other objects as variables, and null for a missing one', () => {
  const other = (name: string): object => ({ resource: 'configmaps', namespace: 'default', name });
  const conditions = [
    { that: 'lost == null', expect: 'no other' },
    { that: 'limits.data.mode == object.data.mode', expect: 'the same mode' },
  ];
  expect(check({ with: { limits: other('limits'), lost: other('lost') }, conditions })).toEqual([
    'the same mode | slow',
  ]);
});

it.each([
  [{ name: 'flags' }, 'ConfigMap flags in namespace default | it does not exist'],
  [{ name: 'setting' }, 'ConfigMap setting in namespace default | it does not exist, but there is one named settings'],
  [
    { namespace: 'kube-public' },
    'ConfigMap settings in namespace kube-public | ConfigMap settings is in namespace default',
  ],
])('reports the missing object %j', (fields, finding) => expect(check(fields)).toEqual([finding]));

it('grades an object with ifExists only once it exists', () => {
  const conditions = [{ that: 'has(object.data.size)', expect: 'a size', found: 'describeKeys(object)' }];

  expect(check({ name: 'other', ifExists: true, conditions })).toEqual([]);
  expect(check({ ifExists: true, conditions })).toEqual(['a size | only the key mode']);
});
