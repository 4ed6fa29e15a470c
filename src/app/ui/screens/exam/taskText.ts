// Formats tasks during an exam, for both the app and the CLI. Titles, domains and competencies would reveal the
// solution, so they appear only in the report.
import type { Translations } from '#practice/i18n/index.ts';
import { type DocsLink, taskHosts } from '#practice/labs/index.ts';
import type { ExamTask } from '#practice/session/index.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { breakLink, listLinkedPages, taskSummary } from '../../text/task.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { alignRight, fitToWidth, truncateToWidth, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';

/** Formats a heading such as `Task 4 of 17, 7%, flagged`. */
export const formatTaskHeading = (
  { n, weight, flagged, answered }: ExamTask,
  { length }: readonly ExamTask[],
  translations: Translations,
): string =>
  [
    translations.format('exam.task.heading', { n, of: length, weight }),
    ...(flagged ? [translations.format('exam.task.flagged')] : []),
    ...(answered ? [translations.format('exam.task.done')] : []),
  ].join(', ');

/** Formats the ssh command, in Markdown. */
export function formatHostInstructions({ hosts, lab }: ExamTask, translations: Translations): string {
  const commands = hosts.map((host) => `\`ssh ${host}\``).join(', ');
  // An exam that was started by an earlier version can have any number of hosts per task.
  if (hosts.length === 0) return translations.format('exam.task.onBase');
  if (hosts.length > 1) return translations.format('exam.task.eachHost', { commands });
  const needsOtherNodes = taskHosts(lab).some((host) => !hosts.includes(host));
  return needsOtherNodes ? translations.format('exam.task.otherNodes', { commands }) : commands;
}

/** The links push the task down, so a title is omitted unless it fits on the same row as its URL. */
export function renderDocsLinks(links: readonly DocsLink[], { width, theme }: TextStyle): string[] {
  const hasTitles = links.every(({ title, url }) => title.length + url.length + 2 <= width);
  const rows = links.flatMap(({ title, url }) => breakLink(hasTitles ? `${title}: ${url}` : url, width));
  return rows.map((line) => theme.quiet(line));
}

/** Renders a task in the order of the real exam: its host, its documentation links, and then its text. */
export function renderExamTask(task: ExamTask, style: TextStyle): string[] {
  const { width, theme, translations } = style;
  const links = renderDocsLinks(listLinkedPages(task.lab.docs), style);
  const warning = { text: translations.format('exam.task.hostWarning'), style: theme.warning };
  return [
    ...(task.hosts.length > 0 ? wrapSpans([warning], width) : []),
    ...renderMarkdown(formatHostInstructions(task, translations), width, theme),
    ...(links.length > 0 ? [theme.strong(translations.format('docs.title')), ...links] : []),
    '',
    ...renderMarkdown(task.lab.task, width, theme),
  ];
}

/** Returns the task text with its host instructions, in Markdown. */
export const formatTaskText = (task: ExamTask, translations: Translations): string =>
  `${formatHostInstructions(task, translations)}\n\n${task.lab.task}`;

const marksOf = ({ state, flagged, answered }: ExamTask, { theme, translations }: TextStyle): string =>
  [
    ...(state === 'current' ? [theme.accent(translations.format('exam.task.open'))] : []),
    ...(flagged ? [theme.warning(translations.format('exam.task.flag'))] : []),
    ...(answered ? [theme.success(translations.format('exam.task.done'))] : []),
  ].join(' ');

/** Formats the task table: a header and one row per task. Each task is identified by its opening words. */
export function formatTaskTable(
  tasks: readonly ExamTask[],
  timeOf: (task: ExamTask) => number,
  style: TextStyle,
): { head: string; rows: readonly string[] } {
  const { width, translations } = style;
  const head = (column: string): string => translations.format(`exam.columns.${column}`);
  const marks = Math.max(6, ...tasks.map((task) => widthOf(marksOf(task, style))));
  const widest = Math.max(widthOf(head('host')), ...tasks.map(({ hosts: [host = ''] }) => host.length));
  const row = (n: string, weight: string, host: string, time: string, mark: string, words: string): string =>
    truncateToWidth(
      `${n.padStart(2)}  ${alignRight(weight, 6)}  ${fitToWidth(host, widest)}  ${alignRight(time, 7)}  ${fitToWidth(mark, marks)}  ${words}`,
      width,
    );
  return {
    head: row('', head('weight'), head('host'), head('time'), head('status'), head('task')),
    rows: tasks.map((task) =>
      row(
        String(task.n),
        `${task.weight}%`,
        task.hosts[0] ?? 'base',
        task.state === 'new' ? '-' : formatClockDuration(timeOf(task)),
        marksOf(task, style),
        taskSummary(task.lab.task),
      ),
    ),
  };
}
