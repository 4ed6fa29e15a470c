// Tests the session store: working directories, and preserving the sandbox cluster during a lab, even across failures.

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { closeOrphanedCluster, createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import type { Cluster } from '#cluster/index.ts';
import { Session } from '#practice/session/index.ts';
import { hideWarningsOfPassingTests } from '../../warnings.ts';

hideWarningsOfPassingTests();

let root: string;
let home: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'session-store-'));
  home = join(root, 'lab');
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** Opens the store as a new process would. */
const opened = () => createDiskSessionStore(home, openLab(home, 'plain'));
const client = (cluster: Cluster) =>
  cluster.client('test', { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] });
const make = (name: string): void =>
  void opened().withCluster((cluster) =>
    client(cluster).create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }),
  );
const made = (): string[] =>
  opened().withCluster((cluster) =>
    client(cluster)
      .list('namespaces')
      .flatMap(({ metadata: { name } }) => (/^(default|kube-.*)$/.test(name) ? [] : [name])),
  );

it.each([
  ['lab', (session: Session, id: string) => session.start(id)],
  ['exam', (session: Session) => session.exam.start('mock-a')],
])('keeps the saved checks of a built-in lab until a new %s starts', (_, start) => {
  const store = opened();
  const { tasks } = store.exams().find(({ id }) => id === 'mock-a')!;
  const lab = store.findLab(tasks[0]!.lab)!;
  const earlier = { ...lab, checks: lab.checks.slice(1) };

  store.saveLabs([earlier]);
  expect(opened().labInUse(lab.id)).toEqual(earlier);

  start(new Session(store), lab.id);
  expect(opened().labInUse(lab.id)).toEqual(lab);
});

it("moves the user's files aside when a lab starts again, and keeps those of earlier attempts", () => {
  const store = opened();
  const directory = store.directoryOf('lab');
  const start = () => store.writeWorkDirectory('lab', { 'base/given.yaml': 'given' });
  const read = (path: string) =>
    (readdirSync(path, { recursive: true }) as string[])
      .filter((name) => statSync(join(path, name)).isFile())
      .map((name) => `${name.replaceAll('\\', '/')}: ${readFileSync(join(path, name), 'utf8')}`)
      .sort();

  start();
  start();
  expect(readdirSync(join(directory, '..'))).toEqual(['lab']);

  for (const name of ['notes', '.hidden', 'base/mine.yaml', 'base/given.yaml'])
    writeFileSync(join(directory, name), 'first');
  start();
  writeFileSync(join(directory, '.hidden'), 'second');
  mkdirSync(join(directory, 'notes'));
  writeFileSync(join(directory, 'notes', 'day'), 'second');
  start();
  start();

  expect(read(directory)).toEqual(['base/given.yaml: given']);
  expect(read(`${directory}.previous`)).toEqual([
    '.hidden.2: second',
    '.hidden: first',
    'base/mine.yaml: first',
    'notes.2/day: second',
    'notes: first',
  ]);
});

it('ignores a file written after the deadline', () => {
  const store = opened();
  store.writeWorkDirectory('exam/01', { 'out/names.txt': 'web\n' });
  utimesSync(join(store.directoryOf('exam/01'), 'out/names.txt'), 4e9, 4e9);
  const until = [undefined, 4e12, 4e12 - 1].map((end) => store.readFile('exam/01', 'out/names.txt', end));
  expect(until).toEqual(['web\n', 'web\n', undefined]);
});

it('a lab neither writes nor reads outside its working directory', () => {
  writeFileSync(join(root, 'secret'), 'mine');
  for (const name of ['../../../secret', 'a/../../../../secret']) {
    expect(() => opened().writeWorkDirectory('stranger', { 'a/b': '', [name]: 'replaced' })).toThrow(
      'which is outside its working directory',
    );
    expect(() => opened().readFile('stranger', name)).toThrow('which is outside its working directory');
  }
  expect(readFileSync(join(root, 'secret'), 'utf8')).toBe('mine');
});

it('a transaction that fails changes nothing, not even for the process that ran it', () => {
  make('before');
  const store = opened();
  store.writeWorkDirectory('lab', { answer: 'mine' });
  const fails = () => {
    store.writeWorkDirectory('lab', {});
    store.enter(store.createCluster('plain'));
    store.changeProgress((draft) => Object.assign(draft, { played: ['scenario'] }));
    expect(store.readProgress().played).toEqual(['scenario']);
    throw new Error('the setup failed');
  };
  expect(() => store.transact(fails)).toThrow('the setup failed');
  expect(readdirSync(home)).not.toContain('aside');
  expect([store.readFile('lab', 'answer'), store.readProgress().played]).toEqual(['mine', undefined]);
  expect(store.withCluster((cluster) => client(cluster).find('namespaces', 'before'))).toBeDefined();
});

it('keeps a working directory in place when it replaces the contents', () => {
  const store = opened();
  store.writeWorkDirectory('lab', { 'a/b': '', '.hidden': '' });
  const directory = store.directoryOf('lab');
  const { ino } = statSync(directory);
  store.writeWorkDirectory('lab', { a: 'new' });
  expect([statSync(directory).ino, readdirSync(directory), store.readFile('lab', 'a')]).toEqual([ino, ['a'], 'new']);
});

it('a lab corrupted right after it starts recovers to its initial state, not to the sandbox', () => {
  make('before');
  const state = opened().createCluster('plain');
  opened().enter(state);
  const file = join(home, 'cluster.json');
  writeFileSync(file, readFileSync(file).subarray(0, 1000));
  expect(made()).toEqual([]);
});

it('exits a lab that has no progress record, and stays in one that has', () => {
  make('before');
  opened().enter(opened().createCluster('plain'));
  opened().changeProgress((draft) => {
    draft.opened = { lab: 'some', hints: 0, before: {} as never };
  });
  const come = () => closeOrphanedCluster(home, () => openLab(home, 'plain'));
  come();
  expect(made()).toEqual([]);
  rmSync(join(home, 'progress'), { recursive: true });
  come();
  expect(made()).toEqual(['before']);
});

it('reads progress once for all readers until it changes', () => {
  const one = opened();
  const other = opened();
  one.changeProgress(() => {});
  const before = one.readProgress();
  expect(other.readProgress()).toBe(before);
  other.changeProgress((draft) => {
    draft.labs.some = { best: 1 } as never;
  });
  expect(one.readProgress().labs.some?.best).toBe(1);
});

it('rewrites a kubeconfig emptied by a power failure, and removes leftover drafts', () => {
  make('before');
  const kubeconfig = join(home, 'kubeconfig');
  // No process has a PID this high.
  writeFileSync(`${kubeconfig}.99999999.draft`, 'apiVersion');
  const text = readFileSync(kubeconfig, 'utf8');
  for (const left of ['', '\0'.repeat(text.length)]) {
    writeFileSync(kubeconfig, left);
    made();
    expect(readFileSync(kubeconfig, 'utf8')).toBe(text);
  }
  expect(readdirSync(home).filter((name) => name.endsWith('.draft'))).toEqual([]);
});

it('keeps a corrupted sandbox for recovery and replaces it with a new one', () => {
  make('before');
  opened().enter(opened().createCluster('plain'));
  writeFileSync(join(home, 'aside', 'cluster.json'), 'nonsense');
  opened().leave();
  expect(made()).toEqual([]);
  make('new');
  opened().leave();
  expect(made()).toEqual(['new']);
  const left = readdirSync(home).filter((name) => name.startsWith('cluster.damaged-'));
  expect(left.map((name) => readFileSync(join(home, name), 'utf8'))).toContain('nonsense');
});
