// A panel with as many sentences of a text as fit.
import { cutAtSentence } from '../text/wrap.ts';
import { useApp } from './hooks.ts';
import { useColumnWidth } from './layout.tsx';
import { Panel, panelRows } from './panel.tsx';
import { Lines } from './text.tsx';

export interface ExcerptProps {
  title: string;
  note?: string | undefined;
  width?: number;
  height: number;
  /** Returns the lines for the panel's inner width. */
  render(width: number): readonly string[];
}

export function ExcerptPanel({ title, note, width, height, render }: ExcerptProps) {
  const app = useApp();
  const columnWidth = useColumnWidth();
  if (height <= panelRows) return null;

  const lines = render(width ?? columnWidth);
  const shown = cutAtSentence(lines, height - panelRows);
  const count = lines.length - shown.length;
  const hidden = app.translate('app.moreLines', { count });
  return (
    <Panel title={title} note={note || (count > 0 ? hidden : '')} width={width} height={height}>
      <Lines lines={shown} />
    </Panel>
  );
}
