// Canceling an action: wherever it is canceled it changes nothing, and pausing it does not change its result.
import { describe, expect, it } from 'vitest';
import { CanceledError, withCancellation } from '#lib/sim/index.ts';
import { Session } from '#practice/session/labs/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../labs/learner.ts';
import { loadPlayed, play, writeScenario } from '../scenarios/fixture.ts';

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
    const [paused, canceled] = [createStore(), createStore()];
    const pauses = countPauses(() => new Session(paused).play(lab));
    const progress = structuredClone(canceled.readProgress());
    expectCanceledThroughout(() => new Session(canceled).play(lab), pauses);
    expect(canceled.readProgress()).toEqual(progress);
    new Session(canceled).play(lab);
    expect(canceled.withCluster(({ state }) => state)).toEqual(paused.withCluster(({ state }) => state));
  });

  it('a check records no result', () => {
    const { session, store } = play(writeScenario({ 'verify.sh': `${script}false` }));
    const pauses = countPauses(() => session.check());
    const progress = structuredClone(store.readProgress());
    expectCanceledThroughout(() => session.check(), pauses);
    expect(store.readProgress()).toEqual(progress);
  });
});
