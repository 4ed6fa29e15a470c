// The first rows of every result: the points, the verdict, the time, and what has changed.
import { levelOf, type ProgressChanges } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Lines } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderCell, renderMark } from '../../text/glyphs.ts';
import { type FigureParts, renderFigure } from '../../text/scales.ts';
import { countProgress, formatShortName, listGained, renderCells, renderSkillCell } from '../../text/skillMap.ts';
import { widthOf } from '../../text/width.ts';

export interface Summary extends Pick<FigureParts, 'value' | 'renderSide'> {
  mark: 'passed' | 'partial' | 'failed' | 'none';
  verdict: string;
  /** At most two. */
  lines: readonly string[];
  /** Beside the lines. If there is no room, only the first is shown, below them. */
  side?: readonly string[];
}

export function renderSummary(app: App, { value, mark, verdict, lines, side = [], renderSide }: Summary): string[] {
  const { theme } = app;
  const color = mark === 'passed' ? theme.success : String;
  const texts = [
    (mark === 'none' ? '' : `${renderMark(mark, theme)} `) + theme.strong(color(verdict)),
    ...lines.filter(Boolean),
  ];
  const style = app.textStyle(app.size.columns - 4);
  const [first] = side;
  const isBeside = style.width >= 110 && side.every((line) => widthOf(line) <= 0.44 * style.width);
  const all = isBeside || first === undefined ? texts : [...texts, first];
  const rows = renderFigure(
    { value, color, lines: all, renderSide: renderSide ?? (() => (isBeside ? side : [])) },
    style,
  );
  return ['', ...rows, ...all.slice(rows.length)].filter((row, y) => y === 0 || row !== '');
}

export const ResultSummary = ({ summary }: { summary: Summary }) => (
  <Lines lines={renderSummary(useApp(), summary)} marginLeft={2} />
);

/** Compares a time with the best earlier one and with the target. All are in milliseconds. Stopping early is no merit. */
export function describeTime(
  app: App,
  { time, best, target, isUnsolved }: { time: number; best?: number | undefined; target: number; isUnsolved?: boolean },
): string {
  if (isUnsolved && time <= target) return '';
  const toTarget = app.translate(time <= target ? 'result.underTarget' : 'result.overTarget', {
    time: formatClockDuration(Math.abs(target - time)),
  });
  return best !== undefined && best - time >= 1000
    ? app.translate('result.faster', { time: formatClockDuration(best - time), toTarget })
    : toTarget;
}

export function describeEstimateChange(app: App, changes: ProgressChanges | undefined): string {
  const { before, after } = changes?.estimate ?? {};
  if (!after) return '';
  const name = !before ? 'first' : before.expected === after.expected ? 'same' : 'changed';
  return app.translate(`result.estimate.${name}`, { before: before?.expected ?? 0, after: after.expected });
}

/** The skill that has changed, or else the main one; its domain; and the total. */
export function describeSkillChanges(app: App, { skills }: ProgressChanges, main: string | undefined): string[] {
  const { theme, deps } = app;
  const changed = skills.filter(({ before, state }) => levelOf(before) !== levelOf(state));
  const skill = changed.find(({ id }) => id === main) ?? changed[0] ?? skills.find(({ id }) => id === main);
  if (!skill || (changed.length === 0 && levelOf(skill.state) === 'new')) return [];
  const name = formatShortName(deps.translations, skill);
  const names = changed.length > 1 ? app.translate('result.andMore', { names: name, count: changed.length - 1 }) : name;
  const state = app.translate(`progress.states.${levelOf(skill.state)}`);
  const { level, count, total } = countProgress(skills);
  const cells = renderCells(
    skills.filter(({ domain }) => domain === skill.domain),
    2,
    theme,
  ).trimEnd();
  return [
    `${renderSkillCell(skill, theme)} ${app.translate(changed.length > 0 ? 'result.skillIs' : 'result.skillStays', { names, state })}`,
    `${theme.quiet(app.translate(`home.domains.${skill.domain}`))} ${cells}`,
    theme.quiet(app.translate(`map.counts.${level}`, { count, total })),
  ];
}

/** What an exam has changed, in one line. */
export function describeExamChanges(app: App, changes: ProgressChanges): string {
  const { length: count } = listGained(changes.skills, 'proven');
  const skills = count > 0 && `${renderCell('proven', app.theme)} ${app.translate('result.exam.proven', { count })}`;
  return [skills, describeEstimateChange(app, changes)].filter(Boolean).join(' · ');
}
