// The Ctrl-G menu: the current screen's actions in columns at the bottom of the window, each selected by its letter.
import { Box } from 'ink';
import { useState } from 'react';
import { widthOf } from '../text/width.ts';
import { type Action, actionHelp, actionLabel, directKeys, formatKey, menuKey, shortcutOf } from './actions.ts';
import { Shortcuts } from './footer.tsx';
import { useApp, useKeys } from './hooks.ts';
import { Column, Region } from './layout.tsx';
import { Cell, Row } from './row.tsx';
import { Lines, Rule } from './text.tsx';

const preferredColumnWidth = 32;
const maxColumns = 4;

interface MenuEntryProps {
  action: Action;
  width: number;
  isSelected: boolean;
  onClick(): void;
}

function MenuEntry({ action, width, isSelected, onClick }: MenuEntryProps) {
  const { theme, deps } = useApp();
  const label = actionLabel(action, deps.translations);
  const key = formatKey(directKeys(action, true).find((one) => one !== action.letter) ?? '');
  return (
    <Row width={width - 1} marginRight={1} highlight={isSelected ? theme.chosen : undefined} onClick={onClick}>
      <Cell width={3} marginLeft={1}>
        {theme.key(action.letter ?? '')}
      </Cell>
      <Cell fills>{label}</Cell>
      {widthOf(label + key) + 6 < width && <Cell marginRight={1}>{theme.quiet(key)}</Cell>}
    </Row>
  );
}

export function Menu({ actions }: { actions: readonly Action[] }) {
  const app = useApp();
  const { theme, input } = app;
  const { columns, rows } = app.size;
  const [index, setIndex] = useState(0);
  const comfortable = Math.min(maxColumns, Math.round(columns / preferredColumnWidth));
  const count = Math.max(comfortable, Math.ceil(actions.length / (rows - 3)));
  const width = Math.min(preferredColumnWidth + 2, Math.floor(columns / count));
  const height = Math.ceil(actions.length / count);
  const selected = actions[index];
  const move = (step: number): void => setIndex(Math.max(0, Math.min(actions.length - 1, index + step)));
  const run = (action: Action | undefined): void => {
    if (action) input.closeMenu();
    action?.run?.();
  };
  useKeys(
    (key) => {
      const name = shortcutOf(key);
      const steps = { up: -1, down: 1, 'shift-tab': -1, tab: 1, left: -height, right: height };
      const step = new Map(Object.entries(steps)).get(name);
      // Ctrl may still be held down from Ctrl-G.
      const letter = name.replace(/^ctrl-/, '').toLowerCase();
      if (step !== undefined) move(step);
      else if (name === 'enter') run(selected);
      else if (['escape', 'ctrl-c', menuKey].includes(name)) input.closeMenu();
      else run(actions.find((action) => action.letter === letter) ?? actions.find(({ keys }) => keys?.includes(name)));
    },
    { isModal: true },
  );
  const help = selected ? actionHelp(selected, app.deps.translations).replaceAll('`', '') : '';
  return (
    <Region position="absolute" height={rows} justifyContent="flex-end" onClick={input.closeMenu} onWheel={move}>
      <Column width={columns}>
        {/* A Box is transparent, so these spaces cover the screen. */}
        <Lines position="absolute" lines={Array<string>(height + 2).fill(' '.repeat(columns))} />
        <Rule left={theme.key(app.translate('app.menu'))} />
        <Box flexDirection="column" flexWrap="wrap" height={height}>
          {actions.map((action) => (
            <MenuEntry
              key={action.letter}
              action={action}
              width={width}
              isSelected={action === selected}
              onClick={() => run(action)}
            />
          ))}
        </Box>
        <Box paddingX={1} columnGap={1}>
          <Cell fills>{theme.quiet(help)}</Cell>
          <Shortcuts items={[{ key: 'Esc', label: app.translate('app.close'), run: input.closeMenu }]} />
        </Box>
      </Column>
    </Region>
  );
}
