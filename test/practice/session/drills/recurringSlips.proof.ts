// Tests that the slips of drills reach Home, with a learner who types commands in the simulated shell.
import { expect, it } from 'vitest';
import { readDrills } from '#app/content/labs.ts';
import { drawValues, fillPlaceholders } from '#practice/labs/index.ts';
import { listSlipKinds, nameSlipRound, type SlipKind, slipDescriptions } from '#practice/labs/slips.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { type DrillRound, Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

type Work = readonly [drill: string, ...lines: string[]];

const literals = '--from-literal=LEVEL=__LEVEL__ --from-literal=TONE';
const careful: Work = ['cm-literal', 'k get cm -A', `k create cm __NAME__ ${literals}=warm --dry-run=client`];

const work = {
  namespace: ['cm-literal', `k create cm __NAME__ ${literals}=warm`],
  machine: ['taint-node', 'k taint no controlplane __KEY__=night:NoSchedule'],
  name: ['cm-literal', `k create cm __NAME__x -n __SPACE__ ${literals}=warm`],
  file: ['pods-wide', 'k get po -n __SPACE__ -o wide --show-labels > /opt/drill/pods.txt'],
  unwritten: ['pods-wide', 'k get po -o wide --show-labels > /opt/drill/out.txt'],
  changed: ['scale', 'k label ns __SPACE__ scaled=yes'],
  value: ['scale', 'k scale deploy __APP__ -n __SPACE__ --replicas=1__COUNT__'],
} satisfies Partial<Record<SlipKind, Work>>;

class Learner {
  private now = Date.parse('2026-03-02T18:00:00Z');
  readonly store = createMemorySessionStore([], initialClusterState, () => this.now, { drills: readDrills() });
  readonly session = new Session(this.store);

  /** Types the lines, and then the solution. */
  answer([name, ...lines]: Work): DrillRound {
    const { drills } = this.session;
    const drill = readDrills().find(({ id }) => id === `dr-${name}`)!;
    const values = drawValues(drill, this.store.readProgress().drills.filter((run) => run.drill === drill.id).length);
    drills.start(drill.id);
    for (const line of [...lines, ...drill.solution].map((template) => fillPlaceholders(template, values))) {
      this.now += 5000;
      drills.ran(
        line,
        this.store.drillSlot.withCluster((cluster) => openPrompt(cluster)(line)),
      );
    }
    return drills.stop();
  }

  get shown(): string[] {
    return this.session.progress.snapshot().slips.map(({ kind }) => kind);
  }
}

it('has a learner and a round for every kind that drills can show', () => {
  const kinds = listSlipKinds().filter((kind) => slipDescriptions[kind].isInDrills);
  expect(Object.keys(work)).toEqual(kinds);
  const { drills } = new Learner().session;
  expect(kinds.map((kind) => drills.plan(nameSlipRound(kind), 1).ids.length)).toEqual(kinds.map(() => 6));
});

it.each(Object.entries(work))('names %s first, if it is in a third of the answers', (kind, slip) => {
  const learner = new Learner();
  for (const each of [kind === 'name' ? work.namespace : work.name, careful, slip, careful, careful, slip])
    learner.answer(each);
  expect(learner.shown).toEqual([kind]);
});

it('shows none to a careful learner, and drops one after 30 drills without it', { tags: ['nightly'] }, () => {
  const learner = new Learner();
  for (let i = 0; i < 15; i++) learner.answer(careful);
  expect(learner.store.readProgress().drills.filter(({ slips }) => slips)).toEqual([]);
  for (let i = 0; i < 3; i++) learner.answer(work.namespace);
  expect(learner.shown).toEqual(['namespace']);
  const cleared = Array.from({ length: 30 }, () => learner.answer(careful).clearedSlips);
  expect(cleared).toEqual([...Array(29).fill(undefined), ['namespace']]);
  expect(learner.shown).toEqual([]);
});

it('keeps the values of a Secret out of the progress', () => {
  const learner = new Learner();
  learner.answer(['secret-generic', 'k create secret generic __SECRET__ --from-literal=pass=opensesame']);
  expect(learner.store.readProgress().drills[0]?.slips).toMatchObject([{ kind: 'namespace', points: 0 }]);
  expect(learner.session.progress.exported()).not.toContain('opensesame');
});
