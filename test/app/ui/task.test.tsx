// Tests working on a task: practice and tests, results in a small window, and the documentation for the task.
import { expect, it } from 'vitest';
import { cutAtSentence } from '#app/ui/text/wrap.ts';
import type { CheckResult } from '#practice/session/labs/index.ts';
import { keys, openTestApp } from './window.tsx';

async function openLab(columns: number, rows: number, id = 'web') {
  const window = openTestApp(columns, rows);
  const { session } = window.deps;
  session.start(id);
  window.app.work('lab', id);
  await window.type('');
  return { ...window, session, lastRows: (count: number) => window.frame().split('\n').slice(-count) };
}

it('names no price in practice, and asks for the solution only once', async () => {
  const { type, frame, lastRows } = await openLab(80, 24);
  expect(lastRows(2)[0]).toBe('');
  await type(keys.f4);
  expect(lastRows(1)[0]).toMatch(/^ You have not solved this lab yet\. Show the solution\? +y Yes/);
  await type('y', keys.escape, keys.f4);
  expect(frame()).toMatch(/^ Solution: A web server/);
});

async function openTest() {
  const window = await openLab(80, 24, 'claim');
  const { app, session } = window;
  Object.assign(session.opened(), { mode: 'test' });
  session.progress.describeTest = () => ({ isEvidence: true, proven: [] });
  session.submit = () => {
    Object.assign(session.opened(), { mode: 'practice' });
    return session.check();
  };
  app.changed();
  await window.type('');
  return window;
}

it('a test has no help, asks once before it is submitted, and continues as practice', async () => {
  const { type, frame, lastRows } = await openTest();
  expect(frame()).toMatchSnapshot();
  await type(keys.f3);
  expect(lastRows(1)).toEqual([' A test has no help. Press F2 to submit it, and then continue as practice.']);
  await type(keys.f8);
  expect(frame()).not.toContain('For this task');
  await type(keys.escape, keys.f2);
  expect(lastRows(1)[0]).toMatch(/^ Submit the test\? It is graded only once\. +y Yes/);
  await type('y');
  expect(frame()).toMatchSnapshot();
});

it('asks before another lab ends a test', async () => {
  const { type, lastRows } = await openTest();
  await type(keys.f6, 'role', '\r');
  expect(lastRows(1)[0]).toMatch(/^ End the test "A claim that is bound"\? It is graded as it is\. +y Yes/);
});

it('starts the task pane at a paragraph when a result takes some of its rows', async () => {
  const { type, frame, session } = await openLab(80, 24);
  session.opened().lab.task = `**Context**\n\n${'The cluster has a long history. '.repeat(40)}\n\n**Task**\n\nFix it.`;
  await type(keys.f2);
  expect(frame().split('\n')[1]).toBe(' Task');
});

it('leaves eight rows to the terminal at 80x24, and lists all failed checks', async () => {
  const { type, frame, session } = await openLab(80, 24);
  const sentence =
    'Create a Deployment that runs two replicas of the image, and expose it on port 80 in the namespace.';
  session.opened().lab.task = `**Task**\n\n${[1, 2, 3, 4, 5, 6].map((n) => `${n}. ${sentence}`).join('\n')}`;
  const results = [1, 2, 3, 4].map(
    (n): CheckResult => ({
      ...{ id: `c${n}`, kind: 'object', title: `Check ${n}`, weight: 25, points: 0, passed: false, why: sentence },
      findings: [{ expected: 'two replicas', found: 'one' }],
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
      .findIndex((row) => row.includes('[1 base]'));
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

it('opens the pages for the task beside the terminal, and keeps one there while the user types', async () => {
  const { type, frame } = await openLab(160, 45, 'claim');
  await type('one\r', keys.f8);
  expect(frame()).toMatch(/\n For this task +│ candidate@base:~\$ one\n > Claims .*│ said: one\n/);
  await type('\r', keys.right, 'two\r');
  expect(frame()).toMatch(/\n Claims +│.*said: two\n/s);
  await type(keys.ctrlT);
  expect(frame()).toContain('Create the Deployment `claim`');
});

it('does not order the pages by the task in an exam, and records the ones that are opened', async () => {
  const { app, deps, type, frame } = openTestApp(80, 24);
  const recorded: string[] = [];
  deps.session.exam.recordPages = (ids) => void recorded.push(...ids);
  app.navigate('exams');
  await type('\r', 'y', keys.f7, keys.f8);
  expect(frame()).toContain('Claims');
  expect(frame()).not.toContain('For this task');
  await type('pvc', '\r');
  expect(recorded).toEqual(['claims']);
});
