// A screen layout with a title, text lines, a list and key hints.
import type { App } from '../context.ts';
import type { CursorPosition } from '../screen/screen.ts';
import { fitToWidth } from '../text/width.ts';
import type { SelectableList } from './list.ts';
import { Rows } from './rows.tsx';

/** Longer rows are hard to read. */
const maxPanelWidth = 110;

export const panelWidth = (columns: number): number => Math.min(maxPanelWidth, columns - 2);

interface PanelProps<Item> {
  app: App;
  title: string;
  /** Shown at the right end of the header. */
  note?: string;
  /** Lines above the list. */
  head?: readonly string[];
  list: SelectableList<Item>;
  /** Lines below the list. */
  footer?: readonly string[];
  /** The cursor position. */
  cursor?: CursorPosition;
}

export function Panel<Item>({ app, title, note = '', head = [], list, footer = [], cursor }: PanelProps<Item>) {
  const { size, theme } = app;
  const width = panelWidth(size.columns);
  const height = Math.max(1, size.rows - 2 - head.length - footer.length);
  list.fit(width - 2);
  const rows = list.window(height).map(({ text, isChosen, isHeading, select }, index) => {
    // The first click selects a row, and the second one opens it.
    const open = (): void => app.press({ name: 'enter', text: '' });
    if (!isHeading) app.pointer.onClick({ y: 1 + head.length + index }, isChosen ? open : select);
    const row = fitToWidth(` ${isHeading ? '' : isChosen ? '> ' : '  '}${text}`, width + 1);
    return isChosen ? theme.chosen(row) : isHeading ? theme.strong(row) : row;
  });
  app.cursor = cursor;
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header(title, note),
        ...head.map((line) => ` ${line}`),
        ...rows,
        ...Array<string>(Math.max(0, height - rows.length)).fill(''),
        ...footer.map((line) => ` ${line}`),
        app.footer(),
      ]}
    />
  );
}
