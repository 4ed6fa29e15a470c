// Live, the screen that shows the cluster at work: the task's objects, the control plane, connections, and the nodes.
import { Activity, useState } from 'react';
import {
  getComponentCommands,
  listClusterComponents,
  listTracedRequests,
  TraceStepCache,
} from '#practice/live/trace/index.ts';
import { tutorialStepAt, viewedPageOf } from '#practice/session/labs/steps.ts';
import type { AppClusterObserver } from '../../appDeps.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, leaveAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Column } from '../../frame/layout.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { type ClusterWatch, Dashboard } from '../dashboard/screen.tsx';
import { TaskObjects } from '../lab/objects.tsx';
import { Connection, hidesConnection } from './connection.tsx';
import { ComponentsDiagram } from './drawing.tsx';
import { objectPage } from './objectPage.ts';
import { Requests } from './requests.tsx';
import { selectLastCommand, type TraceSelection, type TraceView, viewTrace } from './state.ts';
import { type ClusterTab, createTabFrame, type TabFrame } from './tabs.ts';

interface TraceProps {
  poller: AppClusterObserver;
  /** Stopping components is disabled during the tutorial, whose next step expects them in a particular state. */
  mayStop: boolean;
  frame: TabFrame;
}

/** Calls `move` with the number of steps or requests that a key moves by. */
function useStepKeys(move: (by: number) => void): void {
  useKeys(({ name }) => {
    const steps = { left: -1, up: -1, right: 1, down: 1, pageup: -10, pagedown: 10, home: -1e6 };
    const by = new Map(Object.entries(steps)).get(name);
    if (by !== undefined) move(by);
  });
}

const liveAction = (run: () => void, priority: number | undefined): Action => ({
  name: 'parts.live',
  keys: ['end'],
  isShortcut: true,
  priority,
  run,
});

/** Stops or starts the chosen component, and keeps it selected with the commands that were run. */
function stopAction(
  app: App,
  poller: AppClusterObserver,
  { chosen, isRunning }: TraceView,
  update: (change: Partial<TraceSelection>) => void,
): Action {
  const show = (typed: readonly string[]): void => update({ component: chosen, revision: undefined, typed });
  const run = (): void => {
    const lines = getComponentCommands(isRunning ? 'stop' : 'start', poller.cluster, chosen);
    const [first] = lines;
    if (!first) show([app.translate('parts.stop.elsewhere')]);
    else
      app.busy('', () => {
        const answer = poller.type(lines);
        const refusal = answer === undefined ? [] : [app.translate('parts.stop.refused', { host: first.host, answer })];
        show([...lines.map((line) => app.translate('parts.stop.typed', { ...line })), ...refusal]);
      });
  };
  return {
    name: isRunning ? 'parts.stop' : 'parts.start',
    params: { part: chosen.replace('/', ' ') },
    keys: [' '],
    priority: 7,
    run,
  };
}

function Components({ poller, mayStop, frame }: TraceProps) {
  const app = useApp();
  const { translations } = app.deps;
  const [cache] = useState(() => new TraceStepCache());
  const [selection, setSelection] = useState(() => selectLastCommand(cache.of(poller.cluster)));
  const update = (change: Partial<TraceSelection>): void => setSelection((before) => ({ ...before, ...change }));
  const view = viewTrace(poller.cluster, cache, selection, translations);
  const { scene, step, startedBy } = view;
  const command = startedBy?.write.commandLine;
  useStepKeys((by) => {
    const index = Math.max(0, scene.index + by);
    const isLive = by > 0 && index >= scene.rows.length - 1;
    update({ revision: isLive ? undefined : scene.rows[index]?.revision, component: undefined, typed: [] });
  });

  const choose = (by: 1 | -1): void => {
    const all = listClusterComponents(poller.cluster);
    update({ component: all.at((all.indexOf(view.chosen) + by) % all.length), typed: [] });
  };
  const viewObject = (): void => {
    if (step && !step.write.refused) app.read(objectPage(step, translations, app.theme));
  };
  const { showsAll, revision } = selection;
  const toggleAll = (): void => update({ showsAll: !showsAll });
  const actions: Action[] = [
    { name: 'parts.step', keyLabel: '←→', priority: 9 },
    ...(mayStop ? [stopAction(app, poller, view, update)] : []),
    { name: 'parts.next', keys: ['tab'], priority: 6, run: () => choose(1) },
    { name: 'parts.previous', keys: ['shift-tab'], isShortcut: true, run: () => choose(-1) },
    { name: 'parts.object', keys: ['enter'], priority: 5, run: viewObject },
    { name: showsAll ? 'parts.fewer' : 'parts.all', key: showsAll ? 'less' : 'more', priority: 1, run: toggleAll },
    liveAction(() => update({ revision: undefined, component: undefined }), revision === undefined ? undefined : 5),
    ...frame.actions,
  ];
  return (
    <Screen title={frame.title} note={view.position} actions={actions}>
      <ComponentsDiagram
        scene={command ? { ...scene, startedBy: `$ ${command}` } : scene}
        height={bodyHeight(app.size)}
      />
    </Screen>
  );
}

