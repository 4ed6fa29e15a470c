// Tests the tutorial runner: unmet requirements, saved positions, and errors in tutorial files.
import { expect, it } from 'vitest';
import { readTutorials } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { applyEdit, isTutorial, loadLab, type Tutorial } from '#practice/labs/index.ts';
import { createEmptyProgress, mergeProgress } from '#practice/progress/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { formatStepHint } from '#practice/session/hints/stepHint.ts';
import { typeCommand } from '#practice/session/labs/tutorialReplay.ts';
import { TutorialRunner } from '#practice/session/labs/tutorials.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { createTerminal } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../../labs/learner.ts';

/** Milliseconds for the user to read the output and for the cluster to act on a command. */
const readingTimeMs = 10_000;

const tutorialSource = (step: string): string => `id: second
steps:
  - id: one
    solution: kubectl get pods
    ${step}
    title: List Pods
    text: List the Pods.
    explanation: These are the Pods.
  - {id: two, solution: kubectl get nodes, output: [node01], title: Nodes, text: List them., explanation: Done.}
order: 2
title: Second
summary: The second tutorial.
minutes: 1
kind: tutorial
skills: [pods]
drills: [dr-scale]
lab: web
test: [gen-workloads/sidecar]
expectations: {pods: some Pods}
`;

function loadSecond(step: string, more = '', files = {}): Tutorial {
  const lab = loadLab('labs/tutorials/second', { 'lab.yaml': tutorialSource(step) + more, ...files });
  if (!isTutorial(lab)) throw new Error('the lab is not a tutorial');
  return lab;
}

const createStore = (second = loadSecond('output: [NAME, Running]')) =>
  createMemorySessionStore(
    [],
    () => initialClusterState('standard'),
    () => 5000,
    { tutorials: [...readTutorials().slice(0, 1), second] },
  );

it('reports unmet requirements and how to remove conflicting objects', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const type = (line: string, seconds = 10) =>
    store.withCluster((cluster) => {
      createLabWorld(cluster).kubectl(line.split(' '), {});
      cluster.advance(cluster.now + seconds * 1000);
      runner.recheck(cluster);
      const { steps, unmet } = runner.current();
      const { expectation, remove, instead, isPending } = unmet ?? {};
      return steps.done ?? { expectation, remove, ...(instead ? { instead, isPending } : {}) };
    });
  runner.enter();
  expect(type('get pods')).toEqual({ expectation: 'two', remove: undefined });
  const remove = 'kubectl delete deployment hello';
  expect(type('create deployment hello --image=nginx')).toEqual({ expectation: 'two', remove });
  type('delete deployment hello');
  expect(type('create deployment hello --image=ngnix --replicas=2')).toEqual({ expectation: 'nginx', remove });
  expect(type('delete deployment hello')).toEqual({ expectation: 'two', remove: undefined });
  // The user is never advised to wait for a state that waiting cannot reach.
  const instead = 'kubectl events --types=Warning';
  expect(type('create deployment hello --image=nginx:none --replicas=2')).toEqual({
    expectation: 'able',
    remove: undefined,
    instead,
    isPending: false,
  });
  type('delete deployment hello');
  type('cordon node01');
  type('cordon node02');
  expect(type('create deployment hello --image=nginx --replicas=2')).toEqual({
    expectation: 'able',
    remove: undefined,
    instead,
    isPending: false,
  });
  type('delete deployment hello');
  type('uncordon node01');
  expect(type('create deployment hello --image=nginx --replicas=2', 0)).toEqual({
    expectation: 'ready',
    remove: undefined,
  });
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

it('resumes where the user left off, and detects steps already done', () => {
  const store = createStore();
  const type = (line: string): unknown =>
    store.withCluster((cluster) => {
      createLabWorld(cluster).kubectl(line.split(' '), {});
      cluster.advance(cluster.now + readingTimeMs);
    });
  const first = new TutorialRunner(store);
  const recheck = (): boolean => store.withCluster((cluster) => first.recheck(cluster));
  expect([first.list()[0]?.state, first.isPossible]).toEqual(['new', true]);
  first.enter();
  expect([recheck(), first.current().steps.page]).toEqual([false, 1]);
  type('create deployment hello --image=nginx --replicas=2');
  expect([recheck(), recheck(), first.current().steps.done]).toEqual([true, false, 'here']);
  first.move(1);
  const later = new TutorialRunner(store);
  later.enter();
  expect([later.list()[0]?.state, later.current().steps.page, later.current().steps.done]).toEqual([
    'started',
    2,
    undefined,
  ]);
  later.move(-1);
  expect(later.current().steps.done).toBe('here');
  later.move(1);
  expect([later.current().steps.page, later.current().steps.done]).toEqual([2, undefined]);
  later.finish();
  expect([later.list()[0]?.state, later.find().id]).toEqual(['finished', 'second']);
});

const statesOf = (runner: TutorialRunner) => runner.list().map(({ tutorial: _, ...progress }) => progress);

it('completes a step when one command prints the expected output', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const print = (text: string) => {
    runner.recordCommand({ line: 'kubectl get pods', output: text, status: 0 });
    store.withCluster((cluster) => runner.recheck(cluster));
    return runner.current().steps.done;
  };
  runner.enter('second');
  expect([print('NAME\n'), print('Running\n'), print('NAME\nweb Running\n')]).toEqual([undefined, undefined, 'here']);
  runner.move(1);
  expect(print('')).toBeUndefined();
});

