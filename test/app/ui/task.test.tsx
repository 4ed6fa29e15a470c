// Tests working on a task: the costs of the keys, results in a small window, and the documentation for the task.
import { expect, it } from 'vitest';
import { cutAtSentence } from '#app/ui/text/wrap.ts';
import type { CheckResult, LabCosts } from '#practice/session/labs/index.ts';
import type { TaskOutcome } from '#practice/study/index.ts';
import { keys, openTestApp } from './window.tsx';

const unseen: LabCosts = { check: 'submission', available: 100, hint: 20, solution: 100, isUnseen: true };

async function openLab(columns: number, rows: number, costs = unseen, id = 'web') {
  const window = openTestApp(columns, rows);
  const { session } = window.deps;
  session.costs = () => costs;
  session.start(id);
  window.app.work('lab', id);
  await window.type('');
  return { ...window, session, lastRows: (count: number) => window.frame().split('\n').slice(-count) };
}

it('states the costs before a key is pressed, and updates them after the first change', async () => {
  const { type, session, lastRows } = await openLab(80, 24, { ...unseen, check: 'free' });
  expect(lastRows(2)[0]).toBe(' F2 is free now, but submits after a change. Hint: -20 points. Solution: -100.');
  session.costs = () => unseen;
  await type('k run web\r');
  expect(lastRows(2)[0]).toBe(' F2 submits your work. Later fixes earn 10%. Hint: -20 points. Solution: -100.');
});

it('asks before a check that the screen still offers as free', async () => {
  const { type, frame, session, lastRows } = await openLab(80, 24, { ...unseen, check: 'free' });
  session.costs = () => unseen;
  await type(keys.f2);
  expect(lastRows(1)[0]).toMatch(/^ The cluster has changed, so this check is your submission\. Check\? +y Yes/);
  await type('n');
  expect(frame()).not.toContain('60 of 100');
});

it('asks for the solution only once, and says how the solve counted', async () => {
  const { type, frame, session, lastRows } = await openLab(80, 24);
  await type(keys.f4);
  expect(lastRows(1)[0]).toMatch(/^ Show the solution\? It costs 100 points\. +y Yes/);
  await type('y', keys.escape, keys.f4);
  expect(frame()).toMatch(/^ Solution: A web server/);
  const outcome: TaskOutcome = {
    ...{ isSolved: true, help: { hints: 0, solution: true }, isResubmission: false },
    ...{ counted: 0, isUnseen: true, returnsTomorrow: true },
  };
  session.outcome = () => outcome;
  session.check = () => ({ points: 100, passed: true, results: [] });
  await type(keys.f2);
  expect(frame()).toContain(' Solved with the solution. It returns tomorrow. It counts as 0 of 100 toward\n');
});

it('says why a solve after a failed check counts so little', async () => {
  const { type, frame, session } = await openLab(80, 24);
  session.outcome = () => ({
    ...{ isSolved: true, help: { hints: 0, solution: false }, isResubmission: true },
    ...{ counted: 8, isUnseen: true, returnsTomorrow: false },
  });
  session.check = () => ({ points: 100, passed: true, results: [] });
  await type(keys.f2);
  expect(frame().replace(/\s+/g, ' ')).toContain(
    'fixes after the first check earn only 10% of their points. It counts as 8 of 100 toward your readiness.',
  );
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
    3 -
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
  const { type, frame } = await openLab(160, 45, unseen, 'claim');
  await type('one\r', keys.f8);
  expect(frame()).toMatch(/\n For this task +│ candidate@base:~\$ one\n > Claims .*│ said: one\n/);
  await type('\r', keys.right, 'two\r');
  expect(frame()).toMatch(/\n Claims +│.*said: two\n/s);
  await type(keys.ctrlT);
  expect(frame()).toContain('Create the Deployment `claim`');
});

it('warns once in an exam, before a page counts as help', async () => {
  const { app, deps, type, frame } = openTestApp(80, 24);
  const recorded: string[] = [];
  Object.assign(deps.session.exam, {
    needsPageWarning: true,
    recordPages: (ids: string[]) => {
      recorded.push(...ids);
      Object.assign(deps.session.exam, { needsPageWarning: false });
      return true;
    },
  });
  app.navigate('exams');
  await type('\r', 'y', keys.f8);
  expect(frame()).toContain(' The real exam does not have these pages.');
  expect(recorded).toEqual([]);
  await type('pvc', '\r', keys.left);
  expect(recorded).toEqual(['claims']);
  expect(frame()).not.toContain('The real exam');
});
