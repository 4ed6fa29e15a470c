// The frame of the documentation: the large pane of the work screen underneath, or else a screen of its own.
import { Box } from 'ink';
import type { ReactNode } from 'react';
import type { App } from '../../context.ts';
import type { InputScope } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Column } from '../../frame/layout.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import type { DocsOverlay } from './overlay.ts';

const dividerWidth = 5;

/** From 100 columns, the list of pages is beside the page. Otherwise, `listWidth` is 0. */
export function measureDocs(
  { size }: App,
  { work }: DocsOverlay,
): { listWidth: number; width: number; height: number } {
  const { width, height } = work?.measure() ?? { width: size.columns - 2, height: bodyHeight(size) };
  const listWidth = size.columns < 100 ? 0 : Math.min(44, Math.floor(width * 0.3));
  return { listWidth, width: Math.min(100, width - (listWidth && listWidth + dividerWidth)), height: height - 1 };
}

interface DocsFrameProps extends InputScope {
  docs: DocsOverlay;
  note?: string;
  list: ReactNode;
  /** Without it, a narrow window shows the list. */
  page: ReactNode;
}

export function DocsFrame({ docs, note = '', list, page, ...input }: DocsFrameProps) {
  const scope = { ...input, startsText: true };
  const app = useApp();
  const { listWidth, width, height } = measureDocs(app, docs);
  const content = (
    <Box marginTop={1} height={height}>
      {listWidth > 0 && <Column width={listWidth}>{list}</Column>}
      {listWidth > 0 && <Lines width={dividerWidth} lines={Array<string>(height).fill(app.theme.quiet('  │'))} />}
      <Column width={width}>{page ?? (listWidth === 0 && list)}</Column>
    </Box>
  );
  if (docs.work) return docs.work.view(scope, note, content);
  return (
    <Screen {...scope} title={app.translate('actions.docs.label')} note={note}>
      {content}
    </Screen>
  );
}
