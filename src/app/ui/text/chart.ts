// Draws the estimate over time as columns, with the pass mark and the exam dates.

import { parseDay } from '#practice/progress/study/index.ts';
import type { ProgressOverview } from '#practice/session/index.ts';
import type { TextStyle } from './textStyle.ts';
import { alignLeftRight, truncateToWidth } from './width.ts';

const blocks = ' ▁▂▃▄▅▆▇█';
const labelWidth = 5;
/** A shorter history does not fill the axis, unless that ends with the exam. */
const minDays = 14;

export const chartMarks = { mockExam: '△', exam: '▲' };

const dayOf = (date: string): number => parseDay(date) ?? 0;

/** A chart needs estimates on two days. */
export const hasTrend = ({ history }: ProgressOverview): boolean =>
  history.filter(({ expected }) => expected !== null).length > 1;

/** The mark on the axis for each day that has one. */
function listMarks({ plan: { mockExams, examDate } }: ProgressOverview): Map<number, string> {
  const marks = new Map(mockExams.map(({ date }) => [dayOf(date), chartMarks.mockExam]));
  return examDate === null ? marks : marks.set(dayOf(examDate), chartMarks.exam);
}

/** `height` counts the rows above the axis. The axis and its dates take two more. */
export function renderChart(overview: ProgressOverview, height: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const { history, plan, readiness } = overview;
  const { pass } = readiness;
  const width = style.width - labelWidth;
  const marks = listMarks(overview);
  const first = dayOf(history[0]?.date ?? plan.today);
  const today = dayOf(plan.today);
  const days =
    Math.max(plan.examDate === null ? minDays - 1 : 0, ...[today, ...marks.keys()].map((day) => day - first)) + 1;
  const columnOf = (day: number): number => Math.floor(((day - first) * width) / days);
  const scores = Array.from({ length: width }, (_, x) =>
    x > Math.max(columnOf(today), columnOf(today + 1) - 1)
      ? 0
      : (history.findLast(({ date }) => columnOf(dayOf(date)) <= x)?.expected ?? 0),
  );

  // The scale puts the pass mark in the middle of a row, where its line is drawn.
  const passRow = Math.floor((pass * height) / 100 - 0.5);
  const pointsPerRow = pass / (passRow + 0.5);
  const rows = Array.from({ length: height }, (_, y) => {
    const row = height - 1 - y;
    const cells = scores.map((score) => {
      const eighths = Math.max(0, Math.min(8, Math.round((score / pointsPerRow - row) * 8)));
      if (eighths === 0) return row === passRow ? theme.warning('┄') : ' ';
      return (score >= pass ? theme.success : theme.accent)(blocks.charAt(eighths));
    });
    const label = row === passRow ? pass : row === Math.min(height - 1, Math.floor(100 / pointsPerRow)) ? 100 : '';
    return `${String(label).padStart(3)} ${theme.quiet('│')}${cells.join('')}`.trimEnd();
  });
  const axis = Array.from({ length: width }, () => theme.quiet('─'));
  for (const [day, mark] of marks) axis[mark === chartMarks.exam ? width - 1 : columnOf(day)] = mark;

  const legend = translations.format('progress.legend', { pass });
  const dates = alignLeftRight(`${history[0]?.date ?? plan.today}  ${legend}`, plan.examDate ?? '', width);
  return [
    ...rows,
    `  0 ${theme.quiet('└')}${axis.join('')}`,
    ' '.repeat(labelWidth) + theme.quiet(truncateToWidth(dates.trimEnd(), width)),
  ];
}
