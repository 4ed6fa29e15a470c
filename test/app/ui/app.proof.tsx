// Tests full frames of the app's screens, at the smallest standard size and in wide windows.
import { expect, it } from 'vitest';
import { keys, openTestApp, sizes, waitForStableFrame } from './window.tsx';

it.each(sizes)('is at home at %dx%d', async (columns, rows) => {
  const { frame } = openTestApp(columns, rows);
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();
  expect(frame().split('\n')).toHaveLength(rows);
});

it('lists labs by domain and filters them as the user types', async () => {
  const { frame, type, hasQuit } = openTestApp(80, 24);
  await type('2', '/claim');
  expect(frame().split('\n').slice(2, 7)).toEqual([
    expect.stringMatching(/^ Labs ─+ 1 of 3 labs matches$/),
    expect.stringContaining(' Search: claim'),
    '',
    expect.stringMatching(/^ ▌ A claim that is bound +easy {2}6 min$/),
    '',
  ]);
  await type(keys.escape, keys.escape);
  expect(frame()).not.toContain('Search:');
  await type(keys.escape);
  expect(hasQuit()).toBe(false);
  await type('q');
  expect(hasQuit()).toBe(true);
});

it.each(sizes)('shows the task and the terminal at %dx%d', async (columns, rows) => {
  const { frame, type, app } = openTestApp(columns, rows);
  await type('2', keys.down, '\r', 'kubectl get pods\r', 'half');
  expect(frame()).toMatchSnapshot();
  expect(frame().split('\n')).toHaveLength(rows);
  const { x, y } = app.cursor as { x: number; y: number };
  expect(frame().split('\n')[y]?.slice(0, x)).toMatch(/base:~\$ half$/);
});

it('edits, searches and continues lines, and Ctrl-C interrupts the running command', {
  tags: ['nightly'],
}, async () => {
  const { frame, type, deps } = openTestApp(80, 24);
  await type('2', keys.down, '\r', 'first one\rsecond \\\rpart\r', keys.ctrlR, 'first');
  expect(frame()).toContain("(reverse-i-search)`first': first one");
  await type('\r', keys.up, '\x17two\r', 'watch\r', 'ahead\r', keys.ctrlC);
  expect(deps.shell.lines).toEqual(['first one', 'second \\\npart', 'first one', 'first two', 'watch']);
  expect(frame()).toContain('watching\nahead\n^C\n');
});

it('sends pasted lines to the running command, and holds them at the prompt until Enter', async () => {
  const { frame, type, deps } = openTestApp(80, 24);
  await type('2', keys.down, '\r', 'watch\r', '\x1b[200~one\ntwo\nhal\x1b[201~', 'f');
  expect(frame()).toContain('watching\none\ntwo\nhalf\n');
  await type(keys.ctrlC, '\x1b[200~three\nfour\n\x1b[201~');
  expect(deps.shell.lines).toEqual(['watch']);
  await type('\r');
  expect(deps.shell.lines).toEqual(['watch', 'three', 'four']);
  expect(frame()).toContain('$ three\nfour\nsaid: three\nsaid: four\n');
});

it('completes unique matches and lists ambiguous ones', async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('2', keys.down, '\r', 'k get n\t');
  expect(frame()).toContain('base:~$ k get nodes\n');
  await type('\x15k get p\t', '\t');
  expect(frame()).not.toContain('podtemplates');
  await type('\t');
  expect(frame()).toContain('base:~$ k get pod\npods          podtemplates\ncandidate@base:~$ k get pod\n');
});

it.each(sizes)('has a built-in editor at %dx%d', { tags: ['nightly'] }, async (columns, rows) => {
  const { frame, type } = openTestApp(columns, rows);
  await type('2', keys.down, '\r', 'edit\r', keys.down, '\x1b[F', '\rlabels: {}', keys.up, keys.up, '\x0b');
  expect(frame()).toMatchSnapshot('editor');
  await type('\x15', '\x18');
  expect(frame()).toContain('Save your changes?  y Yes  n No  Esc Cancel');
  await type('y');
  expect(frame().replace(/^.*│ | +│$/gm, '')).toContain(
    'base:~$ edit\nkind: Pod\nmetadata:\nlabels: {}\n  name: web\ncandidate@base:~$',
  );
});

