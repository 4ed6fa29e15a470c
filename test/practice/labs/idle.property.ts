import { expect } from 'vitest';
import { describeFindings } from '#app/proofs/scriptProof.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { listScriptedTaskIds, listTaskIds } from '../../tasks/catalog.ts';
import { createRunsOf } from '../../tasks/runs.ts';
import { Choices } from '../diagnosis/mutation/random.ts';

export const idleTime: Property = {
  name: 'idle-time',
  seconds: 2,
  listSubjects: () => [...listScriptedTaskIds(), ...listTaskIds('fault')],
  examples: [['ts-readiness-no-endpoints', 1]],
  run(id, seed) {
    const choices = new Choices(seed);
    // The user investigates for up to 40 minutes, and may then be away, so that the cluster sleeps.
    const awake = choices.below(40 * 60);
    const asleep = choices.oneIn(3) ? choices.below(3 * 3600) : 0;
    const runs = createRunsOf(id, seed);
    const { cluster: idle } = runs.fork();
    idle.advance(idle.now + awake * 1000);
    if (asleep > 0) idle.sleep(idle.now + asleep * 1000);
    const run = runs.fork(idle.state);
    runScript(run.cluster, runs.lab.solution);
    expect(describeFindings(run.grade()), `${runs.lab.id} after ${awake} s awake and ${asleep} s asleep`).toEqual([]);
  },
};
