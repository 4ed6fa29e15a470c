// The pages of an exam result: a single task with its checks and solution, the analysis, and the user's notes.
import type { DocsPage, ExamReport, TaskReport } from '#practice/session/index.ts';
import type { App, PagerPage } from '../../context.ts';
import { renderCodeLines } from '../../text/code.ts';
import { plainText } from '../../text/inlineText.ts';
import {
  describeSuggestion,
  formatSuggestionTitle,
  renderDomainPoints,
  renderVerdict,
  describeTaskResult,
  renderAnalysis,
  renderTaskChecks,
  renderTaskSolution,
} from '../../text/report.ts';
import { renderBullets, renderSection, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatPageTitle } from '../../text/titles.ts';

export function taskPage(app: App, readTask: () => TaskReport, pages: readonly DocsPage[]): PagerPage {
  const task = readTask();
  const related = app.translate('report.related', {
    pages: pages.map((page) => formatPageTitle(app.deps.translations, page)).join('; '),
  });
  return {
    title: app.translate('report.task.title', { n: task.n, title: task.title }),
    lines: (width) => [
      '',
      ...wrapText(describeTaskResult(task, app.deps.translations), width),
      '',
      ...renderTaskChecks(readTask(), app.textStyle(width)),
      ...(task.points < 100 && pages.length > 0 ? ['', ...wrapText(related, width)] : []),
    ],
  };
}

export const solutionPage = (app: App, task: TaskReport): PagerPage => ({
  title: app.translate('report.task.title', { n: task.n, title: task.title }),
  lines: (width) => {
    const lines = renderTaskSolution(task, app.textStyle(width), (commands) =>
      renderCodeLines(commands, width, app.theme),
    );
    return lines.length > 0 ? lines : ['', ...wrapText(app.translate('result.exam.noSolution'), width)];
  },
});

export const notesPage = (app: App, notepad: string): PagerPage => ({
  title: app.translate('report.notes'),
  lines: (width) => ['', ...renderCodeLines(notepad.trimEnd().split('\n'), width, app.theme, 'text')],
});

const renderSuggestions = ({ next }: ExamReport, style: TextStyle): string[] => {
  const { translations, width } = style;
  const texts = next.map((item) => {
    const title = plainText(formatSuggestionTitle(item, translations));
    return `${translations.format(`home.kinds.${item.kind}`)}: ${title} (${describeSuggestion(item, translations)})`;
  });
  return renderSection(translations.format('report.next'), renderBullets(texts, width), style);
};

export const statisticsPage = (app: App, report: ExamReport): PagerPage => ({
  title: app.translate('actions.result.analysis.label'),
  lines: (width) => [
    '',
    ...renderVerdict(report, app.textStyle(width)),
    ...renderDomainPoints(report, app.textStyle(width)),
    ...renderAnalysis(report, app.textStyle(width)),
    ...renderSuggestions(report, app.textStyle(width)),
    ...(report.earlier.length === 0 ? ['', app.translate('report.first')] : []),
  ],
});
