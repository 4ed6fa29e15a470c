// The last row: the main key, the most useful other actions and the key for the menu, or else a message.
import { Box, Spacer, Text } from 'ink';
import { formatKey, nameKeyFor, nameMenuKey, reachesApp, shortenKeyName } from '../../system/keyNames.ts';
import { keyTable } from '../../system/keyTable.ts';
import type { App } from '../context.ts';
import type { Theme } from '../text/theme.ts';
import { widthOf } from '../text/width.ts';
import {
  type Action,
  actionLabel,
  directKeys,
  findWayBack,
  type InputScope,
  isFunctionKey,
  letterOf,
  spellArrows,
} from './actions.ts';
import { useApp } from './hooks.ts';
import { Region } from './layout.tsx';
import { Line } from './text.tsx';

interface FooterItem {
  text: string;
  priority?: number | undefined;
  run?: (() => void) | undefined;
}

const gap = 3;

/** Formats a key and its action as the footer shows them. The key is empty for an action that any text runs. */
export const formatShortcut = (key: string, label: string, theme: Theme): string =>
  key === '' ? theme.quiet(label) : `${theme.key(theme.isAscii ? spellArrows(key) : key)} ${theme.quiet(label)}`;

const formatMainShortcut = (key: string, label: string, theme: Theme): string =>
  `${theme.inverse(theme.selected(` ${key} `))} ${theme.selected(label)}`;

/** Prefers Enter, and then the function key. If the terminal keeps that, the letter is next, where it works alone. */
function nameFooterKey(action: Action, { acceptsText, startsText }: InputScope): string {
  if (action.keyLabel) return action.keyLabel;

  const keys = directKeys(action, acceptsText);
  const key = keys.find((one) => one === 'enter') ?? keys.find(isFunctionKey) ?? keys.find(reachesApp);
  if (key === undefined) return `${nameMenuKey()} ${letterOf(action)}`;
  if (reachesApp(key) || !action.key) return formatKey(key);
  return acceptsText || startsText ? nameKeyFor(action.key) : keyTable[action.key].letter;
}

const totalWidth = (items: readonly FooterItem[]): number =>
  items.reduce((sum, { text }) => sum + widthOf(text) + gap, 0);

/** Drops the items with the lowest priority, the last one first, until at most `count` are left and they fit. */
function fitItems(items: readonly FooterItem[], count: number, width: number): readonly FooterItem[] {
  if (items.length === 0 || (items.length <= count && totalWidth(items) <= width)) return items;
  const lowest = Math.min(...items.map(({ priority = 0 }) => priority));
  const dropped = items.findLastIndex(({ priority = 0 }) => priority === lowest);
  return fitItems(items.toSpliced(dropped, 1), count, width);
}

const maxOtherItems = 5;

function listItems({ theme, deps }: App, scope: InputScope, width: number): FooterItem[] {
  const { actions } = scope;
  const main = actions.find(({ isMain }) => isMain);
  const back = findWayBack(actions);
  const toItem = (action: Action): FooterItem => {
    const format = action === main ? formatMainShortcut : formatShortcut;
    const text = format(shortenKeyName(nameFooterKey(action, scope)), actionLabel(action, deps.translations), theme);
    return { text, priority: action.priority, run: action.run };
  };
  const first = main ? [toItem(main)] : [];
  const last = back && back !== main ? [toItem(back)] : [];
  const others = actions.filter((one) => one !== main && one !== back && one.priority !== undefined).map(toItem);
  return [...first, ...fitItems(others, maxOtherItems - last.length, width - totalWidth([...first, ...last])), ...last];
}

const Shortcuts = ({ items }: { items: readonly FooterItem[] }) => (
  <Box columnGap={gap} flexShrink={0}>
    {items.map(({ text, run }) => (
      <Region key={text} onClick={run}>
        <Text>{text}</Text>
      </Region>
    ))}
  </Box>
);

const FooterRow = ({ left, right = [] }: { left: readonly FooterItem[]; right?: readonly FooterItem[] }) => (
  <Box paddingX={1} height={1}>
    <Shortcuts items={left} />
    <Spacer />
    <Shortcuts items={right} />
  </Box>
);

export function Footer(scope: InputScope) {
  const app = useApp();
  const { input, theme, size } = app;
  if (input.question) {
    const { yes = app.translate('app.yes'), no = app.translate('app.cancel') } = input.question.labels;
    const { other, choices, defaultsToNo } = input.question.labels;
    const confirm = {
      text: defaultsToNo ? formatShortcut('y', yes, theme) : formatMainShortcut('Enter', yes, theme),
      run: () => input.answer(true),
    };
    const others = other ? [{ text: formatShortcut('r', other.label, theme), run: () => input.answer('other') }] : [];
    if (choices?.items.length) {
      const keys = choices.items.length > 1 ? `1-${choices.items.length}` : '1';
      others.push({ text: formatShortcut(keys, choices.label, theme), run: () => input.answer(0) });
    }
    const cancel = {
      text: defaultsToNo ? formatMainShortcut('Enter', no, theme) : formatShortcut('Esc', no, theme),
      run: () => input.answer(false),
    };
    return <FooterRow left={defaultsToNo ? [cancel, ...others, confirm] : [confirm, ...others, cancel]} />;
  }

  // Any click closes the menu.
  if (input.menu) return <FooterRow left={[{ text: formatShortcut('Esc', app.translate('app.close'), theme) }]} />;
  const right = [
    { text: formatShortcut(shortenKeyName(nameMenuKey()), app.translate('app.menu'), theme), run: input.openMenu },
  ];
  const available = size.columns - 2 + gap - totalWidth(right);
  const message = app.message.trim().replace(/\s*\n\s*/g, '; ');
  if (message === '')
    return <FooterRow left={app.ignoresTyping ? [] : listItems(app, scope, available)} right={right} />;

  // Only a message that needs the whole row hides the menu key.
  if (widthOf(message) + gap > available) return <Line marginLeft={1}>{theme.strong(message)}</Line>;
  return <FooterRow left={[{ text: theme.strong(message) }]} right={right} />;
}
