// file: how answer files are parsed, and how a missing or misplaced one is reported.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([
  'ssh node01 "echo 3 > /root/count.txt"',
  'ssh base "echo 3 > /tmp/total.txt; echo 3 > /home/candidate/replica.txt"',
]);
const check = (text: string | undefined, fields: object): string[] =>
  findingsOf(
    world,
    'file',
    { path: 'answer.txt', as: 'text', conditions: [{ that: 'true', expect: 'it' }], ...fields },
    { readFile: () => text },
  );

it.each([
  ['text', ' a  b\n', '"a  b"', []],
  ['text', 'a b', '"a  b"', ['it | a b']],
  ['lines', ' a   b\n\nc\n', '["a b", "c"]', []],
  ['lines', 'c\na b\n', '["a b", "c"]', ['it | c, a b']],
  ['names', 'NAME\npod/a\ndeployment.apps/b, c d\n', '["a", "b", "c", "d"]', []],
  ['names', 'deploy/a mill/b\n', '["a", "b"]', ['it | a, mill/b']],
  ['names', 'a\nNAME\n', '["a"]', ['it | a, NAME']],
  ['word', ' 250m\n', '"250m"', []],
  ['word', '250 m\n', '"250m"', ['a single value in file ~/answer.txt | 2 words: 250 m']],
  ['yaml', '{"a": [b]}', '{"a": ["b"]}', []],
  [
    'yaml',
    'a: [b',
    '{"a": ["b"]}',
    ["valid YAML in file ~/answer.txt | the file cannot be parsed: yaml: line 1: did not find expected ',' or ']'"],
  ],
  ['text', ' \n', '""', ['file ~/answer.txt | the file is empty']],
])('as %s: %j', (as, text, value, findings) => {
  expect(check(text, { as, conditions: [{ that: `value == ${value}`, expect: 'it' }] })).toEqual(findings);
});

it('compares the answer with objects', () => {
  const fields = {
    with: { dns: { resource: 'services', namespace: 'kube-system', name: 'kube-dns' } },
    conditions: [{ that: 'value == dns.spec.clusterIP', expect: 'the cluster IP' }],
  };
  expect(check('10.96.0.10', fields)).toEqual([]);
  expect(check('10.96.0.1', fields)).toEqual(['the cluster IP | 10.96.0.1']);
});

it.each([
  ['answer.txt', 'the file does not exist'],
  ['count.txt', 'the file is on the wrong host: node01:/root/count.txt'],
  ['total.txt', 'the file is in the wrong directory: /tmp/total.txt'],
  ['replicas.txt', 'no such file, but there is one named replica.txt'],
])('reports the missing file %s', (path, found) => {
  expect(check(undefined, { path })).toEqual([`file ~/${path} | ${found}`]);
});

it.each([
  ['pod/a\nb\n', []],
  ['NAME\na\n', ['only names in file ~/answer.txt | the line "NAME"']],
  ['service/a\n', ['only names in file ~/answer.txt | the line "service/a"']],
])('with the kind of the names: %j', (text, findings) => {
  expect(check(text, { as: 'column', nameKind: 'pod' })).toEqual(findings);
});
