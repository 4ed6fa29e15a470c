// Tests an exam from start to report, with a test-controlled clock.
import { beforeEach, describe, expect, it } from 'vitest';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import type { ExamPlan, Lab } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { assignTaskHostnames } from '#practice/session/exams/hosts.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

const minute = 60_000;
const startedAt = Date.parse('2026-03-02T18:00:00Z');

const labOf = (id: string, domain: Lab['domain'], minutes: number): Lab => ({
  id,
  title: `About ${id}`,
  domain,
  competency: `Skill of ${id}`,
  difficulty: 2,
  minutes,
  profile: 'standard',
  task: `Make the ConfigMap ${id}.`,
  hints: ['No.'],
  prepare: [`kubectl create namespace ${id}`],
  given: ['note.txt'],
  files: { 'note.txt': 'given\n' },
  solution: `kubectl create configmap ${id} -n ${id}\n`,
  wrong: {},
  also: {},
  explanation: `Why ${id}.`,
  checks: [
    {
      id: 'made',
      kind: 'object',
      title: 'It is made',
      weight: 60,
      resource: 'configmaps',
      namespace: id,
      name: id,
      conditions: [{ that: 'true', expect: 'it' }],
    },
    {
      id: 'kept',
      kind: 'object',
      title: 'It has a key',
      weight: 40,
      resource: 'configmaps',
      namespace: id,
      name: id,
      conditions: [{ that: 'object.data.key == "1"', expect: 'key=1' }],
    },
  ] as readonly object[] as Lab['checks'],
});

const labs = [labOf('ts-a', 'troubleshooting', 10), labOf('ts-b', 'troubleshooting', 9), labOf('st-c', 'storage', 4)];

const plan: ExamPlan = {
  id: 'mock-x',
  title: 'Mock exam X',
  minutes: 120,
  pass: 66,
  tasks: [
    { n: 1, lab: 'ts-a', weight: 50, minutes: 10, domain: 'troubleshooting' },
    { n: 2, lab: 'ts-not-there', weight: 30, minutes: 9, domain: 'troubleshooting' },
    { n: 3, lab: 'st-c', weight: 20, minutes: 4, domain: 'storage' },
    { n: 4, lab: 'st-not-there', weight: 10, minutes: 4, domain: 'storage' },
  ],
};

let now = startedAt;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = startedAt;
  store = createMemorySessionStore(labs, initialClusterState, () => now, { exams: [plan] });
  session = new Session(store);
});

function type(line: string): string {
  const { stdout, stderr } = store.withCluster((cluster) =>
    createLabWorld(cluster).kubectl(splitCommandLine(line).slice(1), {}),
  );
  return stdout + stderr;
}

it('replaces missing labs from the same domain without duplicates, and notes the change', () => {
  const { tasks, notes } = session.exam.start('mock-x');
  expect(tasks.map(({ n, lab, insteadOf }) => [n, lab.id, insteadOf])).toEqual([
    [1, 'ts-a', undefined],
    [2, 'ts-b', 'ts-not-there'],
    [3, 'st-c', undefined],
  ]);
  expect(notes).toEqual([
    'Task 2 is "About ts-b" instead of ts-not-there, which is not available.',
    'Task 4 was omitted: st-not-there is not available, and there is no other Storage lab to replace it.',
    "The available labs fill only 23 of the exam's 120 minutes.",
  ]);
});

it('assigns each task a unique host, deterministically by seed', () => {
  const hosts = (seed: number) => {
    const { tasks } = session.exam.start('mock-x', { seed });
    session.exam.finish();
    return tasks.map(({ hosts: [host] }) => host);
  };
  const first = hosts(1);
  expect(first).toEqual([
    expect.stringMatching(/^cka\d{4}$/),
    expect.stringMatching(/^cka\d{4}$/),
    expect.stringMatching(/^cka\d{4}$/),
  ]);
  expect(new Set(first).size).toBe(3);
  expect(hosts(1)).toEqual(first);
  expect(hosts(2)).not.toEqual(first);
  for (let seed = 0; seed < 500; seed += 1)
    expect(
      new Set(
        assignTaskHostnames(
          'mock-a',
          seed,
          Array.from({ length: 17 }, (_, i) => ({ n: i + 1 })),
        ).values(),
      ).size,
    ).toBe(17);
});

