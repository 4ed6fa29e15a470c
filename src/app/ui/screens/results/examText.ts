// Renders the parts of the exam report screen: the score, the estimate, the domains, the tasks and the changed skills.
import { checkStatusOf, type ExamReport, printable, type TaskReport } from '#practice/session/index.ts';
import { isProven, placementTest, type ProgressChanges } from '#practice/study/index.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderBar, renderMark } from '../../text/glyphs.ts';
import type { ListContent } from '../../text/listRows.ts';
import {
  renderDifference,
  renderEstimateScale,
  renderFigure,
  renderScoreScale,
  renderTargetBar,
  targetColumnOf,
} from '../../text/scales.ts';
import { formatShortName, groupByDomain, renderCells, renderSkillCell } from '../../text/skillMap.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { alignLeftRight, alignRight, fitToWidth, widthOf } from '../../text/width.ts';
import { listReasons } from '../pager/checks.ts';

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

/** Only lost points and lost time stand out. */
export function listTaskRows(tasks: readonly TaskReport[], style: TextStyle): ListContent<TaskReport> {
  const { theme, translations, width } = style;
  const barWidth = width >= 95 ? 18 : 0;
  const rows = tasks.map((task) => {
    const { n, lab, points, earned, weight, opened, time, minutes, seen, withdrawn } = task;
    const [isFull, share] = [points === 100, time / (minutes * 60_000)];
    const mark = renderMark(isFull ? 'passed' : points === 0 ? 'failed' : 'partial', theme);
    const note = withdrawn || seen ? translations.format(`report.marks.${withdrawn ? 'withdrawn' : 'seen'}`) : '';
    const spent = opened ? formatClockDuration(time) : translations.format('result.exam.unopened');
    const cells = [
      String(n),
      mark,
      formatTaskTitle(translations, { id: lab, title: task.title }),
      note,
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

/** The failed checks come first, each with its first finding and its cause. */
export function renderChecks({ results }: TaskReport, { theme, translations, width }: TextStyle): string[] {
  const renderDetail = (key: string, text: string): string[] =>
    hangIndent(`  ${theme.quiet(fitToWidth(translations.format(key), 10))}`, wrapText(printable(text), width - 12));
  return results
    .toSorted((a, b) => Number(a.passed) - Number(b.passed))
    .flatMap((result) => {
      const [status, title] = [checkStatusOf(result), wrapText(result.title, width - 2)];
      if (status !== 'failed')
        return hangIndent(`${renderMark(status === 'passed' ? status : 'none', theme)} `, title.map(theme.quiet));
      const findings = result.findings
        .slice(0, 1)
        .flatMap(({ expected, found }) => [
          ...renderDetail('check.expected', expected),
          ...renderDetail('check.found', found),
        ]);
      const cause = result.cause ? listReasons(result).slice(0, 1) : [];
      return [
        ...hangIndent(`${renderMark('failed', theme)} `, title),
        ...findings,
        ...cause.flatMap(([key, text]) => renderDetail(key, text)),
        '',
      ];
    });
}

export function describeProvenChange({ skills }: ProgressChanges, { translations }: TextStyle): string {
  const before = skills.filter((skill) => isProven({ state: skill.before })).length;
  return translations.format('result.exam.proven', {
    before,
    count: skills.filter(isProven).length,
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
