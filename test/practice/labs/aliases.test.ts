// Deprecated keys work like their current names in labs, drills, pages and saved labs, but not together with them.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { loadDrills } from '#practice/labs/drills/load.ts';
import { type Lab, loadLab } from '#practice/labs/index.ts';
import { loadPage } from '#practice/labs/pages/load.ts';
import { clusterAfter } from './checks/fixture.ts';

const loadWith = (check: object, prepare = ['settle']): Lab =>
  loadLab('labs/storage/demo', {
    'lab.yaml': `checks:
  - ${JSON.stringify(check)}
id: demo
title: A lab
domain: storage
competency: Any
difficulty: 1
minutes: 3
task: Do it.
hints: [Think.]
explanation: It is so.
prepare: ${JSON.stringify(prepare)}
`,
    'solution.sh': 'true\n',
    'wrong/a.sh': '',
    'wrong/b.sh': '',
  });

const common = { id: 'one', title: 'One', weight: 100 };
const unchanged = (fields: object) => ({
  ...common,
  kind: 'unchanged',
  resource: 'pods',
  namespace: 'default',
  name: 'web',
  ...fields,
});
const probe = (fields: object) => ({ ...common, kind: 'probe', tries: [{ to: { host: 'web', port: 80 }, ...fields }] });

describe.each([
  ['anew', 'allowRecreate', true, unchanged],
  ['answers', 'reachable', false, (fields: object) => probe({ from: { pod: 'web' }, ...fields })],
  ['machine', 'host', 'node01', (from: object) => probe({ from })],
])('%s and %s', (alias, key, value, checkWith) => {
  const deprecated = checkWith({ [alias]: value });
  const current = checkWith({ [key]: value });

  it('load as the same lab', () => {
    expect(loadWith(current).checks).toEqual([current]);
    expect(loadWith(deprecated).checks).toEqual([current]);
  });

  it('load as the same lab with steps', () => {
    const yaml = JSON.stringify({ title: 'A lab', steps: [{ title: 'A step', text: 'Do it.', checks: [deprecated] }] });
    expect(loadLab('labs/storage/demo', { 'lab.yaml': yaml }).steps?.[0]?.checks).toEqual([current]);
  });

  it('load as the same drill', () => {
    const drill = { id: 'dr-demo', par_seconds: 30, goal: 'Do it.', checks: [deprecated], solution: ['true'] };
    const [loaded] = loadDrills('labs/drills/pods.yaml', JSON.stringify({ group: 'pods', drills: [drill] }));
    expect(loaded?.checks).toEqual([current]);
  });

  it('are read as the same saved lab', () => {
    const home = mkdtempSync(join(tmpdir(), 'cka-lab-aliases-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    createDiskSessionStore(home).saveLabs([{ ...loadWith(current), checks: [deprecated] }]);
    expect(createDiskSessionStore(home).labInUse('demo')?.checks).toEqual([current]);
  });

  it('are rejected together, at the deprecated key', () => {
    const both = checkWith({ [key]: value, [alias]: value });
    const column = `  - ${JSON.stringify(both)}`.indexOf(`"${alias}"`) + 1;
    expect(() => loadWith(both)).toThrow(
      `labs/storage/demo/lab.yaml:2:${column}: ${alias} is the deprecated name of ${key}; remove it`,
    );
  });
});

it('validates the value of a deprecated key', () => {
  expect(() => loadWith(unchanged({ anew: 'yes' }))).toThrow(/lab\.yaml:2:\d+: must be a boolean$/);
});

it.each(['settle', 'rest'])('the setup step %s waits for the cluster', (step) => {
  const { prepare } = loadWith(unchanged({}), ['kubectl run web --image=nginx:1.29', step]);
  expect(
    clusterAfter(prepare)
      .client.list('pods')
      .find(({ metadata }) => metadata.name === 'web')?.status?.phase,
  ).toBe('Running');
});

describe('the search keywords of a page', () => {
  const load = (lines: string) => loadPage('labs/pages/storage/demo.md', `---\ntitle: Demo\n${lines}\n---\nText.\n`);

  it('load from keywords or words', () => {
    expect(load('keywords: [pvc]').keywords).toEqual(['pvc']);
    expect(load('words: [pvc]')).toEqual(load('keywords: [pvc]'));
  });

  it('are rejected under both keys', () => {
    expect(() => load('keywords: [pvc]\nwords: [pv]')).toThrow(
      'labs/pages/storage/demo.md:4:1: words is the deprecated name of keywords; remove it',
    );
  });
});
