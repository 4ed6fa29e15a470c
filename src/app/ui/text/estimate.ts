// Renders where the user stands: one large number, the remaining days, and the trend of the estimate.

import {
  isProven,
  levelOf,
  minEstimateTasks,
  parseDay,
  passMark,
  type Readiness,
  type SkillChange,
  type StudyPlan,
} from '#practice/progress/study/index.ts';
import type { DailyEstimate, ProgressSnapshot } from '#practice/session/index.ts';
import { formatMonthDay } from './dates.ts';
import { type DayStrip, renderDayStrip } from './dayStrip.ts';
import { markOfPoints, renderMark } from './glyphs.ts';
import { nameVerdict } from './readiness.ts';
import { renderDifference, renderEstimateScale, renderFigure } from './scales.ts';
import { countProgress, formatShortName } from './skillMap.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { alignLeftRight, widthOf } from './width.ts';

/** Counts the days with practice, including today. */
export const describeDay = ({ practiceDays, today }: ProgressSnapshot, { translations }: TextStyle): string =>
  translations.format('home.day', { n: practiceDays.filter((day) => day < today).length + 1 });

export const describeExamDay = ({ daysLeft }: StudyPlan, { translations }: TextStyle): string =>
  daysLeft === null ? '' : translations.format(daysLeft === 0 ? 'home.examToday' : 'home.examIn', { count: daysLeft });

export interface Standing {
  readiness: Readiness;
  evidence: ReturnType<ProgressSnapshot['listEvidence']>;
  /** With their states before today. */
  skills: readonly SkillChange[];
  course?: ProgressSnapshot['coursePosition'];
  /** Set in the last two weeks. */
  strip?: DayStrip | undefined;
  /** The estimate of a week ago. */
  before?: number | null | undefined;
}

/** The columns of two large digits and their margin. */
const figureWidth = 12;
/** The least columns of the gauge and its margin. */
const gaugeWidth = 33;

/** One mark for each task, of which the newest are shown. */
const renderMarks = ({ evidence }: Standing, { theme, width }: TextStyle): string =>
  evidence
    .slice(-Math.max(1, Math.floor(width / 2)))
    .map(({ score }) => (score === undefined ? theme.quiet('-') : renderMark(markOfPoints(100 * score), theme)))
    .join(' ');

const needsTasks = ({ evidence, readiness, course }: Standing, gained: readonly SkillChange[]): boolean =>
  !course && evidence.length > 0 && (readiness.low !== null || gained.length === 0);

/** What the estimate still needs, or else the skills that the user has gained and a beginner's place in the course. */
function describeStart(standing: Standing, gained: readonly SkillChange[], style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const { readiness, evidence, skills, course } = standing;
  const { low, high, missing } = readiness;
  if (needsTasks(standing, gained)) {
    const [domain] = missing.flatMap((gap) => (gap.kind === 'domains' ? gap.domains : []));
    const need =
      domain && evidence.length >= minEstimateTasks
        ? translations.format('estimate.needsDomain', { domain: translations.format(`home.domains.${domain}`) })
        : translations.format('estimate.needsTasks', { count: evidence.length, needed: minEstimateTasks });
    const range = low === null || high === null ? '' : ` ${translations.format('estimate.range', { low, high })}`;
    return [
      `${translations.format('estimate.title')}: ${translations.format('estimate.verdicts.early')}${range}`,
      `${renderMarks(standing, { ...style, width: width - widthOf(need) - 2 })}  ${theme.quiet(need)}`,
    ];
  }
  const position =
    course && countProgress(skills).count > 0
      ? [theme.quiet(translations.format('result.tutorialPosition', course))]
      : [];
  if (gained.length === 0 && position.length > 0) return position;
  if (gained.length === 0)
    return wrapText(
      translations.format(`estimate.${countProgress(skills).count > 0 ? 'howToProve' : 'howToPractice'}`),
      width,
    ).map(theme.quiet);
  const names = gained.map((skill) => formatShortName(translations, skill));
  const forms = names.map((_, count) => {
    const shown = names.slice(0, names.length - count).join(' · ');
    return wrapText(count === 0 ? shown : translations.format('result.andMore', { names: shown, count }), width);
  });
  return [...(forms.find(({ length }) => length + position.length <= 2) ?? []), ...position];
}

/** Counts the practiced skills until the estimate has enough tasks. They include the proven ones, so a success never lowers them. */
export function renderStanding(standing: Standing, style: TextStyle): string[] {
  const { theme, translations } = style;
  const { readiness, skills, before = null } = standing;
  const { expected, low, high, missing, pass } = readiness;
  const verdict = nameVerdict(readiness);
  const beside = { ...style, width: style.width - figureWidth };
  const hasGauge = verdict !== 'early' && beside.width >= 3 * gaugeWidth;
  const days = standing.strip
    ? [renderDayStrip(standing.strip, { ...beside, width: beside.width - (hasGauge ? gaugeWidth : 0) })]
    : [];
  const formatGain = (points: number, period: string): string =>
    points === 0
      ? ''
      : `   ${renderDifference(points, theme)} ${theme.quiet(translations.format(`estimate.${period}`))}`;
  if (verdict === 'early' || expected === null || low === null || high === null) {
    const practiced = skills.filter(({ state }) => levelOf(state) !== 'new');
    const count = practiced.length;
    const gained = practiced.filter((skill) => levelOf(skill.before) === 'new');
    const proven = skills.filter(isProven).length;
    const title =
      theme.strong(translations.format('estimate.practiced', { count, total: skills.length })) +
      formatGain(gained.length, 'today') +
      (proven > 0 ? theme.quiet(` · ${translations.format('estimate.proven', { count: proven })}`) : '');
    const start = describeStart(standing, gained, beside);
    const lines = [
      title,
      ...days,
      ...(days.length > 0 && start.length > 1
        ? start.filter((_, i) => i === 1 && (standing.course !== undefined || needsTasks(standing, gained)))
        : start),
    ];
    return renderFigure({ value: count, lines }, style);
  }
  const lines = [
    theme.strong(`${translations.format('estimate.title')}: ${translations.format(`estimate.verdicts.${verdict}`)}`) +
      ` ${translations.format('estimate.range', { low, high })}` +
      formatGain(expected - (before ?? expected), 'thisWeek'),
    ...days,
    theme.quiet(translations.format(`estimate.next.${missing[0]?.kind ?? 'none'}`, { low, pass })),
  ];
  const renderSide = (width: number): string[] => [
    '',
    ...renderEstimateScale({ expected, low, high }, { ...style, width }),
  ];
  return renderFigure({ value: expected, lines, renderSide }, style);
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
