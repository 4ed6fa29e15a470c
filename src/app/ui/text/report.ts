// Renders the parts of an exam report, for the results screen and for `cka-lab report`.

import type { Translations } from '#practice/i18n/index.ts';
import { type CheckResult, checkStatusOf } from '#practice/labs/index.ts';
import { groupByItem } from '#practice/labs/items/results.ts';
import { isSlipKind } from '#practice/labs/slips.ts';
import { isHardExam, isTopicExam } from '#practice/progress/index.ts';
import { placementTest } from '#practice/progress/study/index.ts';
import { listLostPassages } from '#practice/session/exams/passages.ts';
import { formatPassageCommand, namePassageWithTerm } from '#practice/session/hints/text.ts';
import { type ExamReport, type PracticeSuggestion, printable, type TaskReport } from '#practice/session/index.ts';
import { substituteInvocation } from '../../system/invocation.ts';
import { formatLocalDate } from '../../system/localTime.ts';
import { maxFindings, renderLabeled } from '../screens/pager/checks.ts';
import { renderDiagnosis, renderRepair } from './diagnosis.ts';
import { formatClockDuration } from './duration.ts';
import { type MarkName, renderBar, renderMark } from './glyphs.ts';
import { renderItemRow } from './items.ts';
import { renderMarkdown } from './markdown.ts';
import { renderChain } from './review.ts';
import { formatSlipText } from './slips.ts';
import { hangIndent, renderSection, type TextStyle, wrapText } from './textStyle.ts';
import {
  formatDomainTitle,
  formatExamTitle,
  formatLabTitle,
  formatPageTitle,
  formatSkillTitle,
  translateContent,
  translateSentence,
} from './titles.ts';
import { alignLeftRight, alignRight } from './width.ts';
import { wrapSpans } from './wrap.ts';

export function formatReportTitle(
  { exam, title, practice, duration }: Pick<ExamReport, 'exam' | 'title' | 'practice'> & { duration?: number },
  translations: Translations,
): string {
  const name = formatExamTitle(translations, {
    id: exam,
    title,
    ...(duration && { minutes: Math.round(duration / 60_000) }),
  });
  return practice ? translations.format('report.practice', { title: name }) : name;
}

/** The first exam only shows where to start, and chosen topics say nothing about passing. */
export const hasVerdict = (record: Pick<ExamReport, 'exam'>): boolean =>
  record.exam !== placementTest.id && !isTopicExam(record);

export function describeExamScore(
  { exam, score }: Pick<ExamReport, 'exam' | 'score'>,
  isPassed: boolean,
  translations: Translations,
): string {
  const name = !hasVerdict({ exam }) ? 'scoreLevel' : isPassed ? 'scorePassed' : 'scoreNotPassed';
  return translations.format(`report.${name}`, { score: Math.floor(score) });
}

/** The placement test only shows where to start, so a low score is not reported as a failure. */
export function describeVerdict({ exam, pass, passed, ...report }: ExamReport, translations: Translations): string {
  const score = Math.floor(report.score);
  if (passed && !isTopicExam({ exam })) return translations.format('report.passed', { score, pass });
  return translations.format(hasVerdict({ exam }) ? 'report.notPassed' : 'report.startingLevel', { score, pass });
}

/** Continues the sentence of the verdict. */
export function describeTimeAndTrend({ time, duration, change }: ExamReport, translations: Translations): string {
  const times = { time: formatClockDuration(time), duration: formatClockDuration(duration) };
  const trend =
    change === undefined
      ? []
      : [translations.format('report.change', { change: `${change >= 0 ? '+' : ''}${Math.trunc(change)}` })];
  return ['', translations.format('report.time', times), ...trend].join(', ');
}

/** Says which tasks do not count toward the estimate, because they were not new. */
function describeUnseen({ unseen, tasks }: ExamReport, translations: Translations): string[] {
  const seen = tasks.length - unseen.tasks;
  if (seen === 0) return [];
  const params = { seen, total: tasks.length, score: Math.floor(unseen.score ?? 0) };
  return [translations.format(unseen.score === null ? 'report.allSeen' : 'report.someSeen', params)];
}

/** Why the kind of exam counts less than others, if it does. */
export function describeKindCaveat(report: ExamReport, translations: Translations): string | undefined {
  if (isTopicExam(report)) return translations.format('exam.caveats.topic');
  return isHardExam(report) ? translations.format(report.passed ? 'report.hardPassed' : 'report.hard') : undefined;
}

