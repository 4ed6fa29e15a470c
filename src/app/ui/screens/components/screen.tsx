// The full-screen view of component activity and of requests between containers, with its key bindings.
import { getComponentCommands, isComponentRunning } from '#practice/trace/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { fitRows, Rows } from '../../frame/rows.tsx';
import type { AppClusterObserver } from '../../appDeps.ts';
import type { KeyPress } from '../../screen/keyboard.ts';
import { renderComponentsScene } from './drawing.ts';
import { objectPage } from './objectPage.ts';
import { RequestsViewState } from './requests.ts';
import { ComponentsViewState } from './state.ts';

/** Matches kubectl, its alias and helm, the commands that usually change a cluster. */
const clusterCommandPattern = /(?:^|[\s;|&])(?:k|kubectl|helm)\s/;

/** Returns the most recent kubectl or helm command in the shell history that mentions `name`. */
function findCommandMentioning({ session }: App, name: string): string | undefined {
  const lines = session.terminal()?.shells.flatMap(({ history = [] }) => history) ?? [];
  return lines.findLast((line) => clusterCommandPattern.test(line) && line.includes(name));
}

class ComponentsScreenController {
  private readonly before: AppScreen | undefined;
  private readonly poller: AppClusterObserver;
  private readonly state: ComponentsViewState;
  private readonly requests: RequestsViewState;

  constructor(private readonly app: App) {
    this.before = app.screen;
    this.poller = app.deps.observeCluster();
    const cluster = (): AppClusterObserver['cluster'] => this.poller.cluster;
    this.state = new ComponentsViewState(cluster, app.deps.translations, (name) => findCommandMentioning(app, name));
    this.requests = new RequestsViewState(cluster, app.deps.translations);
  }

  private readonly translate = (name: string, params = {}): string =>
    this.app.deps.translations.format(`parts.${name}`, params);

  /** Stopping components is disabled during the tutorial, whose next step expects them in a particular state. */
  private get mayStop(): boolean {
    return !this.before?.leads;
  }

  private get currentView(): ComponentsViewState | RequestsViewState {
    return this.poller.listens ? this.requests : this.state;
  }

  /**
   * Leaves the screen if an exam starts in another window, because the view would reveal what the candidate has to
   * diagnose.
   */
  watch(): void {
    this.poller.watch(() => (this.app.session.exam.isRunning ? this.leave() : this.app.changed()));
  }

  close(): void {
    this.poller.close();
  }

  /** Returns to the previous screen, or quits if there is none. */
  private readonly leave = (): void => {
    if (this.before) this.app.show(this.before);
    else this.app.quit();
  };

  private readonly stop = (): void => {
    const { poller, state, translate: say } = this;
    const lines = getComponentCommands(
      isComponentRunning(poller.cluster, state.chosen) ? 'stop' : 'start',
      poller.cluster,
      state.chosen,
    );
    if (lines.length === 0) state.stay([say('stop.elsewhere')]);
    else
      this.app.busy('', () => {
        const answer = poller.type(lines);
        const typed = lines.map((each) => say('stop.typed', { ...each }));
        state.stay(answer === undefined ? typed : [...typed, say('stop.refused', { host: lines[0]?.host, answer })]);
      });
  };

  press({ name }: KeyPress): void {
    const steps = { left: -1, up: -1, right: 1, down: 1, pageup: -10, pagedown: 10, home: -1e6 };
    const step = new Map(Object.entries(steps)).get(name);
    if (step !== undefined) this.currentView.move(step);
  }

  actions(): Action[] {
    const { poller, before } = this;
    const { listens } = poller;
    const switchView = (): void => {
      poller.listens = !listens;
      this.watch();
    };
    return [
      { name: listens ? 'parts.request' : 'parts.step', keyLabel: '← →', priority: 9 },
      ...(listens ? [] : this.componentActions()),
      { name: listens ? 'parts.components' : 'parts.requests', letter: 'r', priority: 4, run: switchView },
      {
        name: 'parts.live',
        letter: 'l',
        keys: ['l', 'end'],
        priority: listens || !this.state.isLive ? 5 : undefined,
        run: () => this.currentView.live(),
      },
      before
        ? backAction(this.leave, 'back', ['q', 'f9'])
        : { name: 'quit', letter: 'q', keys: ['q', 'ctrl-c'], priority: 8, run: this.leave },
    ];
  }

  private componentActions(): Action[] {
    const { app, state, poller } = this;
    const name = isComponentRunning(poller.cluster, state.chosen) ? 'parts.stop' : 'parts.start';
    const stop = { name, params: { part: state.chosen.replace('/', ' ') }, letter: 's', priority: 7, run: this.stop };
    const viewObject = (): void => {
      const { current } = state;
      if (current && !current.write.refused) app.read(objectPage(current, app.deps.translations, app.theme));
    };
    const toggleSteps = (): void => {
      state.showsAll = !state.showsAll;
    };
    return [
      ...(this.mayStop ? [stop] : []),
      { name: 'parts.next', letter: 'n', keys: ['tab'], priority: 6, run: () => state.choose(1) },
      { name: 'parts.previous', keys: ['shift-tab'], run: () => state.choose(-1) },
      { name: 'parts.object', letter: 'v', keys: ['enter'], priority: 5, run: viewObject },
      { name: state.showsAll ? 'parts.fewer' : 'parts.all', letter: 'a', priority: 1, run: toggleSteps },
    ];
  }

  rows(): string[] {
    const { theme, size } = this.app;
    const [width, height] = [size.columns - 2, size.rows - 2];
    const lines = this.poller.listens
      ? this.requests.draw(width, height, theme)
      : renderComponentsScene(this.state.scene(), width, height, theme);
    const title = this.translate(this.poller.listens ? 'request.title' : 'title');
    return [
      this.app.header(`cka-lab: ${title}`, this.currentView.position),
      ...fitRows(lines, height).map((line) => ` ${line}`),
      this.app.footer(),
    ];
  }
}

export function componentsScreen(app: App): AppScreen {
  const state = new ComponentsScreenController(app);
  return {
    view: () => <Rows height={app.size.rows} rows={state.rows()} />,
    actions: () => state.actions(),
    press: (key) => state.press(key),
    shown: () => state.watch(),
    hidden: () => state.close(),
  };
}
