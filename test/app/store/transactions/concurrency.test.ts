// Another window acts between the preparation of an action and its transaction, or another program is in the way.
import fs, { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { replaceCluster } from '#app/cluster/switch.ts';
import { SavedTabs } from '#app/shell/savedTabs.ts';
import { interceptFileOperations } from './faultyDisk.ts';
import { clusterTime, createTinyCluster, LabHome, scenario } from './labHome.ts';

let one: LabHome;
let other: LabHome;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: clusterTime() });
  const path = mkdtempSync(join(tmpdir(), 'concurrency-'));
  [one, other] = [new LabHome(path), new LabHome(path)];
  replaceCluster(one.lease, { state: createTinyCluster() });
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(one.path, { recursive: true, force: true });
});

function duringPreparation(action: () => void): void {
  one.store.createCluster = () => {
    action();
    return createTinyCluster();
  };
}

it('a step that two windows check is left once', () => {
  const passed = { points: 100, passed: true, results: [] };
  one.session.play(scenario);
  one.session.check(() => other.session.check(() => passed));
  expect(one.session.opened().steps?.page).toBe(2);
});

it('a lab does not replace an exam that started during its preparation', () => {
  duringPreparation(() => other.session.exam.start('mock-x'));
  expect(() => one.session.start('wl-first')).toThrow('An exam is in progress');
  expect(one.describe()).toMatchObject({ cluster: { isGuest: false }, files: [], records: [] });
});

it('a task that another window opened during its preparation keeps the work done there', () => {
  one.session.exam.start('mock-x');
  duringPreparation(() => {
    other.session.exam.open(1);
    other.changeCluster('answer');
    other.session.exam.open(2);
  });
  one.session.exam.open(1);
  expect(one.describeClusterInUse().files).toContain('/home/candidate/answer.txt');
});

it.each(['the sandbox', 'an exam task'])('two windows keep the terminal tabs of each other in %s', (place) => {
  if (place === 'an exam task') {
    one.session.exam.start('mock-x');
    one.session.exam.open(1);
  }
  const openTabs = ({ session }: LabHome) =>
    new SavedTabs(session.terminal(), (change) => session.updateTerminal(change));
  const left = openTabs(one);
  const right = openTabs(other);
  const shells = [{ host: 'base', user: 'candidate', cwd: '/' }];
  left.open().save({ shells, screen: 'first' });
  left.open().save({ shells, screen: 'of the left window' });
  const closed = left.open();
  closed.save({ shells, screen: 'closed' });
  right.open().save({ shells, screen: 'first, changed' });
  right.open().save({ shells, screen: 'of the right window' });
  closed.discard();
  const restored = openTabs(one);
  const screens = [];
  while (restored.hasUnopened) screens.push(restored.open().state.screen);
  expect(screens).toEqual(['first, changed', 'of the left window', 'of the right window']);
});

it('restores the tab that was in use, also after another tab has been saved', () => {
  const { session } = one;
  const openTabs = () => new SavedTabs(session.terminal(), (change) => session.updateTerminal(change));
  const saved = openTabs();
  const tabs = [saved.open(), saved.open(), saved.open()];
  for (const tab of tabs) tab.save({ shells: [] });
  tabs[1]?.select();
  tabs[0]?.save({ shells: [], screen: 'changed' });
  const restored = openTabs();
  expect(tabs.map(() => restored.open().wasSelected)).toEqual([false, true, false]);
});

it('a file that cannot be moved aside causes a warning, and does not block later commands', () => {
  one.session.start('wl-first');
  const blocked = join(one.store.directoryOf('wl-first'), 'notes', 'open.txt');
  fs.mkdirSync(join(blocked, '..'));
  fs.writeFileSync(blocked, '');
  const rename = fs.renameSync;
  vi.spyOn(fs, 'renameSync').mockImplementation((path, to) => {
    if (path === blocked) throw Object.assign(new Error('EIO'), { code: 'EIO' });
    rename(path, to);
  });
  expect(interceptFileOperations(() => one.session.reset())).toBe(`warning: could not update ${blocked} (EIO)\n`);
  expect(readdirSync(one.store.directoryOf('wl-first'))).toEqual(['given.txt', 'notes']);
  expect(fs.existsSync(blocked)).toBe(true);
  expect(other.session.stop()).toEqual({ id: 'wl-first' });
});

it('a reset empties a directory that cannot be deleted', () => {
  one.session.start('wl-first');
  const busy = join(one.store.directoryOf('wl-first'), 'mine');
  fs.mkdirSync(busy);
  fs.writeFileSync(join(busy, 'note.txt'), '');
  const remove = fs.rmSync;
  vi.spyOn(fs, 'rmSync').mockImplementation((path, options) => {
    if (path === busy) throw Object.assign(new Error('EIO'), { code: 'EIO' });
    remove(path, options);
  });
  expect(interceptFileOperations(() => one.session.reset())).toBe(`warning: could not update ${busy} (EIO)\n`);
  expect(readdirSync(busy)).toEqual([]);
});

it('works if parts of the lab home are on another file system', () => {
  const rename = fs.renameSync;
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    if (String(from).includes('staged') && !String(to).includes('staged'))
      throw Object.assign(new Error('EXDEV'), { code: 'EXDEV' });
    rename(from, to);
  });
  syncBuiltinESMExports();
  one.session.start('wl-first');
  one.changeCluster('answer');
  one.session.reset();
  const { cluster, files, records } = other.describe();
  expect([cluster.files, files.length, records.length]).toEqual([['/home/candidate/given.txt'], 1, 2]);
});
