// The solution page: the commands, and why they solve the task.
import type { DocsPage, Lab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { renderAlternatives } from '../../text/alternatives.ts';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { completeInBackground } from '../review/complete.ts';
import type { PagerPage } from './page.ts';
import { renderRelatedDocs } from './score.ts';

/** Returns the lines of a script without its shebang and `set -e` line. */
export const extractScriptCommands = (script: string): string[] =>
  script
    .replace(/^#!.*\n/, '')
    .replace(/^set -e\w*(?: -o pipefail| pipefail)?\n/m, '')
    .trim()
    .split('\n');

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
