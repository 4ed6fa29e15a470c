// Tests the tutorial runner: unmet requirements, saved positions, and errors in tutorial files.
import { expect, it } from 'vitest';
import { createEmptyProgress, loadTutorial, mergeProgress } from '#practice/labs/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { TutorialRunner } from '#practice/session/labs/tutorials.ts';
import { createLabWorld } from '#practice/session/world.ts';
import { readTutorials } from '#app/content/labs.ts';
import { bornOnce } from './learner.ts';

/** Milliseconds for the user to read the output and for the cluster to act on a command. */
const readingTimeMs = 10_000;

const tutorialSource = (step: string): string => `id: second
steps:
  - id: one
    type: [kubectl get pods]
    ${step}
    title: List Pods
    instructions: List the Pods.
    explanation: These are the Pods.
  - {id: two, type: [kubectl get nodes], output: [node01], title: Nodes, instructions: List them., explanation: Done.}
order: 2
title: Second
summary: The second tutorial.
minutes: 1
skills: []
drills: [dr-scale]
lab: web
expectations: {pods: some Pods}
`;

const loadSecond = (step: string) => loadTutorial('labs/tutorials/second.yaml', tutorialSource(step));

const createStore = () =>
  createMemorySessionStore(
    [],
    () => bornOnce('standard'),
    () => 5000,
    { tutorials: [...readTutorials().slice(0, 1), loadSecond('output: [NAME, Running]')] },
  );

it('reports unmet requirements and how to remove conflicting objects', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const type = (line: string, seconds = 10) =>
    store.withCluster((cluster) => {
      createLabWorld(cluster).kubectl(line.split(' '), {});
      cluster.advance(cluster.now + seconds * 1000);
      runner.recheck(cluster);
      const { done, lacks, remove, instead, waits } = runner.view();
      return done ?? { lacks, remove, ...(instead ? { instead, waits } : {}) };
    });
  runner.enter();
  expect(type('get pods')).toEqual({ lacks: 'two', remove: undefined });
  const remove = 'kubectl delete deployment hello';
  expect(type('create deployment hello --image=nginx')).toEqual({ lacks: 'two', remove });
  type('delete deployment hello');
  expect(type('create deployment hello --image=ngnix --replicas=2')).toEqual({ lacks: 'nginx', remove });
  expect(type('delete deployment hello')).toEqual({ lacks: 'two', remove: undefined });
  // The user is never advised to wait for a state that waiting cannot reach.
  const instead = 'kubectl events --types=Warning';
  expect(type('create deployment hello --image=nginx:none --replicas=2')).toEqual({
    lacks: 'able',
    remove: undefined,
    instead,
    waits: false,
  });
  type('delete deployment hello');
  type('cordon node01');
  type('cordon node02');
  expect(type('create deployment hello --image=nginx --replicas=2')).toEqual({
    lacks: 'able',
    remove: undefined,
    instead,
    waits: false,
  });
  type('delete deployment hello');
  type('uncordon node01');
  expect(type('create deployment hello --image=nginx --replicas=2', 0)).toEqual({ lacks: 'ready', remove: undefined });
  expect(type('get pods')).toBe('here');
});

it('shows how to restart stopped services when the user leaves', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const type = (host: string, line: string) =>
    store.withCluster((cluster) => createLabWorld(cluster).shell(host, line));
  expect(runner.repairs()).toEqual([]);
  type('node02', 'systemctl stop kubelet');
  expect(runner.repairs()).toEqual(['ssh node02 sudo systemctl start kubelet']);
  type('node02', 'systemctl start kubelet');
  expect(runner.repairs()).toEqual([]);
});

