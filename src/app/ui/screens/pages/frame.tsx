// The frame of the documentation. In a wide window, the terminal stays visible beside it.
import type { ReactNode } from 'react';
import type { App, DocsTarget } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Split, useColumnWidth } from '../../frame/layout.tsx';
import { bodyHeight, panelWidth, Screen } from '../../frame/screen.tsx';
import { TerminalPane, useTerminalFrame } from '../../frame/terminalPane.tsx';
import { Rule } from '../../frame/text.tsx';
import { wideTaskWidth } from '../work/layout.ts';
import type { DocsOverlay } from './overlay.ts';

/** Beside the terminal, the documentation is as wide as the task that it covers, so that the terminal keeps its width. */
export const docsWidth = ({ size }: App, { beside }: DocsOverlay): number =>
  beside ? wideTaskWidth(size.columns, beside.share) : panelWidth(size.columns);

/** Has no cursor, because the keys go to the documentation. */
function TerminalPreview({ terminal }: Pick<DocsTarget, 'terminal'>) {
  const app = useApp();
  const height = bodyHeight(app.size) - 1;
  const frame = useTerminalFrame(terminal, useColumnWidth(), height);
  return (
    <>
      <Rule left={terminal.remoteHost ?? 'base'} />
      <TerminalPane terminal={terminal} frame={{ ...frame, cursor: undefined }} height={height} />
    </>
  );
}

interface DocsFrameProps {
  docs: DocsOverlay;
  /** The scroll position, for the header. */
  position?: string;
  actions: readonly Action[];
  children: ReactNode;
}

export function DocsFrame({ docs, position, actions, children }: DocsFrameProps) {
  const app = useApp();
  const { beside } = docs;
  const width = docsWidth(app, docs);
  return (
    <Screen
      title={app.translate('docs.title')}
      note={[position, docs.clock].filter(Boolean).join('  ')}
      actions={actions}
      acceptsText
      margin={1}
      width={beside ? app.size.columns - 1 : width}
    >
      {beside ? (
        <Split leftWidth={width} left={children}>
          <TerminalPreview terminal={beside.terminal} />
        </Split>
      ) : (
        children
      )}
    </Screen>
  );
}
