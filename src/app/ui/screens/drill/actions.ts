// The actions during a round of drills and on its summary.
import type { DrillRound } from '#practice/session/labs/index.ts';
import type { PlanItem } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { type Action, backAction, docsAction } from '../../frame/actions.ts';
import { renderVerdict, translateRoundTitle } from '../../text/drillFeedback.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { continueDayAction } from '../home/today.ts';
import { renderResultDetails } from './results.ts';
import { startDrills } from './start.ts';
import type { DrillScreenState } from './state.ts';

/** Shows the last verdict on a page, because a long diff does not fit above the terminal. */
function wholeSolutionActions(app: App, { verdict }: DrillScreenState): Action[] {
  if (!verdict?.result?.solution || (verdict.phase === 'finished' && !verdict.result.done)) return [];
  const page = {
    title: formatDrillTitle(app.deps.translations, verdict),
    lines: (width: number) => renderVerdict(verdict, app.textStyle(width)),
  };
  return [{ name: 'drill.wholeSolution', letter: 'd', run: () => app.read(page) }];
}

export function roundActions(app: App, state: DrillScreenState): Action[] {
  const name = state.drill?.phase === 'practicing' ? 'drill.skip' : 'drill.solution';
  const common: Action[] = [
    { name: 'drill.end', letter: 'b', keys: ['f6'], keyLabel: 'Ctrl-D', priority: 8, run: () => state.finish() },
    docsAction(() => app.docs.open({ terminal: state.terminal })),
    ...wholeSolutionActions(app, state),
  ];
  if (state.isPaused)
    return [{ name: 'drill.next', letter: 'n', keys: ['enter'], priority: 9, run: () => state.resume() }, ...common];
  return [
    { name, letter: 's', keys: ['f4'], priority: 9, run: () => state.giveUp() },
    ...common,
    { name: 'drill.insertName', letter: 'i', keys: ['shift-tab'], run: () => state.insertName() },
  ];
}

export function summaryActions(app: App, round: DrillRound, next: PlanItem | undefined): Action[] {
  const retry = { name: 'drill.retry', letter: 'r', priority: 9, run: () => startDrills(app, round) };
  const again = { name: 'drill.again', letter: 'n', priority: 7, run: () => startDrills(app, round.name) };
  const showResults = (): void =>
    app.read({
      title: translateRoundTitle(round, app.deps.translations),
      lines: (width) => renderResultDetails(round, app.textStyle(width)),
    });
  return [
    continueDayAction(app, next),
    ...(round.missed.length > 0 ? [retry] : []),
    ...(round.name === 'missed' ? [] : [again]),
    { name: 'drill.results', letter: 'd', priority: 5, run: showResults },
    backAction(() => app.navigate('drills'), 'drill.list'),
  ];
}
