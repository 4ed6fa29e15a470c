// absent: objects that must not exist, by name, by selector or by condition.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([
  'kubectl create configmap old --from-literal=owner=ops',
  'kubectl create configmap older --from-literal=owner=dev',
  'kubectl label configmap old older stale=yes',
  'kubectl create serviceaccount ops',
]);

it.each([
  [{ name: 'oldest' }, []],
  [{ name: 'old', namespace: 'kube-system' }, []],
  [{ selector: 'stale=no' }, []],
  [{ selector: 'stale', where: 'object.data.owner == "qa"' }, []],
  [{ name: 'old' }, ['none | ConfigMap old']],
  [{ name: 'old', namespace: undefined }, ['none | ConfigMap old']],
  [{ selector: 'stale=yes' }, ['none | ConfigMap old, ConfigMap older']],
  [{ selector: 'stale', where: 'object.data.owner == "dev"' }, ['none | ConfigMap older']],
  [
    {
      selector: 'stale',
      with: { accounts: { resource: 'serviceaccounts', namespace: 'default' } },
      where: 'accounts.exists(a, a.metadata.name == object.data.owner)',
    },
    ['none | ConfigMap old'],
  ],
])('%j', (fields, findings) => {
  const spec = { resource: 'configmaps', namespace: 'default', expect: 'none', ...fields };
  expect(findingsOf(world, 'absent', spec)).toEqual(findings);
});
