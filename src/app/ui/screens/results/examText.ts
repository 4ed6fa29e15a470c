// Renders the parts of the exam report screen: the score, the estimate, the domains, the tasks and the changed skills.
import { checkStatusOf, type ExamReport, type TaskReport } from '#practice/session/index.ts';
import { isProven, placementTest, type ProgressChanges } from '#practice/study/index.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import type { ListContent } from '../../text/listRows.ts';
import { renderTaskChecks } from '../../text/report.ts';
import {
  renderDifference,
  renderEstimateScale,
  renderFigure,
  renderScoreScale,
  renderTargetBar,
  targetColumnOf,
} from '../../text/scales.ts';
import { formatShortName, groupByDomain, renderCells, renderSkillCell } from '../../text/skillMap.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { alignLeftRight, alignRight, fitToWidth, widthOf } from '../../text/width.ts';

/** The large figure is rounded down, so that a failed exam never shows the pass mark. The placement test has no verdict. */
export function renderScoreFigure(report: ExamReport, { theme, translations }: TextStyle): string[] {
  const { exam, score, passed, tasks, time, duration } = report;
  const isPassed = passed && exam !== placementTest.id;
  const word = theme.strong(translations.format(isPassed ? 'result.exam.passed' : 'result.exam.failed'));
  const mark = renderMark(isPassed ? 'passed' : 'failed', theme);
  const verdict =
    exam === placementTest.id
      ? theme.strong(translations.format('result.exam.level'))
      : `${mark} ${isPassed ? theme.success(word) : word} ${translations.format('result.exam.margin', { score: Math.round(score * 10) / 10 })}`;
  const count = tasks.filter(({ points }) => points === 100).length;
  const minutes = { time: Math.ceil(time / 60_000), duration: Math.round(duration / 60_000) };
  const lines = [
    verdict,
    translations.format('result.exam.fullPoints', { count, total: tasks.length }),
    theme.quiet(translations.format('result.exam.minutes', minutes)),
  ];
  return renderFigure(String(Math.floor(score)), lines, theme, isPassed ? theme.success : undefined);
}

export const renderScoreBar = ({ score, passed }: ExamReport, style: TextStyle): string[] =>
  renderScoreScale(score, passed ? style.theme.success : style.theme.accent, style);

export function renderExamEstimate(report: ExamReport, { estimate }: ProgressChanges, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  if (!estimate)
    return wrapText(translations.format(report.estimate ? 'result.exam.unchanged' : 'result.exam.noEstimate'), width);
  const { before, after } = estimate;
  const change = before && {
    change: renderDifference(after.expected - before.expected, theme),
    before: before.expected,
  };
  const lines = [
    change ? translations.format('result.exam.from', change) : translations.format('result.exam.firstEstimate'),
    translations.format('estimate.range', { ...after }),
    theme.quiet(translations.format('estimate.uncalibrated')),
  ];
  return [...renderFigure(String(after.expected), lines, theme), '', ...renderEstimateScale(after, style)];
}

export const renderDomains = ({ domains }: ExamReport, { theme, translations, width }: TextStyle): string[] =>
  domains.map(({ domain, earned, weight, percent }) => {
    const name = fitToWidth(translations.format(`home.domains.${domain}`), 24);
    return alignLeftRight(
      name + renderBar(percent / 100, width - 32, theme),
      `${earned}${theme.quiet(`/${weight}`)}`,
      width,
    );
  });

const barWidths = { min: 8, max: 18 };
/** The columns of a task row besides its title and its bar. */
const fixedRowWidth = 29;

