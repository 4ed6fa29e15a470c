// The first rows of every result: the points, the verdict, the time, and what has changed.
import type { ProgressChanges, SkillChange } from '#practice/progress/study/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Lines } from '../../frame/text.tsx';
import { formatSpokenDuration, subtractDurations } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { renderLevelChanges } from '../../text/levels.ts';
import { type FigureParts, renderFigure } from '../../text/scales.ts';

export interface Summary extends Pick<FigureParts, 'value' | 'renderSide'> {
  mark: 'passed' | 'partial' | 'failed' | 'none';
  verdict: string;
  /** At most two. */
  lines: readonly string[];
  /** Set after a success, which ends with the levels of its skills. */
  skills?: readonly SkillChange[] | undefined;
}

export function renderSummary(app: App, { value, mark, verdict, lines, skills, renderSide }: Summary): string[] {
  const { theme } = app;
  const color = mark === 'passed' ? theme.success : String;
  const texts = [
    (mark === 'none' ? '' : `${renderMark(mark, theme)} `) + theme.strong(verdict),
    ...lines.filter(Boolean),
  ];
  const style = app.textStyle(app.size.columns - 4);
  const rows = renderFigure({ value, color, lines: texts, ...(renderSide && { renderSide }) }, style);
  const levels = renderLevelChanges(skills ?? [], style);
  return ['', ...[...rows, ...texts.slice(rows.length), ...levels].filter(Boolean)];
}

export const ResultSummary = ({ summary }: { summary: Summary }) => (
  <Lines lines={renderSummary(useApp(), summary)} marginLeft={2} />
);

/** Compares a time with the best earlier one and with the target. All are in milliseconds. Stopping early is no merit. */
export function describeTime(
  app: App,
  { time, best, target, isUnsolved }: { time: number; best?: number | undefined; target: number; isUnsolved?: boolean },
): string {
  const spare = subtractDurations(target, time);
  const saved = subtractDurations(best ?? time, time);
  if (isUnsolved && spare >= 0) return '';
  const format = (duration: number): string => formatSpokenDuration(Math.abs(duration), app.deps.translations);
  const toTarget = app.translate(spare >= 0 ? 'result.underTarget' : 'result.overTarget', { time: format(spare) });
  return saved > 0 ? app.translate('result.faster', { time: format(saved), toTarget }) : toTarget;
}

export function describeEstimateChange(app: App, changes: ProgressChanges | undefined): string {
  const { before, after } = changes?.estimate ?? {};
  if (!after) return '';
  const name = !before ? 'first' : before.expected === after.expected ? 'same' : 'changed';
  return app.translate(`result.estimate.${name}`, { before: before?.expected ?? 0, after: after.expected });
}

/** What an exam has changed, in one line. */
export function describeExamChanges(app: App, changes: ProgressChanges): string {
  const wonBack = changes.wonBack > 0 && app.translate('result.exam.wonBack', { count: changes.wonBack });
  return [describeEstimateChange(app, changes), wonBack].filter(Boolean).join(' · ');
}
