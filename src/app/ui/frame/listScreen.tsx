// A list with the details of its selected item, and a whole screen on which the user chooses from such a list.
import { Box } from 'ink';
import { type ReactNode, useState } from 'react';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import { wrapText } from '../text/textStyle.ts';
import { stripStyles } from '../text/width.ts';
import { type Action, enterAction } from './actions.ts';
import { ExcerptPanel, type ExcerptProps } from './excerptPanel.tsx';
import { useApp, useUpcoming } from './hooks.ts';
import { useColumnWidth } from './layout.tsx';
import { List, type ListContent, type ListRow, selectAction } from './list.tsx';
import { isWide, Panel, panelRows } from './panel.tsx';
import { bodyHeight, Screen, type ScreenProps } from './screen.tsx';
import { SearchField, useSearch } from './search.tsx';

export type ItemDetails = Pick<ExcerptProps, 'title' | 'note' | 'render'>;

interface ListPanelsProps {
  title: string;
  note?: string | undefined;
  details: ItemDetails | undefined;
  /** The rows of the details in a narrow window. */
  detailRows?: number;
  /** The list, and anything above it. */
  children: ReactNode;
}

/** Fills the body. The details are beside the list in a wide window, and otherwise below it. */
export function ListPanels({ title, note, details, detailRows = 3, children }: ListPanelsProps) {
  const { size } = useApp();
  const width = useColumnWidth();
  const height = bodyHeight(size);
  const isBeside = isWide(size) && details !== undefined;
  const listWidth = isBeside ? Math.floor(width * 0.62) : width;
  // In a low window, the list needs all rows.
  const detailHeight = isBeside ? height : details && height >= 16 ? detailRows + panelRows : 0;
  return (
    <Box flexDirection={isBeside ? 'row' : 'column'} columnGap={3}>
      <Panel title={title} note={note} width={listWidth} height={isBeside ? height : height - detailHeight} isFocused>
        {children}
      </Panel>
      {details && detailHeight > 0 && (
        <ExcerptPanel {...details} width={isBeside ? width - listWidth - 3 : width} height={detailHeight} />
      )}
    </Box>
  );
}

interface ListScreenProps<Item> extends ListContent<Item>, Pick<ScreenProps, 'section' | 'label' | 'note' | 'about'> {
  title: string;
  /** Defaults to the first item. */
  initial?: Item | undefined;
  onOpen(item: Item): void;
  /** The name of the action on Enter, if it is not `open`. */
  openName?: string;
  actions(selected: Item | undefined): readonly Action[];
  /** Returns the text about the selected item. */
  describe?(item: Item): string;
  /** Returns what to prepare in the background while the item is selected. */
  upcoming?(item: Item): UpcomingItem | undefined;
}

export function ListScreen<Item>(props: ListScreenProps<Item>) {
  const { section, label, about, title, note, initial, onOpen, openName, actions, describe, upcoming, ...list } = props;
  const app = useApp();
  const [chosen, setChosen] = useState(initial);
  const search = useSearch();
  const matches = ({ item, cells }: ListRow<Item>): boolean =>
    item !== undefined && stripStyles(cells.join(' ')).toLowerCase().includes(search.query.toLowerCase());
  const rows = search.query ? list.rows.filter(matches) : list.rows;
  const items = rows.flatMap(({ item }) => (item === undefined ? [] : [item]));
  const selected = items.find((item) => item === chosen) ?? items[0];
  useUpcoming(selected && upcoming?.(selected));

  const open = enterAction(() => selected && onOpen(selected), openName);
  const text = selected && describe?.(selected);
  const details =
    typeof text === 'string'
      ? { title: app.translate('app.about'), render: (width: number) => wrapText(text, width) }
      : undefined;
  return (
    <Screen
      section={section}
      label={label}
      about={about}
      title={label ? title : 'cka-lab'}
      actions={search.withActions([open, selectAction, ...actions(selected)])}
      acceptsText={search.isTyping}
    >
      <ListPanels title={title} note={note} details={details}>
        {(search.isTyping || search.query !== '') && <SearchField search={search} />}
        <List {...list} rows={rows} selected={selected} onSelect={setChosen} />
      </ListPanels>
    </Screen>
  );
}