function Traffic({ poller, frame }: TraceProps) {
  const app = useApp();
  // The selection is counted back from the latest request.
  const [back, setBack] = useState(0);
  const requests = listTracedRequests(poller.cluster);
  const count = requests.length;
  const number = count > back ? count - back : count;
  useStepKeys((by) => setBack(Math.max(0, Math.min(count - 1, back - by))));

  const actions = [
    { name: 'parts.request', keyLabel: '←→', priority: 9 },
    liveAction(() => setBack(0), 5),
    ...frame.actions,
  ];
  const note = count === 0 ? app.translate('parts.live') : app.translate('parts.request.position', { number, count });
  return (
    <Screen title={frame.title} note={note} actions={actions}>
      <Requests requests={requests} index={number - 1} />
    </Screen>
  );
}

/** Live opens at the connection after a request, and otherwise at the picture of the task or the tutorial's step. */
function chooseFirstTab({ screen, session }: App): ClusterTab {
  screen?.requests?.poll();
  if (screen?.requests?.latest && !hidesConnection(session.current())) return 'connection';
  const open = screen?.leads ? session.tutorial.current() : undefined;
  if (open && tutorialStepAt(open.lab, viewedPageOf(open.steps)).live === 'connection') return 'connection';
  return screen?.liveTask ? 'objects' : 'components';
}

export function liveScreen(app: App): AppScreen {
  const before = app.screen;
  const lab = before?.liveTask;
  let tab = chooseFirstTab(app);
  let poller: AppClusterObserver | undefined;
  let dashboard: ClusterWatch | undefined;
  const leave = (): void => (before ? app.show(before) : app.quit());

  // An exam may start in another window, and the views would reveal what the candidate has to diagnose.
  const changed = (): void => (app.session.exam.isRunning ? leave() : app.changed());
  const close = (): void => {
    poller?.close();
    dashboard?.close();
    dashboard = undefined;
  };
  const select = (next: ClusterTab): void => {
    if (next === 'dashboard' || dashboard) close();
    if (next === 'dashboard') dashboard = app.deps.openDashboard(changed);
    else if (next !== 'objects') {
      poller ??= app.deps.observeCluster();
      poller.listens = next === 'requests';
      poller.watch(changed);
    }
    tab = next;
  };
  const view = () => {
    // The key that opened the view also closes it.
    const toggle: Action[] = before ? [{ name: 'close', key: 'live', run: leave }] : [];
    const frame = createTabFrame(app, tab, select, [leaveAction(before, leave), ...toggle]);
    const props = poller && { poller, mayStop: !before?.leads, frame };
    // The components and the requests keep their selection while another tab is shown.
    return (
      <>
        <Activity mode={tab === 'components' ? 'visible' : 'hidden'}>{props && <Components {...props} />}</Activity>
        <Activity mode={tab === 'requests' ? 'visible' : 'hidden'}>{props && <Traffic {...props} />}</Activity>
        {tab === 'objects' && (
          <Screen {...frame}>
            <Column width={Math.min(100, app.size.columns - 2)} marginTop={1}>
              <TaskObjects lab={lab} rows={bodyHeight(app.size) - 1} />
            </Column>
          </Screen>
        )}
        {tab === 'connection' && poller && <Connection request={poller.cluster.state.lastRequest} frame={frame} />}
        {dashboard && <Dashboard dashboard={dashboard} frame={frame} />}
      </>
    );
  };
  return {
    parent: before,
    showsCluster: true,
    get ticks() {
      return tab === 'dashboard';
    },
    view,
    shown: () => select(tab),
    hidden: close,
  };
}
