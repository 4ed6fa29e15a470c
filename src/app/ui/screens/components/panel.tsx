// The components panel next to a terminal. It always shows the latest step and redraws when a new one occurs.
import { memo, useLayoutEffect, useState } from 'react';
import { TraceStepCache } from '#practice/trace/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Viewport } from '../../frame/layout.tsx';
import { ComponentsDiagram } from './drawing.tsx';
import { type ComponentsScene, liveSelection, viewTrace } from './state.ts';

/** Typing in the terminal does not render the diagram again. */
const MemoizedDiagram = memo(ComponentsDiagram);

/** The cluster is watched while the panel is visible. */
export function ComponentsPanel() {
  const app = useApp();
  const [scene, setScene] = useState<ComponentsScene>();
  useLayoutEffect(() => {
    const poller = app.deps.observeCluster();
    const steps = new TraceStepCache();
    const update = (): void => setScene(viewTrace(poller.cluster, steps, liveSelection, app.deps.translations).scene);
    poller.watch(() => {
      if (!app.session.exam.isRunning) return update();
      // An exam has started in another window. Its clusters must not be inspected or modified from here.
      app.closeWork();
      return app.navigate('home');
    });
    update();
    return () => poller.close();
  }, [app]);
  return (
    <Viewport minHeight={0}>{({ height }) => scene && <MemoizedDiagram scene={scene} height={height} />}</Viewport>
  );
}
