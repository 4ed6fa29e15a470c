import { expect, it } from 'vitest';
import { kubectl, runAndKill, setUpLabHome } from './killed.property.ts';

it('output before a wait is flushed immediately, and the change is saved', async () => {
  setUpLabHome();
  kubectl('create', 'configmap', 'held');
  kubectl('patch', 'configmap', 'held', '-p', '{"metadata":{"finalizers":["example.com/held"]}}');
  expect(await runAndKill(['delete', 'configmap', 'held'])).toEqual({
    status: null,
    said: 'configmap "held" deleted from default namespace\n',
  });
  expect(kubectl('get', 'configmap', 'held', '-o', 'jsonpath={.metadata.deletionTimestamp}').stdout).not.toBe('');
  expect(await runAndKill(['get', 'configmap', 'held', '-o', 'name', '--watch'])).toEqual({
    status: null,
    said: 'configmap/held\n',
  });
});
