// The last row: the most useful actions and the keys for the menu and the help, or else a question or a message.
import { Box, Spacer, Text } from 'ink';
import type { App } from '../context.ts';
import { truncateQuotedName, widthOf } from '../text/width.ts';
import { actionLabel, directKeys, formatKey, type InputScope } from './actions.ts';
import { useApp } from './hooks.ts';
import { Region } from './layout.tsx';
import { Line } from './text.tsx';

interface FooterItem {
  key: string;
  label: string;
  priority?: number;
  run?: (() => void) | undefined;
}

const gap = 2;

const totalWidth = (items: readonly FooterItem[]): number =>
  items.reduce((sum, { key, label }) => sum + widthOf(`${key} ${label}`.trim()) + gap, 0);

function listItems(app: App, { actions, acceptsText }: InputScope): FooterItem[] {
  return actions.flatMap((action) => {
    const { priority, keyLabel, letter, run } = action;
    if (priority === undefined) return [];
    const [direct] = directKeys(action, acceptsText);
    const key = keyLabel ?? (direct === undefined ? `^G ${letter}` : formatKey(direct).replace(/^Ctrl-(?=.$)/, '^'));
    return [{ key, label: actionLabel(action, app.deps.translations), priority, run }];
  });
}

/** Drops the items with the lowest priority, the last one first, until the rest fit. */
function fitItems(items: readonly FooterItem[], width: number): readonly FooterItem[] {
  if (items.length === 0 || totalWidth(items) <= width) return items;
  const lowest = Math.min(...items.map(({ priority = 0 }) => priority));
  const dropped = items.findLastIndex(({ priority = 0 }) => priority === lowest);
  return fitItems(items.toSpliced(dropped, 1), width);
}

export function Shortcuts({ items }: { items: readonly FooterItem[] }) {
  const { theme } = useApp();
  return (
    <Box columnGap={gap} flexShrink={0}>
      {items.map(({ key, label, run }) => (
        <Region key={`${key} ${label}`} onClick={run}>
          <Text>{key === '' ? label : `${theme.key(key)} ${label}`}</Text>
        </Region>
      ))}
    </Box>
  );
}

function Question({ text }: { text: string }) {
  const app = useApp();
  const answers = [
    { key: app.input.question?.isYesDefault ? 'Enter' : 'y', label: app.translate('app.yes'), text: 'y' },
    { key: 'n', label: app.translate('app.no'), text: 'n' },
  ].map((item) => ({ ...item, run: () => app.input.answer({ name: 'text', text: item.text }) }));
  return (
    <Box paddingX={1} columnGap={gap}>
      <Text>{app.theme.warning(truncateQuotedName(text, app.size.columns - totalWidth(answers) - 2))}</Text>
      <Shortcuts items={answers} />
    </Box>
  );
}

export function Footer(scope: InputScope) {
  const app = useApp();
  const { input, theme, size } = app;
  if (input.question) return <Question text={input.question.text} />;
  const message = app.message.trim().replace(/\s*\n\s*/g, '; ');
  const menu = { key: '^G', label: app.translate('app.menu'), run: input.openMenu };
  const help = { key: '?', label: app.translate('actions.help.label'), run: () => app.toggleHelp() };
  const right = scope.acceptsText || message !== '' ? [menu] : [menu, help];
  const available = size.columns - totalWidth(right);
  // Only a message that needs the whole row hides the menu key.
  if (widthOf(message) + gap > available) return <Line marginLeft={1}>{theme.strong(message)}</Line>;
  return (
    <Box paddingX={1}>
      {message === '' ? (
        <Shortcuts items={fitItems(listItems(app, scope), available)} />
      ) : (
        <Text>{theme.strong(message)}</Text>
      )}
      <Spacer />
      <Shortcuts items={right} />
    </Box>
  );
}
