// The result of a day: the estimate, the cells that today has changed, and tomorrow's list.
import type { ProgressSnapshot } from '#practice/session/index.ts';
import type { PlanItem, ProgressChanges, StudyPlan } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { appAction, homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { describeDay, describeExamDay, renderStanding } from '../../text/estimate.ts';
import { renderListRows } from '../../text/listRows.ts';
import { describeStreak } from '../../text/progress.ts';
import { renderDifference } from '../../text/scales.ts';
import { describeMap, renderMapRows } from '../../text/skillMap.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatItemTitle } from '../home/itemText.ts';
import { isToDo, readToday } from '../home/today.ts';
import { listChangedSkills, renderChangeGroups } from './changed.tsx';
import { formatNextCells } from './next.tsx';

interface DayOutcome {
  plan: StudyPlan;
  tomorrow: readonly PlanItem[];
  changes: ProgressChanges;
  snapshot: ProgressSnapshot;
  streak: string;
}

const formatTotal = (app: App, items: readonly PlanItem[]): string =>
  app.translate('home.minutes', { count: items.reduce((sum, { minutes }) => sum + minutes, 0) });

function renderTomorrow(app: App, items: readonly PlanItem[], height: number, { width, theme }: TextStyle): string[] {
  if (items.length === 0) return [`  ${app.translate('summary.empty.tomorrow')}`];
  const shown = items.slice(0, items.length > height ? Math.max(1, height - 1) : height);
  const rows = shown.map((item) => ({
    item,
    cells: formatNextCells(app, { ...item, title: formatItemTitle(app, item) }),
  }));
  const more = `  ${theme.quiet(app.translate('summary.more', { count: items.length - shown.length }))}`;
  return [...renderListRows({ rows }, width, theme), ...(shown.length < items.length && height > 1 ? [more] : [])];
}

function DayResult({ plan, tomorrow, changes, snapshot, streak }: DayOutcome) {
  const app = useApp();
  const { size, theme } = app;
  const inset = panelInset(size);
  const style = app.textStyle(size.columns - 2 - inset.columns);
  const { before, after } = changes.estimate ?? {};
  const gain = before && after && renderDifference(after.expected - before.expected, theme);
  const standing = renderStanding(snapshot.readiness, plan, gain ? `${gain} ${app.translate('estimate.today')}` : '', {
    ...style,
    width: size.columns - 4,
  });
  const groups = renderChangeGroups(listChangedSkills(changes), style);
  const changed =
    groups.length > 0
      ? groups
      : wrapText(app.translate('summary.empty.skills'), style.width - 2).map((line) => `  ${line}`);
  const map = renderMapRows(groups.length > 0 ? changes.skills : snapshot.readiness.skills, style);
  const spare = bodyHeight(size) - 4 - changed.length - 2 * inset.rows;
  const hasMap = spare > map.length + inset.rows;
  const done = plan.items.filter((item) => !isToDo(item) && item.cause.kind !== 'abandoned');
  return (
    <Screen
      label={app.translate('result.labels.day')}
      title={describeDay(snapshot, style)}
      note={[streak, describeExamDay(plan, style)].filter(Boolean).join(' · ')}
      actions={[{ ...homeAction(app, ['enter']), isMain: true }, appAction(app, 'quit', 7)]}
    >
      <Lines lines={standing} marginLeft={2} marginTop={isWide(size) ? 0 : 1} marginBottom={isWide(size) ? 1 : 0} />
      <Panel
        title={app.translate('result.changed')}
        note={app.translate('summary.done', { count: done.length, total: plan.items.length })}
      >
        <Lines lines={changed} />
      </Panel>
      {hasMap && (
        <Panel title={app.translate('map.title')} note={describeMap(changes.skills, style.translations)}>
          <Lines lines={map} />
        </Panel>
      )}
      <Panel title={app.translate('summary.tomorrow')} note={formatTotal(app, tomorrow)}>
        <Lines lines={renderTomorrow(app, tomorrow, spare - (hasMap ? map.length + inset.rows : 0), style)} />
      </Panel>
    </Screen>
  );
}

export function dayResultScreen(app: App): AppScreen {
  const { progress } = app.session;
  const streak = progress.streak();
  const outcome: DayOutcome = {
    plan: readToday(app),
    tomorrow: progress.tomorrow().items,
    changes: progress.changesOf({ kind: 'day' }),
    snapshot: progress.snapshot(),
    streak: streak.days > 1 ? describeStreak(streak, app.textStyle(app.size.columns)) : '',
  };
  return { view: () => <DayResult {...outcome} /> };
}
