// Expected screens that take their text from the built-in labs and pages, so that rewording a lab does not break these
// tests.

import { inEnglish, plainTheme } from '#app/cli/text/outputStyle.ts';
import { readLabs, readPages } from '#app/content/labs.ts';
import { renderItemRow } from '#app/ui/text/items.ts';
import { renderMarkdown } from '#app/ui/text/markdown.ts';
import { wrapSpans } from '#app/ui/text/wrap.ts';
import { isSafeguardsCheck } from '#practice/labs/checks/safeguards/spec.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { groupByItem } from '#practice/labs/items/results.ts';

/** The width that commands use when their output is not a terminal. */
const width = 110;

/** Returns a lab with the values of a first attempt. */
export function getLab(id: string): Lab {
  const lab = readLabs().find((one) => one.id === id) as Lab;
  return withValues(lab, drawValues(lab, 0));
}

export const pageTitle = (id: string): string | undefined => readPages().find((page) => page.id === id)?.title;

export const renderPlainMarkdown = (markdown: string): string => renderMarkdown(markdown, width, plainTheme).join('\n');

export const collapseWhitespace = (text: string): string => text.trim().replace(/\s+/g, ' ');

/** The output of `cka-lab check` for a solved lab, with the time replaced by 0:00. */
export function solvedScreen({ title, task, checks, minutes }: Lab): string {
  const indent = ' '.repeat(21);
  const results = checks
    .filter((check) => !isSafeguardsCheck(check))
    .map((check) => ({ items: [], ...check, passed: true, points: check.weight, findings: [] }));
  const rows = (groupByItem(task, results) ?? []).flatMap((row) => [
    ...renderItemRow(row, inEnglish({ width, theme: plainTheme })),
    ...row.results.map(
      ({ weight, title: text }) =>
        `${`${weight}/${weight}`.padStart(7)} ✓ passed     ${wrapSpans([{ text }], width - indent.length).join(`\n${indent}`)}`,
    ),
  ]);
  return [title, ...rows, '', `100 of 100 points: solved (time 0:00, target ${minutes}:00)`, ''].join('\n');
}
