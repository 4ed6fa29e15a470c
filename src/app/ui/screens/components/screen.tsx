// The full-screen view of component activity and of requests between containers, with its key bindings.
import { Activity, useMemo, useState } from 'react';
import {
  getComponentCommands,
  listClusterComponents,
  listTracedRequests,
  TraceStepCache,
} from '#practice/trace/index.ts';
import type { AppClusterObserver } from '../../appDeps.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, leaveAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { ComponentsDiagram } from './drawing.tsx';
import { objectPage } from './objectPage.ts';
import { Requests } from './requests.tsx';
import { liveSelection, type TraceSelection, type TraceView, viewTrace } from './state.ts';

/** Matches kubectl, its alias and helm, the commands that usually change a cluster. */
const clusterCommandPattern = /(?:^|[\s;|&])(?:k|kubectl|helm)\s/;

/** Returns the most recent kubectl or helm command in the shell history that mentions `name`. */
function findCommandMentioning({ session }: App, name: string): string | undefined {
  const lines = session.terminal()?.shells.flatMap(({ history = [] }) => history) ?? [];
  return lines.findLast((line) => clusterCommandPattern.test(line) && line.includes(name));
}

interface TraceProps {
  poller: AppClusterObserver;
  /** Stopping components is disabled during the tutorial, whose next step expects them in a particular state. */
  mayStop: boolean;
  /** Switches between the components and the requests. */
  onSwitch(): void;
  leave: Action;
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
  letter: 'l',
  keys: ['l', 'end'],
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
    letter: 's',
    priority: 7,
    run,
  };
}

function Components({ poller, mayStop, onSwitch, leave }: TraceProps) {
  const app = useApp();
  const { translations } = app.deps;
  const [cache] = useState(() => new TraceStepCache());
  const [selection, setSelection] = useState(liveSelection);
  const update = (change: Partial<TraceSelection>): void => setSelection((before) => ({ ...before, ...change }));
  const view = viewTrace(poller.cluster, cache, selection, translations);
  const { scene, step, startedBy } = view;
  const command = useMemo(
    () =>
      startedBy?.actor.component === 'you'
        ? findCommandMentioning(app, startedBy.change.object.metadata.name)
        : undefined,
    [app, startedBy],
  );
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
  const actions = [
    { name: 'parts.step', keyLabel: '← →', priority: 9 },
    ...(mayStop ? [stopAction(app, poller, view, update)] : []),
    { name: 'parts.next', letter: 'n', keys: ['tab'], priority: 6, run: () => choose(1) },
    { name: 'parts.previous', keys: ['shift-tab'], run: () => choose(-1) },
    { name: 'parts.object', letter: 'v', keys: ['enter'], priority: 5, run: viewObject },
    { name: showsAll ? 'parts.fewer' : 'parts.all', letter: 'a', priority: 1, run: toggleAll },
    { name: 'parts.requests', letter: 'r', priority: 4, run: onSwitch },
    liveAction(() => update({ revision: undefined, component: undefined }), revision === undefined ? undefined : 5),
    leave,
  ];
  return (
    <Screen title={`cka-lab: ${app.translate('parts.title')}`} note={view.position} actions={actions} margin={1}>
      <ComponentsDiagram
        scene={command ? { ...scene, startedBy: `$ ${command}` } : scene}
        height={bodyHeight(app.size)}
      />
    </Screen>
  );
}

function Traffic({ poller, onSwitch, leave }: TraceProps) {
  const app = useApp();
  // The selection is counted back from the latest request.
  const [back, setBack] = useState(0);
  const requests = listTracedRequests(poller.cluster);
  const count = requests.length;
  const number = count > back ? count - back : count;
  useStepKeys((by) => setBack(Math.max(0, Math.min(count - 1, back - by))));
  const actions = [
    { name: 'parts.request', keyLabel: '← →', priority: 9 },
    { name: 'parts.components', letter: 'r', priority: 4, run: onSwitch },
    liveAction(() => setBack(0), 5),
    leave,
  ];
  const note = count === 0 ? app.translate('parts.live') : app.translate('parts.request.position', { number, count });
  return (
    <Screen title={`cka-lab: ${app.translate('parts.request.title')}`} note={note} actions={actions} margin={1}>
      <Requests requests={requests} index={number - 1} />
    </Screen>
  );
}

export function componentsScreen(app: App): AppScreen {
  const before = app.screen;
  const poller = app.deps.observeCluster();
  const run = (): void => (before ? app.show(before) : app.quit());
  // An exam may start in another window, and the view would reveal what the candidate has to diagnose.
  const watch = (): void => poller.watch(() => (app.session.exam.isRunning ? run() : app.changed()));
  const onSwitch = (): void => {
    poller.listens = !poller.listens;
    watch();
  };
  const leave = leaveAction(before, run, ['f9']);
  const props = { poller, mayStop: !before?.leads, onSwitch, leave };
  return {
    parent: before,
    showsCluster: true,
    // Both views keep their selection while the other one is shown.
    view: () => (
      <>
        <Activity mode={poller.listens ? 'hidden' : 'visible'}>
          <Components {...props} />
        </Activity>
        <Activity mode={poller.listens ? 'visible' : 'hidden'}>
          <Traffic {...props} />
        </Activity>
      </>
    ),
    shown: watch,
    hidden: () => poller.close(),
  };
}
