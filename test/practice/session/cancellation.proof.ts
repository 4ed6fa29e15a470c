// Canceling an action: wherever it is canceled it changes nothing, and pausing it does not change its result.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { replaceCluster } from '#app/cluster/switch.ts';
import { readDrills } from '#app/content/labs.ts';
import { CanceledError, withCancellation } from '#lib/sim/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { clusterTime, createTinyCluster, LabHome } from '../../app/store/transactions/labHome.ts';
import { initialClusterState } from '../labs/learner.ts';
import { loadPlayed, play, writeScenario } from '../labs/scenarios/fixture.ts';

/** The shell and kubectl catch errors, and these commands would turn a caught one into success. */
const script = 'kubectl create deployment web --image=nginx || true\nsleep 5\nkubectl get pod never || true\n';

function countPauses(action: () => void): number {
  let pauses = 0;
  withCancellation(() => ++pauses < 0, action);
  return pauses;
}

/** The request is made only once, as when a key is pressed. */
function expectCanceledThroughout(action: () => void, pauses: number): void {
  for (const fraction of [0, 0.1, 0.3, 0.5, 0.7, 0.9, 1]) {
    let left = Math.floor(fraction * (pauses - 1));
    expect(() => withCancellation(() => left-- === 0, action)).toThrow(CanceledError);
  }
}

describe('canceling', () => {
  it('a start leaves no lab open, and the next start gives the usual cluster', () => {
    const lab = loadPlayed(writeScenario({ 'setup.sh': script }, { intro: { background: 'setup.sh' } }));
    const createStore = () => createMemorySessionStore([], initialClusterState, () => 0);
    // The first start may also have to create the cluster that later ones copy.
    new Session(createStore()).play(lab);
    const paused = createStore();
    const canceled = createStore();
    const pauses = countPauses(() => new Session(paused).play(lab));
    const progress = structuredClone(canceled.readProgress());
    expectCanceledThroughout(() => new Session(canceled).play(lab), pauses);
    expect(canceled.readProgress()).toEqual(progress);
    new Session(canceled).play(lab);
    expect(canceled.withCluster(({ state }) => state)).toEqual(paused.withCluster(({ state }) => state));
  });

  it('the check of a drill, or giving up on it, keeps the drill, its cluster and the progress', () => {
    const startDrill = () => {
      const store = createMemorySessionStore([], initialClusterState, () => 0, { drills: readDrills() });
      const { drills } = new Session(store);
      drills.start('uncordon');
      drills.ran('true');
      return { store, drills };
    };
    const paused = startDrill();
    const { store, drills } = startDrill();
    const describeDrill = () =>
      structuredClone([drills.view(), store.readProgress(), store.drillSlot.withCluster(({ state }) => state)]);
    const before = describeDrill();
    expectCanceledThroughout(
      () => drills.ran('true'),
      countPauses(() => paused.drills.ran('true')),
    );
    expectCanceledThroughout(
      () => drills.giveUp(),
      countPauses(() => paused.drills.giveUp()),
    );
    expect(describeDrill()).toEqual(before);
  });

  it('a check records no result', () => {
    const { session, store } = play(writeScenario({ 'verify.sh': `${script}false` }));
    const pauses = countPauses(() => session.check());
    const progress = structuredClone(store.readProgress());
    expectCanceledThroughout(() => session.check(), pauses);
    expect(store.readProgress()).toEqual(progress);
  });
});

/** A lab home on disk with work in its sandbox. The clock stands still, so an action always does the same work. */
function createHome(): LabHome {
  vi.useFakeTimers({ toFake: ['Date'], now: clusterTime() });
  const home = new LabHome(mkdtempSync(join(tmpdir(), 'cancellation-')));
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(home.path, { recursive: true, force: true });
  });
  replaceCluster(home.lease, { state: createTinyCluster() });
  home.changeCluster('sandbox');
  return home;
}

type Action = (home: LabHome) => unknown;

const enterTutorial: Action = ({ session }) => session.tutorial.enter('tiny');

describe('canceling leaves the lab home unchanged', () => {
  it.each<[name: string, arrange: Action, act: Action]>([
    ['entering a tutorial', () => {}, enterTutorial],
    ['opening a step of a tutorial', enterTutorial, ({ session }) => session.tutorial.move(1)],
    [
      'restarting a tutorial',
      enterTutorial,
      ({ session, lease }) => session.tutorial.restart(() => replaceCluster(lease, { state: createTinyCluster() })),
    ],
    [
      'opening an exam task',
      (home) => {
        home.session.exam.start('mock-x', { seed: 1, practice: true });
        home.session.exam.open(1);
        home.changeCluster('task');
      },
      ({ session }) => session.exam.open(2),
    ],
  ])('%s', (_, arrange, act) => {
    const paused = createHome();
    const canceled = createHome();
    for (const home of [paused, canceled]) arrange(home);
    const pauses = countPauses(() => act(paused));
    const before = canceled.describe();
    expectCanceledThroughout(() => act(canceled), pauses);
    expect(canceled.describe()).toEqual(before);
    expect(new LabHome(canceled.path).describe()).toEqual(before);
  });

  it.each(['first', 'last'])('a review at its %s pause, and the next review gives the usual result', (position) => {
    const paused = createHome();
    const canceled = createHome();
    for (const home of [paused, canceled]) {
      home.session.start('wl-first');
      home.changeCluster('lab');
      home.session.stop();
    }
    const review = ({ session }: LabHome) => {
      const grading = session.reviews.review(1);
      let step = grading.next();
      while (!step.done) step = grading.next();
      return step.value;
    };
    const pauses = countPauses(() => review(paused));
    const before = canceled.describe();
    let left = position === 'first' ? 0 : pauses - 1;
    expect(() =>
      withCancellation(
        () => left-- === 0,
        () => review(canceled),
      ),
    ).toThrow(CanceledError);
    expect(canceled.describe()).toEqual(before);
    expect(review(canceled)).toEqual(review(paused));
  });
});
