// Tests full frames of the exam screens: exam list, task list, task, notes, warnings and result.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

const notes = `${keys.menu}e`;

const sizes = [
  [80, 24],
  [140, 45],
] as const;

it.each(sizes)('shows every screen of an exam without a function key at %dx%d', async (columns, rows) => {
  const { frame, type } = openTestApp(columns, rows);
  await type('3');
  expect(frame()).toMatchSnapshot('exams');
  await type(keys.down, keys.down, '\r', keys.down, ' ');
  expect(frame()).toMatchSnapshot('custom exam');
  await type('b', 'p', '\r', 'y', 'k get nodes\r');
  expect(frame()).toMatchSnapshot('first task');
  await type(keys.menu, 'f', keys.menu, 'n', keys.menu);
  expect(frame()).toMatchSnapshot('menu of the second task');
  await type('e', 'two: look again');
  expect(frame()).toMatchSnapshot('notes');
  await type(keys.menu, 'l', 'd');
  expect(frame()).toMatchSnapshot('tasks');
  await type('x');
  expect(frame()).toContain('Finish the exam? 2 tasks are not marked as done.  y Yes  n No');
  await type('y');
  expect(frame()).toMatchSnapshot('results');
  await type(keys.down, '\r');
  expect(frame()).toMatchSnapshot('result of a task');
  await type('\r', 's');
  expect(frame()).toMatchSnapshot('statistics');
  await type('\r', 'r');
  expect(frame()).toMatch(/^ cka-lab: A claim that is bound/);
});

it.each(sizes)('shows the progress of grading at %dx%d', async (columns, rows) => {
  const { frame, type, app } = openTestApp(columns, rows);
  await type('3', '\r', 'y');
  const { exam } = app.session;
  const finishing = exam.finishing.bind(exam);
  let isGraded = false;
  exam.finishing = function* () {
    while (!isGraded) yield { n: 2, of: 3 };
    return yield* finishing();
  };
  await type(keys.menu, 'x', 'y');
  const grading = frame();
  isGraded = true;
  await waitForStableFrame();
  expect(grading).toMatchSnapshot();
});

it('shortens and then hides the documentation links before any of the task when the terminal needs the rows', async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('3', '\r', 'y', ...Array<string>(6).fill('k get nodes\r'));
  expect(frame().split('\n').slice(2, 5)).toEqual([' `ssh cka5241`', ' Documentation: Deployments', '']);
  expect(frame()).toContain('─ Documentation links  ^T Show all ──');
  await type('\x1b[1;3A');
  expect(frame().split('\n').slice(1, 8)).toEqual([
    ' Connect to the correct host. Otherwise, this task may score zero.',
    ' `ssh cka5241`',
    '',
    ' Create the Deployment `web` in namespace shop.',
    '',
    ' • image `nginx:1.29`',
    ' • two replicas',
  ]);
});

it('translates the footers, menus, questions and help, but not the task', async () => {
  const { frame, type } = openTestApp(80, 24, { translations: loadTranslations('ko') });
  await type('3', '\r');
  expect(frame()).toMatchSnapshot('exams');
  await type('y', keys.menu);
  expect(frame()).toMatchSnapshot('menu');
  await type('l', '?');
  expect(frame()).toMatchSnapshot('help');
});

it('saves the report to a file and starts the recommended practice', { tags: 'long' }, async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('3', '\r', 'y', `${keys.menu}x`, 'y', 'w');
  expect(frame()).toMatch(/\n Saved the report to \/home\/me\/report\.md\. +\^G Menu$/);
  await type('n', keys.down, '\r');
  expect(frame()).toMatch(/^ cka-lab: Pods .* drill 1 of 2\n/);
  await type(keys.f6);
});

it('generates an exam from the selected options', { tags: 'long' }, async () => {
  const { frame, type } = openTestApp(80, 24);
  const summaryLine = (): string => frame().split('\n').at(-2) as string;
  await type('3', keys.down, keys.down, '\r', keys.down, ' ');
  await type('-', '-');
  expect(summaryLine()).toBe(' 1 task in 90 minutes.');
  await type(keys.down, ' ', keys.up, keys.up, ' ', '\r');
  expect(frame()).toMatch(/\n You have no failed labs to retry with these options\. +\^G Menu$/);
  await type(' ', '\r');
  expect(frame()).toMatch(/\n Start the 90-minute exam\? It cannot be paused\. +Enter Yes {2}n No$/);
});

