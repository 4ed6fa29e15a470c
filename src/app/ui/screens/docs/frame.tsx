// The frame of the documentation: a panel of the work screen underneath, or else a screen of its own.
import type { ReactNode } from 'react';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import type { DocsOverlay } from './overlay.ts';

export const measureDocs = ({ size }: App, { work }: DocsOverlay): { width: number; height: number } =>
  work?.measure() ?? { width: Math.min(100, size.columns - 2), height: bodyHeight(size) };

interface DocsFrameProps {
  docs: DocsOverlay;
  /** The scroll position, for the header. */
  position?: string;
  actions: readonly Action[];
  children: ReactNode;
}

export function DocsFrame({ docs, position, actions, children }: DocsFrameProps) {
  const app = useApp();
  if (docs.work) return docs.work.view(actions, children);
  const { width } = measureDocs(app, docs);
  return (
    <Screen title={app.translate('docs.title')} note={position} actions={actions} width={width} acceptsText>
      {children}
    </Screen>
  );
}
