// The list of the day: what is done, and what is left to do. Once nothing is left, it is tomorrow's list.
import { useMemo, useState } from 'react';
import type { PlanItem, StudyPlan } from '#practice/progress/study/index.ts';
import { isAttemptAt, type ProgressSnapshot } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { isWide, Panel, panelRows } from '../../frame/panel.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderSegments } from '../../text/glyphs.ts';
import { renderListRows } from '../../text/listRows.ts';
import { wrapText } from '../../text/textStyle.ts';
import { findOpenWork, formatMinutes, type HomeRow, type RepairsRow, toItemRow, toListRows } from './rows.ts';
import { isDone, isToDo, isUnsolved } from './today.ts';

export interface DayList {
  plan: StudyPlan;
  /** Set once today's list is done. */
  tomorrow: Pick<StudyPlan, 'items' | 'minutesLeft'> | undefined;
  rows: readonly HomeRow[];
  /** Shown above the rows while they fit. They cannot be selected. */
  finished: readonly HomeRow[];
  selected: HomeRow | undefined;
  select(row: HomeRow): void;
}

const createNewDateRow = (app: App): HomeRow => ({
  kind: app.translate('home.kinds.exam'),
  title: app.translate('home.newDate'),
  right: '',
  about: `${app.translate('home.examPassed')}.`,
  run: () => app.openSettings('examDate'),
});

/** Work in progress gets a row unless it is on the list. A submitted test keeps its row until it is continued. */
export function useDayList(
  plan: StudyPlan,
  tomorrow: DayList['tomorrow'],
  snapshot: ProgressSnapshot,
  repairs: RepairsRow | undefined,
): DayList {
  const app = useApp();
  const [chosen, select] = useState<HomeRow>();
  const { rows, finished } = useMemo(() => {
    const open = plan.items.some(({ cause }) => cause.kind === 'in-progress') ? undefined : findOpenWork(app);
    const current = app.session.current();
    const canContinue = (item: PlanItem): boolean =>
      isUnsolved(item) || (item.cause.kind === 'lost-test' && item.id === current?.lab.id && !current.solved);
    const exam = app.session.exam.view()?.exam;
    const isOpen = (item: PlanItem): boolean =>
      exam ? item.id === exam : current !== undefined && isAttemptAt(current, item);
    const listed = tomorrow?.items ?? [...plan.items.filter(isToDo), ...plan.items.filter(canContinue)];
    // A test that was left open on an earlier day stands for today's draw of the same task.
    const isRedrawn = (item: PlanItem): boolean =>
      item.kind === 'test' && current?.kind === 'test' && toItemRow(app, item).title === open?.title;
    const items = listed.filter((item) => !open || !(isOpen(item) || isRedrawn(item)));
    const done = tomorrow ? [] : plan.items.filter((item) => !listed.includes(item));
    // An exam that has used up the day leaves its repairs as the only work of today.
    const leads = tomorrow !== undefined && repairs?.isOfToday;
    // A missed mock exam is optional, but stays on top.
    const last = items.filter(({ optional, kind }) => optional && kind !== 'exam');
    return {
      rows: [
        ...(open ? [open] : []),
        ...(snapshot.isAfterExam ? [createNewDateRow(app)] : []),
        ...(repairs && leads ? [repairs] : []),
        ...items.filter((item) => !last.includes(item)).map((item) => toItemRow(app, item)),
        ...(repairs && !leads ? [repairs] : []),
        ...last.map((item) => toItemRow(app, item)),
      ],
      finished: done.map((item) => toItemRow(app, item)),
    };
  }, [app, plan, tomorrow, snapshot, repairs]);
  const selected =
    rows.find((row) => row === chosen) ??
    rows.find(({ isNext }) => isNext) ??
    rows.find(({ isWaiting, isOptional }) => !isWaiting && !isOptional) ??
    rows.find(({ isWaiting }) => !isWaiting) ??
    rows[0];
  return { plan, tomorrow, rows, finished, selected, select };
}

