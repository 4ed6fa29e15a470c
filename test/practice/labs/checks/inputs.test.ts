// What the grader records about the objects, files, fields and values that each check reads.
import { expect, it } from 'vitest';
import { listRequiredLiterals } from '#practice/labs/cel.ts';
import { gradeLab } from '#practice/labs/index.ts';
import { clusterAfter } from './fixture.ts';

const world = clusterAfter(['kubectl create configmap settings --from-literal=mode=old']);

function listInputs(...fields: object[]): string[][] {
  const checks = fields.map((each, i) => ({ id: `check-${i}`, kind: 'object', title: 'x', weight: 10, ...each }));
  const files = { 'test.sh': 'test -f /tmp/done || kubectl get secret token -n shop' };
  const { results } = gradeLab({ task: '', checks, files }, world.fork(), { objects: {}, files: {} }, () => undefined);
  return results.map(({ inputs }) =>
    Object.values({ ...inputs })
      .flat()
      .map((entry) => (typeof entry === 'string' ? entry : Object.values(entry).filter(Boolean).join(' '))),
  );
}

const requires = (that: string): object => ({ conditions: [{ that, expect: 'x' }] });

it('keeps the inputs of checks apart that share a copy, and includes a missing object', () => {
  const check = {
    kind: 'converge',
    resource: 'configmaps',
    namespace: 'default',
    within: 2,
    ...requires('object.data.mode == "new"'),
  };
  expect(listInputs({ ...check, name: 'settings' }, { ...check, name: 'setings' })).toEqual([
    ['ConfigMap default settings', 'ConfigMap data', 'ConfigMap data.mode', 'new'],
    ['ConfigMap default setings'],
  ]);
});

it('records selections, and the name of an object that must be absent', () => {
  const pods = { resource: 'pods', selector: 'app=web', ...requires('size(objects) > 0') };
  expect(listInputs(pods, { kind: 'absent', resource: 'pods', name: 'old' })).toEqual([['Pod app=web'], ['Pod old']]);
});

it('records missing files, however a check looks for them', () => {
  const [answer, condition, command, script] = listInputs(
    { kind: 'file', path: 'answer.txt', as: 'text', ...requires('true') },
    { kind: 'host', host: 'node01', ...requires('"/etc/a" in host.files || host.files["/etc/b"].text != ""') },
    { kind: 'host', host: 'node01', run: { out: 'cat /etc/c' }, ...requires('out.stdout != ""') },
    { kind: 'script', file: 'test.sh' },
  );
  expect(answer).toEqual(['answer.txt']);
  expect(condition).toEqual(expect.arrayContaining(['node01 /etc/a', 'node01 /etc/b']));
  expect(command).toContain('node01 /etc/c');
  expect(script).toEqual(expect.arrayContaining(['Secret token shop', 'base /tmp/done']));
});

it.each([
  ['a.ports[0].port == 80 && a.?type.orValue("ClusterIP") == "NodePort"', ['80', 'NodePort']],
  ['a.exists(each, "get" in each.verbs)', ['get']],
  ['a > 1 && a <= 3 && a != 2 && !(b == 4)', []],
  ['a in [1, 2] && (b == 3 || b == 4)', []],
])('lists the values that %s requires', (condition, values) => {
  expect(listRequiredLiterals(condition)).toEqual(values);
});