it('keeps a position in each tutorial, starting from the progress of an earlier release', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'forsaken' };
  });
  const runner = new TutorialRunner(store);
  expect([runner.find().id, statesOf(runner)]).toEqual(['first', [{ state: 'started', step: 10 }, { state: 'new' }]]);
  runner.enter('second');
  runner.move(1);
  runner.enter('first');
  expect([runner.current().steps.page, statesOf(runner)[1]]).toEqual([10, { state: 'started', step: 2 }]);
  runner.enter('second');
  runner.finish();
  expect([runner.find().id, statesOf(runner)[1]]).toEqual(['first', { state: 'finished', finishedAt: 5000 }]);
  runner.enter('second');
  runner.restart(() => {});
  expect(statesOf(runner)).toEqual([{ state: 'new' }, { state: 'started', step: 1, finishedAt: 5000 }]);
});

it('keeps a tutorial finished that was finished in an earlier release', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'tidy', done: 'here', over: true };
  });
  const runner = new TutorialRunner(store);
  runner.enter();
  runner.restart(() => {});
  expect(statesOf(runner)).toEqual([{ state: 'finished' }, { state: 'started', step: 1 }]);
});

it('resumes at a step that the user was rereading, and keeps the later steps complete', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'ask', done: 'here', passed: 'replace' };
  });
  const runner = new TutorialRunner(store);
  runner.enter();
  expect(runner.current().steps).toMatchObject({ page: 3, viewed: 1, done: 'here' });
  expect(statesOf(runner)[0]).toEqual({ state: 'started', step: 1 });
  runner.move(1);
  expect(store.readProgress().walk).toEqual({ walk: 'first', step: 'list', done: 'here', passed: 'replace' });
  runner.move(1);
  expect(runner.current().steps).toMatchObject({ page: 3, done: 'here' });
  runner.move(1);
  expect(store.readProgress().walk).toEqual({ walk: 'first', step: 'cordon' });
});

it.each([
  [{ step: 'keys' }, 'service'],
  [{ step: 'refused', done: 'here' }, 'service'],
  [{ step: 'cordon', passed: 'elect', done: 'here' }, 'service'],
  [{ step: 'service' }, 'service'],
  [{ step: 'rules', done: 'here' }, 'tidy'],
] as const)('resumes the earlier, longer first tutorial from %j at the step %s', (position, step) => {
  const store = createStore();
  store.withCluster((cluster) => createLabWorld(cluster).kubectl('create deploy hello --image=nginx'.split(' '), {}));
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', ...position };
  });
  new TutorialRunner(store).enter();
  expect(store.readProgress().walk).toEqual({ walk: 'first', step });
});

it('asks, and then restores the scheduler that a moved step had stopped', () => {
  const store = createStore();
  const shell = (host: string, line: string) =>
    store.withCluster((cluster) => createLabWorld(cluster).shell(host, line).stdout);
  const directory = '/etc/kubernetes/manifests';
  shell('controlplane', `touch /usr/local/bin/etcd-keys; mv ${directory}/kube-scheduler.yaml /home/candidate`);
  shell('node01', `touch /etc/kubernetes/scheduler.conf ${directory}/kube-scheduler.yaml`);
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'restore' };
  });
  // The release that had this step did not record which files the tutorial created. This store rolls nothing back, so
  // it shows what happens once the user agrees.
  expect(() => new TutorialRunner(store).enter()).toThrow(
    `The tutorial would delete or change your controlplane:/home/candidate/kube-scheduler.yaml, node01:${directory}/kube-scheduler.yaml.`,
  );
  const found = ['controlplane', 'node01'].map((host) => shell(host, `ls ${directory} | grep scheduler`));
  expect(found).toEqual(['kube-scheduler.yaml\n', '']);
});