/** The sentences that qualify the score. */
export function listCaveats(report: ExamReport, translations: Translations): string[] {
  const caveat = describeKindCaveat(report, translations);
  return [
    ...(report.hasLateWork ? [translations.format('report.lateWork')] : []),
    ...(caveat ? [caveat] : describeUnseen(report, translations)),
  ];
}

export function renderVerdict(report: ExamReport, { theme, translations, width }: TextStyle): string[] {
  const lowScoreColor = hasVerdict(report) ? theme.failure : theme.accent;
  const color = report.passed ? theme.success : lowScoreColor;
  const verdict = { text: describeVerdict(report, translations), style: (text: string) => theme.strong(color(text)) };
  return [
    ...wrapSpans([verdict, { text: describeTimeAndTrend(report, translations) }], width),
    ...listCaveats(report, translations).flatMap((text) => wrapText(text, width)),
  ];
}

/** A domain's bar is green if the whole exam would be passed with the same percentage. */
export const renderDomainPoints = (
  { domains, pass }: ExamReport,
  { theme, translations, width }: TextStyle,
): string[] =>
  domains.map(({ domain, earned, weight, percent }) => {
    const bar = renderBar(percent / 100, width < 100 ? 10 : 30, theme, percent >= pass ? theme.success : theme.failure);
    const points = alignRight(translations.format('report.pointsOf', { earned, weight }), 12);
    return alignLeftRight(
      formatDomainTitle(translations, domain),
      `${bar}${points}${alignRight(`${percent}%`, 5)}`,
      width,
    );
  });

export const listAttemptedFirst = (tasks: readonly TaskReport[]): TaskReport[] =>
  tasks.toSorted((a, b) => Number(b.attempted) - Number(a.attempted));

export const formatReportedTitle = ({ lab, title }: Pick<TaskReport, 'lab' | 'title'>): string =>
  formatLabTitle({ id: lab, title });

/** The points, the time, the hosts, and whether the task was seen before, withdrawn or repaired. */
export function describeTaskResult(task: TaskReport, translations: Translations): string {
  const { earned, weight, attempted, opened, time, minutes, hosts = [], seen, withdrawn, repaired } = task;
  return [
    translations.format('report.task.points', { earned, weight }),
    translations.format(
      attempted ? 'report.task.time' : opened ? 'report.task.notAttempted' : 'report.task.neverOpened',
      {
        time: formatClockDuration(time),
        minutes,
      },
    ),
    ...(attempted && hosts.length > 0 ? [translations.format('report.task.hosts', { hosts: hosts.join(', ') })] : []),
    ...(seen ? [translations.format('report.task.seen')] : []),
    ...(withdrawn ? [translations.format('report.task.withdrawn')] : []),
    ...(repaired ? [translations.format('report.task.repaired')] : []),
  ].join(', ');
}

/** The width of a label of `renderLabeled`. A command is not wrapped, so that it can be copied. */
const labelColumns = 12;

/** The passages of the failed checks among `results`, each with the command that prints it. */
export const renderPassageRows = (
  { passages }: Pick<TaskReport, 'passages'>,
  results: readonly CheckResult[],
  style: TextStyle,
): string[] =>
  listLostPassages(passages, results).flatMap((passage) => [
    ...renderLabeled('report.columns.docs', namePassageWithTerm(passage), style),
    `${' '.repeat(labelColumns)}${substituteInvocation(formatPassageCommand(passage))}`,
  ]);

function renderFailure(result: CheckResult, style: TextStyle): string[] {
  const { findings, why, output } = result;
  const shown = findings.slice(0, maxFindings);
  const rows = shown.flatMap(({ expected, found }) => [
    ...renderLabeled('check.expected', expected, style),
    ...renderLabeled('check.found', found, style),
  ]);
  const count = findings.length - shown.length;
  return [
    ...rows,
    ...(count > 0 ? [`  ${style.translations.format('check.more', { count })}`] : []),
    ...(why ? renderLabeled('report.columns.why', why, style) : []),
    ...(output ? renderLabeled('check.output', output, style) : []),
  ];
}

