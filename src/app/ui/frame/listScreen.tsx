// A screen on which the user chooses an item from a list. Its children appear above the list.
import { Box } from 'ink';
import { useState } from 'react';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import { type Action, enterAction } from './actions.ts';
import { useUpcoming } from './hooks.ts';
import { List, type ListContent, selectAction } from './list.tsx';
import { Panel, type ScreenProps } from './screen.tsx';
import { Paragraph } from './text.tsx';
interface ListScreenProps<Item> extends ListContent<Item>, Pick<ScreenProps, 'title' | 'note' | 'children'> {
  /** Defaults to the first item. */
  initial?: Item | undefined;
  onOpen(item: Item): void;
  /** The name of the action on Enter, if it is not `open`. */
  openName?: string;
  actions(selected: Item | undefined, select: (item: Item | undefined) => void): readonly Action[];
  /** Returns the text below the list. */
  describe?(item: Item): string;
  /** Returns what to prepare in the background while the item is selected. */
  upcoming?(item: Item): UpcomingItem | undefined;
}

export function ListScreen<Item>(props: ListScreenProps<Item>) {
  const { title, note, initial, onOpen, openName, actions, describe, upcoming, children, ...list } = props;
  const [selected, setSelected] = useState(initial ?? list.rows.find(({ item }) => item !== undefined)?.item);
  useUpcoming(selected && upcoming?.(selected));
  const open = enterAction(() => selected && onOpen(selected), openName);
  return (
    <Panel title={title} note={note} actions={[open, selectAction, ...actions(selected, setSelected)]}>
      <Box flexDirection="column" flexShrink={0} marginTop={1} rowGap={1} marginBottom={children ? 1 : 0}>
        {children}
      </Box>
      <List {...list} selected={selected} onSelect={setSelected} />
      {describe && selected && <Paragraph marginTop={1}>{describe(selected)}</Paragraph>}
    </Panel>
  );
}
