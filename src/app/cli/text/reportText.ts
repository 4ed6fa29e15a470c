// Formats an exam report for the terminal or as Markdown, from the same parts as the app's results screen.

import { formatDiagnosis } from '#practice/diagnosis/phrases.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { type CheckResult, checkStatusOf } from '#practice/labs/index.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import { listLossesFirst } from '#practice/progress/index.ts';
import { listLostPassages } from '#practice/session/exams/passages.ts';
import { formatPassageCommand, formatRepairMarkdown, namePassageWithTerm } from '#practice/session/hints/text.ts';
import type { ExamReport, PracticeSuggestion, TaskReport, WorkedSolution } from '#practice/session/index.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { formatLocalDate } from '../../system/localTime.ts';
import { labelDiagnosis } from '../../ui/text/diagnosis.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { plainText } from '../../ui/text/inlineText.ts';
import { formatItemPoints, formatItemText } from '../../ui/text/items.ts';
import {
  describeExamScore,
  describeSuggestion,
  describeTaskResult,
  describeTimeAndTrend,
  describeVerdict,
  formatReportedTitle,
  formatReportTitle,
  formatSuggestionTitle,
  listAttemptedFirst,
  listCaveats,
  listFindings,
  renderAnalysis,
  renderDomainPoints,
  renderPassageRows,
  renderTaskCause,
  renderTaskChecks,
  renderVerdict,
} from '../../ui/text/report.ts';
import { renderSection, type TextStyle, wrapText } from '../../ui/text/textStyle.ts';
import { createTheme } from '../../ui/text/theme.ts';
import { formatDomainTitle } from '../../ui/text/titles.ts';
import { renderWalkthrough } from '../../ui/text/walkthrough.ts';
import { stripStyles, truncateToWidth, widthOf } from '../../ui/text/width.ts';
import { describeWrongHost } from '../../ui/text/wrongHost.ts';
import { escapeMarkdown, escapeTags } from './escapeMarkdown.ts';
import { maxTextLength } from './labList.ts';
import { formatRepairCommand } from './planText.ts';
import { renderWorkedSolution } from './solutionText.ts';

/** The solutions that the user has asked for, by task number. */
export type TaskSolutions = ReadonlyMap<number, WorkedSolution>;

/** A task that was not attempted has only its passages, unless the user has asked for its solution. */
function renderTask(task: TaskReport, solution: WorkedSolution | undefined, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const title = translations.format('report.task.title', { n: task.n, title: task.title });
  const inner = { ...style, width: width - 4 };
  const indent = (lines: string[]): string[] => lines.map((line) => (line === '' ? '' : `    ${line}`));
  const heading = `${theme.strong(title)}  ${describeTaskResult(task, translations)}`;
  if (!task.attempted && !task.mayBeAttempted && !solution)
    return [heading, ...indent(renderPassageRows(task, task.results, inner))];

  return [
    heading,
    ...indent(task.wrongHost ? [...wrapText(describeWrongHost(task, translations), inner.width), ''] : []),
    ...indent(task.opened ? renderTaskChecks(task, inner) : []),
    ...indent(renderTaskCause(task, inner)),
    ...indent(
      renderSection(
        translations.format('report.solution'),
        solution ? renderWorkedSolution(solution, inner) : [],
        inner,
      ),
    ),
  ];
}

const subcommands = { lab: 'start', tutorial: 'tutorial', page: 'docs', drill: 'drill' } as const;

const commandOf = (practice: PracticeSuggestion): string =>
  practice.continues ? formatRepairCommand(practice) : `cka-lab ${subcommands[practice.kind]} ${practice.id}`;

function renderSuggestions({ next }: ExamReport, { translations, width }: TextStyle): string[] {
  const widest = maxTextLength(next.map(commandOf));
  return next.map((practice) => {
    const command = `  ${commandOf(practice).padEnd(widest)}  `;
    const why = ` (${describeSuggestion(practice, translations)})`;
    return `${command}${truncateToWidth(plainText(formatSuggestionTitle(practice, translations)), Math.max(20, width - widthOf(command + why)))}${why}`;
  });
}

function renderSolvedTask(task: TaskReport, { theme, translations, width }: TextStyle): string[] {
  const title = translations.format('report.task.title', { n: task.n, title: task.title });
  const result = describeTaskResult({ ...task, hosts: [] }, translations);
  return [`${theme.strong(truncateToWidth(title, Math.max(20, width - widthOf(result) - 2)))}  ${result}`];
}

