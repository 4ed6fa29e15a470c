// The first rows of the home screen: where the user stands, and beside that the days with their gains.
import type { StudyPlan } from '#practice/progress/study/index.ts';
import type { ProgressSnapshot } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { isWide } from '../../frame/panel.tsx';
import { countStripDays, renderDayStrip } from '../../text/dayStrip.ts';
import { type DayEnd, describeExamDay, renderDayEnd, renderStanding } from '../../text/estimate.ts';
import { alignLeftRight, widthOf } from '../../text/width.ts';

interface TopContent {
  plan: StudyPlan;
  snapshot: ProgressSnapshot;
  dayEnd: DayEnd | undefined;
}

export interface HomeTop {
  lines: readonly string[];
  /** The legend of the dots, if it takes the blank row above the next panel. */
  below: string;
}

/** The header of a narrow window has no room for the days that are left, so they go above the figure or beside it. */
export function addDaysLeft(app: App, top: readonly string[], { plan }: TopContent): readonly string[] {
  const style = app.textStyle(app.size.columns - 4);
  const text = isWide(app.size) ? '' : describeExamDay(plan, style);
  const y = text ? top.findIndex((line) => widthOf(line + text) + 2 <= style.width) : -1;
  return top.map((line, i) => (i === y ? alignLeftRight(line, style.theme.quiet(text), style.width) : line));
}

export function renderTop(app: App, { plan, snapshot, dayEnd }: TopContent): HomeTop {
  const { readiness, courseProgress, gains, practiceDays, today } = snapshot;
  const style = app.textStyle(app.size.columns - 4);
  const count = countStripDays(app.size.columns);
  const strip = count > 0 ? renderDayStrip({ plan, gains, firstDay: practiceDays[0] ?? today }, count, style) : [];

  const beside = { ...style, width: style.width - Math.max(0, ...strip.map((row) => widthOf(row) + 1)) };
  const standing = { readiness, courseProgress, isExamDay: plan.daysLeft === 0 };
  const figure = dayEnd ? renderDayEnd(standing, dayEnd, beside) : renderStanding(standing, beside);

  const height = Math.max(figure.length, strip.length - 1);
  const renderRow = (y: number): string =>
    strip[y] ? alignLeftRight(figure[y] ?? '', strip[y], style.width) : (figure[y] ?? '');
  return { lines: Array.from({ length: height }, (_, y) => renderRow(y)), below: renderRow(height) };
}
