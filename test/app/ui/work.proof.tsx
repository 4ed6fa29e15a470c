// Tests the work screen: the size of the task, the help panels, zooming, terminal tabs and the menu.
import { expect, it, vi } from 'vitest';
import type { Lab } from '#practice/labs/index.ts';
import { keys, openTestApp, sizes } from './window.tsx';

const numbered = (word: string, count: number): string =>
  Array.from({ length: count }, (_, index) => `- ${word} ${index + 1}`).join('\n');

const longTask = (requirements: number): string =>
  `**Context**\n\n${numbered('fact', 5)}\n\n**Task**\n\n${numbered('step', requirements)}`;

async function openLab(columns: number, rows: number, changes: Partial<Lab> = {}) {
  const window = openTestApp(columns, rows);
  Object.assign(window.deps.session.start('web').lab, changes);
  window.app.work('lab', 'web');
  await window.type('');
  return window;
}

async function openSandbox() {
  const window = openTestApp(80, 24);
  window.app.work('sandbox', 'sandbox');
  await window.type('');
  return window;
}

it('cuts the context when the terminal needs its rows, and shows the whole task on Ctrl-T', async () => {
  const { frame, type } = await openLab(80, 24, { task: longTask(7) });
  expect(frame()).toMatchSnapshot('empty terminal');
  await type('one\r', 'two\r', 'three\r', 'four\r');
  expect(frame()).toMatchSnapshot('shrunk');
  const shrunk = frame();
  await type(keys.ctrlT);
  expect(frame()).toContain(' • fact 5\n');
  await type(keys.ctrlT);
  expect(frame()).toBe(shrunk);
});

it.each(sizes)('scrolls a task that cannot fit at %dx%d', async (columns, rows) => {
  const { frame, type } = await openLab(columns, rows, { task: longTask(40) });
  expect(frame()).toMatch(/\^T Whole task/);
  await type(keys.ctrlT, ...Array<string>(4).fill('\x1b[6~'));
  expect(frame()).toMatch(/• step 40\b.*base:~\$|base:~\$.*• step 40\b/s);
});

it.each(sizes)('opens each kind of help next to the terminal at %dx%d', async (columns, rows) => {
  const { frame, type } = await openLab(columns, rows);
  await type('one\r', keys.menu);
  expect(frame()).toMatchSnapshot('menu');
  await type('h', `${keys.menu}c`);
  expect(frame()).toMatchSnapshot('check after a hint');
  await type(`${keys.menu}s`, '\r', keys.shiftTab);
  expect(frame()).toMatchSnapshot('solution, with its command inserted');
});

it('scrolls the terminal after Ctrl-G and an arrow, until another key is pressed', async () => {
  const { frame, type } = await openSandbox();
  await type(Array.from({ length: 20 }, (_, i) => `line ${i}\r`).join(''));
  await type(keys.menu, keys.up, 'k', 'k');
  expect(frame()).toMatchSnapshot();
  await type('x');
  expect(frame()).toContain('said: line 19\ncandidate@base:~$ x\n');
});

it('names the keys when the user types help or hint', async () => {
  const { frame, type } = await openSandbox();
  await type('hint\r');
  expect(frame()).toContain('said: hint\nIn the app, F2 checks your work, F3 gives a hint');
});

it('inserts one whole command after another, including a here-document', async () => {
  const document = 'cat <<EOF\na: 1\nEOF';
  const { type, deps, frame } = await openLab(80, 24, { solution: `# A comment\n${document}\nls\n` });
  await type(keys.f4, '\r', keys.shiftTab);
  expect(frame()).toContain(`base:~$ ${document}\n`);
  await type(keys.shiftTab, '\r');
  expect(deps.shell.lines).toEqual(['ls']);
});

it.each(sizes)('zooms the terminal until help is requested at %dx%d', async (columns, rows) => {
  const { frame, type } = await openLab(columns, rows);
  await type(`${keys.menu}z`);
  expect(frame()).toMatchSnapshot();
  await type(keys.f3);
  expect(frame()).toMatch(/Create the Deployment/);
});

