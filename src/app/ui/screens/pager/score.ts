// The score page: every check with its points and its expected and found values.
import type { DocsPage, OpenLab, LabScore } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { renderCheckResult } from './checks.ts';
import type { PagerPage } from './page.ts';
import { formatPageTitle } from '../../text/titles.ts';

/** Renders the titles of related documentation pages. */
export function renderRelatedDocs(pages: readonly DocsPage[], { width, translations }: TextStyle): string[] {
  const titles = pages.map((page) => formatPageTitle(translations, page)).join('; ');
  return pages.length === 0 ? [] : ['', ...wrapText(translations.format('check.related', { titles }), width)];
}

export function scorePage(app: App, { lab, record, timeUsed }: OpenLab, score: LabScore): PagerPage {
  const { theme } = app;
  const { points, results } = score;
  const pages = score.passed ? [] : app.session.pages.for(lab);
  const counts = { passed: results.filter(({ passed }) => passed).length, count: results.length };
  const facts = { time: formatClockDuration(timeUsed), minutes: lab.minutes, best: record.best, count: record.checks };
  return {
    title: app.translate('check.title', { title: lab.title }),
    lines: (width) => [
      '',
      theme.title(app.translate('check.total', { points })),
      ...wrapText(app.translate(score.passed ? 'check.allPassed' : 'check.somePassed', counts), width),
      '',
      ...results.flatMap((result) => renderCheckResult(result, app.textStyle(width))),
      theme.quiet(app.translate('check.record', facts)),
      ...renderRelatedDocs(pages, app.textStyle(width)),
    ],
  };
}