/** Adds what takes seconds to find. */
interface ReportCompletion {
  diagnose(task: TaskReport): TaskReport;
  /** Returns the report with the slips of all diagnoses. */
  complete(): ExamReport;
}

interface ExamReportOptions {
  solutions?: TaskSolutions | undefined;
  /** The tasks with lost points come first, followed by one line for each solved task. */
  isBrief?: boolean;
  completion?: ReportCompletion;
}

const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

function* formatTasks(report: ExamReport, style: TextStyle, options: ExamReportOptions): Generator<string> {
  const { solutions, isBrief, completion } = options;
  const tasks = isBrief ? listLossesFirst(report.tasks) : listAttemptedFirst(report.tasks);

  let previous: string[] = [];
  for (const listed of tasks) {
    const found = completion?.diagnose(listed) ?? listed;
    const task = isBrief ? { ...found, title: formatReportedTitle(found) } : found;
    const block =
      isBrief && task.points === 100 ? renderSolvedTask(task, style) : renderTask(task, solutions?.get(task.n), style);
    yield joinLines(block.length === 1 && previous.length === 1 ? block : ['', ...block]);
    previous = block;
  }
}

function formatConclusions(report: ExamReport, style: TextStyle, hasSolutions: boolean): string {
  const { translations } = style;
  const lost = report.tasks.filter(({ points }) => points < 100);
  const commands = [
    ...(lost.some(({ repaired, withdrawn }) => !repaired && !withdrawn) ? ['report.repairTasks'] : []),
    ...(lost.length > 0 && !hasSolutions ? ['report.showSolutions'] : []),
  ].map((key) => formatUserMessage(translations.format(key, { number: report.number })));

  return joinLines([
    ...renderSection(translations.format('report.notes'), report.notepad ? [report.notepad.trimEnd()] : [], style),
    ...renderAnalysis(report, style),
    ...renderSection(translations.format('report.next'), renderSuggestions(report, style), style),
    ...(commands.length > 0 ? ['', ...commands] : []),
  ]);
}

/** Yields each part when it is ready: the score, each task after its diagnosis, and then the analysis. */
export function* formatExamReport(
  report: ExamReport,
  style: TextStyle,
  options: ExamReportOptions = {},
): Generator<string> {
  const title = style.theme.title(formatReportTitle(report, style.translations));
  yield joinLines([title, ...renderVerdict(report, style), '', ...renderDomainPoints(report, style)]);
  yield* formatTasks(report, style, options);
  yield formatConclusions(options.completion?.complete() ?? report, style, options.solutions !== undefined);
}

const escapeCell = (text: string): string => text.replaceAll('|', '\\|').replaceAll('\n', ' ');

/** `columns` are keys of `report.columns`. */
function formatTable(
  columns: readonly string[],
  rows: readonly (readonly string[])[],
  translations: Translations,
): string[] {
  const head = columns.map((name) => translations.format(`report.columns.${name}`));
  return [head, head.map(() => '---'), ...rows.map((row) => row.map(escapeCell))].map(
    (row) => `| ${row.join(' | ')} |`,
  );
}

function formatDiagnosisMarkdown({ diagnosis }: TaskReport, translations: Translations): string[] {
  if (!diagnosis) return [];
  const text = formatDiagnosis(diagnosis, translations).join(' ');
  const repair = formatRepairMarkdown(diagnosis.repair, translations);
  return [
    `**${labelDiagnosis(diagnosis, translations, true)}** ${escapeTags(text)}`,
    '',
    ...(repair ? [repair, ''] : []),
  ];
}

function formatPassagesMarkdown({ passages, results }: TaskReport, translations: Translations): string[] {
  const label = translations.format('report.columns.docs');
  const lines = listLostPassages(passages, results).map(
    (passage) => `- ${label}: ${escapeMarkdown(namePassageWithTerm(passage))} (\`${formatPassageCommand(passage)}\`)`,
  );
  return lines.length > 0 ? ['', ...lines] : [];
}

function formatSolutionMarkdown({ steps, explanation }: WorkedSolution, translations: Translations): string[] {
  const lines = renderWalkthrough(steps, { width: 100, theme: createTheme(0), translations }).map(stripStyles);
  return ['', '````text', ...lines, '````', '', explanation.trim()];
}

