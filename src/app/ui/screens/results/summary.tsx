// The first rows of every result: the points, the verdict, the time, and what has changed.
import type { ProgressChanges, SkillChange } from '#practice/progress/study/index.ts';
import type { App } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Lines } from '../../frame/text.tsx';
import { formatSpokenDuration, subtractDurations } from '../../text/duration.ts';
import { renderCell, renderMark } from '../../text/glyphs.ts';
import { type FigureParts, renderFigure } from '../../text/scales.ts';
import { countProgress, formatShortName, listGained, renderSkillCell } from '../../text/skillMap.ts';
import { stripStyles, widthOf } from '../../text/width.ts';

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
    (mark === 'none' ? '' : `${renderMark(mark, theme)} `) + theme.strong(verdict),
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

/** The keys are those of the messages, and the greatest gain comes first. */
const groupGains = (skills: readonly SkillChange[]): Record<string, SkillChange[]> => ({
  proven: listGained(skills, 'proven'),
  renewed: skills.filter(({ before, state }) => before === 'due' && state === 'proven'),
  practiced: listGained(skills, 'practiced'),
  provable: skills.filter(({ before, state }) => before === 'learned' && state === 'practiced'),
});

/** The skills with the greatest gain, the domain of the main one, and the total. Empty if no skill has gained. */
export function describeSkillChanges(app: App, { skills }: ProgressChanges, main: string | undefined): string[] {
  const { theme, deps } = app;
  const [gain, gained = []] = Object.entries(groupGains(skills)).find(([, group]) => group.length > 0) ?? [];
  const skill = gained.find(({ id }) => id === main) ?? gained[0];
  if (!skill) return [];
  const names = [...new Set([skill, ...gained])].map((one) => formatShortName(deps.translations, one)).join(' · ');
  const { level, count, total } = countProgress(skills);
  const cells = skills
    .filter(({ domain }) => domain === skill.domain)
    .map((one) =>
      gained.includes(one) ? renderSkillCell(one, theme) : theme.quiet(stripStyles(renderSkillCell(one, theme))),
    );
  return [
    `${renderSkillCell(skill, theme)} ${theme.strong(app.translate(`result.gains.${gain}`, { names }))}`,
    `${theme.quiet(app.translate(`home.domains.${skill.domain}`))}  ${cells.join(' ')}`,
    theme.quiet(app.translate(`map.counts.${level}`, { count, total })),
  ];
}

/** What an exam has changed, in one line. */
export function describeExamChanges(app: App, changes: ProgressChanges): string {
  const { length: count } = listGained(changes.skills, 'proven');
  const skills = count > 0 && `${renderCell('proven', app.theme)} ${app.translate('result.exam.proven', { count })}`;
  return [skills, describeEstimateChange(app, changes)].filter(Boolean).join(' · ');
}