/** The diagnosis, and the items with their points in the exam. A task without items has its failed checks first. */
export function renderTaskChecks(
  task: Pick<TaskReport, 'results' | 'diagnosis' | 'text' | 'passages'> & { weight?: number },
  style: TextStyle,
): string[] {
  const { theme, translations, width } = style;
  const renderTitle = (mark: MarkName, title: string, color = (line: string): string => line): string[] =>
    hangIndent(`${renderMark(mark, theme)} `, wrapText(printable(title), width - 2).map(color));

  const failed = task.results.filter((result) => checkStatusOf(result) === 'failed');
  const others = task.results
    .filter((result) => !failed.includes(result))
    .flatMap(({ title, notScored }) =>
      notScored
        ? renderTitle('none', translations.format('check.deferredTitle', { title }), theme.quiet)
        : renderTitle('passed', title, theme.quiet),
    );
  const items = groupByItem(task.text, task.results)?.flatMap((row) => [
    ...renderItemRow(row, style, task.weight),
    ...row.results
      .filter((result) => failed.includes(result))
      .flatMap((result) => renderFailure(result, { ...style, width: width - 3 }))
      .map((line) => `   ${line}`),
    ...renderPassageRows(task, row.results, { ...style, width: width - 3 }).map((line) => `   ${line}`),
  ]);
  const failures = failed.map((result) => [
    ...renderTitle('failed', result.title),
    ...renderFailure(result, style),
    ...renderPassageRows(task, [result], style),
  ]);
  const blocks = [renderDiagnosis(task.diagnosis, style, true), ...(items ? [items] : [...failures, others])];
  return blocks.filter(({ length }) => length > 0).flatMap((block, i) => (i > 0 ? ['', ...block] : block));
}

/** The chain of `why` and the repair, each after an empty line. */
export const renderTaskCause = ({ chain, diagnosis }: TaskReport, style: TextStyle): string[] =>
  [renderChain(chain, style), renderRepair(diagnosis, style)].flatMap((lines) =>
    lines.length > 0 ? ['', ...lines] : [],
  );

/** A drill is suggested by its goal, which is task text like the title of a lab. */
export const formatSuggestionTitle = (suggestion: PracticeSuggestion, translations: Translations): string =>
  suggestion.kind === 'page' ? formatPageTitle(translations, suggestion) : suggestion.title;

export const describeSuggestion = ({ why, cause }: PracticeSuggestion, translations: Translations): string =>
  translateContent(translations, `content.suggestions.${cause.kind}`, why, cause);

/** The titled lists of advice, mistakes and changes to the exam, in Markdown. Empty lists are omitted. */
export function listFindings(
  report: ExamReport,
  translations: Translations,
): { title: string; texts: readonly string[] }[] {
  const advice = report.advice.map((text, i) => {
    const cause = report.adviceCauses[i];
    const domain = report.domains.find((one) => one.domain === cause?.domain)?.domain;
    const params = { ...cause, ...(domain && { domain: formatDomainTitle(translations, domain) }) };
    return translateContent(translations, `content.advice.${cause?.kind}`, text, params);
  });
  const mistakes = report.faults.map(({ fault, skill, text, tasks, before }) => {
    const params = { tasks: tasks.join(', '), before, ...(skill && { skill: formatSkillTitle(translations, skill) }) };
    if (!isSlipKind(fault)) return translateContent(translations, `content.mistakes.${fault}`, text, params);
    const habit = formatSlipText(translations, fault, 'habit');
    return translateContent(translations, 'content.mistakes.slip', text, {
      ...params,
      mistake: formatSlipText(translations, fault, 'mistake'),
      habit: translateContent(translations, `content.slips.${fault}.examTip`, habit),
    });
  });
  const changes = (report.notes ?? []).map((text) => translateSentence(translations, text));
  return Object.entries({ analysis: advice, mistakes, changes })
    .filter(([, texts]) => texts.length > 0)
    .map(([name, texts]) => ({ title: translations.format(`report.${name}`), texts }));
}

export function renderAnalysis(report: ExamReport, style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const earlier = report.earlier.map(({ exam, at, score, passed, practice, time }) =>
    alignLeftRight(
      `${formatLocalDate(at)}  ${formatReportTitle({ exam, title: exam, practice }, translations)}`,
      `${describeExamScore({ exam, score }, passed, translations)} ${alignRight(formatClockDuration(time), 8)}`,
      width,
    ),
  );
  return [
    ...listFindings(report, translations).flatMap(({ title, texts }) =>
      renderSection(
        title,
        texts.flatMap((text) => renderMarkdown(`- ${text}`, width, theme)),
        style,
      ),
    ),
    ...renderSection(translations.format('report.previous'), earlier, style),
  ];
}
