// The pages of a lab: every check with its points and findings, and the solution with its explanation.
import type { DocsPage, Lab, LabScore, OpenLab } from '#practice/session/labs/index.ts';
import type { App, PagerPage } from '../../context.ts';
import { renderAlternatives } from '../../text/alternatives.ts';
import { extractScriptCommands, renderCodeLines } from '../../text/code.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatPageTitle } from '../../text/titles.ts';
import { renderCheckResult, renderLikelyMistake } from '../pager/checks.ts';
import { completeInBackground } from '../review/complete.ts';

/** Renders the titles of related documentation pages. */
function renderRelatedDocs(pages: readonly DocsPage[], { width, translations }: TextStyle): string[] {
  const titles = pages.map((page) => formatPageTitle(translations, page)).join('; ');
  return pages.length === 0 ? [] : ['', ...wrapText(translations.format('check.related', { titles }), width)];
}

export function scorePage(app: App, { lab, record, timeUsed }: OpenLab, score: LabScore): PagerPage {
  const { theme } = app;
  const { points, results } = score;
  const pages = score.passed ? [] : app.session.pages.for(lab);
  const count = results.filter(({ notScored }) => !notScored).length;
  const counts = { passed: results.filter(({ passed }) => passed).length, count };
  const facts = { time: formatClockDuration(timeUsed), minutes: lab.minutes, best: record.best, count: record.checks };
  return {
    title: app.translate('check.title', { title: lab.title }),
    lines: (width) => [
      '',
      theme.title(app.translate('check.total', { points })),
      ...wrapText(app.translate(score.passed ? 'check.allPassed' : 'check.somePassed', counts), width),
      ...renderLikelyMistake(score, app.textStyle(width)),
      '',
      ...results.flatMap((result) => renderCheckResult(result, app.textStyle(width))),
      theme.quiet(app.translate('check.record', facts)),
      ...renderRelatedDocs(pages, app.textStyle(width)),
    ],
  };
}

export function solutionPage(
  app: App,
  lab: Lab,
  solution: { script: string; explanation: string },
  pages: readonly DocsPage[],
): PagerPage {
  const { theme } = app;
  const alternatives = app.session.reviews.openAlternatives(lab);
  completeInBackground(app, alternatives);
  return {
    title: app.translate('lab.solutionTitle', { title: lab.title }),
    lines: (width) => [
      '',
      ...renderCodeLines(extractScriptCommands(solution.script), width, theme),
      '',
      ...renderMarkdown(solution.explanation, width, theme),
      ...renderAlternatives(alternatives.read(), app.textStyle(width)),
      ...renderRelatedDocs(pages, app.textStyle(width)),
    ],
  };
}