it('gives each task a separate cluster, and time passes in suspended ones', () => {
  session.exam.start('mock-x');
  expect(session.exam.open(1)).toMatchObject({ n: 1, state: 'current', weight: 50, directory: 'work/exam/01' });
  expect(type('kubectl create configmap ts-a -n ts-a')).toBe('configmap/ts-a created\n');
  session.exam.open(3);
  expect(type('kubectl get configmap ts-a -n ts-a')).toBe(
    'Error from server (NotFound): namespaces "ts-a" not found\n',
  );
  const before = store.loadSuspended('exam/01')?.sim.now as number;
  now += 10 * minute;
  session.exam.open(1);
  expect(type('kubectl get configmap ts-a -n ts-a -o name')).toBe('configmap/ts-a\n');
  expect(store.withCluster((cluster) => cluster.now) - before).toBe(10 * minute);
});

it('rejects lab commands during an exam', () => {
  session.start('ts-a');
  expect(() => session.refuseWhenBusy()).toThrow(
    'The lab ts-a is in progress. Run `cka-lab reset` to restart it on a new cluster, or `cka-lab stop` to return to the sandbox cluster.',
  );
  session.exam.start('mock-x');
  const line =
    'An exam is in progress, so this command is not available. Run `cka-lab exam status` to view the exam, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.';
  for (const command of [
    () => session.refuseWhenBusy(),
    () => session.check(),
    () => session.hint(),
    () => session.solution(),
    () => session.reset(),
    () => session.stop(),
    () => session.start('ts-a'),
  ])
    expect(command).toThrow(line);
  expect(session.current()).toBeUndefined();
  expect(() => session.exam.start('mock-x')).toThrow(
    'An exam is already in progress. Run `cka-lab exam status` to view it, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.',
  );
});

describe('the clock', () => {
  const clock = () => {
    const { state, remaining, warning } = session.exam.running();
    return [state, remaining / minute, warning];
  };

  it('counts down, warns once each at 30, 15 and 5 minutes, and expires', () => {
    session.exam.start('mock-x');
    session.exam.open(1);
    const seen: unknown[] = [];
    for (const passed of [89, 90, 104, 106, 116, 121]) {
      now = startedAt + passed * minute;
      seen.push(clock());
      session.exam.warningSeen();
      expect(session.exam.running().warning).toBeUndefined();
    }
    expect(seen).toEqual([
      ['running', 31, undefined],
      ['running', 30, 30],
      ['running', 16, undefined],
      ['running', 14, 15],
      ['running', 4, 5],
      ['over', 0, undefined],
    ]);
    expect(() => session.exam.open(2)).toThrow('Time is up. Run `cka-lab exam finish` to see your results.');
    expect(session.exam.running().tasks[0]?.time).toBe(120 * minute);
    const report = session.exam.finish();
    expect([report.time, report.at - report.startedAt]).toEqual([120 * minute, 120 * minute]);
  });

  it('can be paused only in practice mode', () => {
    session.exam.start('mock-x');
    expect(() => session.exam.pause()).toThrow('Only an exam that was started with --practice can be paused.');
    session.exam.finish();
    session.exam.start('mock-x', { practice: true });
    session.exam.open(2);
    now += 10 * minute;
    session.exam.pause();
    now += 1000 * minute;
    expect(clock()).toEqual(['paused', 110, undefined]);
    expect(() => session.exam.open(1)).toThrow('The exam is paused. Run `cka-lab exam resume` to continue.');
    session.exam.resume();
    now += 5 * minute;
    expect(clock()).toEqual(['running', 105, undefined]);
    expect(session.exam.running().tasks[1]?.time).toBe(15 * minute);
  });
});