it('starts at the first step if the saved step no longer exists', () => {
  const store = createStore();
  store.changeProgress((draft) => {
    draft.walk = { walk: 'second', step: 'removed' };
  });
  expect(statesOf(new TutorialRunner(store))[1]).toEqual({ state: 'started', step: 1 });
});

it("sets up a step without advancing the sandbox's clock or recording an attempt", () => {
  const step = 'output: [NAME]\n    given: [web.yaml]\n    prepare: [kubectl apply -f web.yaml]';
  const manifest =
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}';
  const store = createStore(loadSecond(step, '', { 'files/web.yaml': manifest }));
  const runner = new TutorialRunner(store);
  runner.enter('second');
  const [file, phase] = store.withCluster((cluster) => [
    cluster.state.base.files['/home/candidate/web.yaml']?.text,
    createLabWorld(cluster).kubectl(['get', 'pod', 'web', '-o', 'jsonpath={.status.phase}'], {}).stdout,
  ]);
  expect([file, phase]).toEqual([manifest, 'Pending']);
  runner.finish();
  expect(store.readProgress()).toEqual({
    ...createEmptyProgress(),
    walk: { walk: 'second', step: 'two', done: 'here', over: true },
    tutorials: {
      second: { finishedAt: 5000, unitStartedAt: 5000, test: ['gen-workloads/sidecar'], worked: { at: 5000, time: 0 } },
    },
  });
});

it('finishes although a cleanup command fails, and runs the remaining ones', () => {
  const cleanup = 'cleanup: [kubectl delete pod missing, kubectl cordon node01]';
  const store = createStore(loadSecond('output: [NAME]', cleanup));
  const runner = new TutorialRunner(store);
  runner.enter('second');
  expect([runner.finish(), runner.list()[1]?.state]).toEqual([false, 'finished']);
  const args = ['get', 'node', 'node01', '-o', 'jsonpath={.spec.unschedulable}'];
  expect(store.withCluster((cluster) => createLabWorld(cluster).kubectl(args, {}).stdout)).toBe('true');
});

it.each([
  ['prepare: [kubectl cordon node01]', 'requires `profile`; in the sandbox, use the `prepare` of a step'],
  ['profile: ha\ncleanup: [kubectl cordon node01]', 'is not needed with `profile`'],
  ['movedSteps: {three: four}', 'must map a removed step to an existing one'],
  ['movedSteps: {one: two}', 'must map a removed step to an existing one'],
])('reports an error in %j', (fields, message) => {
  expect(() => loadSecond('output: [NAME]', fields)).toThrow(message);
});

it('imports finish times but not positions', () => {
  const position = { walk: 'pods', step: 'run' };
  const own = { ...createEmptyProgress(), tutorials: { first: { finishedAt: 9 }, rbac: { finishedAt: 1 } } };
  const other = { ...own, tutorials: { first: { finishedAt: 2 }, rbac: { finishedAt: 3 }, pods: { position } } };
  expect(mergeProgress(own, other).tutorials).toEqual({
    first: { finishedAt: 9, firstFinishedAt: 2 },
    rbac: { finishedAt: 3, firstFinishedAt: 1 },
  });
});

it('imports the timer, the start of a unit and a passed challenge, but no unit for a tutorial of an earlier release', () => {
  const rbac = { testedOutAt: 4, unitStartedAt: 4, worked: { at: 4, time: 1 } };
  const own = { ...createEmptyProgress(), tutorials: { first: { finishedAt: 9, unitStartedAt: 9 }, rbac } };
  const pods = { worked: { at: 7, time: 2 } };
  const worked = { at: 8, time: 3 };
  const tutorials = { first: { finishedAt: 2 }, rbac: { finishedAt: 8, unitStartedAt: 8, worked }, pods };
  const other = { ...own, tutorials };
  const merged = { first: { finishedAt: 9, firstFinishedAt: 2 }, rbac: { ...rbac, finishedAt: 8, worked }, pods };

  expect(mergeProgress(own, other).tutorials).toEqual(merged);
  expect(mergeProgress(other, own).tutorials).toEqual(merged);
  expect(mergeProgress(mergeProgress(own, other), other).tutorials).toEqual(merged);
});

