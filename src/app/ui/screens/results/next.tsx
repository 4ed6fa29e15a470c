// The Next panel of a result: what Enter starts, and the alternatives.

import { useState } from 'react';
import type { RepairedTask } from '#practice/progress/index.ts';
import { type PlanItem, targetOf } from '#practice/progress/study/index.ts';
import { findSequel, type OpenLab } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { type Action, enterAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { formatReportedTitle } from '../../text/report.ts';
import { openTutorialPage } from '../docs/overlay.ts';
import { formatItemTitle, labelOf } from '../home/itemText.ts';
import { formatMinutes } from '../home/rows.ts';
import { continueDay, findNextItem, isLeft, isUnsolved, readToday } from '../home/today.ts';
import { formatDayProgress } from '../home/todayPanel.tsx';
import { openRepair } from '../lab/start.ts';
import { tutorialText } from '../tutorial/text.ts';

export interface NextRow {
  kind: PlanItem['kind'] | 'retest' | 'home';
  title: string;
  minutes?: number | undefined;
  /** The name of Enter's action, unless it is Next. */
  action?: string;
  /** How much of today's list is done. */
  progress?: string;
  run(): void;
}

/** The item of today's list that follows the one that the user is leaving, or else the home screen. */
export function nextPlanRow(app: App, left: Pick<PlanItem, 'kind' | 'id'>): NextRow {
  const plan = readToday(app);
  const { items } = plan;
  const next = findNextItem(items, left);
  const run = (): void => continueDay(app, next);
  if (!next) {
    const state = items.some(isLeft) ? 'dayOpen' : items.some(isUnsolved) ? 'dayOver' : 'dayDone';
    return { kind: 'home', title: app.translate(`result.${state}`), run };
  }
  const progress = formatDayProgress(app, plan);
  return {
    kind: labelOf(next),
    title: formatItemTitle(app, next),
    minutes: targetOf(next),
    progress,
    run,
  };
}

/** A task that was skipped without any work is not left in progress. */
function endRepairs(app: App): void {
  const { session } = app;
  if (session.current()?.solved === false && !session.hasUnsavedWork()) {
    app.closeWork();
    session.stop();
  }
  app.navigate('home');
}

/** The next lost task of the exam, or else the home screen. */
function nextRepairRow(app: App, left: RepairedTask): NextRow {
  const { next, repaired, total } = app.session.reviews.repairs.findNext(left);
  const progress = app.theme.quiet(app.translate('result.repairs.count', { repaired, total }));
  if (!next) {
    const title = app.translate(repaired === total ? 'result.repairs.done' : 'result.repairs.end');
    return { kind: 'home', title, progress, run: () => app.busy('', () => endRepairs(app)) };
  }

  return {
    kind: 'lab',
    title: formatReportedTitle(next),
    minutes: next.minutes,
    progress,
    run: () => openRepair(app, next),
  };
}

/** The tutorial that the latest result of the task offers, and the one to reread. They must follow the row that Enter takes. */
export function listLessonRows(app: App, kind: 'lab' | 'test' | 'exam', id: string): NextRow[] {
  const item = app.session.progress.findLessonAfter(kind, id);
  const tutorial = app.session.progress.findTutorialToReread(kind, id);
  const rows: NextRow[] = [];

  if (item) {
    const title = app.translate('result.lesson', { title: formatItemTitle(app, item) });
    rows.push({ kind: item.kind, title, minutes: item.minutes, action: 'start', run: () => continueDay(app, item) });
  }
  if (tutorial) {
    const title = app.translate('result.reread', { title: tutorialText(app.deps.translations, tutorial, 'title') });
    rows.push({ kind: 'page', title, action: 'pages.open', run: () => openTutorialPage(app, tutorial) });
  }
  return rows;
}

/** What follows the open lab. */
export function nextRowAfter(app: App, open: OpenLab): NextRow {
  const sequel = findSequel(open);
  if ('planItem' in sequel) return nextPlanRow(app, sequel.planItem);

  // From the day after the exam, its repairs share the day with other items.
  const left = { kind: open.lab.incident ? 'incident' : 'lab', id: open.lab.id } as const;
  const planned =
    open.solved && !app.session.reviews.repairs.isOfToday(sequel.repair) ? nextPlanRow(app, left) : undefined;
  return planned && planned.kind !== 'home' ? planned : nextRepairRow(app, sequel.repair);
}

/** Empty within Drills, where Enter always means more of the same. */
export const listPlanRows = (app: App, left: Pick<PlanItem, 'kind' | 'id'>): NextRow[] =>
  app.origin === 'drills' ? [] : [nextPlanRow(app, left)];

/** Returns the panel, its height, and the action of Enter. */
export function useNextPanel(rows: readonly NextRow[], isFocused = true) {
  const app = useApp();
  const [selected, setSelected] = useState(0);
  const content = rows.map(({ kind, title, minutes }, item) => ({
    item,
    cells: [app.translate(`home.kinds.${kind}`), title, formatMinutes(app, minutes)],
  }));
  const action: Action = enterAction(() => rows[selected]?.run(), rows[selected]?.action ?? 'result.next');
  const panel = (
    <Panel
      title={app.translate('result.next')}
      note={rows.find(({ progress }) => progress)?.progress}
      isFocused={isFocused}
    >
      <List rows={content} selected={selected} isFocused={isFocused} onSelect={setSelected} height={rows.length} />
    </Panel>
  );
  return { panel, action, height: panelRows + rows.length };
}
