// The components panel next to a terminal. It always shows the latest step and redraws when a new one occurs.
import type { App } from '../../context.ts';
import type { AppClusterObserver } from '../../appDeps.ts';
import type { Theme } from '../../text/theme.ts';
import { renderComponentsScene } from './drawing.ts';
import { ComponentsViewState } from './state.ts';

export class ComponentsPanel {
  private poller: AppClusterObserver | undefined;
  private state: ComponentsViewState | undefined;
  private isWatching = false;
  private drawn: { size: string; lines: readonly string[] } | undefined;

  constructor(private readonly app: App) {}

  /** The first draw starts watching the cluster, which continues until `close` is called. */
  draw(width: number, height: number, theme: Theme): readonly string[] {
    const size = `${width}x${height}`;
    if (this.drawn?.size === size) return this.drawn.lines;
    const state = this.open();
    if (!this.isWatching) this.watch();
    const lines = renderComponentsScene(state.scene(), width, height, theme);
    this.drawn = { size, lines };
    return lines;
  }

  private open(): ComponentsViewState {
    if (this.state) return this.state;
    const poller = this.app.deps.observeCluster();
    this.poller = poller;
    this.state = new ComponentsViewState(
      () => poller.cluster,
      this.app.deps.translations,
      () => undefined,
    );
    return this.state;
  }

  private watch(): void {
    this.isWatching = true;
    const { app } = this;
    this.poller?.watch(() => {
      this.drawn = undefined;
      if (!app.session.exam.isRunning) return app.changed();
      // An exam has started in another window. Its clusters must not be inspected or modified from here.
      app.closeWork();
      return app.navigate('home');
    });
  }

  close(): void {
    this.isWatching = false;
    this.drawn = undefined;
    this.poller?.close();
  }
}