it('resumes where the user left off, detects steps already done, and is offered only to new users', () => {
  const store = createStore();
  const type = (line: string): unknown =>
    store.withCluster((cluster) => {
      createLabWorld(cluster).kubectl(line.split(' '), {});
      cluster.advance(cluster.now + readingTimeMs);
    });
  const first = new TutorialRunner(store);
  const look = (): boolean => store.withCluster((cluster) => first.recheck(cluster));
  expect([first.standing, first.isOffered, first.isPossible]).toEqual(['new', true, true]);
  first.enter();
  expect([look(), first.view().n]).toEqual([false, 1]);
  type('create deployment hello --image=nginx --replicas=2');
  expect([look(), look(), first.view().done]).toEqual([true, false, 'here']);
  first.move(1);
  const later = new TutorialRunner(store);
  later.enter();
  expect([later.standing, later.view().n, later.view().done]).toEqual(['started', 2, undefined]);
  later.move(-1);
  expect(later.view().done).toBe('here');
  later.move(1);
  expect([later.view().n, later.view().done]).toEqual([2, undefined]);
  later.move(-1);
  for (let n = 1; n < later.view().of; n += 1) later.move(1);
  later.finish();
  expect([later.standing, later.isOffered, later.find().id]).toEqual(['finished', false, 'second']);
});

const statesOf = (runner: TutorialRunner) => runner.list().map(({ tutorial: _, ...progress }) => progress);

it('completes a step when one command prints the expected output', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const print = (text: string) => {
    runner.recordOutput(text);
    store.withCluster((cluster) => runner.recheck(cluster));
    return runner.view().done;
  };
  runner.enter('second');
  expect([print('NAME\n'), print('Running\n'), print('NAME\nweb Running\n')]).toEqual([undefined, undefined, 'here']);
  runner.move(1);
  expect(print('')).toBeUndefined();
});

it('keeps a position in each tutorial, starting from the progress of an earlier release', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'keys' };
  });
  const runner = new TutorialRunner(store);
  expect([runner.find().id, statesOf(runner)]).toEqual(['first', [{ state: 'started', step: 10 }, { state: 'new' }]]);
  runner.enter('second');
  runner.move(1);
  runner.enter('first');
  expect([runner.view().n, statesOf(runner)[1]]).toEqual([10, { state: 'started', step: 2 }]);
  runner.enter('second');
  runner.finish();
  expect([runner.find().id, statesOf(runner)[1]]).toEqual(['first', { state: 'finished', finishedAt: 5000 }]);
  runner.enter('second');
  runner.restart();
  expect(statesOf(runner)).toEqual([{ state: 'new' }, { state: 'started', step: 1, finishedAt: 5000 }]);
});

it('keeps a tutorial finished that was finished in an earlier release', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'tidy', done: 'here', over: true };
  });
  const runner = new TutorialRunner(store);
  runner.enter();
  runner.restart();
  expect(statesOf(runner)).toEqual([{ state: 'finished' }, { state: 'started', step: 1 }]);
});

it('imports finish times but not positions', () => {
  const position = { walk: 'pods', step: 'run' };
  const own = { ...createEmptyProgress(), tutorials: { first: { finishedAt: 9 }, rbac: { finishedAt: 1 } } };
  const other = { ...own, tutorials: { first: { finishedAt: 2 }, rbac: { finishedAt: 3 }, pods: { position } } };
  expect(mergeProgress(own, other).tutorials).toEqual({ first: { finishedAt: 9 }, rbac: { finishedAt: 3 } });
});

it('rejects an unknown tutorial', () => {
  expect(() => new TutorialRunner(createStore()).enter('secnd')).toThrow(
    'Unknown tutorial "secnd". Did you mean second? Run `cka-lab tutorial list` to list the tutorials.',
  );
});

it.each([
  [
    'checks: [{kind: converge, resource: pods, conditions: [{that: "true", expect: pods}]}]',
    "labs/tutorials/second.yaml:5:21: must be one of authz, file, host, object, because tutorials run in the user's sandbox",
  ],
  ['prepare: [rest]\n    output: [NAME]', 'the setup of a tutorial step cannot wait'],
  ['skip: 5', 'a step needs `checks` or `output`'],
  ['output: ["("]', 'second.yaml:5:14: Invalid regular expression'],
  ['output: [NAME]\n    hint: Use get.', 'a step with a hint cannot have `output` or `skip`'],
  [
    'checks: [{kind: object, resource: pods, conditions: [{that: "true", expect: other}]}]',
    '"other" is missing from `expectations`',
  ],
])('reports an error in the step %j', (step, message) => {
  expect(() => loadSecond(step)).toThrow(message);
});
