// Tests an update: a build with another version number opens the data that the packaged build saved.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { decodeLine, encodeLine } from '#app/store/attempts/journal.ts';
import { shippedPackageDir as earlier, node } from './package.ts';

const directory = mkdtempSync(join(tmpdir(), 'update-'));
const later = join(directory, 'later');
const { version } = JSON.parse(readFileSync(join(earlier, 'package.json'), 'utf8'));

// The copy gets the two constants that build/build.mjs would give to a new release.
beforeAll(() => {
  for (const name of ['bin', 'dist'])
    cpSync(join(earlier, name), join(later, name), {
      recursive: true,
      filter: (path) => !/(?:compiled|\.draft)$/.test(path),
    });
  symlinkSync(join(earlier, 'labs'), join(later, 'labs'), 'junction');
  rmSync(join(later, 'dist/commit'), { force: true });
  for (const path of ['cka-lab.cjs', 'kubectl.cjs'].map((name) => join(later, 'dist', name))) {
    const text = readFileSync(path, 'utf8');
    writeFileSync(path, text.replaceAll(`"${version}"`, '"99.0.0"').replace(/"\d{13}-0\.\d+"/g, '"later"'));
  }
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function createUser(name: string) {
  const home = join(directory, name);
  const run = (build: string, line: string, input = ''): string => {
    const env = { ...process.env, CKA_LAB_HOME: home };
    const args = [join(build, 'bin/cka-lab.js'), ...line.split(' ')];
    return spawnSync(node, args, { env, input, encoding: 'utf8' }).stdout;
  };
  return { home, run, json: (build: string, line: string) => JSON.parse(run(build, `${line} --json`)) };
}

it('version --json has the commit, or null if it is unknown', () => {
  const { run, json } = createUser('version');
  const cwd = resolve(import.meta.dirname, '../..');
  const git = () => spawnSync('git', ['rev-parse', 'HEAD'], { cwd, encoding: 'utf8' }).stdout.trim();
  expect(json(earlier, 'version')).toEqual({ version, commit: existsSync(join(cwd, '.git')) ? git() : null });
  expect(json(later, 'version')).toEqual({ version: '99.0.0', commit: null });
  expect(run(later, 'version')).toBe('99.0.0\n');
});

it('keeps the progress, the open lab and the retries, and grades records again', { tags: ['nightly'] }, () => {
  const { home, run, json } = createUser('records');
  run(earlier, 'start ts-service-selector');
  run(earlier, 'ssh base bash -s', run(earlier, 'solution --script'));
  expect(json(earlier, 'check').points).toBe(100);
  expect(json(earlier, 'review 1').points).toBe(100);
  run(earlier, 'reset');
  run(earlier, 'ssh base kubectl create configmap kept -n default');
  run(earlier, 'review 1');
  // Stands for a mistake of the earlier grader.
  const path = join(home, 'attempts/1/grades');
  const grades = Object.entries(decodeLine<Record<string, object>>(readFileSync(path, 'utf8')) ?? {});
  writeFileSync(path, encodeLine(Object.fromEntries(grades.map(([key, grade]) => [key, { ...grade, points: 7 }]))));
  expect(json(earlier, 'review 1').points).toBe(7);
  const { attempts } = json(earlier, 'progress');

  expect(json(later, 'progress').attempts).toEqual(attempts);
  expect(run(later, 'ssh base kubectl get configmap kept -n default -o name')).toBe('configmap/kept\n');
  expect(json(later, 'review 1')).toMatchObject({ points: 100, canRetry: true, notices: [] });
  run(later, 'review 1 --retry 1');
  expect(json(later, 'check').points).toBe(0);
  run(later, 'ssh base bash -s', run(later, 'solution --script'));
  expect(json(later, 'check').points).toBe(100);
});

it('restores a missing default object only after an update, and does not repair one that was edited', {
  tags: ['nightly'],
}, () => {
  const { run } = createUser('defaults');
  const edit = `kubectl patch clusterrolebinding system:kube-scheduler --type=json \\
    -p '[{"op": "replace", "path": "/subjects/0/name", "value": "typo"}]'`;
  run(earlier, 'ssh base bash -s', `${edit}\nkubectl delete clusterrole system:heapster`);
  const read = `kubectl get clusterrole system:heapster -o name --ignore-not-found
    kubectl get clusterrolebinding system:kube-scheduler -o 'jsonpath={.subjects[*].name}'`;
  expect(run(earlier, 'ssh base bash -s', read)).toBe('typo');
  expect(run(later, 'ssh base bash -s', read)).toBe('clusterrole.rbac.authorization.k8s.io/system:heapster\ntypo');
});