it('times the work of one day, without long pauses and the time spent elsewhere', () => {
  let now = Date.parse('2026-03-02T09:00:00Z');
  const tutorials = [loadSecond('output: [NAME, Running]')];
  const store = createMemorySessionStore(
    [],
    () => initialClusterState('standard'),
    () => now,
    { tutorials },
  );
  const runner = new TutorialRunner(store);
  const enter = (): void => runner.enter('second');
  const type = (): void => runner.recordCommand({ line: 'ls', output: '', status: 0 });
  const countAfter = (minutes: number, act: () => void): number => {
    now += minutes * 60_000;
    act();
    return store.readProgress().tutorials!.second!.worked!.time / 60_000;
  };

  expect([
    countAfter(0, enter),
    countAfter(3, type),
    countAfter(11, type),
    countAfter(5, enter),
    countAfter(2, () => runner.move(1)),
    countAfter(-30, type),
    countAfter(24 * 60, type),
    countAfter(1, () => runner.finish()),
  ]).toEqual([0, 3, 3, 3, 5, 5, 0, 1]);
});

it('tests out of a tutorial only from its first step, and only once', () => {
  const second = loadSecond('output: [NAME]');
  const store = createStore({ ...second, steps: [second.steps[0], { ...second.steps[1]!, challenge: true }] });
  const runner = new TutorialRunner(store);
  const readAfter = (act: () => unknown) => {
    act();
    const { steps, testOut } = runner.current();
    return [steps.page, testOut];
  };

  expect(readAfter(() => runner.enter('second'))).toEqual([1, 'possible']);
  expect(readAfter(() => runner.testOut())).toEqual([2, 'chosen']);
  expect(readAfter(() => runner.cancelTestOut())).toEqual([1, 'possible']);
  expect(readAfter(() => runner.skipStep())).toEqual([2, undefined]);

  runner.testOut();
  expect(readAfter(() => runner.restoreStep())).toEqual([2, 'chosen']);
  expect(readAfter(() => runner.enter('second'))).toEqual([2, 'chosen']);
  runner.finish();
  expect(runner.list()[1]).toMatchObject({ state: 'finished', finishedAt: 5000 });
  expect(readAfter(() => runner.enter('second'))).toEqual([1, undefined]);
  expect(store.readProgress().tutorials?.second).toEqual({
    testedOutAt: 5000,
    unitStartedAt: 5000,
    test: ['gen-workloads/sidecar'],
    worked: { at: 5000, time: 0 },
  });
});

it('rejects an unknown tutorial', () => {
  expect(() => new TutorialRunner(createStore()).enter('secnd')).toThrow(
    'Unknown tutorial "secnd". Did you mean second? Run `cka-lab tutorial list` to list the tutorials.',
  );
});

it.each([
  [
    'checks: [{kind: converge, resource: pods, conditions: [{that: "true", expect: pods}]}]',
    "labs/tutorials/second/lab.yaml:5:21: must be one of authz, file, host, object, because tutorials run in the user's sandbox",
  ],
  ['prepare: [rest]\n    output: [NAME]', 'the setup of a tutorial step cannot wait'],
  ['skip: 5', 'a step needs `checks` or `output`'],
  ['output: [NAME]\n    background: setup.sh', 'unknown field background'],
  ['output: [NAME]\n    given: [web.yaml]', 'second/lab.yaml:6:13: files/web.yaml does not exist'],
  ['output: ["("]', 'second/lab.yaml:5:14: Invalid regular expression'],
  [
    'checks: [{kind: object, resource: pods, conditions: [{that: "true", expect: other}]}]',
    '"other" is missing from `expectations`',
  ],
])('reports an error in the step %j', (step, message) => {
  expect(() => loadSecond(step)).toThrow(message);
});

it('names the namespace of a command that has succeeded in the wrong one', { tags: ['nightly'] }, () => {
  const store = createStore(readTutorials().find(({ id }) => id === 'inspect'));
  const runner = new TutorialRunner(store);
  runner.enter('inspect');
  while (runner.current().steps.page < 6) runner.skipStep();
  const type = (line: string) =>
    store.withCluster((cluster) => {
      runner.recordCommand(typeCommand(cluster, createTerminal(cluster), runner.current().lab.steps[5]!, line));
      runner.recheck(cluster);
      return runner.current().status;
    });
  const usedIn = (used: string) => ({ kind: 'incomplete', namespace: { used, wanted: 'bookshop' } });

  expect(type("kubectl get pods -l 'tier!=backend'")).toEqual(usedIn('default'));
  expect(type("k get po -l 'tier!=backend' -o name | sort")).toEqual(usedIn('default'));
  expect(type("kubectl get pods -n bookshp -l 'tier!=backend'")).toEqual(usedIn('bookshp'));
  expect(type('kubectl get nodes')).toEqual({ kind: 'incomplete' });
  type('kubectl config set-context --current --namespace=bookshop');
  expect(type('kubectl get pods -l tier=none')).toEqual({ kind: 'incomplete' });
});

