// Renders the days around today, each with a dot for each of its gains.
import { formatDay, type Gain, isFullGain, parseDay, type StudyCalendar } from '#practice/progress/study/index.ts';
import { formatWeekday } from './dates.ts';
import { renderGainLegend } from './gains.ts';
import { renderGainMark, renderMark } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import { fitToWidth, widthOf } from './width.ts';

export interface DayStrip {
  plan: Pick<StudyCalendar, 'today' | 'daysLeft' | 'mockExams'>;
  gains: readonly Gain[];
  /** The first day with practice. */
  firstDay: number;
}

const dayWidth = 5;
const dotsPerRow = 3;
const lastWeek = { days: 7, pastDays: 2 };

export const countStripDays = (columns: number): number => (columns >= 120 ? 10 : columns >= 74 ? 7 : 0);

/** The days end tomorrow, or later if the past leaves room. In the last week, they reach toward the exam. */
function listDays({ plan, firstDay }: DayStrip, today: number, count: number): number[] {
  const daysLeft = plan.daysLeft ?? Number.POSITIVE_INFINITY;
  const ahead = Math.min(daysLeft, daysLeft <= lastWeek.days ? count - 1 - lastWeek.pastDays : 1);
  const first = Math.max(Math.min(firstDay, today), today + ahead + 1 - count);
  return Array.from({ length: count }, (_, i) => first + i).filter((day) => day <= today + daysLeft);
}

const center = (text: string): string =>
  fitToWidth(' '.repeat(Math.max(0, Math.floor((dayWidth - widthOf(text)) / 2))) + text, dayWidth);

/** Returns two rows of dots, the names of the days, and the legend. */
export function renderDayStrip(strip: DayStrip, count: number, style: TextStyle): string[] {
  const { theme, translations } = style;
  const { plan } = strip;
  const today = parseDay(plan.today) ?? 0;

  const days = listDays(strip, today, count).map((day) => {
    const all = day > today ? [] : strip.gains.filter((gain) => gain.day === day);
    const gains = all.slice(0, 2 * dotsPerRow);
    const dots = gains.map((gain) => renderGainMark(isFullGain(gain), theme));
    const isExam = day - today === plan.daysLeft;
    const hasMock = plan.mockExams.some(({ date }) => date === formatDay(day));
    const name = isExam ? 'CKA' : formatWeekday(day, translations);
    const cells = [
      ` ${dots.slice(dotsPerRow).join('')}${all.length > gains.length ? theme.success('+') : ''}`,
      dots.length > 0
        ? ` ${dots.slice(0, dotsPerRow).join('')}`
        : center(hasMock ? translations.format('home.mock') : renderMark('none', theme)),
      center(day === today ? theme.selected(`[${name}]`) : isExam ? theme.strong(name) : theme.quiet(name)),
    ];
    return { gains, cells };
  });

  const rows = [0, 1, 2].map((y) => days.map(({ cells }) => fitToWidth(cells[y] ?? '', dayWidth)).join(''));
  const shown = days.flatMap(({ gains }) => gains);
  return [...rows, renderGainLegend(shown, style)];
}
