// The help page: the actions of the screen where it was opened, plus the shortcuts of bash if the screen has a prompt.
import { formatKey, nameKeyFor, nameMenuKey, reachesApp } from '../../../system/keyNames.ts';
import type { App, PagerPage } from '../../context.ts';
import { type Action, actionHelp, directKeys, type InputScope, letterOf, spellArrows } from '../../frame/actions.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { hangIndent, wrapIndented, wrapText } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';

/** The keys of the messages under `help.prompt`, and their shortcuts. */
const listPromptKeys = (): Record<string, string> => ({
  complete: 'Tab',
  history: '↑ ↓, Ctrl-P Ctrl-N',
  search: 'Ctrl-R',
  line: reachesApp('ctrl-e') ? 'Ctrl-A Ctrl-E, Home End' : 'Home End',
  word: 'Alt-B Alt-F, Ctrl-← Ctrl-→',
  cut: `${['ctrl-w', 'ctrl-u', 'ctrl-k'].filter(reachesApp).map(formatKey).join(' ')}, Ctrl-Y`,
  lastWord: 'Alt-., Esc .',
  undo: 'Ctrl-_',
  interrupt: 'Ctrl-C',
  suspend: 'Ctrl-Z',
  clear: 'Ctrl-L',
  exit: 'Ctrl-D',
  scroll: `${nameMenuKey()} ↑ ↓, Shift-↑ ↓, Alt-PgUp PgDn`,
});

function describeKeys(action: Action, needsMenu: boolean): string {
  const letter = action.isInMenuOnly ? action.keys?.map(formatKey).join(' ') : letterOf(action);
  const menu = needsMenu && letter !== undefined ? [`${nameMenuKey()} ${letter}`] : [];
  const direct = directKeys(action, needsMenu).filter((key) => !needsMenu || key.length > 1);
  if (action.keyLabel && direct.length === 0) return [...menu, action.keyLabel].join(', ');

  const substitutes = action.key && !direct.every(reachesApp) ? [nameKeyFor(action.key)] : [];
  return [...new Set([...menu, ...direct.filter(reachesApp).map(formatKey), ...substitutes])].join(', ');
}

type ShortcutRow = readonly [keys: string, text: string];

/** The longest list of keys that shares a row with its description. */
const maxKeysWidth = 24;

function renderShortcuts({ theme }: App, shortcuts: readonly ShortcutRow[], width: number): string[] {
  const rows = shortcuts.map(([keys, text]): ShortcutRow => [theme.isAscii ? spellArrows(keys) : keys, text]);
  const keysWidth = Math.min(maxKeysWidth, Math.max(...rows.map(([keys]) => widthOf(keys))));
  return rows.flatMap(([keys, text]) => {
    const lines = wrapText(text.replaceAll('`', ''), width - keysWidth - 4);
    if (widthOf(keys) <= keysWidth) return hangIndent(`  ${fitToWidth(theme.key(keys), keysWidth)}  `, lines);
    return [`  ${theme.key(keys)}`, ...hangIndent(' '.repeat(keysWidth + 4), lines)];
  });
}

export function helpPage(
  app: App,
  { actions, acceptsText = false, about = [], notices = [], hasPrompt }: InputScope,
): PagerPage {
  const { theme } = app;
  const shared = app.actions.filter(({ key }) => !actions.some((action) => action.key === key));
  const shortcuts = [...actions, ...shared]
    .filter(({ key }) => key !== 'result')
    .map((action): ShortcutRow => [describeKeys(action, acceptsText), actionHelp(action, app.deps.translations)]);
  const prompt = Object.entries(listPromptKeys()).map(
    ([name, keys]): ShortcutRow => [keys, app.translate(`help.prompt.${name}`)],
  );
  const text = ['help.menu', ...about].map((key) => app.translate(key)).join('\n\n');
  const lines = (width: number): string[] => [
    '',
    ...(notices.length > 0 ? [...wrapIndented(notices, width), ''] : []),
    ...renderShortcuts(app, shortcuts, width),
    '',
    ...renderMarkdown(text, width, theme),
    ...(hasPrompt ? ['', theme.strong(app.translate('help.atPrompt')), ...renderShortcuts(app, prompt, width)] : []),
  ];
  return { title: app.translate('help.title'), lines };
}
