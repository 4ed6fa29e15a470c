// The result of a sprint. Enter starts another one, which is prepared while the user reads.
import type { DrillRound, SprintScore } from '#practice/session/index.ts';
import type { AppScreen } from '../../context.ts';
import { type Action, backAction, enterAction } from '../../frame/actions.ts';
import { useApp, useUpcoming } from '../../frame/hooks.ts';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderSprint } from '../../text/sprint.ts';
import { startDrills } from '../drill/start.ts';
import { renderRoundDetails } from './round.tsx';

function SprintResult({ round, sprint }: { round: DrillRound; sprint: SprintScore }) {
  const app = useApp();
  useUpcoming({ kind: 'round', name: round.name, drawnAt: app.upcoming.drawnAt });
  const title = app.translate('drills.groups.sprint');
  const showDetails = (): void =>
    app.read({ title, lines: (width) => renderRoundDetails(round, app.textStyle(width)) });
  const actions: Action[] = [
    enterAction(() => startDrills(app, round.name), 'drill.sprint'),
    { name: 'result.commands', keys: ['tab'], priority: 6, run: showDetails },
    backAction(() => app.navigate('drills')),
  ];
  const lines = renderSprint(round, sprint, app.textStyle(app.size.columns - 2), bodyHeight(app.size) - 1);
  return (
    <Screen label={app.translate('work.labels.drills')} title={title} actions={actions}>
      <Lines lines={lines} marginTop={1} />
    </Screen>
  );
}

export const sprintResultScreen = (round: DrillRound, sprint: SprintScore): AppScreen => ({
  view: () => <SprintResult round={round} sprint={sprint} />,
});
