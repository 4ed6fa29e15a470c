// Tests what the frame gives every screen: the sections, the settings, ASCII marks, and keys typed in Korean.
import { expect, it, vi } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { renderLargeNumber, toAscii } from '#app/ui/text/glyphs.ts';
import { createTheme, needsAscii } from '#app/ui/text/theme.ts';
import { toLatinKeys } from '#app/ui/tty/hangulKeys.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys, openTestApp } from './window.tsx';

const shiftLeft = '\x1b[1;2D';
const shiftRight = '\x1b[1;2C';

it('switches sections with digits, Shift-arrows and the mouse, but not in the middle of a search', async () => {
  const { app, frame, type } = openTestApp(80, 24);
  app.navigate('tutorials');
  const seen = [];
  for (const key of ['2', shiftRight, '5', shiftLeft, '\x1b[<0;22;1M', '/node0', '3']) {
    await type(key);
    seen.push(app.input.scope.section);
  }
  expect(seen).toEqual(['labs', 'drills', 'exams', 'tutorials', 'labs', 'labs', 'labs']);
  expect(frame()).toContain(' Search: node03 ');
});

it('closes the menu with a message for a letter that has no action', async () => {
  const { app, frame, type } = openTestApp(80, 24);
  app.navigate('tutorials');
  await type(`${keys.menu}z`);
  expect(frame().split('\n').at(-1)).toMatch(/^ Ctrl-G z has no action on this screen\. +\^G Menu$/);
});

it('shortens the sections in a narrow window', async () => {
  const { app, frame, type } = openTestApp(50, 12);
  app.navigate('tutorials');
  await type('');
  expect(frame().split('\n')[0]).toBe(' cka-lab    1  2  3  4 Tutorials  5  6');
});

it('offers generated exams of 30, 60 and 120 minutes, and no random one', async () => {
  const student = new Student();
  const start = vi.spyOn(student.session.exam, 'start').mockImplementation(() => {
    throw new Error('Not started.');
  });
  const { app, frame, type } = await openHome(student, 80, 24);
  app.navigate('exams');
  await type(`${keys.down}\r`);
  expect(frame()).toMatchSnapshot();
  await type('\r');
  expect(start).toHaveBeenCalledWith('generated', expect.objectContaining({ minutes: 60, practice: false }));
});

it('selects ASCII marks in the settings, which return to the screen', async () => {
  const { app, deps, frame, type } = await openHome(new Student(), 120, 20);
  app.navigate('tutorials');
  await type('g', '\x1b[F', keys.right);
  expect(frame()).toMatchSnapshot('settings');
  await type('\r');
  expect([deps.readPreferences().ascii, app.input.scope.section]).toEqual([true, 'tutorials']);
  expect(frame()).toMatchSnapshot('tutorials');
  expect(frame()).toMatch(/^[\n -~]+$/);
  await type(keys.down);
  expect(frame()).toContain('   Up/Down Select   ');
});

it.each([
  [{ LANG: 'en_US.UTF-8' }, 'linux', false],
  [{ LC_CTYPE: 'UTF-8' }, 'darwin', false],
  [{ LANG: 'C.utf8', LC_ALL: '' }, 'linux', false],
  [{}, 'win32', false],
  [{ LANG: 'en_US.UTF-8', TERM: 'linux' }, 'linux', true],
  [{ LANG: 'en_US.UTF-8', LC_ALL: 'C' }, 'linux', true],
  [{ LANG: 'ko_KR.EUC-KR' }, 'linux', true],
  [{}, 'linux', true],
])('decides for %j on %s that ASCII is the default: %s', (env, platform, expected) => {
  expect(needsAscii(env, platform)).toBe(expected);
});

it('converts marks and lines, and keeps letters', () => {
  expect(toAscii('· ○ □◧ ■! ✓ × ▌ ● ╭─━┃┼╯ ↑↓ … 파드 é')).toBe('. o o+ #! v x > * +-=|++ ^v . 파드 é');
  expect(renderLargeNumber(50.9, createTheme(0))).toEqual(['█▀▀▀ ▄▀▀▄', '▀▀▀▄ █  █', '▀▄▄▀ ▀▄▄▀']);
  expect(renderLargeNumber(61, { ...createTheme(0), isAscii: true })).toEqual(['  ', '\x1b[1m61\x1b[22m', '  ']);
});

it('maps Hangul to the keys that produce it', () => {
  expect(toLatinKeys('ㅂㅈㄷㄱㅅㅛㅕㅑㅐㅔ ㅁㄴㅇㄹㅎㅗㅓㅏㅣ ㅋㅌㅊㅍㅠㅜㅡ')).toBe('qwertyuiop asdfghjkl zxcvbnm');
  expect(toLatinKeys('한글 왜 닭 a?')).toBe('gksrmf dho ekfr a?');
});

it('runs letter keys while the Korean input method is on, but types Hangul into a search', async () => {
  const { app, frame, type, hasQuit } = openTestApp(80, 24, { translations: loadTranslations('ko') });
  app.navigate('labs');
  await type('/', 'ㅂ');
  expect([hasQuit(), frame().includes(' 검색: ㅂ ')]).toEqual([false, true]);
  await type(`${keys.menu}ㅡ`);
  expect(app.hasMouse).toBe(false);
  app.navigate('tutorials');
  // The keys d, m and q compose this syllable.
  await type('읍');
  expect([app.hasMouse, hasQuit()]).toEqual([true, true]);
});