it('resizes the task pane', async () => {
  const { frame, type } = openTestApp(80, 24);
  await type('2', keys.down, '\r', ...Array<string>(4).fill(`${keys.menu}-`));
  expect(
    frame()
      .split('\n')
      .findIndex((line) => line.startsWith('─ 1 base')),
  ).toBe(5);
});

it('confirms before discarding an open lab', { tags: ['nightly'] }, async () => {
  const { frame, type, app } = openTestApp(80, 24);
  await type('2', keys.down, '\r', 'touch a\r', keys.f6, '2', keys.down, '\r');
  expect(frame()).toContain('\n Discard your work in "A web server" and switch labs?\n\n  Enter  Cancel   y Yes');
  app.resize({ columns: 50, rows: 20 });
  await waitForStableFrame();
  expect(frame()).toContain('\n Discard your work in "A web server" and switch\n labs?\n');
  await type(keys.escape);
  expect(app.session.current()?.lab.id).toBe('web');
  await type('\r', 'y');
  expect(app.session.current()?.lab.id).toBe('claim');
});

it('lays out lists again when the window is resized', async () => {
  const { frame, type, app } = openTestApp(120, 24);
  await type('4', keys.down);
  app.resize({ columns: 80, rows: 24 });
  await waitForStableFrame();
  const seen = frame();
  await type(keys.escape, '4', keys.down);
  expect(seen).toBe(frame());
});

it('shows a message on one line', async () => {
  const { frame, type, app } = openTestApp(80, 24);
  await type('2', keys.down, '\r');
  app.showMessage('one\n  two\n');
  await waitForStableFrame();
  expect(frame()).toMatch(/\n one; two +\^G Menu$/);
});

it('discards an untouched lab without a question', async () => {
  const { type, app } = openTestApp(80, 24);
  app.session.hasUnsavedWork = () => false;
  await type('2', 'j', '\r', keys.f6, 'j', '\r');
  expect(app.session.current()?.lab.id).toBe('claim');
});

it('redraws on resize and reports a window that is too small', async () => {
  const { frame, app } = openTestApp(80, 24);
  app.resize({ columns: 40, rows: 10 });
  await waitForStableFrame();
  expect(frame()).toContain('The window is too small');
  app.resize({ columns: 80, rows: 30 });
  await waitForStableFrame();
  expect(frame().split('\n')).toHaveLength(30);
});

for (const way of ['', '2', '2\r', '3', '3\r', '4', '5', '5\ry', '5\ry\r', '6'])
  it(`shows the keys of a screen with F1, and goes back to it: ${JSON.stringify(way)}`, async () => {
    const { frame, type } = openTestApp(80, 24);
    await type(...way);
    await waitForStableFrame();
    const before = frame();
    expect(before).toMatch(/ \^G Menu$/);
    await type(keys.f1);
    expect(frame()).toMatch(/^ Keyboard shortcuts\b.*\n\n {3}\S/);
    await type(keys.f1);
    expect(frame()).toBe(before);
  });

it('cycles names from the task into the prompt and the clipboard', async () => {
  const { frame, type, copied } = openTestApp(80, 24);
  const line = (): string | undefined => frame().match(/base:~\$ (.*)$/m)?.[1];
  await type('2', keys.down, '\r', 'k create deploy ', keys.shiftTab);
  expect(line()).toBe('k create deploy web');
  // The task has **shop** between the two names, but an ordinary word in bold is only emphasis.
  await type(' --image=', keys.shiftTab);
  expect(line()).toBe('k create deploy web --image=nginx:1.29');
  await type(keys.shiftTab);
  expect(line()).toBe('k create deploy web --image=web');
  await type('\x1b,');
  expect(line()).toBe('k create deploy web --image=nginx:1.29');
  expect(copied()).toBe('nginx:1.29');
});

it('does not discard a lab that another window has opened since the question', async () => {
  const { frame, type, app } = openTestApp(80, 24);
  await type('2', keys.down, '\r', keys.menu, 'r');
  app.session.identifyWork = () => 'another lab';
  await type('y');

  expect(frame().split('\n').at(-1)).toBe(' Nothing was changed, because another window has opened or closed work.');
});

it('closes the task and its terminal when another window replaces the cluster', async () => {
  const { frame, type, deps } = openTestApp(80, 24);
  await type('2', keys.down, '\r');
  Object.assign(deps.shell, { isReplaced: true });
  await type(keys.f2);
  expect(frame()).not.toContain('base:~$');
  expect(frame().split('\n').at(-1)).toBe(' The cluster was replaced in another window, so this terminal was closed.');
});
