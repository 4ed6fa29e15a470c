// Tests the work screen: the size of the task pane, notes, terminal tabs and the menu.
import { expect, it } from 'vitest';
import type { Lab } from '#practice/session/labs/index.ts';
import { keys, openTestApp, sizes } from './window.tsx';

const numbered = (word: string, count: number): string =>
  Array.from({ length: count }, (_, index) => `- ${word} ${index + 1}`).join('\n');

/** Opens a lab whose task has a context of five lines and the given number of requirements. */
async function openLongLab(columns: number, rows: number, requirements = 8) {
  const window = openTestApp(columns, rows);
  const task = `**Context**\n\n${numbered('fact', 5)}\n\n**Task**\n\n${numbered('step', requirements)}`;
  Object.assign(window.deps.session.labs()[0]?.lab as Lab, { task });
  window.deps.session.start('web');
  window.app.work('lab', 'web');
  await window.type('');
  return window;
}

it('shows the whole task until the terminal needs the rows, and again on Ctrl-T', async () => {
  const { frame, type } = await openLongLab(80, 24);
  expect(frame()).toMatchSnapshot('empty terminal');
  await type('one\r', 'two\r', 'three\r', 'four\r');
  expect(frame()).toMatchSnapshot('shrunk');
  const shrunk = frame();
  await type(keys.ctrlT);
  expect(frame()).toMatchSnapshot('expanded');
  await type(keys.ctrlT);
  expect(frame()).toBe(shrunk);
});

it('hides the documentation links before any part of the task', async () => {
  const { frame, type, deps } = await openLongLab(80, 24, 6);
  Object.assign(deps.session.opened().lab, { docs: [{ title: 'Pods', url: 'https://kubernetes.io/docs/' }] });
  await type('x');
  expect(frame()).toMatch(/^ cka-lab.*\n Namespace.*• step 6\n\n Documentation\n Pods: \S+\n── \[1 base\] {2}\+ ─+\n/s);
  await type('\r', 'y\r');
  expect(frame()).toMatch(/^ cka-lab.*\n Namespace.*• step 6\n\n── [^\n]* Documentation links {2}\^T Show all ──\n/s);
});

it.each(sizes)('opens a task that cannot fit as a page at %dx%d', { tags: 'long' }, async (columns, rows) => {
  const { frame, type } = await openLongLab(columns, rows, 40);
  const before = frame();
  expect(before).toMatchSnapshot();
  await type(keys.ctrlT, '\x1b[F');
  expect(frame()).toContain('• step 40\n');
  await type(keys.ctrlT);
  expect(frame()).toBe(before);
});

it.each(sizes)('checks, hints and shows the solution without function keys at %dx%d', async (columns, rows) => {
  const { frame, type } = openTestApp(columns, rows);
  await type('l', keys.down, '\r', keys.menu);
  expect(frame()).toMatchSnapshot('menu');
  await type('h', `${keys.menu}c`);
  expect(frame()).toMatchSnapshot('notes');
  await type(`${keys.menu}d`);
  expect(frame()).toMatchSnapshot('details');
  await type('s', 'y');
  expect(frame()).toMatchSnapshot('solution');
  await type('p');
  expect(frame()).toContain('base:~$ kubectl create deployment web --image=nginx:1.29\n');
});

it.each(sizes)('keeps a command running in another tab at %dx%d', async (columns, rows) => {
  const { frame, type, deps } = openTestApp(columns, rows);
  await type('l', keys.down, '\r');
  deps.shell.remoteHost = 'node01';
  await type('watch\r', `${keys.menu}t`, 'second\r');
  expect(frame()).toMatchSnapshot();
  expect(deps.shell.lines).toEqual(['watch']);
  await type(`${keys.menu}1`);
  expect(frame()).toMatch(/── \[1 node01\] {2}2 base {2}\+ .*watching\n/s);
  await type('\x1b[1;2C', '\x04');
  expect(frame()).toMatch(/── \[1 node01\] {2}\+ .*watching\n/s);
});

it('confirms before closing a tab that is running a command', { tags: 'long' }, async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('s', `${keys.menu}t`, 'watch\r', `${keys.menu}w`);
  expect(frame()).toMatch(/\n Close this terminal and stop the running command\? {2}y Yes {2}n No$/);
  await type('y');
  expect(frame()).toMatchSnapshot();
});

it('leaves Ctrl-G to a history search, and `?` to the prompt', async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('s', 'first\r', keys.ctrlR, 'fi', keys.menu, '?');
  expect(frame()).toContain('said: first\ncandidate@base:~$ ?\n');
});

it('scrolls with the wheel, runs clicked actions, and copies a selection within one pane', async () => {
  const { frame, type, copied, deps, app } = openTestApp(140, 12);
  const mouse = (code: number, x: number, y: number, end = 'M'): string => `\x1b[<${code};${x + 1};${y + 1}${end}`;
  const locate = (text: string): [number, number] => {
    const lines = frame().split('\n');
    const y = lines.findIndex((line) => line.includes(text));
    return [(lines[y] as string).indexOf(text), y];
  };
  const click = (text: string): string => mouse(0, ...locate(text)) + mouse(0, ...locate(text), 'm');
  deps.session.start('web');
  app.navigate('home');
  await type('');
  await type(click('Continue'), 'one\r', 'two\r');
  await type(mouse(0, ...locate('said: one')), mouse(32, 139, 5), mouse(0, 139, 5, 'm'));
  expect(copied()).toBe('said: one\ncandidate@base:~$ two\nsaid: two');
  await type(click('nginx').repeat(2));
  expect(copied()).toBe('nginx:1.29');
  await type('3\r4\r5\r6\r', mouse(64, 100, 5));
  expect(frame()).toContain('3 more below');
  await type(click('^G Menu'));
  await type(click('Turn mouse off'));
  expect([app.hasMouse, deps.readPreferences()]).toEqual([false, { mouse: false }]);
});
