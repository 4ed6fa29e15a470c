// Tests full frames of the exam screens: task list, task, notes, warnings and grading.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { AppDeps } from '#app/ui/appDeps.ts';
import { startExam } from '#app/ui/screens/exam/actions.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

const pause = '=';
const notes = `${keys.menu}e`;

const sizes = [
  [80, 24],
  [140, 45],
] as const;

async function openExam(columns = 80, rows = 24, more: Partial<AppDeps> = {}, practice = false) {
  const window = openTestApp(columns, rows, more);
  startExam(window.app, 'mock-a', 120, { practice });
  await window.type('\r');
  return window;
}

it('counts unmarked tasks only once one is marked', async () => {
  const { app, frame, type } = openTestApp(160, 45);
  startExam(app, 'mock-a', 120, {});
  await type('');
  expect(frame()).toContain('Start the 120-minute exam?');
  await type('\r', 'k get nodes\r', keys.menu, 'x');
  expect(frame()).toContain('Finish the exam and view your results?');
});

it('gives the task the whole width of a wide window until Docs is opened', async () => {
  const { frame } = await openExam(160, 45);
  expect(frame()).not.toMatch(/Press F8|╭/);
});

it.each(sizes)(
  'shows every screen of an exam without a function key at %dx%d',
  { tags: ['nightly'] },
  async (columns, rows) => {
    const { frame, type } = await openExam(columns, rows);
    await type('k get nodes\r');
    expect(frame()).toMatchSnapshot('first task');
    await type(keys.menu, 'f', keys.menu, 'n', keys.menu);
    expect(frame()).toMatchSnapshot('menu of the second task');
    await type('e', 'two: look again', keys.f6, keys.f6, 'a');
    expect(frame()).toMatchSnapshot('tasks');
    await type('x');
    expect(frame()).toContain('Finish the exam? 2 tasks are not marked as');
    await type('\r');
    expect(frame()).toMatch(/not passed/i);
  },
);

it('applies each key of a burst to the task that the previous key has opened', async () => {
  const { app, frame, type } = await openExam();
  await type(keys.f7 + keys.f7);
  expect(app.exam.current?.n).toBe(3);
  await type(`${keys.f5}${keys.f5}pwd`);
  expect(app.exam.current?.n).toBe(1);
  expect(frame()).toContain('$ pwd');
});

it('stays in the task when the user exits the last shell', async () => {
  const { frame, type } = await openExam();
  const heading = frame().split('\n')[0];
  await type('exit\r');
  await type('k get nodes\r');
  expect(frame().split('\n')[0]).toBe(heading);
  expect(frame()).toContain('$ k get nodes');
});

it.each(sizes)('shows the progress of grading at %dx%d', async (columns, rows) => {
  const { frame, type, app } = await openExam(columns, rows);
  const { exam } = app.session;
  const finishing = exam.finishing.bind(exam);
  let isGraded = false;
  exam.finishing = function* () {
    while (!isGraded) yield { n: 2, of: 3 };
    return yield* finishing();
  };
  await type(keys.menu, 'x', '\r');
  const grading = frame();
  isGraded = true;
  await waitForStableFrame();
  expect(grading).toMatchSnapshot();
});

it('translates the footer and the menu, but not the task', async () => {
  const { frame, type } = await openExam(80, 24, { translations: loadTranslations('ko') });
  await type(keys.menu);
  expect(frame()).toMatchSnapshot();
});

it('warns once at each threshold, stops the clock while paused, and ends the exam when time is up', {
  tags: ['nightly'],
}, async () => {
  const { frame, type, deps, app } = await openExam(80, 24, {}, true);
  const at = async (minutes: number): Promise<string> => {
    deps.clock.now = minutes * 60_000;
    app.tick();
    await waitForStableFrame();
    return frame().split('\n')[0] as string;
  };
  expect(await at(89)).toMatch(/ 31:00 left$/);
  expect(await at(90)).toMatch(/ONLY 30 MINUTES LEFT {2}! 30:00 left$/);
  expect(await at(91)).toMatch(/^ {2}EXAM {3}Task 1 of 3, 35% +! 29:00 left$/);
  await type(keys.f6, keys.f6, keys.f1);
  expect(await at(105.1)).toMatch(/^ Keyboard shortcuts .* ONLY 15 MINUTES LEFT {2}!! 14:54 left$/);
  await type(keys.escape);
  app.navigate('exam');
  await type(pause);
  expect(await at(500)).toMatch(/ !! 14:54 left, paused$/);
  expect(frame()).toContain('Enter  Resume');
  await type('\r');
  expect(await at(500)).toMatch(/!! 14:54 left$/);
  await at(600);
  expect(frame()).toMatch(/not passed/i);
});