it('grades the state at the deadline', () => {
  session.exam.start('mock-x');
  session.exam.open(3);
  type('kubectl create configmap st-c -n st-c --from-literal=key=1');
  session.exam.open(1);
  type('kubectl create configmap ts-a -n ts-a');
  now += 120 * minute;
  type('kubectl delete configmap ts-a -n ts-a');
  expect(() => session.exam.open(3)).toThrow('Time is up. Run `cka-lab exam finish` to see your results.');
  expect(session.exam.finish().tasks.map(({ points }) => points)).toEqual([60, 0, 100]);
});

it("pausing freezes the exam's clusters and switches to the sandbox", () => {
  session.exam.start('mock-x', { practice: true });
  session.exam.open(1);
  type('kubectl create configmap ts-a -n ts-a');
  const before = store.withCluster((cluster) => cluster.now);
  now += 5 * minute;
  session.exam.pause();
  expect(type('kubectl get configmap -n ts-a')).toBe('No resources found in ts-a namespace.\n');
  type('kubectl create namespace ts-a');
  type('kubectl create configmap ts-a -n ts-a --from-literal=key=1');
  now += 300 * minute;
  session.exam.resume();
  expect(type('kubectl get configmap ts-a -n ts-a -o jsonpath={.data}')).toBe('');
  expect(store.withCluster((cluster) => cluster.now)).toBe(before);
  session.exam.pause();
  expect(session.exam.finish().tasks[0]?.points).toBe(60);
});

it('a suspended cluster advances by at most ten minutes, enough to settle', () => {
  session.exam.start('mock-x');
  session.exam.open(1);
  session.exam.open(2);
  const before = store.loadSuspended('exam/01')?.sim.now as number;
  now += 100 * minute;
  session.exam.open(1);
  expect(store.withCluster((cluster) => cluster.now) - before).toBe(10 * minute);
});

it('the report includes points, findings with reasons, times, domain shares, advice and a comparison', () => {
  session.exam.start('mock-x');
  session.exam.finish();
  now += 24 * 60 * minute;
  session.exam.start('mock-x');
  session.exam.open(1);
  type('kubectl create configmap ts-a -n ts-a');
  session.exam.markDone(1);
  now += 25 * minute;
  session.exam.open(2);
  type('kubectl create configmap ts-b -n ts-b --from-literal=key=1');
  now += 5 * minute;
  const report = session.exam.finish();
  expect(report).toMatchObject({ number: 2, score: 60, pass: 66, passed: false, change: 60, time: 30 * minute });
  expect(report.tasks.map(({ n, earned, time, opened }) => [n, earned, time / minute, opened])).toEqual([
    [1, 30, 25, true],
    [2, 30, 5, true],
    [3, 0, 0, false],
  ]);
  expect(report.tasks[0]?.results[1]).toMatchObject({
    passed: false,
    findings: [{ expected: 'key=1', found: 'not set' }],
  });
  expect(report.tasks[0]).toMatchObject({
    explanation: 'Why ts-a.',
    solution: 'kubectl create configmap ts-a -n ts-a\n',
  });
  expect(report.domains.map(({ name, earned, weight, percent }) => [name, earned, weight, percent])).toEqual([
    ['Troubleshooting', 60, 80, 75],
    ['Storage', 0, 20, 0],
  ]);
  expect(report.again).toEqual(['ts-a', 'st-c']);
  expect(report.next).toEqual([
    {
      continues: 1,
      kind: 'lab',
      id: 'ts-a',
      title: 'About ts-a',
      why: '20 of 50 points lost',
      cause: { kind: 'lost-points', lost: 20, weight: 50 },
    },
    {
      kind: 'lab',
      id: 'st-c',
      title: 'About st-c',
      why: '20 points, never opened',
      cause: { kind: 'never-opened', lost: 20, weight: 20 },
    },
  ]);
  expect(report.advice).toEqual([
    'Task 1 took 25 minutes (target: 10) and earned 30 of 50 points. When a task reaches its target time, flag it and move on.',
    'Task 3 was never opened (20 points). You finished with 90 minutes remaining. Read every task in the first quarter of the exam, and start with the short tasks that are worth the most points.',
    'You averaged 0:30 per point. To earn 66 points in 120 minutes, you need to average 1:49 or less.',
    'Task 1 was marked as answered but lost points. Verify your work with kubectl before you mark a task as answered.',
  ]);
  expect(
    session.exam.offers().map(({ id, attempts, best, there, tasks }) => [id, attempts, best, there, tasks]),
  ).toEqual([
    ['mock-x', 2, 60, 2, 4],
    ['placement', 0, undefined, undefined, undefined],
    ['generated', 0, undefined, undefined, undefined],
    ['hard', 0, undefined, 17, 17],
    ['random', 0, undefined, undefined, undefined],
  ]);
  expect(session.exam.view()).toBeUndefined();
  expect(session.exam.report(1).score).toBe(0);
});

