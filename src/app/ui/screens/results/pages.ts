// The pages of an exam result: a single task with its checks and solution, the analysis, and the user's notes.
import type { DocsPage, ExamReport, TaskReport } from '#practice/session/labs/index.ts';
import type { App, PagerPage } from '../../context.ts';
import { renderCodeLines } from '../../text/code.ts';
import { describeTaskResult, renderAnalysis, renderTaskChecks, renderTaskSolution } from '../../text/report.ts';
import { wrapText } from '../../text/textStyle.ts';
import { formatPageTitle } from '../../text/titles.ts';

export function taskPage(app: App, task: TaskReport, pages: readonly DocsPage[]): PagerPage {
  const { theme } = app;
  const color = task.points === 100 ? theme.success : task.points === 0 ? theme.failure : theme.warning;
  const related = app.translate('report.related', {
    pages: pages.map((page) => formatPageTitle(app.deps.translations, page)).join('; '),
  });
  return {
    title: app.translate('report.task.title', { n: task.n, title: task.title }),
    lines: (width) => [
      '',
      ...wrapText(describeTaskResult(task, app.deps.translations), width).map(color),
      '',
      ...renderTaskChecks(task, app.textStyle(width)),
      ...renderTaskSolution(task, app.textStyle(width), (commands) => renderCodeLines(commands, width, theme)),
      ...(task.points < 100 && pages.length > 0 ? ['', ...wrapText(related, width)] : []),
    ],
  };
}

export const notesPage = (app: App, notepad: string): PagerPage => ({
  title: app.translate('report.notes'),
  lines: (width) => ['', ...renderCodeLines(notepad.trimEnd().split('\n'), width, app.theme, 'text')],
});

export const statisticsPage = (app: App, report: ExamReport): PagerPage => ({
  title: app.translate('actions.results.statistics.label'),
  lines: (width) => [
    ...renderAnalysis(report, app.textStyle(width)),
    ...(report.earlier.length === 0 ? ['', app.translate('report.first')] : []),
  ],
});
