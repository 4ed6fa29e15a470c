// Renders the days up to the exam in one line.
import { finalDays, formatDay, parseDay, type StudyCalendar } from '#practice/progress/study/index.ts';
import { formatWeekday } from './dates.ts';
import { renderMark } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import { widthOf } from './width.ts';

export interface DayStrip {
  plan: Pick<StudyCalendar, 'today' | 'daysLeft' | 'mockExams'>;
  /** The past days with practice, and today once it is done. */
  doneDays: readonly number[];
}

export const hasDayStrip = ({ daysLeft }: DayStrip['plan']): boolean => daysLeft !== null && daysLeft <= finalDays;

/** If the line is too long, it loses its wide gaps, then the past days, and then the names of ordinary days. */
export function renderDayStrip({ plan, doneDays }: DayStrip, { theme, translations, width }: TextStyle): string {
  const today = parseDay(plan.today) ?? 0;
  const last = today + (plan.daysLeft ?? 0);
  const renderDay = (day: number, isShort: boolean): string => {
    const weekday = formatWeekday(day, translations);
    const hasExam = plan.mockExams.some(({ date }) => date === formatDay(day));
    const name = day === last ? 'CKA' : hasExam ? translations.format('home.examOn', { weekday }) : weekday;
    const mark = doneDays.includes(day) ? ` ${renderMark('passed', theme)}` : '';
    if (day === today) return theme.selected(`[${name}]`) + mark;
    return hasExam || day === last ? name : theme.quiet(isShort ? '·' : name) + mark;
  };
  const render = (first: number, gap: string, isShort = false): string =>
    Array.from({ length: last - first + 1 }, (_, i) => renderDay(first + i, isShort)).join(gap);
  const forms = [...doneDays, today].flatMap((first) => [render(first, '  '), render(first, ' ')]);
  return forms.find((form) => widthOf(form) <= width) ?? render(today, ' ', true);
}
