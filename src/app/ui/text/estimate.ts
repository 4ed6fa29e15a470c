// Renders where the user stands: the stars, the estimate, the remaining days, and the trend of the estimate.

import {
  minEstimateTasks,
  parseDay,
  passMark,
  type Readiness,
  type SkillChange,
  type StudyPlan,
  sumStars,
} from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { formatMonthDay } from './dates.ts';
import { type DayStrip, renderDayStrip } from './dayStrip.ts';
import { renderLargeNumber } from './glyphs.ts';
import { nameVerdict } from './readiness.ts';
import { type FigureParts, renderDifference, renderEstimateScale, renderFigure } from './scales.ts';
import { sumGains } from './stars.ts';
import type { TextStyle } from './textStyle.ts';
import { alignLeftRight, widthOf } from './width.ts';

/** Counts the days with practice, including today. */
export const describeDay = ({ practiceDays, today }: ProgressSnapshot, { translations }: TextStyle): string =>
  translations.format('home.day', { n: practiceDays.filter((day) => day < today).length + 1 });

export const describeExamDay = ({ daysLeft }: StudyPlan, { translations }: TextStyle): string =>
  daysLeft === null ? '' : translations.format(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });

export interface Standing {
  readiness: Readiness;
  /** With today's gains. */
  skills: readonly SkillChange[];
  course?: ProgressSnapshot['coursePosition'];
  /** When the plan has a test or an exam. */
  nextTest?: 'today' | 'exam' | 'tomorrow' | 'afterLabs' | 'onRequest' | undefined;
  /** Set in the last two weeks. */
  strip?: DayStrip | undefined;
  /** The estimate of a week ago. */
  before?: number | null | undefined;
}

export const readStanding = (snapshot: ProgressSnapshot): Standing => ({
  readiness: snapshot.readiness,
  skills: snapshot.listTodaysChanges(),
  course: snapshot.coursePosition,
});

/** The tasks that count toward the estimate, including the skipped ones. */
const countEvidence = ({ unseen, skipped }: Readiness): number => unseen.tasks + skipped;

/** What the estimate is, and what it still needs. */
function describeWait({ readiness }: Standing, { theme, translations }: TextStyle): string {
  const done = countEvidence(readiness);
  const count = minEstimateTasks - done;
  if (count > 0)
    return theme.strong(translations.format(done === 0 ? 'estimate.afterTests' : 'estimate.afterMoreTests', { count }));

  const [domain] = readiness.missing.flatMap((gap) => (gap.kind === 'domains' ? gap.domains : []));
  if (!domain) return theme.strong(translations.format('estimate.needsExamLevel'));
  return theme.strong(
    translations.format('estimate.needsDomain', { domain: translations.format(`home.domains.${domain}`) }),
  );
}

/** How to earn the first star, a beginner's place in the course, or when the next test comes. */
function describeNextStep({ readiness, skills, course, nextTest }: Standing, { translations }: TextStyle): string {
  const isUntried = sumStars(skills) + countEvidence(readiness) === 0;
  if (isUntried && nextTest !== 'exam') return translations.format('stars.howToEarn');
  if (course) return translations.format('result.nextTutorial', course);
  return nextTest ? translations.format(`estimate.nextTest.${nextTest}`) : '';
}

const formatGain = (gain: number, period: string, { theme, translations }: TextStyle): string =>
  gain === 0 ? '' : `   ${renderDifference(gain, theme)} ${theme.quiet(translations.format(`estimate.${period}`))}`;

/** Two lines, and the gauge. A narrow window keeps the score and the verdict. */
function describeEstimate(standing: Standing, style: TextStyle): FigureParts {
  const { theme, translations } = style;
  const { readiness, before } = standing;
  const { expected, low, high, missing, pass } = readiness;
  const name = nameVerdict(readiness);
  const title = translations.format('estimate.title');
  const verdict = translations.format(`estimate.verdicts.${name}`);
  const range = low === null || high === null ? '' : ` ${translations.format('estimate.range', { low, high })}`;
  if (name === 'early' || expected === null || low === null || high === null)
    return { lines: [describeWait(standing, style), theme.quiet(describeNextStep(standing, style))] };

  const whole = theme.strong(`${title} ${expected}${range}: ${verdict}`);
  const forms = [whole + formatGain(expected - (before ?? expected), 'thisWeek', style), whole];
  return {
    lines: [
      forms.find((form) => widthOf(form) <= style.width) ?? theme.strong(`${title} ${expected}: ${verdict}`),
      theme.quiet(translations.format(`estimate.next.${missing[0]?.kind ?? 'none'}`, { low, pass })),
    ],
    renderSide: (width) => ['', ...renderEstimateScale({ expected, low, high }, { ...style, width })],
  };
}

/** The large number is always the total of stars. It has no maximum, because passing does not need all of them. */
export function renderStanding(standing: Standing, style: TextStyle): string[] {
  const { skills, strip } = standing;
  const value = sumStars(skills);
  const indent = widthOf(`${renderLargeNumber(value, style.theme)[0]}   `);
  const beside = { ...style, width: style.width - indent };

  const title =
    style.translations.format('stars.unit', { count: value }) + formatGain(sumGains(skills), 'today', style);
  const estimate = describeEstimate(standing, beside);
  const figure = renderFigure({ ...estimate, value, lines: [title, ...estimate.lines] }, style);
  return strip ? [...figure, ' '.repeat(indent) + renderDayStrip(strip, beside)] : figure;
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
