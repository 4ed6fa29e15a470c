// A scrolling list of headings and items. The screen owns the selection, which the keys and the mouse change.
import { createListRenderer, type ListContent } from '../text/listRows.ts';
import type { KeyPress } from '../tty/keyboard.ts';
import type { Action } from './actions.ts';
import { useApp, useKeys } from './hooks.ts';
import { Region, useColumnWidth, Viewport } from './layout.tsx';
import { firstVisibleRow, scrollStepOf } from './scrollView.tsx';
import { Line, Lines } from './text.tsx';

export type { ListContent, ListRow } from '../text/listRows.ts';

interface ListProps<Item> extends ListContent<Item> {
  selected: Item | undefined;
  onSelect(item: Item): void;
  /** Without it, the list takes the rows that its siblings leave. */
  height?: number | undefined;
  /** The blank rows between two rows. */
  rowGap?: number;
  /** A list without the focus shows no selection, and leaves the keys to others. */
  isFocused?: boolean;
  /** Leaves a key that moves past either end to the parent, which continues in another list. */
  isContinued?: boolean;
}

/** Documents the keys that a list handles. */
export const selectAction: Action = { name: 'select', keyLabel: '↑↓', priority: 2 };

/** Returns the item that a navigation key selects, or undefined for any other key. */
export function moveSelection<Item>(
  items: readonly Item[],
  selected: Item | undefined,
  { name }: KeyPress,
  height: number,
): Item | undefined {
  const step = scrollStepOf(name === 'ctrl-p' ? 'up' : name === 'ctrl-n' ? 'down' : name, height);
  if (step === undefined) return undefined;
  const index = selected === undefined ? -1 : items.indexOf(selected);
  return items[Math.max(0, Math.min(items.length - 1, index + step))];
}

function VisibleRows<Item>(props: ListProps<Item> & { height: number }) {
  const { rows, selected, onSelect, height, rowGap = 0, isFocused = true, isContinued } = props;
  const app = useApp();
  const { header, renderRow } = createListRenderer(props, useColumnWidth(), app.theme);
  const count = Math.ceil((height - header.length) / (1 + rowGap));
  useKeys((key) => {
    const items = rows.flatMap(({ item }) => item ?? []);
    const next = isFocused ? moveSelection(items, selected, key, count) : undefined;
    if (isContinued && next === selected) return false;
    if (next !== undefined) onSelect(next);
    return next !== undefined;
  });

  const selectedRow = rows.findIndex(({ item }) => item !== undefined && item === selected);
  const first = firstVisibleRow(rows.length, count, selectedRow);
  const visible = rows.slice(first, first + count).map((row, y) => {
    const { item } = row;
    const index = first + y;
    const isSelected = isFocused && index === selectedRow;
    // The first click selects a row, and the second one opens it.
    const click = isSelected
      ? () => app.press({ name: 'enter', text: '' })
      : () => item !== undefined && onSelect(item);
    return (
      <Region key={index} marginTop={y > 0 ? rowGap : 0} onClick={item === undefined ? undefined : click}>
        <Line>{renderRow(row, isSelected)}</Line>
      </Region>
    );
  });
  return (
    <>
      <Lines lines={header} />
      {visible}
    </>
  );
}

export function List<Item>({ height, ...list }: ListProps<Item>) {
  if (height !== undefined) return <VisibleRows {...list} height={height} />;
  return <Viewport>{(size) => <VisibleRows {...list} height={size.height} />}</Viewport>;
}
