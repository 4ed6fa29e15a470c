// The screen for a whole round of drills, including its summary.
import { createElement } from 'react';
import type { DrillRound } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction } from '../../frame/actions.ts';
import { renderResultTable } from './results.ts';
import { startDrills } from './start.ts';
import { DrillScreenState } from './state.ts';
import { DrillRoundView } from './view.tsx';

function roundActions(app: App, state: DrillScreenState): Action[] {
  const name = state.drill?.phase === 'practicing' ? 'drill.skip' : 'drill.solution';
  return [
    { name, letter: 's', keys: ['f4'], keyLabel: '? Enter', priority: 9, run: () => state.giveUp() },
    { name: 'drill.end', letter: 'b', keys: ['f6'], keyLabel: 'Ctrl-D', priority: 8, run: () => state.finish() },
    docsAction(() => app.docs.open({ terminal: state.terminal, assignment: {} })),
    { name: 'drill.insertName', letter: 'i', keys: ['shift-tab'], run: () => state.insertName() },
  ];
}

function summaryActions(app: App, round: DrillRound): Action[] {
  const retry = { name: 'drill.retry', letter: 'r', priority: 9, run: () => startDrills(app, round) };
  const again = { name: 'drill.again', letter: 'n', priority: 7, run: () => startDrills(app, round.name) };
  const showResults = (): void =>
    app.read({
      title: round.title,
      lines: (width) => renderResultTable(round, undefined, Math.min(60, width), app.theme),
    });
  return [
    ...(round.missed.length > 0 ? [retry] : []),
    ...(round.name === 'missed' ? [] : [again]),
    { name: 'drill.results', letter: 'd', priority: 5, run: showResults },
    backAction(() => app.navigate('drills'), 'drill.list'),
  ];
}

export function drillScreen(app: App): AppScreen {
  const state = new DrillScreenState(app);
  const { terminal } = state;
  return {
    ticks: true,
    about: ['help.drill'],
    get acceptsText() {
      return !state.finished;
    },
    get hasPrompt() {
      return !state.finished;
    },
    view: () => createElement(DrillRoundView, { app, state }),
    actions: () => (state.finished ? summaryActions(app, state.finished) : roundActions(app, state)),
    claims: ({ name }) => name.startsWith('ctrl-') && !state.finished && terminal.isAwaitingKey,
    press: (key) => {
      if (key.isWheel) terminal.press({ ...key, name: `shift-${key.name}` });
      else if (!state.finished || /^shift-(page)?(up|down)$/.test(key.name)) terminal.press(key);
    },
    close: () => state.close(),
  };
}
