// Tests working on a task: practice and tests, results in a small window, and the documentation for the task.
import { expect, it } from 'vitest';
import { startExam } from '#app/ui/screens/exam/actions.ts';
import { startLab } from '#app/ui/screens/lab/start.ts';
import { cutAtSentence } from '#app/ui/text/wrap.ts';
import type { CheckResult } from '#practice/labs/index.ts';
import type { Session } from '#practice/session/index.ts';
import { keys, openTestApp, pauseTyping, sizes } from './window.tsx';

async function openLab(columns: number, rows: number, id = 'web') {
  const window = openTestApp(columns, rows);
  const { session } = window.deps;
  session.start(id);
  window.app.work('lab', id);
  await window.type('');
  return { ...window, session };
}

it('asks for the solution only once, and adds a step only while it is open', async () => {
  const { type, frame, session } = await openLab(80, 24);
  await type(keys.f4);
  expect(frame()).toContain('The next step shows part of the answer');
  session.opened().helped = true;
  await type('\r', keys.escape);
  expect(frame()).not.toContain('Solution ─');
  await type(keys.f4);
  expect(frame()).toMatch(/\n Solution ─.* 1\/2\b/);
  await type(keys.f4);
  expect(frame()).toMatchSnapshot();
});

/** The storage skill rises a level, and the estimate rises. */
function fakeChanges({ progress }: Session, isTest: boolean): void {
  const skill = { id: 'claims', title: 'Claims', from: 'learned', level: isTest ? 'proven' : 'practiced' } as const;
  const estimate = { before: { expected: 61, low: 53, high: 69 }, after: { expected: 63, low: 55, high: 71 } };
  progress.changesOf = () => ({ skills: [skill], best: 190_000, wonBack: 0, ...(isTest && { estimate }) });
  progress.describeTest = () => ({ isEvidence: true });
}

it.each(sizes)('shows the result of a solved lab, and returns to its terminal, at %dx%d', async (...size) => {
  const { type, frame, session } = await openLab(...size, 'claim');
  const results = session.check().results.map((result) => ({ ...result, passed: true }));
  fakeChanges(session, false);
  session.check = () => {
    session.opened().solved = true;
    return { points: 100, passed: true, results };
  };
  await type('ls\r', keys.f2);
  const result = frame();
  expect(result).toMatchSnapshot();
  await type(keys.escape);
  expect(frame()).toContain('said: ls');
  await type(`${keys.menu}d`);
  expect(frame()).toBe(result);
});

async function openTest(columns = 80, rows = 24) {
  const window = await openLab(columns, rows, 'claim');
  const { app, session } = window;
  session.opened().kind = 'test';
  fakeChanges(session, true);
  session.submit = () => {
    Object.assign(session.opened(), { kind: 'afterTest' });
    return { ...session.check(), open: session.opened() };
  };
  app.sessionChanged();
  await window.type('');
  return window;
}

it('a test has no help, asks once before it is submitted, and continues as a lab', { tags: ['nightly'] }, async () => {
  const { type, frame, app } = await openTest();
  const before = frame();
  expect(before).toMatchSnapshot('task');
  await type(keys.f3, keys.f4, `${keys.menu}y`, keys.escape);
  expect(frame()).toBe(before);
  await type(keys.f8);
  expect(frame()).not.toContain('For this task');
  await type(keys.escape, keys.f2);
  expect(frame()).toMatchSnapshot('question');
  // The app ignores Enter, and does not offer it, until the user has stopped typing.
  app.deps.typeAheadDelays.typing = 600_000;
  await type('\r', '\r');
  expect(frame()).toMatch(/Finish this task from where you stopped.*\n +\^G Menu$/s);
  await pauseTyping(app);
  expect(frame()).toMatchSnapshot('result');
  await type('\r');
  expect(frame()).toMatch(/^ LAB .*× It has two replicas\n.*base:~\$/s);
});

it('asks before another lab ends a test, but not after it was submitted', async () => {
  const { type, frame, app, session } = await openTest();
  const role = { id: 'role', title: 'A role' };
  startLab(app, role);
  await type('');
  expect(frame()).toContain('\n End the test "A claim that is bound"? It is graded as it is.\n');
  await type(keys.escape, keys.f2, '\r');
  startLab(app, role);
  await type('');
  expect(session.opened().lab.id).toBe('role');
});

it('has Live beside the task from 160 columns, and never in a test', async () => {
  expect((await openLab(160, 45)).frame()).toContain('╭─ Live ─');
  expect((await openLab(159, 45)).frame()).not.toContain('╭');
  const test = await openTest(160, 45);
  await test.type(keys.menu);
  expect(test.frame()).not.toContain('Live');
});

it('leaves eight rows to the terminal at 80x24, and lists all failed checks', async () => {
  const { type, frame, session } = await openLab(80, 24);
  const sentence =
    'Create a Deployment that runs two replicas of the image, and expose it on port 80 in the namespace.';
  session.opened().lab.task = `**Task**\n\n${[1, 2, 3, 4, 5, 6].map((n) => `${n}. ${sentence}`).join('\n')}`;
  const results = [1, 2, 3, 4].map(
    (n): CheckResult => ({
      ...{ id: `c${n}`, kind: 'object', title: `Check ${n}`, weight: 25, points: 0, passed: false, why: sentence },
      findings: [{ expected: `${n + 1} replicas`, found: 'one' }],
    }),
  );
  session.check = () => ({ points: 0, passed: false, results });
  await type(keys.f2);
  expect(frame()).toMatchSnapshot();
  const countTerminalRows = () =>
    frame().split('\n').length -
    2 -
    frame()
      .split('\n')
      .findIndex((row) => row.includes('─ 1 base ─'));
  expect(countTerminalRows()).toBe(8);
  await type('\r');
  expect(countTerminalRows()).toBe(8);
});

it.each([
  [
    ['One sentence that', 'ends. Another that', 'goes on.'],
    ['One sentence that', 'ends. …'],
  ],
  [['1. First', '2. Second that', '   goes on'], ['1. First']],
  [['Done.', 'Create these:', '• a'], ['Done.']],
  [
    ['a: 1', 'b: 2', 'c: 3'],
    ['a: 1', 'b: 2'],
  ],
])('cuts %j to two rows at the end of a sentence', (lines, expected) => {
  expect(cutAtSentence(lines, 2)).toEqual(expected);
});

it("lists the task's page first, and keeps a page beside the task while the user types", async () => {
  const { type, frame } = await openLab(160, 45, 'claim');
  await type(keys.f8, '\r', keys.escape, 'one\r');
  expect(frame()).toMatch(/╭─ Docs ─.*A claim asks for a volume.*said: one/s);
  await type(keys.f8, '/containers', '\r', keys.escape, 'two\r');
  expect(frame()).toMatch(/╭─ Docs ─.*A pod has containers.*said: two/s);
  await type(keys.escape);
  expect(frame()).not.toContain('╭─ Docs');
});

it('lists no page first for an exam task without links, and records the ones that are opened', async () => {
  const { app, deps, type, frame } = openTestApp(80, 24);
  const recorded: string[] = [];
  deps.session.exam.recordPages = (ids) => void recorded.push(...ids);
  startExam(app, 'mock-a', 120, {});
  await type('\r', keys.f7, keys.f8);
  expect(frame()).toContain('Claims');
  expect(frame()).not.toContain('For this task');
  await type('/claims', '\r');
  expect(recorded).toEqual(['claims']);
});
