// Tests the rules that apply to the actions of every screen, the help page, translations and highlighting.

import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { keyTable } from '#app/system/keyTable.ts';
import type { ScreenName } from '#app/ui/context.ts';
import { type Action, actionHelp } from '#app/ui/frame/actions.ts';
import { renderCodeLines } from '#app/ui/text/code.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';
import { findMissingWayBack, findMisusedKeys, findUnreachableActions } from './keyRules.ts';
import { observerFactory } from './observer.ts';
import { keys, openTestApp, sizes } from './window.tsx';

it.each<ScreenName>(['home', 'labs', 'lab', 'sandbox', 'tutorial', 'tutorials', 'live', 'exams', 'draw', 'drills'])(
  '%s follows the table of keys, and has every action in the menu',
  (name) => {
    const { app, deps } = openTestApp(80, 24, { observeCluster: observerFactory(createKubectlTerminal().cluster) });
    deps.session.start('web');
    app.navigate(name);
    app.flush();
    const { actions } = app.input.scope;
    expect(findUnreachableActions(actions)).toEqual([]);
    expect(findMisusedKeys(actions)).toEqual([]);
    for (const action of actions) expect(actionHelp(action, deps.translations)).not.toMatch(/\{\w+\}/);
  },
);

it('gives each key of the table one meaning', () => {
  const bound = Object.values(keyTable).flatMap((binding) => Object.values(binding).flat());
  expect(bound).toEqual([...new Set(bound)]);
});

it('finds keys that bypass the table, or run two actions', () => {
  const actions: Action[] = [
    { name: 'lab.check', key: 'grade', keys: ['enter', ' '] },
    { name: 'lab.submit', key: 'grade' },
    { name: 'exam.flag', keys: ['f11', 'd'] },
  ];
  expect(findMisusedKeys(actions)).toEqual([
    'c runs both lab.check and lab.submit',
    'f2 runs both lab.check and lab.submit',
    'exam.flag binds f11 outside the table',
    'exam.flag binds d outside the table',
  ]);
});

it('finds an action that needs a chord, and a screen without a way back', () => {
  const actions: Action[] = [{ name: 'work.enlarge', keys: ['alt-down'], run() {} }];
  expect([...findUnreachableActions(actions), ...findMissingWayBack(actions)]).toEqual([
    'work.enlarge is not in the menu',
    'no way back beside work.enlarge',
  ]);
});

it.each(sizes)('opens the help with ? at %dx%d', async (columns, rows) => {
  const { frame, type } = openTestApp(columns, rows);
  await type('?');
  expect(frame()).toMatchSnapshot('home');
  await type('?', '2', '\r', `${keys.menu}?`);
  expect(frame()).toMatchSnapshot('lab');
});

it('shows the home screen, footer, menu and help in Korean', async () => {
  const { frame, type } = openTestApp(80, 24, { translations: loadTranslations('ko') });
  await type('');
  expect(frame()).toMatchSnapshot('home');
  await type('2', '\r', keys.menu);
  expect(frame()).toMatchSnapshot('menu');
  await type('?');
  expect(frame()).toMatchSnapshot('help');
});

it('highlights commands and the YAML of a here-document', () => {
  const tag = (name: string) => (text: string) => (text === '' ? '' : `<${name} ${text}>`);
  const theme = { ...createTheme(1), strong: tag('b'), code: tag('c'), quiet: tag('q') };
  const lines = ['sudo k apply -f - <<EOF # note', '- name: "a: b" # why', 'EOF', "k get po | grep 'x y' $HOME"];
  expect(renderCodeLines(lines, 80, theme)).toEqual([
    '  <b sudo> <b k> apply <c -f> - <<EOF <q # note>',
    '  - <c name>: "a: b" <q # why>',
    '  EOF',
    "  <b k> get po | <b grep> 'x y' $HOME",
  ]);
});