it('advises a candidate who opened every task but spent too long on two', () => {
  session.exam.start('mock-x');
  for (const [n, minutes] of [
    [1, 20],
    [2, 9],
    [3, 41],
  ] as const) {
    session.exam.open(n);
    now += minutes * minute;
  }
  expect(session.exam.finish().advice).toEqual([
    'You lost the most points in Troubleshooting: 80 of 80.',
    'Tasks 1 and 3 ran over their target times by 47 minutes in total. Task 3 took 41 minutes (target: 4) and earned 0 of 20 points. When a task reaches its target time, flag it and move on.',
    'Tasks 1, 2 and 3 took 70 minutes and earned no points.',
    'You finished with 50 minutes remaining. Use any spare time to reread each task and verify your work.',
  ]);
});

it('grades again if another window switches the task during grading', () => {
  session.exam.start('mock-x');
  session.exam.open(1);
  type('kubectl create configmap ts-a -n ts-a');
  const grading = session.exam.finishing();
  grading.next();
  new Session(store).exam.open(2);
  Array.from(grading);
  expect(session.exam.reports().map(({ tasks }) => tasks.map(({ points }) => points))).toEqual([[60, 0, 0]]);
});

it('stores the notepad with the exam, and later with its record', () => {
  session.exam.start('mock-x');
  session.exam.saveNotepad('2: look again\n');
  session.exam.open(1);
  expect(new Session(store).exam.notepad()).toBe('2: look again\n');
  expect(session.exam.finish()).toMatchObject({
    notepad: '2: look again\n',
    notes: [
      expect.stringMatching(/^Task 2 is "About ts-b" instead of/),
      expect.stringMatching(/^Task 4 was omitted/),
      expect.any(String),
    ],
  });
  expect(session.exam.notepad()).toBe('2: look again\n');
});

it('prepares a task when it is first opened, and does not count that time', () => {
  const { createCluster } = store;
  let created = 0;
  store.createCluster = (profile) => {
    created += 1;
    now += 4_000;
    return createCluster(profile);
  };
  session.exam.start('mock-x');
  expect(created).toBe(0);
  session.exam.open(1);
  now += 50 * minute;
  for (const n of [3, 1, 3]) session.exam.open(n);
  const { used, tasks } = session.exam.running();
  expect({ created, used, times: tasks.map(({ time }) => time) }).toEqual({
    created: 2,
    used: 50 * minute,
    times: [50 * minute, 0, 0],
  });
  now += 70 * minute - 1;
  expect(type('kubectl create configmap st-c -n st-c --from-literal=key=1')).toBe('configmap/st-c created\n');
  now += minute;
  const report = session.exam.finish();
  expect(report.tasks.map(({ n, opened, points }) => [n, opened, points])).toEqual([
    [1, true, 0],
    [2, false, 0],
    [3, true, 100],
  ]);
  expect([created, report.tasks[1]?.results.map(({ title }) => title), report.tasks[1]?.explanation]).toEqual([
    2,
    ['It is made', 'It has a key'],
    'Why ts-b.',
  ]);
});
