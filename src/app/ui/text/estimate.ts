// Renders where the user stands: the estimate in large digits or how to get one, and its trend.
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { parseDay, passMark, type Readiness, type StudyPlan } from '#practice/study/index.ts';
import { formatMonthDay } from './dates.ts';
import { renderEstimate } from './readiness.ts';
import { renderEstimateFigure } from './scales.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { alignLeftRight } from './width.ts';

/** Counts the days with practice, including today. */
export const describeDay = ({ practiceDays, today }: ProgressSnapshot, { translations }: TextStyle): string =>
  translations.format('home.day', { n: practiceDays.filter((day) => day < today).length + 1 });

export const describeExamDay = ({ daysLeft }: StudyPlan, { translations }: TextStyle): string =>
  daysLeft === null ? '' : translations.format(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });

/** Returns at most three rows. A title above the rows makes `isTitled` true. */
export function renderStanding(
  readiness: Readiness,
  plan: StudyPlan,
  note: string,
  style: TextStyle,
  isTitled = false,
): string[] {
  const { theme, translations, width } = style;
  const { expected, low, high, verdict } = readiness;
  if (verdict === 'unknown' || expected === null || low === null || high === null) {
    const hasPlacement = plan.items.some(({ cause }) => cause.kind === 'placement');
    const isUntested = readiness.unseen.tasks === 0;
    const text = translations.format(hasPlacement ? 'estimate.placement' : 'estimate.tests');
    const advice = isUntested ? wrapText(text, width) : renderEstimate(readiness, style);
    const heading = [theme.strong(translations.format('estimate.none')), note].filter(Boolean).join(' · ');
    return [heading, ...advice].slice(0, 3);
  }
  const isUnconfirmed = verdict === 'borderline' && readiness.missing[0]?.kind.startsWith('exam-');
  const word = translations.format(`estimate.verdicts.${isUnconfirmed ? 'unconfirmed' : verdict}`);
  const heading = isTitled ? theme.strong(word) : `${theme.strong(translations.format('estimate.title'))} · ${word}`;
  const range = translations.format('estimate.range', { low, high });
  return renderEstimateFigure({ expected, low, high }, [heading, range, note], style);
}

const labelWidth = 4;

/** The glyph of the line in one cell, where it goes from the row `from` to the row `to`. Row 0 is the lowest. */
function findLineGlyph(row: number, from: number, to: number): string | undefined {
  if (row < Math.min(from, to) || row > Math.max(from, to)) return undefined;
  if (from === to) return '─';
  if (row === to) return to > from ? '╭' : '╰';
  if (row === from) return to > from ? '╯' : '╮';
  return '│';
}

/** Draws the estimate by day as a line, with the pass mark. `height` includes the dates. It needs two estimates. */
export function renderTrend(history: readonly DailyEstimate[], height: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const points = history.flatMap(({ date, expected }) =>
    expected === null ? [] : [{ date, expected, day: parseDay(date) ?? 0 }],
  );
  const [first, last] = [points[0], points.at(-1)];
  if (!first || !last || first === last) return [];
  const scores = [passMark, ...points.map(({ expected }) => expected)];
  const [lowest, highest, width] = [Math.min(...scores), Math.max(...scores), style.width - labelWidth];
  const rowOf = (score: number): number =>
    Math.round(((score - lowest) / Math.max(1, highest - lowest)) * (height - 2));
  const columnOf = (day: number): number => Math.round(((day - first.day) / (last.day - first.day)) * (width - 3));
  const rowAt = (x: number): number => rowOf((points.findLast(({ day }) => columnOf(day) <= x) ?? first).expected);
  const rows = Array.from({ length: height - 1 }, (_, y) => {
    const row = height - 2 - y;
    const cells = Array.from({ length: width }, (_, x) => {
      const glyph = findLineGlyph(row, rowAt(x - 1), rowAt(x));
      if (glyph) return theme.accent(x === width - 1 ? '●' : glyph);
      return row === rowOf(passMark) && x % 2 === 0 ? theme.quiet('─') : ' ';
    });
    const label = [passMark, lowest, highest].find((score) => rowOf(score) === row) ?? '';
    return theme.quiet(String(label).padEnd(labelWidth)) + cells.join('');
  });
  const dates = alignLeftRight(formatMonthDay(first.date, translations), translations.format('estimate.today'), width);
  return [...rows, ' '.repeat(labelWidth) + theme.quiet(dates)];
}
