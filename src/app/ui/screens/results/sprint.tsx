// The result of a sprint. Enter starts another one, which is prepared while the user reads.
import type { DrillRound, SprintScore } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, enterAction } from '../../frame/actions.ts';
import { useApp, useUpcoming } from '../../frame/hooks.ts';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { ScrollView, useScroll } from '../../frame/scrollView.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderSprint, renderSprintMarks } from '../../text/sprint.ts';
import { startDrills } from '../drill/start.ts';
import { listPlanRows, type NextRow, useNextPanel } from './next.tsx';

function SprintResult({ round, sprint, planned }: { round: DrillRound; sprint: SprintScore; planned: NextRow[] }) {
  const app = useApp();
  useUpcoming({ kind: 'round', name: round.name, drawnAt: app.upcoming.drawnAt });

  const next = useNextPanel(planned, false);
  const again = (): void => startDrills(app, round.name);
  const retry: Action = { name: 'drill.retry', keys: ['tab'], priority: 8, run: () => startDrills(app, round) };
  const actions: Action[] = [
    ...(planned.length > 0
      ? [next.action, { name: 'drill.again', key: 'restart', priority: 7, run: again } satisfies Action]
      : [enterAction(again, 'drill.again')]),
    ...(round.missed.length > 0 ? [retry] : []),
    backAction(() => app.returnToOrigin()),
  ];
  const { score, drills } = renderSprint(round, sprint, app.textStyle(app.size.columns - 2));
  const height = bodyHeight(app.size) - score.length - 2 - (planned.length > 0 ? next.height : 0);
  const scroll = useScroll(drills.length, Math.max(1, height));
  const label = app.translate('work.labels.sprint');
  const title = renderSprintMarks(round, app.theme);
  return (
    <Screen label={label} title={title} note={scroll.position} actions={actions}>
      <Lines lines={['', ...score, '']} />
      <ScrollView lines={drills} scroll={scroll} />
      {planned.length > 0 && next.panel}
    </Screen>
  );
}

export function sprintResultScreen(app: App, round: DrillRound, sprint: SprintScore): AppScreen {
  const planned = listPlanRows(app, { kind: 'drill', id: round.name });
  return { view: () => <SprintResult round={round} sprint={sprint} planned={planned} /> };
}
