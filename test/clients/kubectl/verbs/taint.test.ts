// Tests which existing taints kubectl taint replaces.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../../../node/containers/clusterSession.ts';

test('taints with the same key and different effects are separate', () => {
  const { type } = createKubectlTerminal();
  const listTaints = () => type('get node node01 -o jsonpath={.spec.taints}');
  const preferred = { effect: 'PreferNoSchedule', key: 'team', value: 'a' };
  type('taint node node01 team=a:NoSchedule');
  expect(type('taint node node01 team=a:PreferNoSchedule')).toBe('node/node01 tainted\n');
  expect(JSON.parse(listTaints())).toEqual([preferred, { effect: 'NoSchedule', key: 'team', value: 'a' }]);
  type('taint node node01 team=b:NoSchedule --overwrite');
  expect(JSON.parse(listTaints())).toEqual([{ effect: 'NoSchedule', key: 'team', value: 'b' }, preferred]);
});
