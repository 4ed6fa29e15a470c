// Renders the app's current screen with the menu on top, and ticks its clock once per second.
import { Text } from 'ink';
import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import type { AppController } from './app.ts';
import { FrameOverlay } from './frame/rows.tsx';
import { EditView } from './screens/edit/view.tsx';
import { DocsView } from './screens/pages/view.tsx';
import { PagerView } from './screens/pager/view.tsx';

const minimumSize = { columns: 50, rows: 12 };

function renderTopView(app: AppController): ReactNode {
  if (app.help) return <PagerView app={app} read={app.help} />;
  if (app.docs.isOpen) return <DocsView app={app} docs={app.docs} />;
  if (app.editor) return <EditView app={app} edit={app.editor} />;
  if (app.page) return <PagerView app={app} read={app.page} />;
  return app.screen.view();
}

export function AppView({ app, drawn }: { app: AppController; drawn?: () => void }) {
  useSyncExternalStore(app.subscribe, () => app.version);
  useEffect(() => drawn?.());
  useEffect(() => {
    const ticks = setInterval(() => app.tick(), 1000);
    return () => clearInterval(ticks);
  }, [app]);
  app.beginFrame();
  const { columns, rows } = app.size;
  if (columns < minimumSize.columns || rows < minimumSize.rows)
    return <Text>{app.translate('app.tooSmall', minimumSize)}</Text>;
  return <FrameOverlay value={(frame) => app.finishFrame(frame)}>{renderTopView(app)}</FrameOverlay>;
}
