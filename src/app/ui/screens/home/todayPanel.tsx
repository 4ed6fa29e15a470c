// The Today panel: the list, the reason for the selected item, and in the wide layout the week.
import type { ProgressSnapshot } from '#practice/session/index.ts';
import { parseDay, type StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { List } from '../../frame/list.tsx';
import { Panel, panelInset } from '../../frame/panel.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { formatMonthDay, formatWeekday, weekdayOf } from '../../text/dates.ts';
import { renderMark } from '../../text/glyphs.ts';
import { measureList } from '../../text/listRows.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatExamTitle } from '../../text/titles.ts';
import { alignLeftRight, truncateToWidth, widthOf } from '../../text/width.ts';
import { type HomeRow, markOf } from './rows.ts';
import { isToDo } from './today.ts';

export interface TodayProps {
  plan: StudyPlan;
  snapshot: ProgressSnapshot;
  rows: readonly HomeRow[];
  selected: HomeRow | undefined;
  onSelect(row: HomeRow): void;
  isFocused: boolean;
  /** The outer size. */
  width?: number;
  height: number;
  hasWeek?: boolean;
}

export const reasonRows = 2;
const weekRows = 2;
/** The width from which a row names its skill, if that cuts no title. */
const minSkillWidth = 79;
const columns = ['kind', 'fill', 'left', 'right'] as const;

const listCells = ({ kind, title, skill = '', right }: HomeRow, hasSkill: boolean): string[] => [
  kind,
  title,
  hasSkill ? skill : '',
  right,
];

/** The width at which the list shows all titles and skills in full. */
export const measureToday = (rows: readonly HomeRow[]): number =>
  measureList({ columns, rows: rows.map((item) => ({ item, cells: listCells(item, true) })) });

/** The days of this week, and the next mock exam. */
function renderWeek({ practiceDays, today }: ProgressSnapshot, plan: StudyPlan, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const days = Array.from({ length: 7 }, (_, i) => {
    const day = today - weekdayOf(today) + i;
    const name = formatWeekday(day, translations);
    if (day === today) return `${renderMark('current', theme)} ${theme.strong(name)}`;
    return `${renderMark(practiceDays.includes(day) ? 'passed' : 'none', theme)} ${theme.quiet(name)}`;
  }).join('  ');
  const exam = plan.mockExams.find(({ date }) => date > plan.today);
  const when =
    exam &&
    (parseDay(exam.date) === today + 1
      ? translations.format('summary.tomorrow')
      : formatMonthDay(exam.date, translations));
  const next = exam && when ? `${theme.quiet(when)}  ${formatExamTitle(translations, exam).replace(/:.*/, '')}` : '';
  return [
    theme.quiet('─'.repeat(width)),
    alignLeftRight(days, truncateToWidth(next, width - widthOf(days) - 2), width),
  ];
}

function divideRows(app: App, { rows, height, hasWeek }: TodayProps) {
  const available = height - panelInset(app.size).rows - (hasWeek ? weekRows : 0);
  const hasReason = available - reasonRows >= Math.min(3, rows.length);
  return { available, hasReason, listHeight: available - (hasReason ? reasonRows : 0) };
}

function TodayContent(props: TodayProps) {
  const { plan, snapshot, rows, selected, onSelect, isFocused, hasWeek } = props;
  const app = useApp();
  const style = useTextStyle();
  const { available, hasReason, listHeight } = divideRows(app, props);
  const hasSkills = style.width >= Math.max(minSkillWidth, measureToday(rows));
  const content = rows.map((item) => ({
    item,
    mark: markOf(app, item),
    isFinished: item.isFinished,
    cells: listCells(item, hasSkills),
  }));
  const reason = wrapText((isFocused && selected?.about) || '', style.width - 2).map(app.theme.quiet);
  const rowGap = hasWeek && 2 * rows.length <= listHeight ? 1 : 0;
  const used = Math.min(listHeight, rows.length * (1 + rowGap) - rowGap);
  const gap = listHeight + reasonRows - used > Math.max(1, reason.length) ? 1 : 0;
  return (
    <>
      <List {...{ selected, onSelect, isFocused, rowGap }} rows={content} columns={columns} height={used} />
      {hasReason && <Lines lines={reason} marginLeft={2} marginTop={gap} height={available - used - gap} />}
      {hasWeek && <Lines lines={renderWeek(snapshot, plan, style)} />}
    </>
  );
}

/** Counts the rows above and below the visible ones. Empty if the list does not scroll. */
function describeHiddenRows(app: App, props: TodayProps): string {
  const { rows, selected } = props;
  const { listHeight } = divideRows(app, props);
  const above = firstVisibleRow(rows.length, listHeight, selected ? rows.indexOf(selected) : 0);
  return Object.entries({ '↑': above, '↓': rows.length - above - listHeight })
    .flatMap(([arrow, count]) => (count > 0 ? `${arrow} ${app.translate('summary.more', { count })}` : []))
    .join('  ');
}

/** A list that scrolls also counts its items. */
function describeTimeLeft(app: App, { items }: StudyPlan, scrolls: boolean): string {
  const toDo = items.filter(isToDo);
  const count = toDo.reduce((sum, { minutes }) => sum + minutes, 0);
  if (toDo.length === 0) return app.translate('home.allDone');
  const done = app.translate('summary.done', { count: items.length - toDo.length, total: items.length });
  return [...(scrolls ? [done] : []), app.translate('home.toGo', { count })].join(' · ');
}

export function TodayPanel(props: TodayProps) {
  const app = useApp();
  const { plan, isFocused, width, height } = props;
  const hidden = describeHiddenRows(app, props);
  const note = [describeTimeLeft(app, plan, hidden !== ''), hidden].filter(Boolean).join(' · ');
  return (
    <Panel title={app.translate('home.today')} {...{ note, isFocused, width, height }}>
      <TodayContent {...props} />
    </Panel>
  );
}