it('tells partial progress from a mistake, and names what is broken', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const type = (line: string, seconds = 10) =>
    store.withCluster((cluster) => {
      runner.recordCommand(typeCommand(cluster, createTerminal(cluster), runner.current().lab.steps[0], line));
      cluster.advance(cluster.now + seconds * 1000);
      runner.recheck(cluster);
      return runner.current().status;
    });
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'challenge' };
  });
  runner.enter();
  expect(runner.current().status).toEqual({ kind: 'untouched' });
  expect(type('kubectl get pods')).toEqual({ kind: 'partial' });
  expect(type('ectl get pods')).toEqual({ kind: 'incomplete', hasFailed: true });
  expect(type('kubectl expose deployment welcome --port=80')).toEqual({ kind: 'broken' });
  expect(type('kubectl create deployment welcome --image=httpd:none --replicas=3')).toEqual({ kind: 'partial' });
  expect(type('kubectl expose deployment welcome --port=81 --name=other')).toEqual({ kind: 'incomplete' });
  expect(type('kubectl expose deployment welcome --port=80')).toEqual({
    kind: 'broken',
    subject: { type: 'pod', name: expect.stringMatching(/^welcome-/), namespace: 'default' },
  });
  type('kubectl delete deployment welcome');
  expect(type('kubectl create deployment welcome --image=httpd --replicas=3', 0)).toEqual({ kind: 'waiting' });
  expect(type('kubectl get pods')).toEqual({ kind: 'done' });
});

it('stops advising to wait when waiting has not helped', () => {
  const store = createStore();
  const runner = new TutorialRunner(store);
  const type = (line: string, seconds: number) =>
    store.withCluster((cluster) => {
      runner.recordCommand(typeCommand(cluster, createTerminal(cluster), runner.current().lab.steps[0], line));
      runner.recheck(cluster);
      cluster.advance(cluster.now + seconds * 1000);
      runner.recheck(cluster);
      return runner.current().status.kind;
    });
  runner.enter();
  type('ssh controlplane sudo rm /etc/kubernetes/manifests/kube-scheduler.yaml', 30);
  expect(type('kubectl create deployment hello --image=nginx --replicas=2', 40)).toBe('waiting');
  expect([runner.isWaiting, type('kubectl get pods', 30), runner.isWaiting]).toEqual([true, 'stalled', false]);
  store.changeProgress((draft) => {
    draft.walk = { walk: 'first', step: 'list' };
  });
  expect([type('kubectl get pods -l app=other', 40), type('kubectl get pods -l app=other', 30)]).toEqual([
    'incomplete',
    'stalled',
  ]);
});

it('derives a hint for a step that has none', () => {
  const [first] = readTutorials();
  const hints = first?.steps
    .filter(({ id }) => ['silence', 'lost', 'return', 'challenge'].includes(id))
    .map((step) => formatStepHint(loadTranslations('en'), first, step));
  expect(hints).toEqual([
    'Type `systemctl stop` with the arguments that are shown. Tab completes a name, and ↑ recalls a command so that you can correct it.',
    'No command is needed. The step completes as time passes, and you can skip the wait.',
    'Use the command that stopped it, with `start` instead of `stop`.',
    'Commands that you can use: `kubectl create deployment`, `kubectl expose`. Add `--help` to see how a command is used.',
  ]);
});

it('derives a hint on the editor for a demonstration that edits a file', () => {
  const editor = readTutorials().find(({ id }) => id === 'editor');
  const step = editor?.steps.find(({ id }) => id === 'paste');
  expect(editor && step && formatStepHint(loadTranslations('en'), editor, step)).toBe(
    'Add the lines with `+`, and remove those with `-`. In vim, Esc and `u` undo a change, and `:wq` saves and quits.',
  );
});

it('applies the hunks of an edit where they match, and rejects invalid edits', () => {
  expect(applyEdit('a\nb\na\nc\n', '-a\n+x\n c\n@@\n-missing\n@@\n+end')).toBe('a\nb\nx\nc\nend\n');
  expect(() => loadSecond('output: [a]\n    edit: plain')).toThrow('each line must be @@, or start with');
  expect(() => loadSecond('output: [a]\n    replayUntil: one')).toThrow('must be the ID of a later step');
});
