// Tests when a session uses a prepared starting state, and that the cache can be lost or damaged at any time.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import { createStartCache } from '#app/session/startCache.ts';
import type { Lab } from '#practice/labs/index.ts';
import { prepareStart, type StartRequest } from '#practice/session/starts/index.ts';
import { loadOrPrepareStart } from '#practice/session/starts/setup.ts';
import { captureDirectory, crashEverywhere, restoreDirectory } from '../../store/transactions/faultyDisk.ts';
import { createTinyCluster, scenario } from '../../store/transactions/labHome.ts';
import { CachingHome, hour, minute, passTime, setUpCachingHomes } from './cachingHome.ts';

setUpCachingHomes();

const id = 'ca-rbac-node-viewers';
const { steps: _, ...played } = scenario;

/** A home whose setups take no time. */
function createTinyHome(path?: string, build?: string): CachingHome {
  const home = new CachingHome(path, build);
  home.store.createCluster = () => {
    home.setups += 1;
    const state = createTinyCluster();
    return { ...state, sim: { ...state.sim, now: Date.now(), agenda: [] } };
  };
  return path ? home : home.withSandbox();
}

const readGiven = ({ store }: CachingHome): string | undefined =>
  store.withCluster(({ state }) => state.base.files['/home/candidate/given.txt']?.text);

/** Prepares as another process would, and asserts that only the cache changes. */
function prepareElsewhere(home: CachingHome, request: StartRequest | undefined): void {
  const capture = () => captureDirectory(home.path).filter(({ path, bytes }) => bytes && !path.startsWith('prepared'));
  const before = capture();
  prepareStart(new CachingHome(home.path).store, JSON.parse(JSON.stringify(request)));
  expect(capture()).toEqual(before);
}

it('starting and resetting a prepared lab run no setup, and discard the work in it', { tags: ['nightly'] }, () => {
  const home = new CachingHome().withSandbox();
  prepareElsewhere(home, home.session.starts.ofLab(id));
  home.session.start(id);
  home.store.withCluster(({ state }) => {
    state.base.files['/home/candidate/given.txt'] = { text: 'work', mode: 0o644, owner: 'candidate' };
  });
  passTime(20 * minute);
  home.session.reset();
  expect([home.setups, readGiven(home)]).toEqual([0, undefined]);
  const entry = readFileSync(home.listEntries()[0] ?? '', 'utf8');
  const solution = home.session.solution().script.split('\n');
  expect(solution.filter((line) => line.startsWith('kubectl') && entry.includes(line))).toEqual([]);
  expect(home.session.check().passed).toBe(false);
});

it.each(['gen-rbac-2-7', 'incident-1-3'])(
  '%s is prepared in advance, and is reset from the cache',
  { tags: ['nightly'] },
  (id) => {
    const home = new CachingHome().withSandbox();
    prepareElsewhere(home, home.session.starts.ofLab(id));
    home.session.start(id);
    home.session.reset();
    expect(home.setups).toBe(0);
  },
);

it('a drill and its repeat are prepared in advance', () => {
  const home = new CachingHome();
  const { drills } = home.session;
  const [id = ''] = drills.plan('mixed', 3).ids;
  prepareElsewhere(home, home.session.starts.ofDrill(id));
  drills.start('mixed', 3);
  for (let shown = 1; shown <= 4; shown++) {
    drills.giveUp();
    prepareElsewhere(home, drills.nextStarts()[0]);
    drills.giveUp();
    drills.next();
  }
  expect(drills.view()).toMatchObject({ id, isRepeat: true });
  expect(home.setups).toBe(0);
});

it('an exam task is prepared in advance', () => {
  const home = new CachingHome().withSandbox();
  const { exam, starts } = home.session;
  expect(starts.ofExamTask(1)).toBeUndefined();
  exam.start('mock-a');
  prepareElsewhere(home, starts.ofExamTask(1));
  exam.open(1);
  expect([home.setups, starts.ofExamTask(1)]).toEqual([0, undefined]);
});

