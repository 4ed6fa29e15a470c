// Tests what a finding says about a difference: changed fields and lines, near misses, reasons and responsible rules.
import { describe, expect, it } from 'vitest';
import { toCelVariables } from '#practice/labs/cel.ts';
import { evaluateConditions } from '#practice/labs/checks/condition.ts';
import { describeDifferences, describeTextChange, listDifferences } from '#practice/labs/checks/differences.ts';
import { selectReason } from '#practice/labs/checks/reasons.ts';
import { gradeScript } from './fixture.ts';

const web = { name: 'web', image: 'nginx' };
const log = { name: 'log', image: 'busybox' };

it.each([
  [{ a: { b: [{ c: 'Prefix' }] } }, { a: { b: [{ c: 'Exact' }] } }, 'a.b[0].c was Prefix, now Exact'],
  [{}, { annotations: { 'a.io/b': 'c' } }, 'annotations["a.io/b"] was added: c'],
  [
    { list: [web] },
    { list: [log, { ...web, image: 'httpd' }] },
    'list[0] was added: {name: log, image: busybox}; list[1].image was nginx, now httpd',
  ],
  [{ args: ['a', 'b'] }, { args: ['b'] }, 'args[0] was removed: a'],
  [{ args: ['a', 'b'] }, { args: ['b', 'a'] }, 'args was [a, b], now [b, a]'],
  [{ key: 'a' }, { key: 'a\n' }, 'key was a, now "a\\n"'],
  [{}, { emptyDir: {} }, 'emptyDir was added: {}'],
  [{ conf: 'a\nb\n' }, { conf: 'a\nc\n' }, 'in conf, line 2 was "b", now "c"'],
  [{}, { a: 1, b: 2, c: 3, d: 4, e: 5 }, 'a was added: 1; b was added: 2; c was added: 3; and 2 more'],
])('describes the change from %j to %j', (old, current, text) => {
  expect(describeDifferences(listDifferences(old, current))).toBe(text);
});

const tenLines = 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n';

it.each([
  [tenLines.replace('i', 'x'), 'line 9 was "i", now "x"'],
  [tenLines.replace('a\n', '').replace('j', 'j\nk'), 'line 1 was removed: "a"; line 10 was added: "k"'],
  [tenLines.replace('b', '  b'), 'line 2 was "b", now "  b"'],
])('describes the change of a file to %j', (current, text) => {
  expect(describeTextChange(tenLines, current)).toBe(text);
});

const object = {
  metadata: { labels: { owner: 'ada' } },
  spec: { hard: { 'count/deployments': '3' }, containers: [web, log], user: 'ada\n' },
};

it.each([
  [
    'object.spec.hard["count/deployments.apps"] == "3"',
    'not set; spec.hard has the key count/deployments instead of count/deployments.apps',
  ],
  [
    'object.spec.containers.filter(c, c.name == "app")[0].image == "httpd"',
    'not set; spec.containers has only the names web, log',
  ],
  ['object.metadata.annotations["owner"] == "bob"', 'not set'],
  ['object.spec.hard["pods"] == "3"', 'not set'],
  ['object.spec.user == "ada"', '"ada\\n"'],
])('says what was written instead for %s', (that, found) => {
  expect(evaluateConditions([{ that, expect: 'x' }], toCelVariables({ object }))).toEqual([{ expected: 'x', found }]);
});

describe("a check's reason", () => {
  const reasonFor = (conditions: object[], ...failed: string[]): string | undefined => {
    const spec = { id: 'x', kind: 'object', title: 'x', weight: 1, why: 'Check.' };
    return selectReason(
      { ...spec, conditions: conditions.map((each, i) => ({ that: 'false', expect: `c${i}`, ...each })) },
      failed.map((expected) => ({ expected, found: '' })),
    );
  };

  it.each([
    [[{}, {}], ['c0'], 'Check.'],
    [[{}, {}], ['c1'], undefined],
    [[{}, {}], ['the object'], 'Check.'],
    [[{}, { main: true }], ['c0'], undefined],
    [[{}, { main: true }], ['c1 at all times'], 'Check.'],
    [[{ why: 'Own.' }, {}], ['c0', 'c1'], 'Own. Check.'],
  ])('with the conditions %j and the failures %j', (conditions, failed, reason) => {
    expect(reasonFor(conditions, ...failed)).toBe(reason);
  });
});

it('names the responsible policy and binding, and limits the length of Found', async () => {
  const checks = `
  - {id: traffic, kind: probe, title: T, weight: 40, traffic: {keep: [{}]}}
  - {id: access, kind: authz, title: T, weight: 30, mayGain: []}
  - {id: file, kind: file, title: T, weight: 30, path: a.txt, as: text, conditions: [{that: 'value == "a"', expect: a}]}`;
  const script = `
kubectl apply -f - <<EOF
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {matchLabels: {app: web}}}}
EOF
kubectl create role all --verb='*' --resource=pods
kubectl create rolebinding ada --role=all --user=ada
echo ${'x'.repeat(1000)} > a.txt`;
  expect(await gradeScript({ checks }, script)).toEqual({
    traffic: [
      'other traffic is not affected: unlabeled Pods in namespace default can no longer connect to Pods labeled app=web in namespace default, on TCP port 80; the destination is isolated for Ingress by NetworkPolicy default/web (podSelector: {app: web}) with no rules',
    ],
    access: [
      'no new permissions: user ada can also delete pods in namespace default; RoleBinding default/ada grants Role all with the rule {apiGroups: [""], resources: [pods], verbs: [*]}',
    ],
    file: [`a: ${'x'.repeat(317)}...`],
  });
});