/** Counts the finished items unless all of them are shown. */
function formatNote(app: App, { plan, tomorrow }: DayList, shownCount: number): string {
  if (tomorrow) return formatMinutes(app, tomorrow.minutesLeft);
  const { length: count } = plan.items.filter(isDone);
  const done = count > shownCount ? `${app.translate('home.done', { count })} · ` : '';
  return app.theme.quiet(done + formatTimeLeft(app, plan, 'home.toGo'));
}

const formatTimeLeft = (app: App, { minutesLeft: count }: StudyPlan, key: string): string =>
  count > 0 ? app.translate(key, { count }) : app.translate('home.timeUsed');

/** One segment for each item of the day, and the time that is left. */
export function formatDayProgress(app: App, plan: StudyPlan): string {
  const items = plan.items.filter((item) => isDone(item) || !item.optional);
  const left = app.theme.quiet(formatTimeLeft(app, plan, 'result.leftToday'));
  return !items.some(isToDo)
    ? ''
    : `${renderSegments(items.filter(isDone).length, items.length, 24, app.theme)} ${left}`;
}

/** A list shows further rows if there is room, and otherwise scrolls. */
const preferredRows = { today: 5, tomorrow: 1 };

/** The lines of the sentence below the list. Tomorrow's items have none. */
const countAboutRows = ({ tomorrow }: DayList): number => (tomorrow ? 0 : 2);

const countPreferredRows = ({ tomorrow }: DayList): number => (tomorrow ? preferredRows.tomorrow : preferredRows.today);

/** The rows of the panel with only its list, with the sentence below it, and with all items and margins. */
export function measureDayList(day: DayList): Record<'list' | 'needed' | 'full', number> {
  const count = Math.max(1, day.rows.length);
  const list = panelRows + Math.min(countPreferredRows(day), count);
  const aboutRows = countAboutRows(day);
  return { list, needed: list + aboutRows, full: panelRows + count + (aboutRows > 0 ? aboutRows + 2 : 0) };
}

/** Counts the rows below the visible ones, or at the end of the list those above. */
function formatHiddenRows(app: App, { rows, selected }: DayList, height: number): string {
  const first = firstVisibleRow(rows.length, height, selected ? rows.indexOf(selected) : 0);
  const below = rows.length - first - height;
  const [arrow, count] = below > 0 ? ['↓', below] : ['↑', first];
  return count > 0 ? app.theme.quiet(`${arrow} ${app.translate('home.more', { count })}  `) : '';
}

interface TodayProps {
  day: DayList;
  isFocused: boolean;
  width: number;
  height: number;
}

export function TodayPanel({ day, isFocused, width, height }: TodayProps) {
  const app = useApp();
  const { tomorrow, rows, selected, select } = day;
  const aboutRows = countAboutRows(day);
  const visible = Math.min(rows.length, Math.max(countPreferredRows(day), height - panelRows - aboutRows));
  const gap = isWide(app.size) && height > panelRows + Math.max(1, visible) + aboutRows ? 1 : 0;
  const spare = height - panelRows - gap - visible - aboutRows;
  const finished = spare > 0 ? day.finished.slice(-spare) : [];
  const room = height - panelRows - gap - finished.length;
  const listHeight = Math.min(visible, room);

  const about = wrapText((isFocused && !tomorrow && selected?.about) || '', width - 2);
  const below = rows.length === 0 ? [app.translate('home.nothingPlanned')] : about;
  const margin = room - listHeight > below.length ? 1 : 0;

  return (
    <Panel
      title={app.translate(tomorrow ? 'home.tomorrow' : 'home.today')}
      note={formatHiddenRows(app, day, listHeight) + formatNote(app, day, finished.length)}
      gaps={[1, gap]}
      isFocused={isFocused}
      width={width}
      height={height}
    >
      <Lines lines={renderListRows({ rows: toListRows(app, finished) }, width, app.theme)} />
      <List
        selected={selected}
        isFocused={isFocused}
        onSelect={select}
        rows={toListRows(app, rows)}
        height={listHeight}
        isContinued
      />
      <Lines
        lines={below.map(app.theme.quiet)}
        marginLeft={2}
        marginTop={margin}
        height={Math.max(0, room - listHeight - margin)}
      />
    </Panel>
  );
}