/** Only lost points and lost time stand out. The bars take the width that the titles leave. */
export function listTaskRows(tasks: readonly TaskReport[], style: TextStyle): ListContent<TaskReport> {
  const { theme, translations, width } = style;
  const titleOf = ({ lab, title }: TaskReport): string => formatTaskTitle(translations, { id: lab, title });
  const noteOf = ({ seen, withdrawn }: TaskReport): string =>
    withdrawn || seen ? translations.format(`report.marks.${withdrawn ? 'withdrawn' : 'seen'}`) : '';
  const widest = (format: typeof titleOf): number => Math.max(0, ...tasks.map((task) => widthOf(format(task))));
  const spare = width - fixedRowWidth - widest(titleOf) - (widest(noteOf) && widest(noteOf) + 2);
  const barWidth = spare < barWidths.min ? 0 : Math.min(barWidths.max, spare);
  const rows = tasks.map((task) => {
    const { n, points, earned, weight, opened, time, minutes } = task;
    const [isFull, share] = [points === 100, time / (minutes * 60_000)];
    const mark = renderMark(isFull ? 'passed' : points === 0 ? 'failed' : 'partial', theme);
    const spent = opened ? formatClockDuration(time) : translations.format('result.exam.unopened');
    const cells = [
      String(n),
      mark,
      titleOf(task),
      noteOf(task),
      isFull ? `${earned}/${weight}` : theme.strong(String(earned)) + theme.quiet(`/${weight}`),
      share > 1 ? theme.strong(spent) : spent,
      barWidth > 0 ? renderTargetBar(share, barWidth, theme, theme.quiet) : '',
    ];
    return { item: task, isFinished: isFull, cells };
  });
  const target =
    barWidth > 0 ? alignRight(translations.format('result.columns.target'), targetColumnOf(barWidth) + 3) : '';
  const header = [
    '',
    '',
    '',
    '',
    translations.format('report.columns.points'),
    translations.format('result.columns.time'),
    target,
  ];
  return { rows, header, columns: ['right', 'left', 'fill', 'left', 'right', 'right', 'left'] };
}

/** The title and the checks of a task. If they do not fit, whole checks are left out, and the last row says so. */
export function renderTaskDetail(task: TaskReport, style: TextStyle, height = Number.POSITIVE_INFINITY): string[] {
  const { theme, translations, width } = style;
  const title = wrapText(formatTaskTitle(translations, { id: task.lab, title: task.title }), width).map(theme.strong);
  const all = [...title, '', ...renderTaskChecks(task, style, true)];
  if (all.length <= height) return all;
  const failed = task.results.filter((result) => checkStatusOf(result) === 'failed');
  const forms = failed.map((_, omitted) => {
    const results = failed.slice(0, failed.length - omitted);
    return [...title, ...renderTaskChecks({ ...task, results }, style, true).filter(Boolean)];
  });
  const shown = forms.find(({ length }) => length < height) ?? (forms.at(-1) ?? all).slice(0, height - 1);
  return [...shown, translations.format('result.exam.seeDetails')];
}

export function describeProvenChange({ skills }: ProgressChanges, { translations }: TextStyle): string {
  const before = skills.filter((skill) => isProven({ state: skill.before })).length;
  const count = skills.filter(isProven).length;
  return translations.format(before === count ? 'map.proven' : 'result.exam.proven', {
    before,
    count,
    total: skills.length,
  });
}

/** The map, with the names of the changed skills of each domain as far as they fit. */
export function renderChangedMap({ skills }: ProgressChanges, { theme, translations, width }: TextStyle): string[] {
  return groupByDomain(skills).map(({ domain, skills: own }) => {
    const row =
      fitToWidth(translations.format(`home.domains.${domain}`), 24) + fitToWidth(renderCells(own, 2, theme), 34);
    const names = own
      .filter(({ before, state }) => before !== state)
      .map((skill) => `${renderSkillCell(skill, theme)} ${formatShortName(translations, skill)}`);
    const forms = names.map((_, more) =>
      [
        ...names.slice(0, names.length - more),
        ...(more > 0 ? [theme.quiet(translations.format('summary.more', { count: more }))] : []),
      ].join('   '),
    );
    const count = names.length > 1 ? translations.format('map.skills', { count: names.length }) : '';
    return row + (forms.find((form) => widthOf(row + form) <= width) ?? count);
  });
}

/** The tasks that have cost the most points. */
export const renderLostTasks = ({ tasks }: ExamReport, { translations, width }: TextStyle): string[] =>
  tasks
    .map((task) => ({ task, lost: Math.round((task.weight - task.earned) * 10) / 10 }))
    .filter(({ lost }) => lost > 0)
    .sort((a, b) => b.lost - a.lost)
    .map(({ task, lost }) =>
      alignLeftRight(formatTaskTitle(translations, { id: task.lab, title: task.title }), String(lost), width),
    );
