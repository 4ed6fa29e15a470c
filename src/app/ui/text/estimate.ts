// Renders where the user stands: the estimate, the end of a day, and the trend of the estimate.

import {
  type Gain,
  minEstimateTasks,
  parseDay,
  passMark,
  type Readiness,
  type ScoreRange,
  type StudyPlan,
} from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { sections } from '../frame/sections.ts';
import { describeTutorialCount } from './course.ts';
import { formatMonthDay } from './dates.ts';
import { renderBar, renderLargeNumber, renderLargeTick } from './glyphs.ts';
import { awaitsTutorials, nameVerdict } from './readiness.ts';
import { renderEstimateScale } from './scales.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { alignLeftRight, fitToWidth, widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

/** Counts the days with practice, including today. */
export const countDays = ({ practiceDays, today }: ProgressSnapshot): number =>
  practiceDays.filter((day) => day < today).length + 1;

export const describeExamDay = ({ daysLeft }: StudyPlan, { translations }: TextStyle): string =>
  daysLeft === null ? '' : translations.format(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });

export interface Standing extends Pick<ProgressSnapshot, 'readiness' | 'courseProgress'> {
  /** It is then too late for advice. */
  isExamDay: boolean;
}

export interface DayEnd {
  number: number;
  hasUnsolved: boolean;
  /** Yesterday's estimate, if today has raised it. */
  lowerEstimate: number | undefined;
  gains: readonly Gain[];
}

const maxBarWidth = 30;
const maxScaleWidth = 45;

/** There is none until enough tasks count. */
function findEstimate(readiness: Readiness): ScoreRange | undefined {
  const { expected, low, high } = readiness;
  const isKnown = nameVerdict(readiness) !== 'early' && expected !== null && low !== null && high !== null;
  return isKnown ? { expected, low, high } : undefined;
}

/** Before the estimate, a bar counts a beginner's tutorials, and then the tests. Skipped tasks count as tests too. */
function renderWait(
  { readiness, courseProgress }: Standing,
  style: TextStyle,
  emphasize: (text: string) => string = String,
): string[] {
  const { theme, translations, width } = style;
  const renderCount = (text: string, count: number, total: number): string[] => [
    ...wrapText(text, width).map((line) => emphasize(line)),
    renderBar(count / total, Math.min(maxBarWidth, width - 2), theme),
  ];

  // Beside the tick of a finished day, a wrapped note would push out the course.
  const note = translations.format('estimate.afterTutorials');
  if (courseProgress && awaitsTutorials(readiness))
    return [
      ...renderCount(describeTutorialCount(courseProgress, translations), courseProgress.count, courseProgress.total),
      ...(widthOf(note) <= width ? [theme.quiet(note)] : []),
    ];

  const count = readiness.unseen.tasks + readiness.skipped;
  const total = minEstimateTasks;
  if (count < total) return renderCount(translations.format('estimate.testCount', { count, total }), count, total);

  const [domain] = readiness.missing.flatMap((gap) => (gap.kind === 'domains' ? gap.domains : []));
  const need = domain
    ? translations.format('estimate.needsDomain', { domain: translations.format(`home.domains.${domain}`) })
    : translations.format('estimate.needsExamLevel');
  return wrapText(need, width);
}

/** The verdict, followed by the evidence that it lacks or by its limit. A score that is too low needs no advice. */
function renderVerdict({ readiness, isExamDay }: Standing, { theme, translations, width }: TextStyle): string[] {
  const gap = readiness.missing[0]?.kind ?? 'none';
  const verdict = { text: translations.format(`estimate.verdicts.${nameVerdict(readiness)}`), style: theme.strong };
  const hasAdvice = gap === 'none' || gap === 'withdrawn' || (gap !== 'score' && !isExamDay);
  const params = { pass: readiness.pass, key: sections.indexOf('exams') + 1 };
  const advice = hasAdvice ? ` · ${translations.format(`estimate.next.${gap}`, params)}` : '';
  return wrapSpans([verdict, { text: advice, style: theme.quiet }], width);
}

/** Puts lines to the right of a large number or tick, if there is one. */
function renderBeside(large: readonly string[], style: TextStyle, render: (style: TextStyle) => string[]): string[] {
  const indent = large[0] === undefined ? 0 : widthOf(large[0]) + 3;
  const lines = render({ ...style, width: style.width - indent });
  const { length } = lines.length > large.length ? lines : large;
  return Array.from({ length }, (_, y) => fitToWidth(large[y] ?? '', indent) + (lines[y] ?? ''));
}

/** The large number is the estimate. Its scale gives way to text that wraps. */
export function renderStanding(standing: Standing, style: TextStyle): string[] {
  const { theme, translations } = style;
  const estimate = findEstimate(standing.readiness);
  if (!estimate)
    return standing.isExamDay
      ? [theme.strong(translations.format('home.goodLuck'))]
      : renderWait(standing, style, theme.strong);

  return renderBeside(renderLargeNumber(estimate.expected, theme), style, (beside) => {
    const title = translations.format('estimate.title', { ...estimate });
    const lines = [...wrapText(title, beside.width), ...renderVerdict(standing, beside)];
    const width = Math.min(maxScaleWidth, beside.width - 2);
    return lines.length > 2 ? lines : [...lines, renderEstimateScale(estimate, { ...beside, width })];
  });
}

/** The estimate keeps its range, the pass mark and its verdict, so that the tick does not read as a passed exam. */
export function renderDayEnd(standing: Standing, end: DayEnd, style: TextStyle): string[] {
  const { theme, translations } = style;
  const estimate = findEstimate(standing.readiness);
  const name = standing.isExamDay ? 'goodLuck' : end.hasUnsolved ? 'dayOver' : 'dayDone';
  const text = translations.format(`home.${name}`, { n: end.number });
  const heading = theme.strong(end.hasUnsolved ? text : theme.success(text));

  return renderBeside(end.gains.length > 0 ? renderLargeTick(theme) : [], style, (beside) => {
    if (!estimate) return [heading, ...(standing.isExamDay ? [] : renderWait(standing, beside))];

    const rise = end.lowerEstimate !== undefined && theme.success(`${end.lowerEstimate} → ${estimate.expected}`);
    const score = translations.format('estimate.score', { score: rise || estimate.expected });
    const range = translations.format('estimate.range', { ...estimate, pass: passMark });
    const lines = widthOf(score + range) < beside.width ? [`${score} ${range}`] : [score, range];
    return [heading, ...lines, ...renderVerdict(standing, beside)];
  });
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
