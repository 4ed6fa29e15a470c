// Renders the user's progress for `cka-lab progress`.

import type { Readiness, StudyCalendar } from '#practice/progress/study/index.ts';
import type { ProgressOverview } from '#practice/session/index.ts';
import { formatLocalDate } from '../../system/localTime.ts';
import { chartMarks, hasTrend, renderChart } from './chart.ts';
import { describeLevelCounts } from './levels.ts';
import {
  renderAdvice,
  renderDomainScore,
  renderEstimate,
  renderEvidence,
  renderGaps,
  renderSkillLegend,
  renderSkillScore,
  sortSkills,
} from './readiness.ts';
import { describeExamScore, formatReportTitle } from './report.ts';
import { renderSlipSection } from './slips.ts';
import { renderSection, type TextStyle, wrapText } from './textStyle.ts';
import { formatDomainTitle, formatSkillTitle } from './titles.ts';
import { alignLeftRight } from './width.ts';

function describeStreak({ days, longest }: ProgressOverview['streak'], { translations }: TextStyle): string {
  if (longest === 0) return translations.format('progress.noStreak');
  return translations.format(days === 0 ? 'progress.lostStreak' : 'progress.streak', { count: days, longest });
}

/** The key to the marks on the chart's axis, with their dates. */
function renderExamDates({ mockExams, examDate }: StudyCalendar, { translations, width }: TextStyle): string[] {
  const dates = mockExams.map(({ date }) => date.slice('YYYY-'.length)).join(', ');
  const parts = [
    ...(dates === '' ? [] : [`${chartMarks.mockExam} ${translations.format('progress.mockExams', { dates })}`]),
    examDate === null
      ? translations.format('progress.noExamDate')
      : `${chartMarks.exam} ${translations.format('progress.examDate', { date: examDate })}`,
  ];
  return wrapText(parts.join('  '), width);
}

const maxListedExams = 5;

function renderPastExams({ exams }: ProgressOverview, style: TextStyle): string[] {
  const { translations, width } = style;
  const rows = exams.slice(0, maxListedExams).map((record) => {
    const score = describeExamScore(record, record.score >= record.pass, translations);
    return alignLeftRight(
      `  ${formatLocalDate(record.at)}  ${formatReportTitle(record, translations)}`,
      ` ${score}`,
      width,
    );
  });
  return renderSection(translations.format('report.previous'), rows, style);
}

const describeDrills = ({ accuracy, sprints: { record } }: ProgressOverview, { translations }: TextStyle): string[] => [
  ...(accuracy.of > 0 ? [translations.format('drill.recentAccuracy', accuracy)] : []),
  ...(record === null ? [] : [translations.format('sprint.overview', { record })]),
];

/** Everything but the skills. */
export function renderOverview(overview: ProgressOverview, chartHeight: number, style: TextStyle): string[] {
  const { readiness, plan, streak } = overview;
  const { theme, translations, width } = style;
  return [
    ...renderEstimate(readiness, style),
    ...renderAdvice(readiness, style),
    ...renderSlipSection(overview.slips, style),
    '',
    ...(hasTrend(overview) ? [...renderChart(overview, chartHeight, style), ''] : []),
    ...renderExamDates(plan, style),
    ...wrapText(describeLevelCounts(readiness, translations), width),
    ...wrapText(describeStreak(streak, style), width),
    ...describeDrills(overview, style).flatMap((text) => wrapText(text, width)),
    ...renderEvidence(readiness, style),
    ...(readiness.expected === null
      ? []
      : wrapText(translations.format('progress.uncalibrated'), width).map(theme.quiet)),
    ...renderGaps(readiness, style),
    ...renderPastExams(overview, style),
  ];
}

/** Each domain, followed by its skills. */
export function renderSkillTable(readiness: Readiness, style: TextStyle): string[] {
  const { domains, skills } = readiness;
  const { theme, translations, width } = style;
  const renderRow = (title: string, score: string): string => alignLeftRight(title, score.trimStart(), width);

  const rows = domains
    .toSorted((a, b) => b.weight - a.weight)
    .flatMap((domain) => [
      '',
      renderRow(
        theme.strong(formatDomainTitle(translations, domain.domain)),
        renderDomainScore(readiness, domain, style),
      ),
      ...sortSkills(skills.filter((skill) => skill.domain === domain.domain)).map((skill) =>
        renderRow(`  ${formatSkillTitle(translations, skill)}`, renderSkillScore(skill, style)),
      ),
    ]);
  return [...rows, '', ...renderSkillLegend(style)];
}
