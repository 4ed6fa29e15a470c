// The dashboard: a live view of the cluster. Enter shows `kubectl describe` for the selection.
import { createElement } from 'react';
import type { App, AppScreen } from '../../context.ts';
import { backAction } from '../../frame/actions.ts';
import { renderCodeLines } from '../../text/code.ts';
import type { DashboardItem } from './layout.ts';
import { DashboardSelection } from './state.ts';
import { type DashboardState, DashboardView } from './view.tsx';

function describe(app: App, { dashboard }: DashboardState, item: DashboardItem): void {
  const args = item.kind === 'node' ? ['node', item.name] : ['pod', item.name, '-n', item.namespace];
  const outputLines = dashboard.describe(args).trimEnd().split('\n');
  app.read({
    title: `kubectl describe ${args.join(' ')}`,
    isWide: true,
    lines: (width) => renderCodeLines(outputLines, width, app.theme, 'yaml'),
  });
}

export function dashboardScreen(app: App): AppScreen {
  const before = app.screen;
  const leave = (): void => (before ? app.show(before) : app.quit());
  // An exam may start in another window, and the real exam has no dashboard.
  const changed = (): void => (app.session.exam.isRunning ? leave() : app.changed());
  const state: DashboardState = {
    dashboard: app.deps.openDashboard(changed),
    choice: new DashboardSelection(),
    chosen: undefined,
  };
  return {
    actions: () => [
      {
        name: 'describe',
        letter: 'd',
        keys: ['enter'],
        priority: 9,
        run: () => state.chosen && describe(app, state, state.chosen),
      },
      { name: 'select', keyLabel: '←↑↓→', priority: 5 },
      before
        ? backAction(leave, 'back', ['q', 'f2'])
        : { name: 'quit', letter: 'q', keys: ['q', 'ctrl-c'], priority: 8, run: leave },
    ],
    ticks: true,
    view: () => createElement(DashboardView, { app, state }),
    press: (key) => state.choice.press(key, state.chosen),
    hidden: () => state.dashboard.close(),
  };
}