it('warns once at each threshold, stops the clock while paused, and ends the exam when time is up', {
  tags: 'long',
}, async () => {
  const { frame, type, deps, app } = openTestApp(80, 24);
  const at = async (minutes: number): Promise<string> => {
    deps.clock.now = minutes * 60_000;
    app.tick();
    await waitForStableFrame();
    return frame().split('\n')[0] as string;
  };
  await type('3', 'p', '\r', 'y');
  expect(await at(89)).toMatch(/ 31:00 left$/);
  expect(await at(90)).toMatch(/ONLY 30 MINUTES LEFT {2}! 30:00 left$/);
  expect(await at(91)).toMatch(/^ Task 1 of 3, 35% +! 29:00 left$/);
  await type(keys.f6, keys.f6, keys.f1);
  expect(await at(105.1)).toMatch(/^ Keyboard shortcuts .* ONLY 15 MINUTES LEFT {2}!! 14:54 left$/);
  await type('\r', '1');
  await type(keys.f6, 'p');
  expect(await at(500)).toMatch(/ !! 14:54 left, paused$/);
  await type('\r');
  expect(frame()).toContain('The exam is paused. Press p to resume.');
  await type('p');
  expect(await at(500)).toMatch(/!! 14:54 left$/);
  await at(600);
  expect(frame()).toContain('not passed');
});

it('leaves a task when the exam moves on or ends in another window', { tags: 'long' }, async () => {
  const { frame, type, deps, app } = openTestApp(80, 24);
  const later = async (minutes: number): Promise<string[]> => {
    deps.clock.now = minutes * 60_000;
    app.tick();
    await waitForStableFrame();
    return frame().split('\n');
  };
  await type('3', '\r', 'y');
  app.session.exam.open(2);
  // The rest of the line that the user is typing must not run as shortcuts.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  const seen = await later(1);
  await type('cm two', '\r');
  clock.mockRestore();
  expect(frame().split('\n')).toEqual(seen);
  await new Promise((resolve) => setTimeout(resolve, 800));
  expect([seen[0], seen.at(-1)]).toEqual([
    expect.stringMatching(/^ cka-lab: exam tasks/),
    ' The exam was continued in another window.                              ^G Menu',
  ]);
  await type('\r');
  expect(frame()).toMatch(/^ Task 2 of 3, /);
  await type(notes);
  for (const _ of app.session.exam.finishing());
  await type(keys.escape);
  const ended = await later(2);
  expect([ended[0], ended.at(-1)]).toEqual([
    ' cka-lab: exams',
    ' The exam was finished in another window.                               ^G Menu',
  ]);
});

it('reports an exam that was finished elsewhere', async () => {
  const { frame, type, deps, app } = openTestApp(80, 24);
  await type('3', '\r', 'y');
  app.session.exam.finishing = function* () {
    yield { n: 1, of: 3 };
    throw new Error('No exam is in progress.');
  };
  deps.clock.now = 121 * 60_000;
  app.tick();
  await waitForStableFrame();
  expect(frame()).toMatch(/^ cka-lab: exams\n/);
  expect(frame()).toMatch(/\n No exam is in progress\. +\^G Menu$/);
});

it('resumes at the current exam task when reopened', async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('3', '\r', 'y', keys.f7, keys.f6, keys.escape);
  expect(frame()).toMatch(/^ Task 2 of 3, /);
  await type(keys.f6, keys.f6);
  expect(frame()).toContain(' > ▸  Continue    the exam at task 2 of 3\n');
  await type('\r');
  expect(frame()).toMatch(/^ Task 2 of 3, 30% +2:00:00 left\n Connect to the correct host\..*\n `ssh cka5242` /);
});

it('keeps notes across tasks, and reveals no more about a task than its text', { tags: 'long' }, async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('3', '\r', 'y', notes, 'two: look again\r', keys.escape, keys.f7, notes);
  expect(frame()).toMatchSnapshot('notes');
  await type('three', keys.f6, '3', '\r', notes);
  expect(frame()).toMatch(/\ntwo: look again\nthree\n~/);
  const seen = [frame()];
  for (const key of [keys.escape, keys.f1, keys.f1, `${keys.menu}f`, keys.f6, keys.f6]) {
    await type(key);
    seen.push(frame());
  }
  expect(seen.join('\n')).not.toMatch(/A web server|A claim that is bound|A role|What \w+ is about|everything\b/);
});
