// Renders where the user stands: the estimate, the remaining days, and the trend of the estimate.

import {
  minEstimateTasks,
  parseDay,
  passMark,
  type Readiness,
  type StudyPlan,
} from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { formatMonthDay } from './dates.ts';
import { type DayStrip, renderDayStrip } from './dayStrip.ts';
import { renderLargeNumber } from './glyphs.ts';
import { nameVerdict } from './readiness.ts';
import { renderEstimateScale, renderFigure } from './scales.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { alignLeftRight, widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

/** Counts the days with practice, including today. */
export const describeDay = ({ practiceDays, today }: ProgressSnapshot, { translations }: TextStyle): string =>
  translations.format('home.day', { n: practiceDays.filter((day) => day < today).length + 1 });

export const describeExamDay = ({ daysLeft }: StudyPlan, { translations }: TextStyle): string =>
  daysLeft === null ? '' : translations.format(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });

export interface Standing extends Pick<ProgressSnapshot, 'readiness' | 'coursePosition'> {
  /** Set in the last two weeks. */
  strip?: DayStrip | undefined;
}

/** The remaining requirements of the estimate. Skipped tasks count toward them too. */
function describeWait({ unseen, skipped, missing }: Readiness, { translations }: TextStyle): string {
  const done = unseen.tasks + skipped;
  const count = minEstimateTasks - done;
  if (count > 0) return translations.format(done === 0 ? 'estimate.afterTests' : 'estimate.afterMoreTests', { count });

  const [domain] = missing.flatMap((gap) => (gap.kind === 'domains' ? gap.domains : []));
  if (!domain) return translations.format('estimate.needsExamLevel');
  return translations.format('estimate.needsDomain', { domain: translations.format(`home.domains.${domain}`) });
}

function renderWait({ readiness, coursePosition, strip }: Standing, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  return [
    ...(coursePosition ? [theme.strong(translations.format('result.tutorialPosition', coursePosition))] : []),
    ...wrapText(describeWait(readiness, style), width),
    ...(strip ? [renderDayStrip(strip, style)] : []),
  ];
}

/** The verdict, followed by the evidence that it lacks or by its limit. A score that is too low needs no advice. */
function renderVerdict(readiness: Readiness, { theme, translations, width }: TextStyle): string[] {
  const gap = readiness.missing[0]?.kind ?? 'none';
  const verdict = { text: translations.format(`estimate.verdicts.${nameVerdict(readiness)}`), style: theme.strong };
  const advice = gap === 'score' ? '' : ` · ${translations.format(`estimate.next.${gap}`, { pass: readiness.pass })}`;
  return wrapSpans([verdict, { text: advice, style: theme.quiet }], width);
}

/** The large number is the estimate. There is none until enough tasks count. */
export function renderStanding(standing: Standing, style: TextStyle): string[] {
  const { readiness, strip } = standing;
  const { expected, low, high } = readiness;
  if (nameVerdict(readiness) === 'early' || expected === null || low === null || high === null)
    return renderWait(standing, style);

  const indent = ' '.repeat(widthOf(`${renderLargeNumber(expected, style.theme)[0]}   `));
  const beside = { ...style, width: style.width - indent.length };
  const [verdict = '', ...advice] = renderVerdict(readiness, beside);
  const [third = '', ...rest] = [...advice, ...(strip ? [renderDayStrip(strip, beside)] : [])];

  // The scale takes the room that the first two lines leave.
  const figure = renderFigure(
    {
      value: expected,
      lines: [style.translations.format('estimate.title', { low, high }), verdict],
      renderSide: (width) => renderEstimateScale({ expected, low, high }, { ...style, width }),
    },
    style,
  );
  return [...figure.with(2, figure[2] + third), ...rest.map((line) => indent + line)];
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
  const first = points[0];
  const last = points.at(-1);
  if (!first || !last || first === last) return [];

  const scores = [passMark, ...points.map(({ expected }) => expected)];
  const lowest = Math.min(...scores);
  const highest = Math.max(...scores);
  const width = style.width - labelWidth;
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