it('renders only the terminal for a keystroke, unless the key also clears a message', async () => {
  const { app, frame, type } = await openSandbox();
  app.showMessage('Saved.');
  await type('a');
  expect(frame()).not.toContain('Saved.');
  const render = vi.spyOn(app, 'render');
  await type(`cd${keys.left}${keys.left}b`);
  expect(frame()).toContain('$ abcd\n');
  expect(app.cursor?.x).toBe('candidate@base:~$ ab'.length);
  expect(render).not.toHaveBeenCalled();
});

it('runs the keys of the work screen while the documentation has the focus', async () => {
  const { app, frame, type } = await openLab(140, 45);
  await type(`${keys.menu}z`);
  const zoomed = frame().split('\n').slice(1);
  await type(`${keys.menu}z`, keys.f8);
  expect(app.docs.isOpen).toBe(true);
  await type(`${keys.menu}z`);
  expect(frame().split('\n').slice(1)).toEqual(zoomed);
});

it('returns from a lab to the report that started it, until the user opens a section', async () => {
  const { app, type } = openTestApp(80, 24);
  const report = { isOrigin: true, view: () => null };
  app.show(report);
  app.session.start('web');
  app.work('lab', 'web');
  await type(keys.f6);
  expect(app.screen).toBe(report);
  app.navigate('labs');
  app.work('lab', 'web');
  await type(keys.f6);
  expect(app.input.scope.section).toBe('labs');
});

it('keeps the last check while the user visits another screen', async () => {
  const { frame, type, app } = await openLab(80, 24);
  await type(keys.f2);
  const before = frame();
  app.navigate('labs');
  await type('');
  app.work('lab', 'web');
  await type('');
  expect(frame()).toBe(before);
});

it('keeps a command running in another tab', async () => {
  const { frame, type, deps } = await openLab(80, 24);
  deps.shell.remoteHost = 'node01';
  await type('watch\r', `${keys.menu}t`, 'second\r');
  expect(frame()).toMatchSnapshot();
  expect(deps.shell.lines).toEqual(['watch']);
  await type(`${keys.menu}1`);
  expect(frame()).toMatch(/─ \[1 node01\] {2}2 base ─.*watching\n/s);
  await type('\x1b[1;2C', '\x04');
  expect(frame()).toMatch(/─ 1 node01 ─.*watching\n/s);
});

it('confirms before closing a tab that is running a command', async () => {
  const { frame, type } = await openSandbox();
  await type(`${keys.menu}t`, 'watch\r', `${keys.menu}w`);
  expect(frame()).toContain('\n Close this terminal and stop the running command?\n');
  await type('y');
  expect(frame()).toMatchSnapshot();
});

it('leaves Ctrl-G to a history search, and `?` to the prompt', async () => {
  const { frame, type } = await openSandbox();
  await type('first\r', keys.ctrlR, 'fi', keys.menu, '?');
  expect(frame()).toContain('said: first\ncandidate@base:~$ ?\n');
});

it('scrolls with the wheel, runs clicked actions, and copies a selection within one pane', async () => {
  const { frame, type, copied, deps, app } = await openLab(140, 16);
  const mouse = (code: number, x: number, y: number, end = 'M'): string => `\x1b[<${code};${x + 1};${y + 1}${end}`;
  const locate = (text: string): [number, number] => {
    const lines = frame().split('\n');
    const y = lines.findIndex((line) => line.includes(text));
    return [(lines[y] as string).indexOf(text), y];
  };
  const click = (text: string): string => mouse(0, ...locate(text)) + mouse(0, ...locate(text), 'm');
  await type('one\r', 'two\r');
  const [, y] = locate('said: two');
  await type(mouse(0, ...locate('said: one')), mouse(32, 139, y), mouse(0, 139, y, 'm'));
  expect(copied()).toBe('said: one\ncandidate@base:~$ two\nsaid: two');
  // Both clicks happen at the same instant, however long a frame takes.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  await type(click('nginx').repeat(2));
  clock.mockRestore();
  expect(copied()).toBe('nginx:1.29');
  await type('3\r4\r5\r6\r7\r', mouse(64, 100, 12));
  expect(frame()).toContain('3 more below');
  await type(click('^G Menu'));
  await type(click('Mouse off'));
  expect([app.hasMouse, deps.readPreferences()]).toEqual([false, { mouse: false }]);
});