it('refuses to prepare a lab that an exam reserves', () => {
  const { store, session } = new CachingHome();
  const reserved = store
    .exams()
    .flatMap(({ tasks }) => tasks.map(({ lab }) => lab))
    .find((lab) => readLab(lab) && !store.labs().some(({ id }) => id === lab));
  expect(() => prepareStart(store, session.starts.ofLab(reserved ?? ''))).toThrow('is reserved for the exam');
});

const damages: Record<string, (entry: string) => void> = {
  deleted: (entry) => rmSync(dirname(entry), { recursive: true }),
  emptied: (entry) => writeFileSync(entry, ''),
  truncated: (entry) => writeFileSync(entry, readFileSync(entry).subarray(0, -100)),
  edited: (entry) => writeFileSync(entry, readFileSync(entry, 'utf8').replaceAll('given\\n', 'taken\\n')),
  'replaced by a directory': (entry) => {
    rmSync(entry);
    mkdirSync(entry);
  },
  'blocked by a file': (entry) => {
    rmSync(dirname(entry), { recursive: true });
    writeFileSync(dirname(entry), '');
  },
};

it.each(Object.entries(damages))('a reset works after the entry was %s', (_, damage) => {
  const home = createTinyHome();
  home.session.play(played);
  damage(home.listEntries()[0] ?? '');
  home.session.reset();
  expect([home.setups, readGiven(home)]).toEqual([2, 'given\n']);
});

it('an edited third-party lab is prepared again, even from a copy of the old entry', () => {
  const home = createTinyHome();
  home.session.play(played);
  home.session.reset();
  expect(home.setups).toBe(1);
  const [old = ''] = home.listEntries();
  home.session.play({ ...played, files: { 'given.txt': 'edited\n' } });
  expect([home.setups, readGiven(home)]).toEqual([2, 'edited\n']);
  copyFileSync(old, home.listEntries().find((entry) => entry !== old) ?? '');
  home.session.reset();
  expect([home.setups, readGiven(home)]).toEqual([3, 'edited\n']);
});

it.each([
  ['by another build', 'two', 0],
  ['before the clock was set back', 'one', -hour],
  ['for a third-party lab an hour ago', 'one', hour],
])('does not use a state that was prepared %s', (_, build, span) => {
  const { path, store } = createTinyHome();
  loadOrPrepareStart(store, { lab: played });
  passTime(span);
  const other = createTinyHome(path, build);
  loadOrPrepareStart(other.store, { lab: played });
  expect(other.setups).toBe(1);
});

it('preparing again replaces a state that is about to expire, while opening still uses it', () => {
  const home = createTinyHome();
  home.store.findLab = () => played;
  const request = home.session.starts.ofLab(played.id);
  prepareStart(home.store, request);
  const renewAfter = prepareStart(home.store, request);
  passTime(renewAfter - 5000);
  expect(prepareStart(home.store, request)).toBeLessThanOrEqual(5000);
  passTime(10_000);
  home.session.start(played.id);
  expect(home.setups).toBe(1);
  prepareStart(home.store, request);
  expect(home.setups).toBe(2);
});

it('deletes the least recently used entries to stay within its limit', () => {
  const home = createTinyHome();
  const open = (name: string): number => {
    const lab: Lab = { ...played, id: name };
    passTime(1000);
    loadOrPrepareStart(home.store, { lab });
    return home.setups;
  };
  open('a');
  const size = statSync(home.listEntries()[0] ?? '').size;
  home.store.starts = createStartCache(home.path, 'one', 2.5 * size);
  expect([...'baca'].map(open)).toEqual([2, 2, 3, 3]);
  expect(home.listEntries()).toHaveLength(2);
  expect(open('b')).toBe(4);
});

it('a process that is killed while it prepares leaves a usable cache', () => {
  const home = createTinyHome();
  let count = 0;
  crashEverywhere(
    home.path,
    () => loadOrPrepareStart(home.store, { lab: played }),
    (image) => {
      const path = join(dirname(home.path), `crash-${count++}`);
      mkdirSync(path);
      restoreDirectory(path, image);
      const next = createTinyHome(path);
      next.session.play(played);
      next.session.reset();
      expect([next.setups <= 1, readGiven(next), readdirSync(next.cache).length <= 2]).toEqual([true, 'given\n', true]);
    },
  );
  expect(count).toBeGreaterThan(2);
});