function formatTaskMarkdown(
  task: TaskReport,
  solution: WorkedSolution | undefined,
  translations: Translations,
): string[] {
  const heading = `${translations.format('report.task.title', { n: task.n, title: task.title })} (${task.lab})`;
  if (!task.attempted && !task.mayBeAttempted && !solution)
    return [
      '',
      `### ${heading}: ${describeTaskResult(task, translations)}`,
      ...formatPassagesMarkdown(task, translations),
    ];

  const toCells = (result: CheckResult): string[] => {
    const { title, findings, why = '' } = result;
    const status = checkStatusOf(result);
    const values = (field: 'expected' | 'found'): string =>
      escapeMarkdown(findings.map((finding) => finding[field]).join('; '));
    return [
      escapeTags(title),
      translations.format(`report.statuses.${status}`),
      ...(status === 'failed' ? [values('expected'), values('found'), escapeTags(why)] : ['', '', '']),
    ];
  };
  const checks =
    groupByItem(task.opened ? task.text : undefined, task.results)?.flatMap((row) => [
      [
        `**${escapeTags(formatItemText(row, { translations }))}**`,
        `${translations.format(`report.statuses.${row.status}`)} ${formatItemPoints(row, task.weight)}`.trim(),
        '',
        '',
        '',
      ],
      ...row.results.filter((result) => checkStatusOf(result) === 'failed').map(toCells),
    ]) ?? task.results.map(toCells);
  return [
    '',
    `### ${heading}`,
    '',
    `${formatDomainTitle(translations, task.domain)}. ${describeTaskResult(task, translations)}.`,
    '',
    ...(task.text && task.points < 100 ? [task.text.trim(), ''] : []),
    ...(task.wrongHost ? [escapeMarkdown(describeWrongHost(task, translations)), ''] : []),
    ...formatDiagnosisMarkdown(task, translations),
    ...formatTable(['check', 'result', 'expected', 'found', 'why'], checks, translations),
    ...formatPassagesMarkdown(task, translations),
    ...(solution ? formatSolutionMarkdown(solution, translations) : []),
  ];
}

export function reportMarkdown(report: ExamReport, translations: Translations, solutions?: TaskSolutions): string {
  const { startedAt, seed, next, notepad } = report;
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', `## ${title}`, '', ...lines];
  const started = translations.format('report.started', { at: new Date(startedAt).toISOString(), seed });
  const domains = report.domains.map(({ domain, earned, weight, percent }) => [
    formatDomainTitle(translations, domain),
    translations.format('report.pointsOf', { earned, weight }),
    `${percent}%`,
  ]);
  const earlier = report.earlier.map(({ at, exam, practice, score, passed, time }) => [
    formatLocalDate(at),
    formatReportTitle({ exam, title: exam, practice }, translations),
    describeExamScore({ exam, score }, passed, translations),
    formatClockDuration(time),
  ]);
  const suggestions = next.map(
    (one) =>
      `- \`${commandOf(one)}\`: ${formatSuggestionTitle(one, translations).replace(/\s+/g, ' ')} (${describeSuggestion(one, translations)})`,
  );
  return `${[
    `# ${formatReportTitle(report, translations)}`,
    '',
    `**${describeVerdict(report, translations)}**${describeTimeAndTrend(report, translations)}, ${started}.`,
    ...listCaveats(report, translations).flatMap((line) => ['', line]),
    '',
    ...formatTable(['domain', 'points', 'share'], domains, translations),
    ...section(
      translations.format('report.tasks'),
      listAttemptedFirst(report.tasks)
        .flatMap((task) => formatTaskMarkdown(task, solutions?.get(task.n), translations))
        .slice(1),
    ),
    ...section(
      translations.format('report.previous'),
      earlier.length > 0 ? formatTable(['date', 'exam', 'result', 'time'], earlier, translations) : [],
    ),
    ...listFindings(report, translations).flatMap(({ title, texts }) =>
      section(
        title,
        texts.map((text) => `- ${text}`),
      ),
    ),
    ...section(translations.format('report.notes'), notepad ? ['```', notepad.trimEnd(), '```'] : []),
    ...section(translations.format('report.next'), suggestions),
  ].join('\n')}\n`;
}
