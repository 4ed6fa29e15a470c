// Renders a page in the pager.
import type { App } from '../../context.ts';
import { Rows } from '../../frame/rows.tsx';
import { fitToWidth } from '../../text/width.ts';
import type { PagerState } from './state.ts';

/** Longer lines are hard to read. */
export const maxPageWidth = 100;

/** The lines that one step of the mouse wheel scrolls. */
export const wheelLines = 3;

export function PagerView({ app, read }: { app: App; read: PagerState }) {
  const { size } = app;
  const height = size.rows - 2;
  const lines = read
    .visible(read.page.isWide ? size.columns - 2 : Math.min(maxPageWidth, size.columns - 2), height)
    .map((line) => fitToWidth(` ${line}`, size.columns));
  app.pointer.onWheel({ y: 1, height }, (step) => read.scroll(wheelLines * step));
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header(read.page.title, read.position),
        ...lines,
        ...Array<string>(Math.max(0, height - lines.length)).fill(''),
        app.footer(),
      ]}
    />
  );
}
