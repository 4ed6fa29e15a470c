// Renders the preview of the selected lab: next to the list in a wide window, and below it otherwise.
import { domains, type Lab } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { fitRows } from '../../frame/rows.tsx';
import { renderRule } from '../../frame/rule.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { wrapSpans } from '../../text/wrap.ts';

const formatHiddenLines = (app: App, count: number): string =>
  count > 0 ? app.theme.quiet(app.translate('labs.moreLines', { count })) : '';

export function renderSidePreview(app: App, lab: Lab | undefined, width: number, height: number): string[] {
  if (!lab) return [];
  const { theme } = app;
  const wrap = (text: string): string[] => wrapSpans([{ text }], width);
  const lines = [
    ...wrap(lab.title).map((line) => theme.title(line)),
    ...[lab.id, ...wrap(domains[lab.domain])].map((line) => theme.quiet(line)),
    '',
    ...renderMarkdown(lab.task, width, theme),
  ];
  if (lines.length <= height) return lines;
  return [...lines.slice(0, height - 1), formatHiddenLines(app, lines.length - height + 1)];
}

/** Returns exactly `height` rows. Headings and blank lines are left out to fit more of the task. */
export function renderBottomPreview(app: App, lab: Lab | undefined, height: number): string[] {
  const { theme, size } = app;
  const task = lab?.task.replace(/^\*\*(Context|Task)\*\*$/gm, '') ?? '';
  const lines = renderMarkdown(task, size.columns - 2, theme).filter(Boolean);
  const rule = renderRule(theme, size.columns, lab?.id, formatHiddenLines(app, lines.length - height + 1));
  return fitRows([rule, ...lines.map((line) => ` ${line}`)], height);
}