it('follows an exam that moves on in another window, and leaves it when it ends there', async () => {
  const { frame, type, deps, app } = await openExam(80, 24);
  const later = async (minutes: number): Promise<string[]> => {
    deps.clock.now = minutes * 60_000;
    app.tick();
    await waitForStableFrame();
    return frame().split('\n');
  };
  app.session.exam.open(2);
  const seen = await later(1);
  expect([seen[0], seen.at(-1)]).toEqual([
    expect.stringMatching(/^ {2}EXAM {3}Task 2 of 3, 30% +1:59:00 left$/),
    ' The exam was continued in another window.                              ^G Menu',
  ]);
  await type(notes);
  for (const _ of app.session.exam.finishing());
  await type(keys.escape);
  const ended = await later(2);
  expect([ended[0], ended.at(-1)]).toEqual([
    expect.stringMatching(/exams/i),
    ' The exam was finished in another window.                               ^G Menu',
  ]);
});

it('reports an exam that was finished elsewhere', async () => {
  const { frame, deps, app } = await openExam(80, 24);
  app.session.exam.finishing = function* () {
    yield { n: 1, of: 3 };
    throw new Error('No exam is in progress.');
  };
  deps.clock.now = 121 * 60_000;
  app.tick();
  await waitForStableFrame();
  expect(frame()).toMatch(/^[^\n]*exams/i);
  expect(frame()).toMatch(/\n No exam is in progress\. +\^G Menu$/);
});

it('resumes at the current exam task when reopened', async () => {
  const { frame, type } = await openExam(80, 24);
  await type(keys.f7, keys.f6, keys.escape);
  expect(frame()).toMatch(/^ {2}EXAM {3}Task 2 of 3, /);
  await type(keys.f6, keys.f6);
  expect(frame()).toMatch(/task 2 of 3/);
  await type('\r');
  expect(frame()).toMatch(/^ {2}EXAM {3}Task 2 of 3, 30% +2:00:00 left\n\n ssh cka5242 .*Connect/);
});

it('keeps notes across tasks, and reveals no more about a task than its text', { tags: ['nightly'] }, async () => {
  const { frame, type } = await openExam(80, 24);
  await type(notes, 'two: look again\r', keys.escape, keys.f7, notes);
  expect(frame()).toMatchSnapshot('notes');
  await type('three', keys.f6, keys.f6, '3', '\r', notes);
  expect(frame()).toMatch(/\ntwo: look again\nthree\n~/);
  const seen = [frame()];
  for (const key of [keys.escape, keys.f1, keys.f1, `${keys.menu}f`, keys.f6, keys.f6]) {
    await type(key);
    seen.push(frame());
  }
  expect(seen.join('\n')).not.toMatch(/A web server|A claim that is bound|A role|What \w+ is about|everything\b/);
});

it('stays in the task with a new shell when the user exits the last one', async () => {
  const { frame, type } = await openExam();
  await type('\x04', 'ls\r');
  expect(frame()).toMatch(/^ {2}EXAM {3}Task 1 of 3.*\n─ 1 base ─+\ncandidate@base:~\$ ls\nsaid: ls\n/s);
});

it('names the commands that the end of the time has stopped, and drops an open question', async () => {
  const { frame, type, deps, app } = await openExam();
  for (const { options } of app.screen.examTabs?.all ?? []) options.shell.listCommands = () => ['k drain node01'];
  await type(keys.f10);
  expect(frame()).toMatch(/Enter +No +y Yes, stop$/);
  deps.clock.now = 121 * 60_000;
  app.tick();
  await waitForStableFrame();
  expect(frame()).toContain('The end of the exam stopped "k drain node01" in terminal 1.');
  expect(frame()).not.toContain('Yes, stop');
});

it.each([
  ['\r', 1, /The exam was canceled/],
  ['r', 0, /not passed/i],
])('offers to discard an untouched exam instead of finishing it, and takes %j', async (key, cancellations, outcome) => {
  const { app, frame, type } = await openExam();
  const cancel = vi.fn();
  Object.assign(app.session.exam, { listAttempted: () => [], cancel });
  await type(keys.menu, 'x');
  expect(frame()).toMatch(/You have not attempted a task.*Enter {2}Discard +r Finish anyway +Esc Keep working/s);

  await type(key);
  expect(cancel).toHaveBeenCalledTimes(cancellations);
  expect(frame()).toMatch(outcome);
});
