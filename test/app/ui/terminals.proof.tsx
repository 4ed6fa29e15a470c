// Tests what differs between terminal programs: the names of keys, Ctrl-C on a selection, and the Korean input method.
import { expect, it, onTestFinished, vi } from 'vitest';
import { loadLanguages, loadTranslations } from '#app/content/translations.ts';
import { EditState } from '#app/ui/screens/edit/state.ts';
import { Keyboard } from '#app/ui/tty/keyboard.ts';
import { keys, openTestApp } from './window.tsx';

function setVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

async function openLab(variables: Record<string, string> = {}) {
  setVariables(variables);
  const window = openTestApp(120, 40);
  window.deps.session.start('web');
  window.app.work('lab', 'web');
  await window.type('');
  return { ...window, footer: () => window.frame().split('\n').at(-1)!.trim().split(/ {3,}/) };
}

it.skipIf(process.platform === 'darwin')('names only keys that VS Code lets through, and they work', async () => {
  const { footer, frame, type } = await openLab({ TERM_PROGRAM: 'vscode' });
  expect(footer()).toEqual(['F2  Check', 'Alt-3 Hint', 'F4 Solution', 'F8 Docs', 'Alt-6 Back', 'Ctrl-Alt-G Menu']);
  expect(loadTranslations('en').format('work.exited')).toMatch(/Alt-6 goes back/);

  await type('\x1b\x07', '?');
  expect(frame()).toMatch(/Ctrl-Alt-G h, Alt-3 /);
  expect(frame()).not.toMatch(/Ctrl-G|\^G|\bF[1356]\b/);
});

it('names the letter for a function key that GNOME Terminal or xfce4-terminal keeps', async () => {
  setVariables({ VTE_VERSION: '7006' });
  const { frame, type, hasQuit } = openTestApp(80, 24);
  await type('');
  expect(frame().split('\n').at(-1)).toContain('   q Quit');

  await type('q');
  expect(hasQuit()).toBe(true);
});

it('has no message that names a key which some terminal keeps, except beside the command of vim', () => {
  const named = loadLanguages().flatMap(([, messages]) =>
    Object.entries(messages).filter(([, text]) => /Ctrl-G|\bF(1|3|5|6|10)\b/.test(text) && !text.includes(':Task')),
  );
  expect(named).toEqual([]);
});

it.each([
  [{ WT_SESSION: '1' }, ['echo half done']],
  [{}, ['done']],
])('with %j, Ctrl-C on a selection leaves %j', async (variables, lines) => {
  const { deps, type, copied } = await openLab(variables);
  await type('echo half ', '\x1b[<0;3;3M\x1b[<32;12;3M\x1b[<0;12;3m');
  expect(copied()).not.toBe('');

  await type(keys.ctrlC, 'done\r');
  expect(deps.shell.lines).toEqual(lines);
});

it.each(['ㄱ\r', 'ㄱ ', `ㄱ${keys.escape}[B`, '교\r'])(
  'shows the question of a shortcut that %j commits',
  async (typed) => {
    const { app, type } = await openLab();
    await type(keys.menu, typed);
    expect(app.input.question).toBeDefined();

    await type(keys.escape, '');
    await vi.waitFor(() => expect(app.input.question).toBeUndefined());
  },
);

it('runs a command that ends with Hangul', async () => {
  const { deps, type } = await openLab();
  await type('echo 파드\r');
  expect(deps.shell.lines).toEqual(['echo 파드']);
});

it('keeps the indentation of YAML that is pasted into the built-in editor without brackets', () => {
  const pasted = 'spec:\n  containers:\n  - name: web\n    image: nginx\n  restartPolicy: Never';
  const editor = new EditState('pod.yaml', '', () => {});
  new Keyboard((key) => editor.press(key)).feed(pasted.replaceAll('\n', '\r'));
  expect(editor.text).toBe(`${pasted}\n`);
});
