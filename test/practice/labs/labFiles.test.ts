// Tests a lab in a single file, and paths in the home directory.
import { expect, it } from 'vitest';
import { inspectLabTargets } from '#app/proofs/targets.ts';
import { allLabVariants, LabError, loadOwnLab } from '#practice/labs/index.ts';
import { toSingleFileLab } from '#practice/labs/labFiles.ts';
import { initialClusterState } from './learner.ts';

const conditions = 'conditions: [{that: "true", expect: it}]';
const start = `task: Answer.\nchecks:\n  - {kind: file, path: ~/a.txt, ${conditions}}\n`;
const load = (text: string) => loadOwnLab('st-own.yml', toSingleFileLab(text)).lab;

it('loads the same lab as a directory', () => {
  const files = { 'lab.yaml': start, 'files/a/b': 'x', 'solution.sh': 'ls', 'also/c.sh': 'id', 'wrong/d.sh': 'pwd' };
  expect(load(`${start}files: {a/b: x}\nsolution: ls\nalso: {c: id}\nwrong: {d.sh: pwd}`)).toEqual(
    loadOwnLab('home/st-own', files).lab,
  );
});

it.each([
  ['', ': the file is not a lab, which needs the keys "task" and "checks"'],
  ['kind: Pod', ': the file is not a lab, which needs the keys "task" and "checks"'],
  [`${start}files: {../a: x}`, ':4:9: must be a relative file name, such as app.yaml or base/app.yaml'],
  [`${start}files: {a: x, a/b: x}`, ':4:15: files/a is both a file and a directory'],
  [`${start}files: {a: {kind: Pod}}`, ':4:12: must be a string'],
  [`${start}wrong: {a: x, a.sh: x}`, ':4:15: wrong/a.sh is defined twice'],
  [`${start}given: [a]`, ':4:9: "files" has no entry a'],
  [start.replace('~', '$HOME'), ':3:5: path must be ~/NAME or an absolute path'],
])('refuses invalid file %#', (text, message) => {
  expect(() => load(text)).toThrow(new LabError([`st-own.yml${message}`]));
});

it.each([
  ['', '/home/candidate'],
  ['login: node01', '/root'],
])('resolves ~ with "%s"', (login, home) => {
  const [lab] = allLabVariants(
    load(`${start}  - {kind: output, path: __FILE__, ${conditions}}
  - {kind: unchanged, host: node01, paths: [~/b]}
  - {kind: host, host: node01, remember: [~/b], conditions: [{that: 'host.files["~/b"].text == "~/b"', expect: it}]}
values: {file: [~/c.sh, ~/d.sh]}
files: {b: x}
given: [~/b]
hostFiles: [{file: b, host: node01, path: ~/b}]
${login}`),
  );
  const path = `${home}/b`;
  expect(lab).toMatchObject({
    given: ['b'],
    hostFiles: [{ path }],
    checks: [
      { path: 'a.txt' },
      { path: expect.stringMatching(/^[cd]\.sh$/) },
      { paths: [path] },
      { remember: [path], conditions: [{ that: `host.files["${path}"].text == "~/b"` }] },
    ],
  });
});

it('warns about a protective check in a namespace that does not exist', () => {
  const lab = load(`${start}  - {kind: unchanged, objects: [{namespace: klin, forbidNew: true}]}
  - {kind: absent, resource: pods, namespace: klin, expect: none}
  - {kind: absent, resource: pods, namespace: later, expect: none}
solution: kubectl create namespace later`);
  const message = 'the namespace "klin" does not exist after the setup, so this check protects nothing in it.';
  expect(inspectLabTargets(lab, initialClusterState)).toEqual([
    { path: ['checks', 1, 'objects', 0], message },
    { path: ['checks', 2], message },
  ]);
});

it.each([
  'apply -f ~/app/map.yaml',
  'apply -f ./app/map.yaml',
  'apply -f ~/app/',
  'apply -k ~/overlay',
  'apply -k overlay',
  'create configmap map --from-file=key=~/app/map.yaml',
])('reads the files of the lab in the setup step "kubectl %s"', (command) => {
  const lab = load(`${start}  - {kind: unchanged, resource: configmaps, namespace: default, name: map}
files:
  app/map.yaml: &map "apiVersion: v1\\nkind: ConfigMap\\nmetadata: {name: map}"
  overlay/kustomization.yaml: "resources: [base]"
  overlay/base/kustomization.yaml: "resources: [map.yaml]"
  overlay/base/map.yaml: *map
prepare: [kubectl ${command}]`);
  expect(inspectLabTargets(lab, initialClusterState)).toEqual([]);
});
